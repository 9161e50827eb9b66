/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a storm begins only where too few members are healthy, and blocks the leaders only
 * until an operator has acknowledged it. */
#include "sim/musterd/check/orders.h"
#include "sim/scenario.h"
#include "sim/world.h"

struct cluster {
    muster_time changed;      /* when a member last became healthy, or ceased to be */
    muster_time word_at;      /* of the last entry that harms nobody, such as an anomaly */
    muster_time calm_before;  /* since when the world was calm then */
    muster_time acknowledged; /* when a leader last lifted a block that all had seen; 0: never */
    bool may_be_blocked;      /* a member has seen a storm, or a ledger may be damaged */
};

struct process {
    struct muster_health_reading health;
    bool is_healthy; /* by what its health source said last */
    uint64_t needs;  /* while it says that too few are healthy: how many must be; else 0 */
    struct cluster cluster;
};

static struct cluster *cluster_of(const struct muster_world *w)
{
    return &((struct process *)muster_state_of(w, 0))->cluster;
}

/* Otherwise Redis can drop a healthy member's record before the next one arrives, and the config
 * gets a warning. */
static bool hears_heartbeats(const struct muster_config *c)
{
    return c->local || c->vote_ttl >= c->heartbeat_every +
                                          muster_time_min(c->heartbeat_every, c->request_timeout);
}

static bool is_bounded(const struct muster_world *w, uint32_t process)
{
    return muster_to_enhanced(w, process) && muster_to_native_wire(w, process) &&
           hears_heartbeats(muster_check_config_of(w, process)) &&
           muster_check_config_of(w, process)->enhanced->intents.bounded;
}

/* ---- what is true ---- */

HANDLER(on_reply, struct process, p)
{
    const struct muster_health *health = muster_health_reading_take(&p->health, r);
    if (!health || p->is_healthy == (muster_health_failed(health) == 0))
        return;
    p->is_healthy = !p->is_healthy;
    cluster_of(w)->changed = r->time;
}

HANDLER_DOES(on_change, void, own, cluster_of(w)->changed = r->time)
HANDLER_DOES(on_restart, struct process, p, p->needs = 0, cluster_of(w)->changed = r->time)
HANDLER_DOES(on_disk_fault, void, own,
             cluster_of(w)->may_be_blocked |= muster_check_may_damage_ledger(r))

/* For the world every entry ends the calm. A word to a member does not change what it hears of the
 * others, and without one there would be nothing to judge. */
static muster_time calm_since(const struct muster_world *w)
{
    const struct cluster *x = cluster_of(w);
    const muster_time since = muster_world_calm_since(w);
    return since == x->word_at ? x->calm_before : since;
}

HANDLER(on_fired, void, own)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    const bool is_of_luck = r->fired.entry >= s->entry_count; /* a fault that no entry names */
    const uint32_t verb = is_of_luck ? MUSTER_DO_CRASH : s->timeline[r->fired.entry].verb;
    const bool is_word = verb == MUSTER_DO_ANOMALY || verb == MUSTER_DO_TRIGGER ||
                         verb == MUSTER_DO_ACKNOWLEDGE || verb == MUSTER_DO_STEP_DOWN ||
                         verb == MUSTER_DO_SWITCHOVER;
    cluster_of(w)->calm_before = is_word ? calm_since(w) : r->time;
    cluster_of(w)->word_at = r->time;
}

/* Since when every member has counted the healthy ones as they are now. */
static muster_time counted_since(const struct muster_world *w, const struct muster_record *r)
{
    const struct muster_config *c = config_of(w, r);
    const muster_time changed = muster_time_max(cluster_of(w)->changed, calm_since(w));
    const muster_dur heard = muster_time_max(c->vote_ttl, 2 * (c->heartbeat_every + c->poll_every));
    return changed + muster_check_with_drift(c, heard + 2 * c->recovery.poll_interval);
}

static uint32_t count_healthy(const struct muster_world *w)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < muster_world_members(w); i++) {
        const struct muster_observed *o = muster_world_observed(w, i);
        const struct process *p = muster_state_of(w, i);
        count += p->is_healthy && muster_is_up(w, i) && o->joined > 0 && !o->drains && !o->refuses;
    }
    return count;
}

/* ---- what members say ---- */

static void judge_count(const struct process *p, struct muster_world *w,
                        const struct muster_record *r)
{
    const uint32_t healthy = count_healthy(w);
    JUDGE(w, r, healthy < p->needs, "sees a storm, and %u members are healthy; " U64 " are enough",
          healthy, p->needs);
}

HANDLER(on_storm, struct process, p)
{
    struct cluster *x = cluster_of(w);
    const bool all_have_counted = r->time >= counted_since(w, r);
    p->needs = r->storm.storm == MUSTER_STORM_ON ? r->storm.needed : 0;
    if (p->needs > 0) {
        x->may_be_blocked = true;
        if (all_have_counted)
            judge_count(p, w, r);
    } else if (r->data.size > 0 && all_have_counted && muster_leads(w, r->process) &&
               muster_check_hands_on(w, r->process)) {
        x->acknowledged = r->time;
    }
}

static bool has_open_action(const struct muster_observed *o)
{
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (o->open[i].intent != 0)
            return true;
    return false;
}

/* With an action under way, the share of the targets or a zone may be the reason. */
HANDLER(on_skipped, const struct process, p)
{
    const struct cluster *x = cluster_of(w);
    const struct muster_observed *o = muster_world_observed(w, r->process);
    const muster_time counted = counted_since(w, r), acknowledged = x->acknowledged;
    if (r->action_skipped.result != MUSTER_RESULT_SKIPPED_BLAST_RADIUS || has_open_action(o) ||
        r->time < counted)
        return;
    /* A new leader goes by its own block until it has read the ledger, which is before it acts. */
    const bool is_for_all = acknowledged >= counted && muster_leads(w, r->process) &&
                            r->time > muster_time_add(o->led_since, config_of(w, r)->lease_ttl);
    muster_judged(w);
    if (!x->may_be_blocked)
        VIOLATED(w, r, "waits for the end of a storm, and there was none");
    else if (is_for_all)
        VIOLATED(w, r, "waits for the end of a storm that was acknowledged at " SECONDS,
                 SECONDS_OF(acknowledged));
    else if (p->needs > 0)
        judge_count(p, w, r);
}

static const struct muster_on on[] = {
    {INPUT(REPLY), on_reply},
    {NOTE(STORM), on_storm},
    {NOTE(ACTION_SKIPPED), on_skipped},
    {NOTE(JOINED), on_change},
    {NOTE(DRAINING), on_change},
    {NOTE(STOPPED), on_change},
    {EVENT(FIRED), on_fired},
    {EVENT(CRASH), on_change},
    {EVENT(RESTART), on_restart},
    {EVENT(DISK_FAULT), on_disk_fault},
    {0},
};
static const uint8_t tags[] = {MUSTER_TAG_SAMPLE, 0};

const struct muster_property muster_check_storm_is_real = {
    .name = "storm_is_real",
    .rule = "a storm begins only when too few members are healthy, and blocks no leader once a "
            "leader has accepted its acknowledgement",
    .explain =
        "A storm blocks recovery until an operator intervenes, so it must be real, and one "
        "acknowledgement must hold across leaders. The check recounts healthy members from their "
        "actual health sources, once the count has been stable without faults for a vote_ttl (at "
        "least two heartbeats and two polls) and two poll_interval. Not checked if records can "
        "expire between heartbeats: vote_ttl is below both two heartbeats and a heartbeat plus "
        "request_timeout. A violation means that a healthy member is not counted, or a new "
        "leader keeps a block that it saw as a follower.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = is_bounded,
    .per_process = sizeof(struct process),
    .tags = tags,
    .on = on,
};
