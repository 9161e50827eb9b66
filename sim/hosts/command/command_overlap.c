/* SPDX-License-Identifier: Apache-2.0 */
/* Property: two holders of a lease overlap for no longer than `leads.overlap`. */
#include "sim/hosts/command/command_process.h"

#include "sim/world.h"
#include "sim/world/faults_end.h"
#include "sim/world/goals.h"
#include "sim/world/recovery_wait.h"
#include "trace/failure_evidence.h"

#include <inttypes.h>

#define NOTE(id) (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)

#define NEVER_RESIGNED "no node ever stopped leading; check `leads.until`"

struct holder {
    bool leads, is_paused;
    uint64_t election;     /* its number; a later one shows that this holder's lease has ended */
    muster_time runs_from; /* after stalls and faults that slow it down */
    muster_dur slowdown;   /* as of `counted_until` */
    muster_dur overlap;    /* with all its successors together */
};

struct overlaps {
    uint64_t elections;
    muster_time counted_until;
    muster_time watched_from; /* when the run would have ended otherwise; 0: not yet */
    struct holder holder[];
};

static size_t size(const struct muster_world *w)
{
    return sizeof(struct overlaps) + muster_world_members(w) * sizeof(struct holder);
}

/* 0 if the node has no lease, as with `overlap: any`. */
static muster_dur limit_of(const struct muster_world *w, uint32_t p)
{
    const muster_dur overlap = muster_service_config_of(w, p)->leads.overlap;
    return overlap == MUSTER_NEVER ? 0 : overlap;
}

static bool is_active(const struct holder *h)
{
    return h->leads && !h->is_paused;
}

/* A rival that was elected later and leads as well, or MUSTER_NOBODY. An active one comes first. */
static uint32_t find_successor(const struct overlaps *x, struct muster_world *w, uint32_t p)
{
    uint32_t found = MUSTER_NOBODY;
    for (uint32_t q = 0; q < muster_world_members(w) && x->holder[p].leads; q++) {
        const struct holder *h = &x->holder[q];
        if (h->leads && h->election > x->holder[p].election && service_are_rivals(w, p, q) &&
            (found == MUSTER_NOBODY || is_active(h)))
            found = q;
    }
    return found;
}

/* A node that is slowed down cannot keep to a time limit. Its last delay outlasts the fault. */
static void excuse_slowdowns(struct overlaps *x, const struct muster_world *w)
{
    for (uint32_t p = 0; p < muster_world_members(w); p++) {
        struct holder *h = &x->holder[p];
        const muster_dur rest = h->slowdown == MUSTER_NEVER ? 0 : h->slowdown;
        if (h->slowdown > 0)
            h->runs_from = muster_time_max(h->runs_from, muster_world_now(w) + rest);
        h->slowdown = world_slowdown(w, p);
    }
}

static void violate(const struct overlaps *x, struct muster_world *w, uint32_t p, uint32_t q)
{
    muster_remark(w, false, NEVER_RESIGNED);
    muster_violated_with(w, EVIDENCE(TWO_LEADERS, .detail = "overlap"),
                         "%s and its successor %s have both led for longer than `leads.overlap`: "
                         "%" PRIu64 " ms in all", muster_world_name(w, p), muster_world_name(w, q),
                         (x->holder[p].overlap + MUSTER_MILLISECOND - 1) / MUSTER_MILLISECOND);
}

/* Count the time since the last call. Returns whether some overlap has time left. */
static bool judge_overlaps(struct overlaps *x, struct muster_world *w)
{
    const muster_time now = muster_world_now(w), previous = x->counted_until;
    bool is_open = false;
    x->counted_until = muster_time_max(now, previous);
    excuse_slowdowns(x, w);
    for (uint32_t p = 0; p < muster_world_members(w); p++) {
        struct holder *h = &x->holder[p];
        const uint32_t q = find_successor(x, w, p);
        if (q == MUSTER_NOBODY || !is_active(h) || !is_active(&x->holder[q]))
            continue;
        const muster_time both_run = muster_time_max(h->runs_from, x->holder[q].runs_from);
        if (h->slowdown > 0 || x->holder[q].slowdown > 0)
            muster_remark(w, false, "`leads.overlap` does not count while a leader is slowed down");
        h->overlap += muster_time_since(now, muster_time_max(previous, both_run));
        if (h->overlap > limit_of(w, p)) {
            violate(x, w, p, q);
            return false;
        }
        is_open = true;
    }
    return is_open;
}

/* An overlap that is open at the end gets its time. Healthy nodes may begin new ones for ever. */
static bool keeps_watching(struct muster_world *w)
{
    struct overlaps *x = muster_shared(w);
    muster_dur longest = 0;
    if (x->watched_from == 0)
        x->watched_from = muster_world_now(w);
    for (uint32_t p = 0; p < muster_world_members(w); p++)
        longest = muster_time_max(longest, limit_of(w, p));
    return judge_overlaps(x, w) && muster_world_now(w) <= x->watched_from + longest;
}

/* A holder that leads alone may have a valid lease, which any fault can take from it again. */
static void see_fault(struct overlaps *x, struct muster_world *w)
{
    for (uint32_t p = 0; p < muster_world_members(w); p++)
        if (find_successor(x, w, p) == MUSTER_NOBODY)
            x->holder[p].overlap = 0;
}

static void see(void *self, struct muster_world *w, const struct muster_record *r)
{
    struct overlaps *x = self;
    (void)judge_overlaps(x, w);
    if (r->kind == MUSTER_EVENT_FIRED)
        see_fault(x, w);
    if (r->process >= muster_world_members(w))
        return;
    struct holder *h = &x->holder[r->process];
    if (r->kind == MUSTER_EVENT_PAUSE || r->kind == MUSTER_EVENT_RESUME) {
        h->is_paused = r->kind == MUSTER_EVENT_PAUSE;
    } else if (r->kind == MUSTER_EVENT_THREAD_STALLED) {
        h->runs_from = muster_time_max(h->runs_from, r->time + r->thread_stalled.delay);
    } else if (r->kind == NOTE(LEADER_ELECTED) && !h->leads && limit_of(w, r->process) > 0) {
        h->leads = true;
        h->election = ++x->elections;
        h->overlap = 0;
        muster_judged(w);
        recovery_wait_watch(w, keeps_watching);
    } else if (r->kind == NOTE(LEADER_LOST)) {
        h->leads = false;
        muster_remark(w, true, NEVER_RESIGNED);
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
               "too long. Its overlaps with all successors add up. No time is counted while "
               "either node is paused, stalled or slow, or has a slow disk. It does run during a "
               "partition.",
    .class = MUSTER_SAFETY,
    .size = size,
    .see = see,
    .end = judge_at_end,
};
