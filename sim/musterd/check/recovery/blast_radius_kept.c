/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a process keeps what it has under recovery within the blast radius. */
#include "core/member_set.h"
#include "sim/musterd/check/orders.h"

struct process {
    bool in_storm; /* it has told of a storm, and not that it is over */
};

static bool is_bounded(const struct muster_world *w, uint32_t process)
{
    return muster_to_enhanced(w, process) &&
           muster_check_config_of(w, process)->enhanced->intents.bounded;
}

HANDLER_DOES(on_storm, struct process, p,
             p->in_storm = r->storm.storm == MUSTER_STORM_ON || r->storm.storm == MUSTER_STORM_OVER)

/* By the config; a member that it does not name is in the first zone. */
static uint32_t zone_of(const struct muster_enhanced_config *c, const char *member)
{
    for (uint32_t i = 0; i < c->zoned_count; i++)
        if (strcmp(c->zoned[i].member, member) == 0)
            return c->zoned[i].zone;
    return 0;
}

HANDLER(on_started, const struct process, p)
{
    const struct muster_enhanced_config *c = config_of(w, r)->enhanced;
    const struct muster_blast_config *blast = &c->intents.blast;
    const struct muster_observed *o = muster_world_observed(w, r->process);
    struct muster_member_set targets = {{0}}, zones = {{0}}; /* zones have numbers as members do */
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++) {
        if (o->open[i].intent == 0 || !o->open[i].started)
            continue;
        uint32_t member = (uint32_t)(o->open[i].subject % MUSTER_MEMBERS_MAX);
        muster_member_set_add(&targets, member);
        muster_member_set_add(&zones, zone_of(c, muster_world_name(w, member)));
    }
    uint32_t recovered = muster_member_set_count(targets);
    uint64_t allowed = (uint64_t)muster_world_members(w) * blast->share_ppm / MUSTER_PPM;
    allowed = allowed > 0 ? allowed : 1;
    uint32_t in_zones = muster_member_set_count(zones);
    muster_judged(w);
    if (p->in_storm)
        VIOLATED(w, r, "started intent " U64 " in a storm", r->action_started.intent);
    else if (recovered > allowed)
        VIOLATED(w, r,
                 "started intent " U64 ": %u targets are under recovery, at most " U64 " may be",
                 r->action_started.intent, recovered, allowed);
    else if (blast->zones_max > 0 && in_zones > blast->zones_max)
        VIOLATED(w, r,
                 "started intent " U64
                 ": members of %u zones are under recovery, at most %u may be",
                 r->action_started.intent, in_zones, blast->zones_max);
}

static const struct muster_on on[] = {
    {NOTE(ACTION_STARTED), on_started},
    {NOTE(STORM), on_storm},
    {EVENT(RESTART), muster_forget},
    {0},
};

const struct muster_property muster_check_blast_radius_kept = {
    .name = "blast_radius_kept",
    .rule = "one process has at most its fraction of the targets under recovery, but at least "
            "one, in at most max_zones zones, and starts no action in a storm",
    .explain =
        "Recovery must not cause an outage. Only a fraction of targets, in a few zones, may be "
        "under recovery at once, and nothing starts during an unacknowledged storm (Envoy's "
        "max_ejection_percent, medik8s' minHealthy). A target is under recovery from an action's "
        "start to its terminal record. The check trusts the process's own storm reports. A "
        "violation means that a start or end is not counted, or a code path skips the limit.",
    .by_default = true,
    .applies = is_bounded,
    .per_process = sizeof(struct process),
    .on = on,
};
