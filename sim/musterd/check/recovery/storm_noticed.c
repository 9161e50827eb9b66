/* SPDX-License-Identifier: Apache-2.0 */
/* Property: no action starts while too few members are healthy, unless an operator has
 * acknowledged that. */
#include "sim/musterd/check/disturbances.h"
#include "sim/musterd/check/orders.h"

struct cluster {
    uint64_t verbs;
    uint64_t acknowledged; /* 1 + the fewest healthy members that were acknowledged; 0: none */
};

struct process {
    struct muster_health_reading health;
    bool is_healthy;           /* by the last answer of its health source */
    muster_time healthy_until; /* when that was last so */
};

static bool is_bounded(const struct muster_world *w, uint32_t process)
{
    return muster_to_one_config(w, process) && muster_to_enhanced(w, process) &&
           muster_check_config(w)->enhanced->intents.bounded;
}

static void set_healthy(struct process *p, muster_time now, bool is_healthy)
{
    p->healthy_until = p->is_healthy ? now : p->healthy_until;
    p->is_healthy = is_healthy;
}

/* The docs' words, and not muster_health_failed: that function is under test. */
static bool is_sick(const struct muster_health *h)
{
    return h->system == MUSTER_SYSTEM_FAILED || h->member_unknown ||
           (h->failed_components != MUSTER_COUNT_UNKNOWN && h->failed_components > 0);
}

HANDLER(on_reply, struct process, p)
{
    const struct muster_health *h = muster_health_reading_take(&p->health, r);
    if (h && r->status == MUSTER_STATUS_OK)
        set_healthy(p, r->time, !is_sick(h));
}

HANDLER_DOES(on_gone, struct process, p, set_healthy(p, r->time, false))

/* The note has a text where an operator's word has caused it. */
HANDLER(on_storm, void, own)
{
    struct cluster *x = muster_shared(w);
    if (r->storm.storm == MUSTER_STORM_ACKNOWLEDGED && r->data.size > 0 &&
        (x->acknowledged == 0 || r->storm.healthy < x->acknowledged))
        x->acknowledged = 1 + r->storm.healthy;
}

/* The members that were healthy within the time that it takes to hear of them. */
static uint32_t count_healthy(const struct muster_world *w, const struct muster_config *c)
{
    const muster_dur lately = muster_check_time_to_hear(c);
    uint32_t count = 0;
    for (uint32_t i = 0; i < muster_world_members(w); i++) {
        const struct process *p = muster_state_of(w, i);
        count += p->is_healthy || muster_world_now(w) <= p->healthy_until + lately ||
                 !muster_check_is_near(w, i, c);
    }
    return count;
}

static uint64_t count_needed(const struct muster_world *w, const struct muster_config *c)
{
    const struct muster_blast_config *blast = &c->enhanced->intents.blast;
    const struct cluster *x = muster_shared(w);
    const uint64_t members = muster_world_members(w);
    uint64_t needed = (members * blast->healthy_min_ppm + MUSTER_PPM - 1) / MUSTER_PPM;
    needed = needed > blast->healthy_min ? needed : blast->healthy_min;
    return x->acknowledged > 0 && x->acknowledged <= needed ? x->acknowledged - 1 : needed;
}

/* A member that is cut off from the store runs its local actions by its last count. */
HANDLER(on_started, void, own)
{
    const struct cluster *x = muster_shared(w);
    const struct muster_config *c = config_of(w, r);
    const bool is_local = r->action_started.epoch == 0;
    if (x->verbs & (VERBS_THAT_DELAY | (is_local ? VERB(PARTITION) : 0)))
        return;
    const uint32_t healthy = count_healthy(w, c);
    const uint64_t needed = count_needed(w, c);
    JUDGE(w, r, healthy >= needed,
          "started intent " U64 " in a storm: %u members were healthy lately, and " U64
          " are needed",
          r->action_started.intent, healthy, needed);
}

static const struct muster_on on[] = {
    {INPUT(REPLY), on_reply},
    {NOTE(STORM), on_storm},
    {NOTE(ACTION_STARTED), on_started},
    {NOTE(STOPPED), on_gone},
    {EVENT(CRASH), on_gone},
    {EVENT(FIRED), muster_check_add_verbs},
    {0},
};
static const uint8_t tags[] = {MUSTER_TAG_SAMPLE, 0};

const struct muster_property muster_check_storm_noticed = {
    .name = "storm_noticed",
    .rule = "no action starts while too few members are healthy, unless an operator has "
            "acknowledged so few",
    .explain =
        "When many members fail at once the cause is a common one, and recovering them one by one "
        "does harm. A member is not healthy if it is down, if its system is FAILED or unknown, or "
        "if a component has failed. The healthy members are counted again, by what their health "
        "sources really answered; each still counts for five heartbeats, two polls and two "
        "requests. Checked until a fault delays messages, and for cluster actions also after "
        "partitions. A violation means that a sick member counts as healthy, or that an old "
        "record counts as a new one.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = is_bounded,
    .shared = sizeof(struct cluster),
    .per_process = sizeof(struct process),
    .tags = tags,
    .on = on,
};
