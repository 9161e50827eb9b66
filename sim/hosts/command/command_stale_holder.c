/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a node that was replaced during its pause gives up soon after it resumes. */
#include "sim/hosts/command/command_process.h"

#include "sim/world.h"

#define NOTE(id) (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)

struct holder {
    bool leads, is_paused, is_replaced;
    uint32_t successor;
    muster_time deadline, stalled_until;
    uint64_t elected, replaced, resumed; /* record numbers */
};

static size_t size(const struct muster_world *w)
{
    return muster_world_members(w) * sizeof(struct holder);
}

static void check_deadlines(void *self, struct muster_world *w)
{
    const struct holder *all = self;
    for (uint32_t p = 0; p < muster_world_members(w); p++) {
        if (!all[p].is_replaced || all[p].is_paused || muster_world_now(w) <= all[p].deadline)
            continue;
        muster_judged(w);
        const struct muster_evidence evidence = {
            .reason = MUSTER_REASON_STALE_LEADER,
            .record = {all[p].elected, all[p].replaced, all[p].resumed}};
        muster_violated_with(w, &evidence,
                             "%s carries on as the leader, although %s led during its pause",
                             muster_world_name(w, p), muster_world_name(w, all[p].successor));
    }
}

static void extend_deadline(struct holder *h, const struct muster_world *w,
                            const struct muster_record *r)
{
    const muster_dur grace = muster_service_config_of(w, r->process)->leads.grace;
    h->deadline = muster_time_max(r->time, h->stalled_until) + (grace > 0 ? grace : MUSTER_SECOND);
}

static void see(void *self, struct muster_world *w, const struct muster_record *r)
{
    struct holder *all = self;
    check_deadlines(self, w);
    if (r->process == MUSTER_NOBODY)
        return;
    struct holder *h = &all[r->process];
    if (r->kind == MUSTER_EVENT_PAUSE || r->kind == MUSTER_EVENT_RESUME) {
        h->is_paused = r->kind == MUSTER_EVENT_PAUSE;
        h->resumed = r->number;
        extend_deadline(h, w, r);
    } else if (r->kind == MUSTER_EVENT_THREAD_STALLED) {
        h->stalled_until = r->time + r->thread_stalled.delay;
        h->resumed = r->number;
        extend_deadline(h, w, r);
    } else if (r->kind == NOTE(LEADER_LOST) || r->kind == NOTE(LEADER_ELECTED)) {
        if (h->is_replaced)
            muster_judged(w);
        h->leads = r->kind == NOTE(LEADER_ELECTED);
        h->elected = r->number;
        h->is_replaced = false;
    } else if (r->kind == MUSTER_EVENT_CRASH) {
        *h = (struct holder){0};
    }
    for (uint32_t p = 0; r->kind == NOTE(LEADER_ELECTED) && p < muster_world_members(w); p++) {
        const bool is_held = all[p].is_paused || r->time < all[p].stalled_until;
        if (p != r->process && all[p].leads && is_held && service_are_rivals(w, p, r->process)) {
            all[p].is_replaced = true;
            all[p].replaced = r->number;
            all[p].successor = r->process;
        }
    }
}

const struct muster_property muster_service_no_stale_holder = {
    .name = "no_stale_holder",
    .rule = "a leader that was replaced during its pause gives up within `leads.grace` of resuming",
    .explain = "If the successor has already released the lock, `one_leader` sees no overlap. The "
               "old holder must still be told, because what the lock protects may have changed.",
    .class = MUSTER_SAFETY,
    .size = size,
    .see = see,
    .end = check_deadlines,
};
