/* SPDX-License-Identifier: Apache-2.0 */
/* Property: the leader decides on the anomalies that other members have, and on no others. */
#include "sim/musterd/check/disturbances.h"
#include "sim/musterd/check/orders.h"
#include "sim/world.h"

/* A type that was reported to a member. Times are true time. */
struct anomaly {
    char type[MUSTER_NAME_MAX + 1];
    muster_time reported;
    muster_time withdrawn; /* since its last report; else MUSTER_NEVER */
    bool is_owed; /* no leader has decided on it since it occurred */
};

struct process {
    struct muster_check_intents prepared;
    uint32_t count;
    struct anomaly anomaly[MUSTER_CHECK_ANOMALIES];
};

struct cluster {
    uint64_t verbs; /* of the timeline so far */
    uint32_t count; /* of all members; beyond a leader's places, no decision is demanded */
};

static bool forwards(const struct muster_config *c)
{
    return c && c->enhanced && c->enhanced->forward_anomalies;
}

static bool may_forward(const struct muster_world *w, uint32_t process)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    for (uint32_t i = 0; muster_to_members(w, process) && i < s->config_count; i++)
        if (forwards(s->configs[i]))
            return true;
    return false;
}

/* There are more anomalies than this property can follow. */
static bool is_crowded(const struct muster_world *w)
{
    return ((const struct cluster *)muster_shared(w))->count > MUSTER_CHECK_ANOMALIES;
}

static struct anomaly *find_anomaly(struct process *p, struct muster_bytes type)
{
    for (uint32_t i = 0; i < p->count; i++)
        if (muster_text_equal(type, p->anomaly[i].type))
            return &p->anomaly[i];
    return NULL;
}

HANDLER(on_command, struct process, p)
{
    if (r->in_command.verb == MUSTER_VERB_ANOMALY_OVER) {
        struct anomaly *over = find_anomaly(p, muster_check_read_report(r->data).type);
        if (over) {
            over->is_owed = false;
            over->withdrawn = muster_time_min(over->withdrawn, r->time);
        }
    }
    if (r->in_command.verb != MUSTER_VERB_ANOMALY)
        return;
    const struct muster_check_report report = muster_check_read_report(r->data);
    struct anomaly *a = find_anomaly(p, report.type);
    ((struct cluster *)muster_shared(w))->count += !a;
    if (is_crowded(w))
        return;
    a = a ? a : &p->anomaly[p->count++];
    memcpy(a->type, report.type.at, report.type.size);
    a->is_owed |= !report.stands;
    a->reported = r->time;
    a->withdrawn = MUSTER_NEVER;
}

static muster_dur longest_life(const struct muster_world *w)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    muster_dur longest = 0;
    for (uint32_t i = 0; i < s->config_count; i++) {
        const struct muster_config *c = s->configs[i];
        longest = c->enhanced ? muster_time_max(longest, c->enhanced->active_for) : longest;
    }
    return longest;
}

/* The anomaly that a record of the leader refers to; null after a violation. */
static struct anomaly *judge_cause(struct muster_world *w, const struct muster_record *r,
                                   uint32_t subject, struct muster_bytes type)
{
    const struct muster_config *c = muster_check_slowest_config(w);
    struct anomaly *a = find_anomaly(muster_state_of(w, subject), type);
    const muster_dur lasts = muster_check_with_drift(c, longest_life(w));
    const struct cluster *x = muster_shared(w);
    const muster_time calm = muster_check_delayed_until(w, x->verbs);
    const muster_time ended =
        a ? muster_time_min(muster_time_add(muster_time_max(a->reported, calm), lasts),
                            muster_time_max(a->withdrawn, calm))
          : 0;
    JUDGE(w, r, a && muster_time_since(r->time, ended) <= muster_check_time_to_hear(c),
          "answers %.*s for %s, which does not have it", (int)type.size, (const char *)type.at,
          muster_world_name(w, subject));
    return a;
}

HANDLER(on_forwarded, void, own)
{
    struct muster_bytes rest = r->data, type;
    if (is_crowded(w))
        return;
    if (muster_text_split(&rest, ' ', &type))
        type.size--; /* a colon or a comma */
    struct anomaly *a = judge_cause(w, r, (uint32_t)r->anomaly_forwarded.subject, type);
    if (a)
        a->is_owed = false;
}

/* A prepared action is judged when it is prepared: its start only waits for the voters. */
HANDLER(on_begun, struct process, p)
{
    const struct muster_bytes type = muster_check_anomaly_in(r->data);
    if (muster_check_has(&p->prepared, r->action_started.intent))
        return;
    muster_check_replace(&p->prepared, 0, r->action_started.intent);
    if (type.size > 0 && !muster_check_is_own(w, r) && !is_crowded(w))
        (void)judge_cause(w, r, (uint32_t)r->action_prepared.subject, type);
}

HANDLER_DOES(on_ended, struct process, p,
             muster_check_replace(&p->prepared, r->action_ended.intent, 0))

HANDLER(on_restart, struct process, p)
{
    p->prepared = (struct muster_check_intents){0};
    for (uint32_t i = 0; i < p->count; i++)
        p->anomaly[i].is_owed = false;
}

static void judge_owed(struct muster_world *w, uint32_t leader, uint32_t member)
{
    const struct muster_config *c = muster_check_config(w);
    const struct process *p = muster_state_of(w, member);
    const struct muster_observed *o = muster_world_observed(w, member);
    muster_time from = muster_time_max(muster_world_calm_since(w), o->joined);
    from = muster_time_max(from, muster_world_observed(w, leader)->led_since);
    for (const struct anomaly *a = p->anomaly; a < p->anomaly + p->count; a++) {
        const muster_time until =
            muster_time_min(muster_world_now(w), a->reported + c->enhanced->active_for);
        if (a->is_owed && muster_time_since(until, muster_time_max(from, a->reported)) >
                              muster_check_time_to_hear(c) + muster_check_time_to_act(c))
            muster_violated(w, "%s has not decided on %s, which %s has had since " SECONDS,
                            muster_world_name(w, leader), a->type, muster_world_name(w, member),
                            SECONDS_OF(a->reported));
    }
}

static void end(void *self, struct muster_world *w)
{
    const bool must_decide = muster_to_one_config(w, MUSTER_NOBODY) &&
                             forwards(muster_check_config(w)) &&
                             ((const struct cluster *)self)->count <= MUSTER_ANOMALIES_MAX;
    const uint32_t count = must_decide ? muster_world_members(w) : 0;
    for (uint32_t leader = 0; leader < count; leader++)
        for (uint32_t i = 0; i < count && muster_leads(w, leader); i++)
            if (i != leader && muster_check_is_steady(w, i, 0) &&
                muster_check_is_near(w, i, muster_check_config(w)))
                judge_owed(w, leader, i);
}

static const struct muster_on on[] = {
    {INPUT(COMMAND), on_command},
    {NOTE(ANOMALY_FORWARDED), on_forwarded},
    {NOTE(ACTION_PREPARED), on_begun},
    {NOTE(ACTION_STARTED), on_begun},
    {NOTE(ACTION_ENDED), on_ended},
    {EVENT(FIRED), muster_check_add_verbs},
    {EVENT(RESTART), on_restart},
    {0},
};

const struct muster_property muster_check_anomalies_forwarded = {
    .name = "anomalies_forwarded",
    .rule = "with `forward_anomalies`, the leader decides on each active anomaly of another "
            "member, and acts on none that this member does not have",
    .explain = "Only the leader can run a cluster action, so it must learn of a follower's "
               "anomaly. Checked against the reports that each member received: a leader must "
               "decide within about five heartbeats and a lease, once faults have ended, "
               "unless configs differ or the cluster has over 16 anomalies. A violation means that "
               "a status was not published, was attributed to the wrong member, or did not expire.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = may_forward,
    .shared = sizeof(struct cluster),
    .per_process = sizeof(struct process),
    .on = on,
    .end = end,
};
