/* SPDX-License-Identifier: Apache-2.0 */
/* Actions that run on their subjects, within a member: see node_delegation.h. */
#include "core/node/node_delegation.h"

#include "core/anomalies/apply_orders.h"
#include "core/base/layout.h"
#include "core/coordinator/known_leader.h"
#include "core/node/delegation_leader.h"
#include "core/node/delegation_subject.h"
#include "core/node/node_orders.h"
#include "core/node/node_rest.h"
#include "core/node/node_work.h"
#include "core/records/store_key.h"
#include "core/recovery/action_names.h"
#include "core/recovery/basic_recovery.h"

#define IN_FLIGHT_MAX 4 /* leaves room for the requests that the lease needs */

struct muster_delegation {
    struct muster_delegation_leader leader;
    struct muster_delegation_subject subject;
    uint64_t requests; /* so far */
    uint32_t in_flight;
    bool is_mute; /* a duplicate node has this member's name */
};

size_t node_delegation_size(void)
{
    return sizeof(struct muster_delegation);
}

void node_delegation_init(struct muster_delegation *d, const struct muster_config *cfg,
                          const struct muster_place *place)
{
    d->leader.cfg = d->subject.cfg = cfg;
    d->leader.place = d->subject.place = place;
}

void node_keep_lease(struct muster_node *n)
{
    const bool has_grants = n->delegation && muster_delegation_has_grants(&n->delegation->leader);
    if (n->kind->keep_lease)
        n->kind->keep_lease(n->coordinator, has_grants || muster_duty_may_run(&n->duty));
}

/* ---- inputs ---- */

struct muster_bytes node_pushed_text(struct muster_bytes push)
{
    struct muster_flat_value v = {0};
    struct muster_flat_reader r = muster_flat_reader_of(push);
    for (uint32_t i = 0; i < 4; i++) /* an array of "message", the channel and the text */
        if (muster_flat_next(&r, &v) != 0)
            return (struct muster_bytes){NULL, 0};
    return v.bytes;
}

static void take_message(struct muster_node *n, struct muster_bytes push,
                         struct muster_effects *out)
{
    struct muster_delegation *d = n->delegation;
    struct muster_delegation_message m;
    if (!muster_delegation_parse(node_pushed_text(push), &m) || m.database != n->cfg.database)
        return;
    const struct muster_standing s = *standing(n);
    if (m.verb >= MUSTER_DELEGATION_READY) {
        const struct muster_leadership known = node_leadership(n, &s);
        muster_delegation_answered(&d->leader, n->now, &m, &known);
    } else if (s.joined && !s.refused && !s.is_unproven &&
               strcmp(m.subject, n->place.names[n->place.index]) == 0) {
        if (node_intents(n) && node_intents(n)->restrictions.unread)
            return; /* a dry run may be on the disk; the leader repeats its message */
        d->subject.dry_run = node_may_be_in_dry_run(n, &s);
        muster_tickets_asked(&d->subject, n->now, &m, n->draining, out);
    }
}

static void pass_result(struct muster_node *n, struct muster_effects *out)
{
    struct muster_input in;
    if (!muster_delegation_result(&n->delegation->leader, n->now, &in, out))
        return;
    node_keep_lease(n);
    if (in.action.epoch > 0)
        n->kind->heard(touch(n), n->now, in.action.epoch, out);
    const struct muster_authority a = muster_node_authority(n, standing(n));
    struct muster_turn t = {n->now, &a, out, MUSTER_TURN_NOTES_MAX};
    n->plan->ended(wake(n), &t, &in);
}

/* False: the input ends no command that this member has run as a subject. */
static bool take_own_result(struct muster_node *n, const struct muster_input *in,
                            struct muster_effects *out)
{
    const char *action = muster_tickets_ended(&n->delegation->subject, in);
    if (!action)
        return false;
    if (in->action.epoch > 0)
        n->kind->heard(touch(n), n->now, in->action.epoch, out);
    const struct muster_authority a = muster_node_authority(n, standing(n));
    struct muster_turn t = {.now = n->now, .authority = &a, .out = out};
    if (node_orchestrator_is(n, &muster_orchestrator_enhanced)) /* the leader may never hear */
        orders_follow_action(wake(n), &t, action, in->action.result);
    const struct muster_end end = {muster_action_find(&n->cfg.recovery, muster_text_bytes(action)),
                                   n->place.index, (enum muster_result)in->action.result};
    if (node_intents(n))
        muster_basic_recovery_follow_action(wake(n), &t, &end);
    return true;
}

bool node_delegation_take(struct muster_node *n, const struct muster_input *in,
                          struct muster_effects *out)
{
    struct muster_delegation *d = n->delegation;
    bool is_taken = false;
    if (in->kind == MUSTER_IN_START) {
        d->subject.next_number = in->start.incarnation_high;
    } else if (in->kind == MUSTER_IN_PUSH) {
        take_message(n, in->data, out);
    } else if (in->kind == MUSTER_IN_REPLY && (uint8_t)in->tag == MUSTER_TAG_DELEGATION) {
        d->in_flight -= d->in_flight > 0;
        is_taken = true;
    } else if (in->kind == MUSTER_IN_ACTION) {
        is_taken = take_own_result(n, in, out);
    }
    pass_result(n, out);
    return is_taken;
}

/* ---- after each input ---- */

static void publish(struct muster_node *n, struct muster_delegation_message *m,
                    struct muster_effects *out)
{
    char text[MUSTER_DELEGATION_TEXT_MAX];
    uint8_t room[sizeof text + 2 * MUSTER_KEY_MAX];
    struct muster_text t = muster_text_in(text, sizeof text);
    struct muster_store_key channel;
    m->database = n->cfg.database;
    muster_delegation_write(m, &t);
    muster_store_key_init(&channel, n->cfg.cluster, "state", NULL);
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&w, 3);
    muster_flat_text(&w, MUSTER_FLAT_BULK, "PUBLISH");
    muster_store_key_put(&channel, &w);
    muster_flat_text(&w, MUSTER_FLAT_BULK, text);
    assert(!muster_text_is_cut(&t) && !w.full);
    struct muster_effect *e = muster_effects_add(out, MUSTER_OUT_REQUEST);
    e->tag = ++n->delegation->requests << 8 | MUSTER_TAG_DELEGATION;
    e->request.endpoint = MUSTER_ENDPOINT_STORE;
    e->request.timeout = n->cfg.request_timeout;
    muster_effects_data(out, e, room, w.used);
    n->delegation->in_flight++;
}

static bool may_send(const struct muster_delegation *d)
{
    return !d->is_mute && d->in_flight < IN_FLIGHT_MAX;
}

static void send_messages(struct muster_node *n, struct muster_effects *out)
{
    struct muster_delegation *d = n->delegation;
    struct muster_delegation_message m;
    while (may_send(d) && muster_tickets_answer(&d->subject, n->now, &m))
        publish(n, &m, out);
    const struct muster_delegation_message *next;
    while (may_send(d) && (next = muster_delegation_next(&d->leader, n->now))) {
        m = *next;
        publish(n, &m, out);
    }
}

static uint64_t highest_epoch(const struct muster_node *n, const struct muster_standing *s)
{
    const bool is_redis = n->kind->init == muster_coordinator_redis.init;
    return muster_time_max(node_leadership(n, s).epoch,
                           is_redis ? known_leader_floor(n->coordinator) : 0);
}

void node_delegation_advance(struct muster_node *n, struct muster_effects *out)
{
    struct muster_delegation *d = n->delegation;
    const struct muster_standing s = *standing(n);
    for (uint32_t i = 0; i < out->count; i++)
        muster_delegation_intercept(&d->leader, n->now, &out->at[i], out);
    if (node_is_paused(n, &s))
        muster_delegation_withdraw(&d->leader, n->now);
    node_keep_lease(n);
    d->is_mute = s.refused;
    d->subject.highest = muster_time_max(d->subject.highest, highest_epoch(n, &s));
    muster_tickets_enforce(&d->subject, n->now, s.refused, out);
    send_messages(n, out);
}

muster_time node_delegation_deadline(const struct muster_delegation *d)
{
    return muster_time_min(muster_delegation_due(&d->leader, may_send(d)),
                           muster_tickets_due(&d->subject));
}

bool node_delegation_is_drained(const struct muster_delegation *d)
{
    return muster_tickets_idle(&d->subject) && d->in_flight == 0;
}

/* ---- state ---- */

static const struct muster_layout muster_delegation_message_layout =
    MUSTER_LAYOUT(struct muster_delegation_message,
                  INDEX(struct muster_delegation_message, verb, MUSTER_DELEGATION_ENDED),
                  INDEX(struct muster_delegation_message, result, MUSTER_RESULT_UNKNOWN),
                  KEPT(struct muster_delegation_message, database, subject, action, intent, attempt,
                       epoch, ticket, time, timeout, refusal, reason, params, metadata));

static const struct muster_layout muster_delegated_layout =
    MUSTER_LAYOUT(struct muster_delegated, KEPT(struct muster_delegated, until, send_at, ends_at),
                  PART(struct muster_delegated, message, muster_delegation_message_layout));

static const struct muster_layout muster_delegation_leader_layout =
    MUSTER_LAYOUT(struct muster_delegation_leader,
                  LEFT_OUT(struct muster_delegation_leader, cfg, place),
                  PART(struct muster_delegation_leader, at, muster_delegated_layout));

static const struct muster_layout muster_ticket_layout =
    MUSTER_LAYOUT(struct muster_ticket, INDEX(struct muster_ticket, state, MUSTER_DELEGATION_ENDED),
                  KEPT(struct muster_ticket, intent, attempt, epoch, number, action, is_cancelled,
                       owes_answer, until, asked_at, result, refusal, highest));

static const struct muster_layout muster_delegation_subject_layout =
    MUSTER_LAYOUT(struct muster_delegation_subject,
                  LEFT_OUT(struct muster_delegation_subject, cfg, place, dry_run),
                  KEPT(struct muster_delegation_subject, next_number, highest),
                  PART(struct muster_delegation_subject, at, muster_ticket_layout));

static const struct muster_layout muster_delegation_layout =
    MUSTER_LAYOUT(struct muster_delegation,
                  KEPT(struct muster_delegation, requests, in_flight, is_mute),
                  PART(struct muster_delegation, leader, muster_delegation_leader_layout),
                  PART(struct muster_delegation, subject, muster_delegation_subject_layout));

void node_delegation_state(struct muster_delegation *d, struct muster_state *s)
{
    muster_state_add(s, "delegation", &muster_delegation_layout, d, 1);
}
