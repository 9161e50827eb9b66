/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a leader that cannot act hands over only where that helps. */
#include "core/lease/electorate.h"
#include "core/recovery/action_names.h"
#include "sim/musterd/check/disturbances.h"
#include "sim/musterd/check/orders.h"
#include "sim/world.h"

/* Times are true time; 0: it has not happened. */
struct process {
    muster_time elected;
    muster_time troubled;  /* its disk was first disturbed, or an action or a seal first failed */
    muster_time read_only; /* since when its disk is */
};

struct cluster {
    uint64_t verbs;
    muster_time links_changed;
    bool had_busy_target; /* a target that is reached may answer a seal too late */
};

/* The leader has asked the voters no earlier than this: it waits for a renew_deadline, on its own
 * clock. A fault that is older is in all their answers. */
static muster_time asked_from(const struct process *p, const struct muster_config *c)
{
    return muster_time_max(p->elected, p->troubled > 0 ? p->troubled + c->renew_deadline / 2 : 0);
}

static void judge_majority(struct muster_world *w, const struct muster_record *r, muster_time asked)
{
    const uint32_t voters = muster_world_voters(w);
    uint32_t able = 0;
    for (uint32_t q = 0; q < voters; q++) {
        const struct process *p = muster_state_of(w, q);
        able += p->read_only == 0 || p->read_only >= asked;
    }
    JUDGE(w, r, able > voters / 2, "hands over, and only %u of %u voters can write a promise", able,
          voters);
}

/* Whether the target answers seals, and serves an action of the cluster. */
static bool is_needed(const struct muster_config *c, const struct muster_target_config *t)
{
    const uint32_t action = muster_action_find(&c->recovery, muster_text_bytes(t->runs));
    return t->fences && action < c->recovery.action_count && c->recovery.action[action].enabled &&
           c->recovery.action[action].scope == MUSTER_SCOPE_CLUSTER;
}

static void judge_targets(struct muster_world *w, const struct muster_record *r)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    const uint32_t successor = (uint32_t)r->stuck.successor;
    for (uint32_t i = 0; i < s->target_count; i++)
        if (is_needed(config_of(w, r), &s->target[i]) && muster_world_reaches(w, r->process, i))
            JUDGE(w, r, muster_world_reaches(w, successor, i),
                  "reaches target %s, and hands over to %s, which does not", s->target[i].name,
                  muster_world_name(w, successor));
}

HANDLER(on_stuck, const struct process, p)
{
    const struct muster_config *c = config_of(w, r);
    const struct cluster *x = muster_shared(w);
    const muster_time asked = asked_from(p, c);
    if (!r->stuck.hands_over)
        return;
    if (!muster_config_trusts_store(c))
        judge_majority(w, r, asked);
    /* Any successor can do more than a leader whose disk is dead. */
    if (!muster_check_contains(r->data, "its disk") && x->links_changed < asked &&
        !x->had_busy_target && (x->verbs & (VERBS_THAT_DELAY | VERB(TARGET))) == 0 &&
        muster_check_is_near(w, r->process, c))
        judge_targets(w, r);
}

static void note_trouble(struct process *p, muster_time now)
{
    p->troubled = p->troubled > 0 ? p->troubled : now + 1;
}

HANDLER(on_action, struct process, p)
{
    if (r->in_action.result != MUSTER_RESULT_SUCCESS)
        note_trouble(p, r->time);
}

HANDLER(on_disk_fault, struct process, p)
{
    note_trouble(p, r->time);
    if (r->disk_fault.what != MUSTER_DISK_FAULT_READ_ONLY &&
        r->disk_fault.what != MUSTER_DISK_FAULT_GOOD)
        return;
    if (!r->disk_fault.on)
        p->read_only = 0;
    else if (p->read_only == 0)
        p->read_only = r->time;
}

HANDLER_DOES(on_elected, struct process, p, p->elected = r->time)
HANDLER_DOES(on_links, void, own, ((struct cluster *)muster_shared(w))->links_changed = r->time)
HANDLER_DOES(on_busy, void, own, ((struct cluster *)muster_shared(w))->had_busy_target = true)

static const struct muster_on on[] = {
    {NOTE(STUCK), on_stuck},
    {NOTE(LEADER_ELECTED), on_elected},
    {INPUT(ACTION), on_action},
    {EVENT(DISK_FAULT), on_disk_fault},
    {EVENT(PARTITION), on_links},
    {EVENT(HEAL), on_links},
    {EVENT(TARGET_BUSY), on_busy},
    {EVENT(FIRED), muster_check_add_verbs},
    {0},
};

const struct muster_property muster_check_handover_helps = {
    .name = "handover_helps",
    .rule = "a leader that cannot act hands over only if a majority can promise the successor, and "
            "for a target only to a member that reaches all that it reaches",
    .explain =
        "Unless a majority can store a promise, a handover leaves the cluster leaderless. A "
        "successor that cannot reach another target is stuck too, and leadership flaps (rule "
        "R12). Checked against the disks that were read-only and the links that were partitioned "
        "before the leader could have asked the voters. A violation means that the leader does "
        "not count or compare their replies.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_one_config,
    .shared = sizeof(struct cluster),
    .per_process = sizeof(struct process),
    .on = on,
};
