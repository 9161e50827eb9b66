/* SPDX-License-Identifier: Apache-2.0 */
/* Property: no two members believe at one instant that they lead. */
#include "sim/check/handlers.h"

struct member {
    bool asleep; /* paused, or awake again and in its first step */
    bool wakes;  /* that step has begun */
};

static bool believes_to_lead(const struct muster_world *w, uint32_t process)
{
    const struct member *m = muster_state_of(w, process);
    return muster_world_observed(w, process)->claims && !m->asleep;
}

static void judge_others(struct muster_world *w, uint32_t p, const char *does)
{
    muster_judged(w);
    for (uint32_t q = 0; q < muster_world_members(w); q++)
        if (q != p && believes_to_lead(w, q))
            muster_violated(w, "%s %s while %s believes that it leads", muster_world_name(w, p),
                            does, muster_world_name(w, q));
}

/* The first step after a pause is over: by now the member can know how long it has slept. */
static void end_first_steps(struct muster_world *w)
{
    struct member *all = muster_state_of(w, 0);
    for (uint32_t p = 0; p < muster_world_members(w); p++) {
        if (!all[p].wakes)
            continue;
        all[p] = (struct member){.asleep = false};
        if (believes_to_lead(w, p))
            judge_others(w, p, "wakes up and goes on leading");
    }
}

HANDLER(on_input, struct member, m)
{
    end_first_steps(w);
    m->wakes = m->asleep;
}

HANDLER_DOES(on_pause, struct member, m, *m = (struct member){.asleep = true})

HANDLER(on_elected, void, own)
{
    if (believes_to_lead(w, r->process))
        judge_others(w, r->process, "leads");
}

static void end(void *self, struct muster_world *w)
{
    (void)self;
    end_first_steps(w);
}

static const struct muster_on on[] = {
    ON_EACH_INPUT(on_input),
    {EVENT(PAUSE), on_pause},
    {EVENT(CRASH), muster_forget},
    {EVENT(RESTART), muster_forget},
    {NOTE(LEADER_ELECTED), on_elected},
    {0},
};

const struct muster_property muster_check_one_leader = {
    .name = "one_leader",
    .rule = "no two members believe at one instant that they lead",
    .explain =
        "Whoever takes a lock relies on this. Only what members say of themselves counts, so the "
        "property needs no epochs and no leases, and holds for any lock or election. A member that "
        "stands still does nothing and does not count; it counts again after its first step on "
        "waking, in which it can look at its clock. A violation means that two members act as the "
        "leader at once: a lock with a time to live ends silently when its store forgets it, or "
        "when its owner is paused, cut off or slow for longer. Then only targets that compare "
        "fencing tokens are safe.",
    .per_process = sizeof(struct member),
    .on = on,
    .end = end,
};
