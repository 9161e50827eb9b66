/* SPDX-License-Identifier: Apache-2.0 */
/* Cuts that stop nothing: see idle_cuts.h. */
#include "sim/explore/idle_cuts.h"

bool idle_cuts_are_silent(const struct muster_world *w)
{
    const struct muster_scenario *s = w->scenario;
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const uint32_t when = s->timeline[i].when;
        if (when == MUSTER_EVENT_FIRED || when == MUSTER_EVENT_ENDED ||
            when == MUSTER_EVENT_PARTITION || when == MUSTER_EVENT_HEAL)
            return false;
    }
    return true;
}

static bool may_hit_event(const struct muster_world *w, const struct event *e, uint32_t p,
                          uint32_t cuts)
{
    if (e->type == EV_DATAGRAM) /* even if it is blocked: the other cut may be as idle as this */
        return e->process == p || e->other == p;
    if (e->type == EV_ENTRY || e->type == EV_ENTRY_END) /* it may end a partition that hides one */
        return cuts > 0;
    if (e->process != p)
        return false;
    if (e->type == EV_COMMAND || e->type == EV_CONNECT) {
        const uint32_t redis = endpoint_of_store(w, e->other);
        return w->blocked[way(w, p, redis)] <= cuts || w->blocked[way(w, redis, p)] <= cuts;
    }
    if (e->type == EV_INPUT && e->from > 0)
        return w->blocked[way(w, e->from - 1, p)] <= cuts;
    return e->type == EV_TARGET || e->type == EV_TARGET_WAIT || e->type == EV_TARGET_END;
}

bool idle_cuts_may_hit(const struct muster_world *w, const struct ready_events *ready, uint32_t p,
                       uint32_t cuts)
{
    if (w->process[p].run_mask != 0) /* any of its events may cancel an action at a target */
        return true;
    for (uint32_t i = 0; i < ready->count; i++) {
        const struct event *e = steering_event(w, ready->at[i].entry);
        if (e && may_hit_event(w, e, p, cuts))
            return true;
    }
    return false;
}

bool idle_cuts_ends_now(const struct muster_world *w, const struct ready_events *ready, uint32_t p)
{
    const struct event *e = steering_event(w, ready->at[0].entry);
    return e && e->type == EV_FAULT_END && e->tag == p && e->arg[0] == MUSTER_STEP_CUT;
}
