/* SPDX-License-Identifier: Apache-2.0 */
/* Property: two holders of a lease overlap for no longer than `leads.overlap`. */
#include "sim/hosts/command/command_process.h"

#include "sim/world.h"
#include "sim/world/overtime.h"

#define NOTE(id) (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)

struct holder {
    bool leads, is_paused;
    muster_time since; /* it has led, and has been able to run, from this time on */
};

static size_t size(const struct muster_world *w)
{
    return muster_world_members(w) * sizeof(struct holder);
}

static bool is_active(const struct holder *h)
{
    return h->leads && !h->is_paused;
}

/* Returns whether some overlap has time left. */
static bool judge_overlaps(const struct holder *all, struct muster_world *w)
{
    bool is_open = false;
    for (uint32_t p = 0; p < muster_world_members(w); p++) {
        for (uint32_t q = 0; q < p && is_active(&all[p]); q++) {
            if (!is_active(&all[q]) || !service_are_rivals(w, p, q))
                continue;
            const muster_dur allowed = muster_service_config_of(w, p)->leads.overlap;
            if (muster_world_now(w) > muster_time_max(all[p].since, all[q].since) + allowed) {
                muster_violated(w, "%s and %s have both led for longer than `leads.overlap`",
                                muster_world_name(w, q), muster_world_name(w, p));
                return false;
            }
            is_open = true;
        }
    }
    return is_open;
}

/* An overlap that is open at the end gets its time. Healthy nodes may begin new ones for ever. */
static bool keeps_watching(struct muster_world *w)
{
    muster_dur longest = 0;
    for (uint32_t p = 0; p < muster_world_members(w); p++)
        longest = muster_time_max(longest, muster_service_config_of(w, p)->leads.overlap);
    return judge_overlaps(muster_shared(w), w) &&
           muster_world_now(w) <= muster_world_scenario(w)->duration + longest;
}

/* A node that is slowed down, or waits for a hung disk, cannot keep to a time limit. */
static void excuse_delays(struct holder *all, const struct muster_world *w,
                          const struct muster_record *r)
{
    const struct muster_entry *e = &muster_world_scenario(w)->timeline[r->fired.entry];
    if (muster_fault_of(e) != MUSTER_FAULT_SLOW && muster_fault_of(e) != MUSTER_FAULT_DISK_SLOW)
        return;
    for (uint32_t p = 0; p < muster_world_members(w); p++)
        all[p].since = muster_time_max(all[p].since, r->time + e->lasts);
}

static void see(void *self, struct muster_world *w, const struct muster_record *r)
{
    struct holder *all = self;
    (void)judge_overlaps(all, w);
    if (r->kind == MUSTER_EVENT_FIRED)
        excuse_delays(all, w, r);
    if (r->process >= muster_world_members(w))
        return;
    struct holder *h = &all[r->process];
    if (r->kind == MUSTER_EVENT_PAUSE || r->kind == MUSTER_EVENT_RESUME) {
        h->is_paused = r->kind == MUSTER_EVENT_PAUSE;
        h->since = muster_time_max(h->since, r->time);
    } else if (r->kind == MUSTER_EVENT_THREAD_STALLED) {
        h->since = muster_time_max(h->since, r->time + r->thread_stalled.delay);
    } else if (r->kind == NOTE(LEADER_ELECTED) && !h->leads &&
               muster_service_config_of(w, r->process)->leads.overlap > 0) {
        h->leads = true;
        h->since = muster_time_max(h->since, r->time);
        muster_judged(w);
        overtime_watch(w, keeps_watching);
    } else if (r->kind == NOTE(LEADER_LOST)) {
        h->leads = false;
    } else if (r->kind == MUSTER_EVENT_CRASH || r->kind == NOTE(STOPPED)) {
        h->leads = h->is_paused = false;
    }
}

static void judge_at_end(void *self, struct muster_world *w)
{
    (void)judge_overlaps(self, w);
}

const struct muster_property muster_service_brief_overlap = {
    .name = "brief_overlap",
    .traits = MUSTER_HOLDS_IN_SHORTER_RUN | MUSTER_HOLDS_IN_LONGER_RUN,
    .rule = "no two nodes lead together for longer than `leads.overlap`",
    .explain = "A lease can expire before its holder notices, so every lease breaks `one_leader`. "
               "A correct holder gives up at its next renewal, or when it has failed to renew for "
               "too long. The time starts again after a pause or a stall of either node, and after "
               "a fault that slows down any node or disk. It does run during a partition.",
    .class = MUSTER_SAFETY,
    .size = size,
    .see = see,
    .end = judge_at_end,
};
