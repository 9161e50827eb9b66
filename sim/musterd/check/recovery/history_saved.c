/* SPDX-License-Identifier: Apache-2.0 */
/* Property: the record of an action reaches the disk once that works. */
#include "core/recovery/history.h"
#include "sim/musterd/check/check.h"

/* Records reach the disk in their order, so the newest one stands for all. */
struct process {
    uint64_t intent;     /* of the newest record that is not on disk; 0: there is none */
    muster_time waits;   /* since when: its end, or the last refusal of the disk */
    uint32_t newer_ones; /* records of skipped actions, which push it out of memory */
};

HANDLER_DOES(on_ended, struct process, p, *p = (struct process){r->action_ended.intent, r->time, 0})
HANDLER_DOES(on_skipped, struct process, p, p->newer_ones++)

HANDLER(on_durable, struct process, p)
{
    if (p->intent != r->history_durable.intent)
        return;
    muster_judged(w);
    p->intent = 0;
}

HANDLER(on_disk, struct process, p)
{
    if (muster_history_owns(r->tag) && r->status != MUSTER_STATUS_OK)
        p->waits = r->time;
}

static void judge(struct muster_world *w, uint32_t process)
{
    const struct process *p = muster_state_of(w, process);
    const struct muster_observed *o = muster_world_observed(w, process);
    if (p->intent == 0 || p->newer_ones >= MUSTER_HISTORY_RECORDS / 2 ||
        !muster_is_up(w, process) || o->drains || o->refuses)
        return;
    const struct muster_config *c = muster_check_config_of(w, process);
    const muster_time from = muster_time_max(p->waits, muster_world_calm_since(w));
    const muster_dur late = muster_time_since(muster_world_now(w), from);
    if (late > muster_check_with_drift(c, 2 * c->recovery.poll_interval + c->lease_ttl))
        muster_violated(w,
                        "the record of intent " U64 " is not on the disk of %s, which has worked "
                        "for " SECONDS,
                        p->intent, muster_world_name(w, process), SECONDS_OF(late));
}

static void end(void *self, struct muster_world *w)
{
    for (uint32_t p = 0; muster_check_config(w) && p < muster_world_members(w); p++)
        judge(w, p);
}

static const struct muster_on on[] = {
    {NOTE(ACTION_ENDED), on_ended},      {NOTE(ACTION_SKIPPED), on_skipped},
    {NOTE(HISTORY_DURABLE), on_durable}, {INPUT(DISK), on_disk},
    {EVENT(RESTART), muster_forget},     {0},
};

const struct muster_property muster_check_history_saved = {
    .name = "history_saved",
    .rule = "the record of an action is on the disk within two poll_interval and a lease_ttl, once "
            "the disk works",
    .explain =
        "A record that a full or failing disk has refused waits in memory, where the next crash "
        "takes it. Checked at the end of the run, for each member that is up, unless so many "
        "newer records have come that its memory may have dropped this one. A violation means "
        "that a write which failed is tried again only with the next action, or never.",
    .assumes = MUSTER_ASSUME_DRIFT,
    .by_default = true,
    .applies = muster_to_members,
    .per_process = sizeof(struct process),
    .on = on,
    .end = end,
};
