/* SPDX-License-Identifier: Apache-2.0 */
/* Property: an acknowledgement does not lift the block of a later or a worse storm. */
#include "core/recovery/blast_radius.h"
#include "sim/musterd/check/disturbances.h"
#include "sim/musterd/check/orders.h"

struct cluster {
    uint64_t verbs;
    uint64_t acknowledged; /* 1 + the fewest healthy members that were acknowledged; 0: none */
    muster_time commanded; /* true time: when an operator last acknowledged, at any member */
};

struct process {
    struct muster_health_reading health;
    bool is_healthy;           /* by the last answer of its health source */
    muster_time healthy_until; /* true time: when that was last so */
    bool is_blocked;           /* by its last note about the storm, like the next */
    bool is_in_storm;          /* also in one that is acknowledged */
    muster_time blocked_since; /* true time */
    muster_time lifted;        /* true time: when its block last ended without an operator */
    /* During this storm it fell ill, and left fewer healthy members than were acknowledged. */
    muster_time worsened; /* own clock; 0: it did not */
    uint64_t left;        /* at most so many */
};

static bool is_bounded(const struct muster_world *w, uint32_t process)
{
    return muster_to_one_config(w, process) && muster_to_enhanced(w, process) &&
           muster_check_config(w)->enhanced->intents.bounded;
}

/* The other members that a member may still count as healthy. */
static uint32_t count_others(const struct muster_world *w, const struct muster_record *r)
{
    const struct muster_config *c = config_of(w, r);
    uint32_t count = 0;
    for (uint32_t i = 0; i < muster_world_members(w); i++) {
        const struct process *p = muster_state_of(w, i);
        count += i != r->process &&
                 (p->is_healthy || r->time <= p->healthy_until + muster_check_time_to_hear(c) ||
                  !muster_check_is_near(w, i, c));
    }
    return count;
}

static void set_healthy(struct process *p, muster_time now, bool is_healthy)
{
    p->healthy_until = p->is_healthy ? now : p->healthy_until;
    p->is_healthy = is_healthy;
}

/* A member may miss a short illness of another one, but never its own. */
HANDLER(on_reply, struct process, p)
{
    const struct muster_health *h = muster_health_reading_take(&p->health, r);
    if (!h || p->is_healthy == (muster_health_failed(h) == 0))
        return;
    set_healthy(p, r->time, !p->is_healthy);
    const struct cluster *x = muster_shared(w);
    if (p->is_healthy || !p->is_in_storm || (x->verbs & (VERBS_THAT_DELAY | VERB(PARTITION))))
        return;
    const uint32_t left = count_others(w, r);
    if (left + 1 < x->acknowledged) {
        p->worsened = r->clock;
        p->left = left;
    }
}

HANDLER(on_gone, struct process, p)
{
    set_healthy(p, r->time, false);
    p->is_blocked = p->is_in_storm = false;
    p->worsened = 0;
}

HANDLER(on_command, void, own)
{
    if (r->in_command.verb == MUSTER_VERB_ACKNOWLEDGE)
        ((struct cluster *)muster_shared(w))->commanded = r->time;
}

/* The note has a text where an operator's word has caused it. */
HANDLER(on_storm, struct process, p)
{
    struct cluster *x = muster_shared(w);
    const bool is_ordered = r->data.size > 0, was_blocked = p->is_blocked;
    p->is_blocked = r->storm.storm == MUSTER_STORM_ON || r->storm.storm == MUSTER_STORM_OVER;
    if (!was_blocked)
        p->blocked_since = r->time;
    else if (is_ordered && !(x->verbs & (VERBS_THAT_DELAY | VERB(PARTITION))))
        JUDGE(w, r, p->blocked_since <= x->commanded + muster_check_time_to_hear(config_of(w, r)),
              "takes a storm for acknowledged that began " SECONDS
              " after the last acknowledgement",
              SECONDS_OF(p->blocked_since - x->commanded));
    if (is_ordered || !p->is_in_storm)
        p->worsened = 0;
    else if (was_blocked && !p->is_blocked)
        p->lifted = r->time;
    p->is_in_storm = r->storm.storm != MUSTER_STORM_NONE;
    if (is_ordered && r->storm.storm == MUSTER_STORM_ACKNOWLEDGED &&
        (x->acknowledged == 0 || r->storm.healthy < x->acknowledged))
        x->acknowledged = 1 + r->storm.healthy;
}

HANDLER(on_inherited, const struct process, p)
{
    const struct cluster *x = muster_shared(w);
    const muster_time read = muster_time_since(clock_of(w, r), r->ledger_inherited.passed);
    if (p->worsened > read && p->left + 1 < x->acknowledged)
        JUDGE(w, r, p->is_blocked || p->lifted != r->time,
              "takes a storm for acknowledged in which " U64
              " members were healthy; the operator has acknowledged " U64,
              p->left, x->acknowledged - 1);
}

static const struct muster_on on[] = {
    {INPUT(REPLY), on_reply},
    {INPUT(COMMAND), on_command},
    {NOTE(STORM), on_storm},
    {NOTE(LEDGER_INHERITED), on_inherited},
    {NOTE(STOPPED), on_gone},
    {EVENT(CRASH), on_gone},
    {EVENT(FIRED), muster_check_add_verbs},
    {0},
};
static const uint8_t tags[] = {MUSTER_TAG_SAMPLE, 0};

const struct muster_property muster_check_worse_storm_blocks = {
    .name = "worse_storm_blocks",
    .rule = "an acknowledgement covers neither a later storm nor one that has got worse",
    .explain =
        "An operator acknowledges a specific healthy count, which the next leader inherits in the "
        "ledger (rule R16). A further drop while nobody leads is a new, unacknowledged storm. "
        "Checked when a member inherits the ledger, if it became unhealthy after reading it and "
        "so brought the count below any acknowledged one, and when an acknowledgement lifts a "
        "block; only until a fault delays messages. A "
        "violation means that one acknowledgement covers all later storms.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = is_bounded,
    .shared = sizeof(struct cluster),
    .per_process = sizeof(struct process),
    .tags = tags,
    .on = on,
};
