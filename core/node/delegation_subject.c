/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the actions that a leader grants to this member: see delegation_subject.h. */
#include "core/node/delegation_subject.h"

#include "core/flat.h"
#include "core/notes.h"
#include "core/recovery/action_names.h"

#define EACH_TICKET(t, s) for ((t) = (s)->at; (t) < (s)->at + MUSTER_TICKETS_MAX; (t)++)

static bool runs(const struct muster_ticket *t)
{
    return t->state == MUSTER_DELEGATION_RUNS;
}

static struct muster_ticket *find(struct muster_delegation_subject *s,
                                  const struct muster_delegation_message *m)
{
    struct muster_ticket *t;
    EACH_TICKET(t, s)
        if (t->intent == m->intent && t->attempt == m->attempt && t->epoch == m->epoch)
            return t;
    return NULL;
}

/* Reuses the place that was asked for longest ago. Its number is never valid again. */
static struct muster_ticket *issue(struct muster_delegation_subject *s,
                                   const struct muster_delegation_message *m)
{
    struct muster_ticket *t, *oldest = NULL;
    EACH_TICKET(t, s)
        if (!runs(t) && (!oldest || t->asked_at < oldest->asked_at))
            oldest = t;
    if (!oldest)
        return NULL;
    *oldest = (struct muster_ticket){.intent = m->intent,
                                     .attempt = m->attempt,
                                     .epoch = m->epoch,
                                     .number = s->next_number++,
                                     .state = MUSTER_DELEGATION_READY};
    memcpy(oldest->action, m->action, sizeof oldest->action);
    return oldest;
}

static void refuse(struct muster_ticket *t, uint64_t result, uint64_t refusal)
{
    t->state = MUSTER_DELEGATION_ENDED;
    t->result = result;
    t->refusal = refusal;
}

static uint32_t action_of(const struct muster_delegation_subject *s, const struct muster_ticket *t)
{
    return muster_action_find(&s->cfg->recovery, muster_text_bytes(t->action));
}

static bool is_configured(const struct muster_delegation_subject *s, const struct muster_ticket *t)
{
    const struct muster_recovery_config *r = &s->cfg->recovery;
    const uint32_t action = action_of(s, t);
    return action < r->action_count && r->enabled && r->action[action].enabled &&
           r->action[action].runs_on == MUSTER_RUNS_ON_SUBJECT;
}

/* End a ticket that must not start. */
static void check(const struct muster_delegation_subject *s, struct muster_ticket *t,
                  muster_time now, const struct muster_delegation_message *m, bool draining,
                  struct muster_effects *out)
{
    if (t->epoch < s->highest) {
        refuse(t, MUSTER_RESULT_FENCED, MUSTER_DELEGATION_LATER_EPOCH);
        t->highest = s->highest;
    } else if (m->verb == MUSTER_DELEGATION_STOP) {
        refuse(t, MUSTER_RESULT_CANCELLED, MUSTER_DELEGATION_WITHDRAWN);
    } else if (m->verb == MUSTER_DELEGATION_RUN && now >= m->time) {
        refuse(t, MUSTER_RESULT_FENCED, MUSTER_DELEGATION_TOO_LATE);
    } else if (!is_configured(s, t)) {
        refuse(t, MUSTER_RESULT_FAILED, MUSTER_DELEGATION_NOT_CONFIGURED);
    } else if (draining) {
        refuse(t, MUSTER_RESULT_FAILED, MUSTER_DELEGATION_SHUTS_DOWN);
    } else if (s->dry_run) { /* not FAILED, which the leader would retry and escalate */
        refuse(t, MUSTER_RESULT_CANCELLED, MUSTER_DELEGATION_DRY_RUN);
        muster_put_note_text(out, MUSTER_NOTE_DELEGATION_DECLINED, "this member is in dry run",
                             t->intent, t->epoch, t->attempt, action_of(s, t));
    }
}

/* A cancelled command takes a while to exit. The leader repeats its grant meanwhile. */
static bool must_wait(const struct muster_delegation_subject *s, const struct muster_ticket *next)
{
    const struct muster_ticket *t;
    EACH_TICKET(t, s)
        if (runs(t) && (t->epoch < next->epoch || t->intent == next->intent))
            return true;
    return false;
}

static void start(const struct muster_delegation_subject *s, struct muster_ticket *t,
                  const struct muster_delegation_message *m, struct muster_effects *out)
{
    uint8_t room[MUSTER_DELEGATION_TEXT_MAX];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    const char *const texts[] = {t->action, m->subject, m->reason, m->params, m->metadata};
    muster_flat_array(&w, sizeof texts / sizeof *texts);
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        muster_flat_text(&w, MUSTER_FLAT_BULK, texts[i]);
    assert(!w.full);
    t->state = MUSTER_DELEGATION_RUNS;
    t->until = m->time;
    muster_put_note_text(out, MUSTER_NOTE_DELEGATION_ACCEPTED, m->reason, t->intent, t->epoch,
                         t->attempt, action_of(s, t));
    struct muster_effect *e = muster_effects_add(out, MUSTER_OUT_ACTION);
    e->tag = t->intent;
    e->action.epoch = t->epoch;
    e->action.attempt = t->attempt;
    e->action.not_after = t->until;
    e->action.timeout = m->timeout;
    muster_effects_data(out, e, room, w.used);
}

static void extend(struct muster_ticket *t, muster_time until, struct muster_effects *out)
{
    if (until <= t->until)
        return;
    t->until = until;
    muster_put_extension(out, t->intent, t->epoch, until);
}

static void cancel(struct muster_ticket *t, struct muster_effects *out)
{
    if (!t->is_cancelled)
        muster_effects_add(out, MUSTER_OUT_CANCEL)->tag = t->intent;
    t->is_cancelled = true;
}

void muster_tickets_asked(struct muster_delegation_subject *s, muster_time now,
                          const struct muster_delegation_message *m, bool draining,
                          struct muster_effects *out)
{
    struct muster_ticket *t = find(s, m);
    s->highest = muster_time_max(s->highest, m->epoch);
    if (!t && m->verb == MUSTER_DELEGATION_ASK)
        t = issue(s, m);
    if (!t || (m->verb != MUSTER_DELEGATION_ASK && m->ticket != t->number))
        return;
    t->asked_at = now;
    t->owes_answer = true;
    if (t->state == MUSTER_DELEGATION_READY)
        check(s, t, now, m, draining, out);
    if (m->verb == MUSTER_DELEGATION_STOP && runs(t))
        cancel(t, out);
    else if (m->verb == MUSTER_DELEGATION_RUN && runs(t))
        extend(t, m->time, out);
    else if (m->verb == MUSTER_DELEGATION_RUN && t->state == MUSTER_DELEGATION_READY &&
             !must_wait(s, t))
        start(s, t, m, out);
}

const char *muster_tickets_ended(struct muster_delegation_subject *s, const struct muster_input *in)
{
    struct muster_ticket *t;
    EACH_TICKET(t, s) {
        if (!runs(t) || t->intent != in->tag)
            continue;
        t->state = MUSTER_DELEGATION_ENDED;
        t->result = muster_time_min(in->action.result, MUSTER_RESULT_UNKNOWN);
        t->highest = muster_time_min(in->action.epoch, MUSTER_INTEGER_MAX);
        t->owes_answer = true;
        return t->action;
    }
    return NULL;
}

void muster_tickets_enforce(struct muster_delegation_subject *s, muster_time now, bool all,
                            struct muster_effects *out)
{
    struct muster_ticket *t;
    EACH_TICKET(t, s)
        if (runs(t) && (all || now >= t->until || t->epoch < s->highest))
            cancel(t, out);
}

bool muster_tickets_answer(struct muster_delegation_subject *s, muster_time now,
                           struct muster_delegation_message *ret_message)
{
    struct muster_ticket *t, *first = NULL;
    EACH_TICKET(t, s)
        if (t->owes_answer && (!first || t->asked_at < first->asked_at))
            first = t;
    if (!first)
        return false;
    const char *name = s->place->names[s->place->index];
    const bool has_ended = first->state == MUSTER_DELEGATION_ENDED;
    first->owes_answer = false;
    *ret_message = (struct muster_delegation_message){
        .verb = first->state,
        .intent = first->intent,
        .attempt = first->attempt,
        .epoch = has_ended ? first->highest : first->epoch,
        .ticket = first->number,
        .time = now,
        .result = first->result,
        .refusal = first->refusal};
    memcpy(ret_message->subject, name, strlen(name));
    memcpy(ret_message->action, first->action, sizeof first->action);
    return true;
}

muster_time muster_tickets_due(const struct muster_delegation_subject *s)
{
    const struct muster_ticket *t;
    muster_time due = MUSTER_NEVER;
    EACH_TICKET(t, s)
        if (runs(t) && !t->is_cancelled)
            due = muster_time_min(due, t->until);
    return due;
}

bool muster_tickets_idle(const struct muster_delegation_subject *s)
{
    const struct muster_ticket *t;
    EACH_TICKET(t, s)
        if (runs(t))
            return false;
    return true;
}
