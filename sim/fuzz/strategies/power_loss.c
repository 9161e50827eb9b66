/* SPDX-License-Identifier: Apache-2.0 */
/* Power failures of unmodified programs, aimed at their file operations. */
#include "sim/fuzz/strategy.h"

#define POWER_LOSS (FAULT(CRASH) | FAULT(CRASH_TORN))

/* The crash waits for the next event of this kind on this node. */
static struct muster_plan_entry *add_crash(struct muster_plan *p, const struct muster_plan_frame *f,
                                           struct muster_sampled_event event, bool hits_all,
                                           struct muster_random *r)
{
    struct muster_plan_entry *e = &p->entry[p->count];
    const bool tears = (p->allowed & FAULT(CRASH_TORN)) &&
                       (!(p->allowed & FAULT(CRASH)) || !one_in(r, 3));
    *e = (struct muster_plan_entry){.fault = tears ? MUSTER_FAULT_CRASH_TORN : MUSTER_FAULT_CRASH,
                                    .when.event = event.kind,
                                    .when.of = (uint16_t)(event.node + 1),
                                    .when.at = event.at / MUSTER_MICROSECOND * MUSTER_MICROSECOND};
    e->lasts = draw_bounded(f, p->pace / 8, p->pace, r);
    if (!tears || one_in(r, 4)) /* time to acknowledge what is not durable */
        e->when.then = draw_length(r, 100 * MUSTER_MICROSECOND, 20 * MUSTER_MILLISECOND);
    p->count += ENTRY_SET(e, WORD("crash", hits_all ? "all" : f->names[event.node]),
                          WORD("disk", tears ? "torn" : NULL),
                          WORD("keeps", tears && one_in(r, 3) ? "metadata" : NULL));
    return e;
}

void plan_add_power_loss(struct muster_plan *p, const struct muster_plan_frame *f, uint32_t most,
                         struct muster_random *r)
{
    const struct muster_event_sample *events = &f->baseline->file_events;
    most = (uint32_t)muster_time_min(most, p->count + plan_room(p));
    if (!(p->allowed & POWER_LOSS) || p->count >= most)
        return;
    struct muster_sampled_event event = *muster_sample_pick(events, r);
    if (!muster_member_set_has(plan_members(f), event.node))
        event.node = (uint16_t)draw_index(f, r);
    /* Replicas hide what a single node has lost. */
    const bool hits_all = f->members > 1 && is_everybody(f) && one_in(r, 2);
    event.at = muster_time_max(muster_time_since(event.at, p->pace), p->first);
    (void)add_crash(p, f, event, hits_all, r);
    if (p->count == most || one_in(r, 2))
        return;
    event.kind = MUSTER_EVENT_RESTART;
    struct muster_plan_entry *again = add_crash(p, f, event, hits_all, r);
    const muster_dur startup = muster_time_max(f->baseline->settled, 20 * MUSTER_MILLISECOND);
    again->when.then = draw_length(r, MUSTER_MILLISECOND, startup);
}

bool plan_loses_data(const struct muster_strategy_turn *t)
{
    const struct muster_plan_frame *f = t->frame;
    return f->scenario->disk_model != MUSTER_MODEL_DURABLE && f->baseline->file_events.count > 0 &&
           (f->base->possible & POWER_LOSS);
}

bool strategy_power_loss(const struct muster_strategy_turn *t)
{
    struct muster_plan *p = t->plan;
    const struct muster_plan_frame *f = t->frame;
    struct muster_random random = plan_begin(p, f, t->seed), *r = &random;
    plan_add_power_loss(p, f, plan_spare(p, f), r);
    return p->count > 0;
}
