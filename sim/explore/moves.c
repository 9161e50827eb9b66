/* SPDX-License-Identifier: Apache-2.0 */
/* Lists the moves of a state: see moves.h. The moves that are enough are an ample set (Peled 1993).
 */
#include "sim/explore/moves.h"

#include "sim/explore/idle_cuts.h"

bool moves_commute(const struct muster_scenario *s)
{
    bool commute = s->stream.latency.min > 0 && s->datagram.latency.min > 0;
    for (uint32_t i = 0; i < s->link_count; i++)
        commute = commute && s->links[i].link.latency.min > 0;
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        const bool follows_at_once = e->when != 0 && e->delay == 0;
        const bool has_no_latency = e->verb == MUSTER_DO_LINK && e->link.link.latency.min == 0 &&
                                    (!e->ends || (e->says & MUSTER_LINK_LATENCY));
        commute = commute && !follows_at_once && !has_no_latency;
    }
    return commute;
}

/* Whether the events of the first member touch nothing but that member, and no other event can
 * touch it. The end of an action can: it may heal a member. */
static bool first_is_alone(const struct ready_events *ready)
{
    for (uint32_t i = 0; i < ready->count; i++) {
        const struct ready_event *e = &ready->at[i];
        if (e->process == MUSTER_NOBODY || e->kind == MUSTER_STEP_ACTION)
            return false;
        if (e->process == ready->at[0].process && e->kind == MUSTER_STEP_REQUEST)
            return false;
    }
    return true;
}

static void add_events(const struct muster_world *w, const struct ready_events *ready,
                       bool of_first, struct moves *m)
{
    for (uint32_t i = 0; i < ready->count; i++)
        if ((ready->at[i].process == ready->at[0].process) == of_first)
            m->at[m->count++] = steering_step_of(w, ready, i);
}

static void add_losses(struct muster_world *w, const struct ready_events *ready, struct moves *m)
{
    for (uint32_t i = 0; i < ready->count; i++) {
        if (!steering_can_lose(w, &ready->at[i]))
            continue;
        m->at[m->count] = steering_step_of(w, ready, i);
        m->at[m->count++].lost = true;
    }
}

/* Whether a packet that this member has sent arrives with the event. */
static bool is_sent_by(const struct event *e, uint32_t p)
{
    if (e->type == EV_DATAGRAM)
        return e->other == p;
    return e->process == p && (e->type == EV_COMMAND || e->type == EV_TARGET);
}

/* A fault strikes a member just before one of its events: between two of them the member does
 * nothing that the fault could prevent. A timer that finds nothing due is no event. A cut also
 * stops a packet that the member has sent, even if the member is down by now. */
static bool is_exposed(const struct muster_world *w, const struct ready_events *ready,
                       uint32_t fault, uint32_t p)
{
    for (uint32_t i = 0; i < ready->count; i++) {
        const struct event *e = steering_event(w, ready->at[i].entry);
        if (ready->at[i].process == p && w->process[p].running &&
            (e || !steering_wakes_in_vain(w, p)))
            return true;
        if (fault == MUSTER_STEP_CUT && e && is_sent_by(e, p))
            return true;
    }
    return false;
}

static void add_faults(const struct muster_world *w, const struct muster_bound *bound,
                       const struct ready_events *ready, uint32_t fault, struct moves *m)
{
    const bool may_wait = fault == MUSTER_STEP_CUT && !bound->all_orders && idle_cuts_are_silent(w);
    for (uint32_t p = 0; p < w->process_count; p++) {
        if (!is_exposed(w, ready, fault, p) || !steering_can_strike(w, fault, p))
            continue;
        struct muster_luck_step step = {.at = w->now, .kind = fault, .process = p};
        if (may_wait && !idle_cuts_may_hit(w, ready, p, 0))
            m->left_out++; /* a cut for good can wait for the first packet that it stops */
        else
            m->at[m->count++] = step;
        for (uint32_t i = 0; i < bound->length_count; i++) {
            step.lasts = bound->length[i];
            if (step.lasts <= bound->until - w->now) /* else it is the fault without an end */
                m->at[m->count++] = step;
        }
    }
}

void moves_list(struct muster_world *w, const struct muster_bound *bound,
                const struct ready_events *ready, bool faults, bool commute, struct moves *ret)
{
    assert(ready->count > 0);
    ret->count = ret->left_out = 0;
    add_events(w, ready, true, ret);
    ret->enough = ret->count;
    add_events(w, ready, false, ret);
    if (faults && (bound->kinds & MUSTER_BOUND_LOSS))
        add_losses(w, ready, ret);
    if (faults && (bound->kinds & MUSTER_BOUND_CRASH))
        add_faults(w, bound, ready, MUSTER_STEP_CRASH, ret);
    if (faults && (bound->kinds & MUSTER_BOUND_CUT))
        add_faults(w, bound, ready, MUSTER_STEP_CUT, ret);
    if (faults && (bound->kinds & MUSTER_BOUND_PAUSE))
        add_faults(w, bound, ready, MUSTER_STEP_PAUSE, ret);
    assert(ret->count <= MOVES_MAX);
    if (faults || !commute || !first_is_alone(ready)) /* a fault commutes with nothing */
        ret->enough = ret->count;
}
