/* SPDX-License-Identifier: Apache-2.0 */
/* Property: no more actions start in an hour, nor entries into safe mode in a day, than allowed. */
#include "sim/musterd/check/orders.h"

static const char *const names[MUSTER_LIMIT_COUNT] = {
    [MUSTER_LIMIT_ACTIONS] = "max_actions_per_hour",
    [MUSTER_LIMIT_SAFE_MODE] = "max_safe_mode_entries_per_day",
};

/* When actions started, by limit. */
struct starts {
    RING(muster_time, MUSTER_LIMIT_MAX) of[MUSTER_LIMIT_COUNT];
};

struct process {
    struct starts own;     /* of this life, by its own clock */
    struct starts cluster; /* of its cluster, whoever led, in true time */
};

static bool is_limited(const struct muster_world *w, uint32_t process)
{
    return muster_to_enhanced(w, process) &&
           muster_check_config_of(w, process)->enhanced->intents.limited;
}

static void count(struct starts *s, struct muster_world *w, const struct muster_record *r,
                  enum muster_limit limit, uint32_t max, bool cluster)
{
    muster_time now = cluster ? r->time : clock_of(w, r);
    bool full = s->of[limit].count >= max;
    /* The max-th newest start before this one must have left the window. */
    muster_dur age = max > 0 && full ? now - *RING_NEWEST(&s->of[limit], max - 1) : 0;
    if (cluster)
        age = muster_check_with_drift(muster_check_config(w), age);
    JUDGE(w, r, !full || age >= muster_check_limit_window(limit),
          "started intent " U64 " beyond '%s: %u'%s", r->action_started.intent, names[limit], max,
          cluster ? " of the cluster" : "");
    *RING_ADD(&s->of[limit]) = now;
}

static void count_all(struct starts *s, struct muster_world *w, const struct muster_record *r,
                      bool cluster)
{
    const struct muster_config *c = config_of(w, r);
    const struct muster_limits_config *l = &c->enhanced->intents.limits;
    count(s, w, r, MUSTER_LIMIT_ACTIONS, l->max_actions_per_hour, cluster);
    if (muster_check_is_safe_mode(c, r->action_started.action))
        count(s, w, r, MUSTER_LIMIT_SAFE_MODE, l->max_safe_mode_entries_per_day, cluster);
}

static void on_started(void *own, struct muster_world *w, const struct muster_record *r)
{
    struct process *p = own, *cluster = muster_state_of(w, muster_check_cluster(w, r->process));
    count_all(&p->own, w, r, false);
    if (r->action_started.epoch > 0 && muster_check_hands_on(w, r->process))
        count_all(&cluster->cluster, w, r, true);
}

HANDLER_DOES(on_new_life, struct process, p, memset(&p->own, 0, sizeof p->own))

HANDLER(on_clock, void, own)
{
    if (muster_check_lease_clock_went_back(r))
        on_new_life(own, w, r);
}

static const struct muster_on on[] = {
    {NOTE(ACTION_STARTED), on_started},
    {EVENT(CLOCK), on_clock},
    {EVENT(RESTART), on_new_life},
    {0},
};

const struct muster_property muster_check_limits_kept = {
    .name = "limits_kept",
    .rule = "a process stays within its limits on actions per hour and safe mode entries per day, "
            "as do all leaders combined for cluster actions",
    .explain =
        "Endless recovery is itself an outage. The windows slide on the lease clock; a start "
        "exactly at a window's end belongs to the next. Checked on that clock within one "
        "incarnation; retries of an intent are one start. Cluster actions are also checked in "
        "true time across leaders and restarts (rule R16). A violation means that a start is not "
        "counted, a code path skips the limit, or a leader did not inherit the ledger.",
    .by_default = true,
    .applies = is_limited,
    .per_process = sizeof(struct process),
    .on = on,
};
