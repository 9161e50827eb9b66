/* SPDX-License-Identifier: Apache-2.0 */
/* See action_harm.h. */
#include "sim/world/machines/action_harm.h"

#include "sim/world/machines/action_labels.h"

/* Through the queue, because no record may be emitted in the middle of another. */
static void schedule(struct muster_world *w, uint32_t member, bool begins, muster_dur delay,
                     uint64_t cause)
{
    const uint32_t slot = world_event(w, EV_HARM, MUSTER_NOBODY);
    struct event *e = world_at(w, slot);
    e->tag = member;
    e->arg[0] = begins;
    e->cause = cause;
    world_push(w, muster_time_add(w->now, delay), MUSTER_CLASS_FAULT, slot);
}

/* The same for each action of a run, so that a slow node stays slow. */
static muster_dur recovery_time(const struct muster_world *w, const struct muster_target_config *c,
                                uint32_t member)
{
    struct muster_random r = muster_random_named(w->seed, c->name, member);
    return muster_random_between(&r, c->recovers_in, c->recovers_by);
}

void action_harm_on_record(struct muster_world *w, const struct muster_record *r)
{
    const uint32_t subject = action_subject_of(w, r);
    if (subject == MUSTER_ANY || r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_SKIPPED)
        return;
    w->labels.subject = 1 + subject;
    const bool begins = r->kind == MUSTER_EVENT_TARGET_STARTED;
    if (!begins && r->kind != MUSTER_EVENT_TARGET_ENDED)
        return;
    const uint64_t target = begins ? r->target_started.target : r->target_ended.target;
    assert(target < w->target_count);
    const struct muster_target_config *c = &w->target[target].config;
    if (c->harms)
        schedule(w, subject, begins, begins ? 0 : recovery_time(w, c, subject), r->number);
}

void action_harm_apply(struct muster_world *w, const struct event *e)
{
    struct process *x = &w->process[e->tag];
    if (e->arg[0])
        x->harms++;
    else if (x->harms > 0)
        x->harms--;
    w->because = e->cause;
    health_refresh(w, (uint32_t)e->tag);
    w->because = 0;
}

void action_take_effect(struct muster_world *w, uint32_t target, uint32_t subject)
{
    const struct muster_target_config *c = &w->target[target].config;
    const uint32_t healed = c->heals == MUSTER_HEALS_SUBJECT ? subject : c->heals;
    if (healed != MUSTER_ANY)
        health_restore(w, healed, NULL);
    if (c->sets && subject != MUSTER_ANY)
        health_change(w, subject, c->sets, NULL);
}
