/* SPDX-License-Identifier: Apache-2.0 */
/* The steps that tell of recovery: decisions, actions and their results. */
#include "reports/story/teller.h"

#include <assert.h>

#define NOTE(id) (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)

static const char *text_of(struct teller *t, size_t record)
{
    const struct muster_bytes data = muster_trace_at(t->trace, record)->data;
    return data.size > 0 ? tell(t, "%.*s", (int)data.size, (const char *)data.at) : "";
}

static bool has_lost_leader(const struct teller *t, const struct job *x)
{
    for (const struct leadership *l = t->lead; l && l < t->lead + t->lead_count; l++)
        if (l->process == x->process && l->record < x->record && l->to >= x->from &&
            l->to < t->story->ended)
            return true;
    return false;
}

static const char *outcome_of(struct teller *t, const struct job *x)
{
    if (x->to == MUSTER_NEVER && !has_lost_leader(t, x))
        return "in progress";
    if (x->to == MUSTER_NEVER || x->result == MUSTER_RESULT_UNKNOWN)
        return x->ran ? "started, result unknown" : "never started, result unknown";
    if (!x->ran)
        return tell(t, "never started, %s", result_words(x->result));
    return tell(t, "%s after %s", result_words(x->result), tell_length(t, x->to - x->from));
}

/* state: the record of the policy's state that came with the action, or NONE. */
static struct muster_step action_step(struct teller *t, const struct job *x, size_t state)
{
    const char *reason = text_of(t, x->record), *outcome = outcome_of(t, x);
    const char *words = tell(t, "%s %s %s for %s", member_name(t, x->process),
                             x->ran ? "runs" : "requests", action_name(t, x->action),
                             member_name(t, x->subject));
    if (state != NONE)
        reason = tell(t, "%s; state %s", reason, text_of(t, state));
    return (struct muster_step){.record = x->record,
                                .words = words,
                                .more = *reason ? tell(t, "%s (%s)", outcome, reason) : outcome};
}

static struct muster_step decision_step(struct teller *t, size_t record)
{
    struct muster_told told;
    muster_story_told(t->story, record, &told);
    return (struct muster_step){.record = record, .words = tell(t, "%s", told.words), .more = ""};
}

/* An action, a decision, or both. */
struct item {
    const struct job *job; /* may be null */
    size_t decision;       /* may be NONE */
    size_t repeats;        /* further actions like this one that follow it */
};

static bool comes_with(const struct teller *t, size_t decision, const struct job *x)
{
    const struct muster_record *r = muster_trace_at(t->trace, decision);
    return r->kind == NOTE(POLICY_STATE) && r->process == x->process && r->time == x->from;
}

static size_t list_items(struct teller *t, struct item **ret_items)
{
    struct decisions decisions;
    decisions_begin(&decisions);
    size_t count = 0, job = 0, decision = decisions_next(&decisions, t, 0);
    *ret_items = NULL;
    while (job < t->job_count || decision < t->trace->count) {
        const struct job *x = job < t->job_count ? &t->job[job] : NULL;
        struct item *item = grow(t->memory, (void **)ret_items, &count, sizeof *item);
        item->decision = !x || decision < x->record ? decision : NONE;
        if (x && (item->decision == NONE || comes_with(t, decision, x)))
            item->job = &t->job[job++];
        if (item->decision != NONE)
            decision = decisions_next(&decisions, t, decision + 1);
    }
    return count;
}

static bool is_repetition(const struct item *first, const struct item *next)
{
    const struct job *a = first->job, *b = next->job;
    return first->decision == NONE && next->decision == NONE && a->process == b->process &&
           a->action == b->action && a->subject == b->subject && a->result == b->result &&
           a->ran == b->ran && b->to != MUSTER_NEVER;
}

/* Keep only the first of each series of equal actions. Returns the new count. */
static size_t fold_items(struct item *items, size_t count)
{
    size_t kept = 0;
    for (size_t i = 0; i < count; i++) {
        if (kept > 0 && is_repetition(&items[kept - 1], &items[i]))
            items[kept - 1].repeats++;
        else
            items[kept++] = items[i];
    }
    return kept;
}

/* The record may be a step already, as evidence. */
static void put_step(struct muster_story *s, struct muster_step step)
{
    for (struct muster_step *old = s->step; old < s->step + s->step_count; old++) {
        if (old->record != step.record)
            continue;
        old->words = step.words;
        old->more = step.more;
        return;
    }
    assert(s->step_count < MUSTER_STEPS_ROOM);
    s->step[s->step_count++] = step;
}

void add_recovery_steps(struct teller *t, bool failed)
{
    struct muster_story *s = t->story;
    struct item *items;
    const size_t all = list_items(t, &items), room = MUSTER_STEPS_ROOM - s->step_count;
    const size_t count = all > room ? fold_items(items, all) : all;
    const size_t shown = count < room ? count : room, first = failed ? count - shown : 0;
    s->recovery_left_out = all;
    for (size_t i = first; i < first + shown; i++) {
        const struct item *x = &items[i];
        struct muster_step step =
            x->job ? action_step(t, x->job, x->decision) : decision_step(t, x->decision);
        if (x->repeats > 0)
            step.more = tell(t, "%s, %zu times", step.more, x->repeats + 1);
        put_step(s, step);
        s->recovery_left_out -= x->repeats + 1;
    }
}
