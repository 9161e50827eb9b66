/* SPDX-License-Identifier: Apache-2.0 */
/* Property: no two members believe at one instant that they lead. */
#include "sim/check/handlers.h"
#include "sim/hosts.h"
#include "sim/world.h"
#include "trace/failure_evidence.h"

/* A node that resumes may take one step in which it notices that it has lost the lock. */
enum phase { AWAKE, PAUSED, RESUMED, FIRST_STEP };

struct member {
    muster_time resumed;
    uint8_t phase;
    bool claimed; /* as of the previous record; kept only while some node is not AWAKE */
};

struct state {
    bool has_sleepers;
};

static uint32_t election_of(const struct muster_world *w, uint32_t p)
{
    const struct muster_host *host = muster_world_host(w);
    return host->election_of ? host->election_of(w, p, false) : 0;
}

static void judge_others(struct muster_world *w, uint32_t p, const char *does)
{
    const struct member *all = muster_state_of(w, 0);
    const struct state *s = muster_shared(w);
    const uint32_t election = election_of(w, p);
    if (election == MUSTER_ANY)
        return;
    muster_judged(w);
    for (uint32_t q = 0; q < muster_world_members(w); q++)
        if (q != p && all[q].phase == AWAKE &&
            (s->has_sleepers ? all[q].claimed : muster_world_observed(w, q)->claims) &&
            election_of(w, q) == election)
            muster_violated_with(w,
                                 EVIDENCE(TWO_LEADERS, .node = muster_world_name(w, p),
                                          .subject = does),
                                 "%s %s while %s believes that it leads", muster_world_name(w, p),
                                 does, muster_world_name(w, q));
}

/* A simulated node takes its first step at once, if one is due. A real process needs some time. */
static bool has_woken(const struct muster_world *w, const struct member *m)
{
    return m->phase == FIRST_STEP ||
           (m->phase == RESUMED && muster_world_now(w) > m->resumed &&
            muster_world_host(w)->capabilities & MUSTER_HOST_SNAPSHOTS);
}

static void judge_woken(void *self, struct muster_world *w)
{
    const struct state *s = self;
    struct member *all = muster_state_of(w, 0);
    for (uint32_t p = 0; s->has_sleepers && p < muster_world_members(w); p++) {
        if (!has_woken(w, &all[p]))
            continue;
        all[p].phase = AWAKE;
        if (all[p].claimed)
            judge_others(w, p, "wakes up and goes on leading");
    }
}

/* Without sleepers the state is all zero, which lets the model checker merge more states. */
static void remember_claims(struct muster_world *w, struct state *s)
{
    struct member *all = muster_state_of(w, 0);
    const uint32_t count = muster_world_members(w);
    s->has_sleepers = false;
    for (uint32_t p = 0; p < count; p++)
        s->has_sleepers |= all[p].phase != AWAKE;
    for (uint32_t p = 0; p < count; p++) {
        all[p].claimed = s->has_sleepers && muster_world_observed(w, p)->claims;
        if (all[p].phase != RESUMED)
            all[p].resumed = 0;
    }
}

HANDLER(on_record, struct member, m)
{
    struct state *s = muster_shared(w);
    const bool pauses = r->kind == EVENT(PAUSE) || r->kind == EVENT(THREAD_STALLED);
    /* A message to a real process is only queued, so it shows nothing about its threads. */
    if ((!s->has_sleepers && !pauses) ||
        (r->kind == MUSTER_IN_MESSAGE &&
         !(muster_world_host(w)->capabilities & MUSTER_HOST_SNAPSHOTS)))
        return;
    if (r->kind < MUSTER_EVENT_NOTE) /* notes are part of a step */
        judge_woken(s, w);
    if (pauses) {
        m->phase = PAUSED;
    } else if (r->kind == EVENT(RESUME)) {
        m->phase = RESUMED;
        m->resumed = r->time;
    } else if (r->kind == EVENT(CRASH) || r->kind == EVENT(RESTART)) {
        m->phase = AWAKE;
    } else if (r->kind < MUSTER_EVENT_EFFECT && m->phase != AWAKE) {
        m->phase = FIRST_STEP;
    }
    remember_claims(w, s);
}

HANDLER(on_elected, struct member, m)
{
    on_record(m, w, r);
    if (m->phase == AWAKE)
        judge_others(w, r->process, "leads");
}

static const struct muster_on on[] = {
    ON_EACH_INPUT(on_record),   {EVENT(PAUSE), on_record},          {EVENT(RESUME), on_record},
    {EVENT(CRASH), on_record},  {EVENT(RESTART), on_record},        {NOTE(LEADER_LOST), on_record},
    {NOTE(STOPPED), on_record}, {NOTE(LEADER_ELECTED), on_elected},
    {EVENT(THREAD_STALLED), on_record}, {0},
};

const struct muster_property muster_check_one_leader = {
    .name = "one_leader",
    .traits =
        MUSTER_HOLDS_IN_SHORTER_RUN | MUSTER_HOLDS_IN_LONGER_RUN | MUSTER_HOLDS_WITH_FEWER_NODES,
    .rule = "no two unpaused members believe at one instant that they lead",
    .explain =
        "Any code that takes a lock relies on this. Only what members say of themselves "
               "counts, so the property needs no epochs and no leases, and holds for any lock or "
               "election. A member that is paused does nothing and does not count; it counts "
               "again when it resumes, after one step if an input is due, in which it can look at "
               "its clock. A violation means that two members act as the leader at once: a lock "
               "with a time to live ends silently when its store forgets it, or when its owner is "
               "paused, partitioned or slow for longer. Then only targets that compare fencing "
               "tokens are safe.",
    .shared = sizeof(struct state),
    .per_process = sizeof(struct member),
    .on = on,
    .end = judge_woken,
};
