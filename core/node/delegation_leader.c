/* SPDX-License-Identifier: Apache-2.0 */
/* Asks, grants and awaits the actions that run on their subjects: see delegation_leader.h. */
#include "core/node/delegation_leader.h"

#include "core/flat.h"
#include "core/notes.h"
#include "core/recovery/action_names.h"

#define SENDS_PER_RENEWAL 4 /* so that a few lost messages do not end a command */
#define RENEWALS_TO_READY 2 /* how long a subject may take to answer the first message */

static muster_dur pace(const struct muster_delegation_leader *l)
{
    return l->cfg->renew_every / SENDS_PER_RENEWAL;
}

static struct muster_delegated *find(struct muster_delegation_leader *l, uint64_t intent)
{
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (l->at[i].message.intent == intent)
            return &l->at[i];
    return NULL;
}

static bool is_granted(const struct muster_delegated *d)
{
    return d->message.verb == MUSTER_DELEGATION_RUN || d->message.verb == MUSTER_DELEGATION_STOP;
}

static void end(struct muster_delegated *d, muster_time now, uint64_t result, uint64_t refusal,
                uint64_t epoch)
{
    d->message.verb = MUSTER_DELEGATION_ENDED;
    d->message.result = result;
    d->message.refusal = refusal;
    d->message.epoch = epoch;
    d->send_at = MUSTER_NEVER;
    d->ends_at = now;
}

/* ---- effects of the orchestrator ---- */

static void take_text(struct muster_flat_reader *r, char *to, size_t room)
{
    struct muster_flat_value v;
    struct muster_text t = muster_text_in(to, room);
    if (muster_flat_next(r, &v) == 0)
        muster_text_add_bytes(&t, v.bytes);
    assert(!muster_text_is_cut(&t));
}

static bool is_for_another(const struct muster_delegation_leader *l,
                           const struct muster_delegation_message *m)
{
    const struct muster_recovery_config *r = &l->cfg->recovery;
    const uint32_t action = muster_action_find(r, muster_text_bytes(m->action));
    return action < r->action_count && r->action[action].runs_on == MUSTER_RUNS_ON_SUBJECT &&
           strcmp(m->subject, l->place->names[l->place->index]) != 0;
}

static void note_delegated(const struct muster_delegation_message *m, struct muster_effect *e,
                           struct muster_effects *out)
{
    char room[sizeof m->action + sizeof m->subject];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_text_add(&t, m->action);
    muster_text_add(&t, " ");
    muster_text_add(&t, m->subject);
    *e = (struct muster_effect){.kind = MUSTER_OUT_NOTE,
                                .note = MUSTER_NOTE_ACTION_DELEGATED,
                                .arg = {m->intent, m->epoch, m->attempt, e->action.not_after}};
    muster_effects_data(out, e, room, t.length);
}

static void begin(struct muster_delegation_leader *l, muster_time now, struct muster_effect *e,
                  struct muster_effects *out)
{
    struct muster_delegation_message m = {.verb = MUSTER_DELEGATION_ASK,
                                          .intent = e->tag,
                                          .attempt = e->action.attempt,
                                          .epoch = e->action.epoch,
                                          .timeout = e->action.timeout};
    struct muster_flat_value array;
    struct muster_flat_reader r = muster_flat_reader_of(e->data);
    (void)muster_flat_next(&r, &array);
    take_text(&r, m.action, sizeof m.action);
    take_text(&r, m.subject, sizeof m.subject);
    if (!is_for_another(l, &m))
        return;
    take_text(&r, m.reason, sizeof m.reason);
    take_text(&r, m.params, sizeof m.params);
    take_text(&r, m.metadata, sizeof m.metadata);
    struct muster_delegated *d = find(l, 0);
    assert(d && !find(l, m.intent)); /* an orchestrator has at most MUSTER_RUNS_MAX intents */
    const muster_dur wait = muster_time_min(m.timeout, RENEWALS_TO_READY * l->cfg->renew_every);
    d->message = m;
    d->until = e->action.not_after;
    d->send_at = now;
    d->ends_at = muster_time_min(d->until, muster_time_add(now, wait));
    note_delegated(&m, e, out);
}

static void cancel(struct muster_delegated *d, muster_time now)
{
    if (d->message.verb == MUSTER_DELEGATION_ASK) {
        end(d, now, MUSTER_RESULT_CANCELLED, MUSTER_DELEGATION_WITHDRAWN, 0);
    } else if (d->message.verb == MUSTER_DELEGATION_RUN) {
        d->message.verb = MUSTER_DELEGATION_STOP;
        d->send_at = now;
    }
}

void muster_delegation_intercept(struct muster_delegation_leader *l, muster_time now,
                                 struct muster_effect *e, struct muster_effects *out)
{
    if (e->tag == 0 || e->tag >= MUSTER_SEAL_TAG)
        return;
    if (e->kind == MUSTER_OUT_ACTION && e->action.epoch > 0)
        begin(l, now, e, out);
    else if (e->kind == MUSTER_OUT_CANCEL && find(l, e->tag))
        cancel(find(l, e->tag), now);
}

void muster_delegation_withdraw(struct muster_delegation_leader *l, muster_time now)
{
    for (struct muster_delegated *d = l->at; d < l->at + MUSTER_RUNS_MAX; d++)
        if (d->message.intent != 0 && !is_granted(d))
            cancel(d, now);
}

/* ---- answers of the subject ---- */

/* Let the command run until `until`. reading: of the subject's clock, taken before now. */
static void grant(const struct muster_delegation_leader *l, struct muster_delegated *d,
                  muster_time now, muster_time reading, muster_time until)
{
    const muster_dur left = muster_time_since(until, now);
    /* This clock may be fast, and the subject's slow. */
    const muster_dur drift = (left / MUSTER_PPM + 1) * 2 * l->cfg->max_clock_drift_ppm;
    const muster_time deadline = muster_time_add(reading, muster_time_since(left, drift));
    if (deadline <= d->message.time)
        return;
    if (until > d->until || !is_granted(d))
        d->send_at = now;
    d->message.verb = MUSTER_DELEGATION_RUN;
    d->message.time = deadline;
    d->until = until;
    d->ends_at = muster_time_add(until, l->cfg->stop_time + pace(l));
}

void muster_delegation_answered(struct muster_delegation_leader *l, muster_time now,
                                const struct muster_delegation_message *m,
                                const struct muster_leadership *leadership)
{
    struct muster_delegated *d = find(l, m->intent);
    if (!d || d->message.attempt != m->attempt || d->message.verb == MUSTER_DELEGATION_ENDED)
        return;
    if (is_granted(d) && m->ticket != d->message.ticket)
        return; /* another incarnation knows nothing of this grant */
    if (m->verb == MUSTER_DELEGATION_ENDED) {
        end(d, now, m->result, m->refusal, m->epoch);
    } else if (m->verb == MUSTER_DELEGATION_READY && !is_granted(d) && now < d->ends_at) {
        d->message.ticket = m->ticket;
        grant(l, d, now, m->time, d->until);
    } else if (m->verb == MUSTER_DELEGATION_RUNS && d->message.verb == MUSTER_DELEGATION_RUN &&
               leadership->epoch == d->message.epoch && leadership->until >= d->until) {
        grant(l, d, now, m->time, leadership->until);
    }
}

/* ---- time ---- */

static const char *refusal_text(uint64_t refusal)
{
    static const char *const texts[] = {
        [MUSTER_DELEGATION_NOT_REFUSED] = NULL,
        [MUSTER_DELEGATION_LATER_EPOCH] = "not started: the subject has seen a later epoch",
        [MUSTER_DELEGATION_TOO_LATE] = "not started: the grant reached the subject too late",
        [MUSTER_DELEGATION_NOT_CONFIGURED] =
            "not started: the subject's config disables the action, or lacks 'runs_on: subject'",
        [MUSTER_DELEGATION_SHUTS_DOWN] = "not started: the subject is shutting down",
        [MUSTER_DELEGATION_WITHDRAWN] = "not started: the leadership ended, or recovery is paused",
        [MUSTER_DELEGATION_DRY_RUN] = "not started: the subject is in dry run",
    };
    return refusal < sizeof texts / sizeof *texts ? texts[refusal]
                                                  : "not started: the subject has refused";
}

bool muster_delegation_result(struct muster_delegation_leader *l, muster_time now,
                              struct muster_input *ret_input, struct muster_effects *out)
{
    struct muster_delegated *d = l->at;
    while (d < l->at + MUSTER_RUNS_MAX && (d->message.intent == 0 || now < d->ends_at))
        d++;
    if (d == l->at + MUSTER_RUNS_MAX)
        return false;
    const struct muster_delegation_message *m = &d->message;
    const char *why = refusal_text(m->refusal);
    if (is_granted(d)) {
        why = "the subject has fallen silent since the grant; the command may have run";
        end(d, now, MUSTER_RESULT_UNKNOWN, 0, 0);
    } else if (m->verb == MUSTER_DELEGATION_ASK) {
        why = "not started: the subject does not answer; it is down, cut off, still joining, "
              "or has no action with 'runs_on: subject'";
        end(d, now, MUSTER_RESULT_FAILED, 0, 0);
    }
    *ret_input = (struct muster_input){.kind = MUSTER_IN_ACTION,
                                       .now = now,
                                       .tag = m->intent,
                                       .action = {m->result, m->attempt, m->epoch}};
    muster_put_note_text(out, MUSTER_NOTE_DELEGATION_ENDED, why, m->intent, m->result, m->attempt,
                         m->epoch);
    memset(d, 0, sizeof *d);
    return true;
}

const struct muster_delegation_message *muster_delegation_next(struct muster_delegation_leader *l,
                                                               muster_time now)
{
    struct muster_delegated *first = NULL;
    for (struct muster_delegated *d = l->at; d < l->at + MUSTER_RUNS_MAX; d++)
        if (d->message.intent != 0 && d->send_at <= now && (!first || d->send_at < first->send_at))
            first = d;
    if (!first)
        return NULL;
    first->send_at = muster_time_add(now, pace(l));
    return &first->message;
}

muster_time muster_delegation_due(const struct muster_delegation_leader *l, bool may_send)
{
    muster_time due = MUSTER_NEVER;
    for (const struct muster_delegated *d = l->at; d < l->at + MUSTER_RUNS_MAX; d++) {
        if (d->message.intent != 0)
            due = muster_time_min(due, d->ends_at);
        if (d->message.intent != 0 && may_send)
            due = muster_time_min(due, d->send_at);
    }
    return due;
}

bool muster_delegation_has_grants(const struct muster_delegation_leader *l)
{
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (is_granted(&l->at[i]))
            return true;
    return false;
}
