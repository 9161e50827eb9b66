/* SPDX-License-Identifier: Apache-2.0 */
/* Property: no more actions start in an hour, nor entries into safe mode in a day, than allowed. */
#include "core/node/local_ledger.h"
#include "sim/musterd/check/orders.h"
#include "sim/world.h"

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
    struct starts local;   /* of local actions, by its own clock, with those of earlier lives */
    struct starts writing, on_disk; /* `local` at its last write, and at the last one that lasts */
    bool has_read;                  /* its disk has answered in this life */
};

static bool is_limited(const struct muster_world *w, uint32_t process)
{
    return muster_to_enhanced(w, process) &&
           muster_check_config_of(w, process)->enhanced->intents.limited;
}

/* False: the start is beyond the limit. */
static bool count(struct starts *s, struct muster_world *w, const struct muster_record *r,
                  enum muster_limit limit, uint32_t max, bool cluster)
{
    muster_time now = cluster ? r->time : clock_of(w, r);
    bool full = s->of[limit].count >= max;
    /* The max-th newest start before this one must have left the window. */
    muster_dur age = max > 0 && full ? now - *RING_NEWEST(&s->of[limit], max - 1) : 0;
    if (cluster)
        age = muster_check_with_drift(muster_check_config(w), age);
    const bool fits = !full || age >= muster_check_limit_window(limit);
    JUDGE(w, r, fits, "started intent " U64 " beyond '%s: %u'%s", r->action_started.intent,
          names[limit], max, cluster ? " of the cluster" : "");
    *RING_ADD(&s->of[limit]) = now;
    return fits;
}

static bool count_all(struct starts *s, struct muster_world *w, const struct muster_record *r,
                      bool cluster)
{
    const struct muster_config *c = config_of(w, r);
    const struct muster_limits_config *l = &c->enhanced->intents.limits;
    return count(s, w, r, MUSTER_LIMIT_ACTIONS, l->max_actions_per_hour, cluster) &&
           (!muster_check_is_safe_mode(c, r->action_started.action) ||
            count(s, w, r, MUSTER_LIMIT_SAFE_MODE, l->max_safe_mode_entries_per_day, cluster));
}

static void on_started(void *own, struct muster_world *w, const struct muster_record *r)
{
    struct process *p = own, *cluster = muster_state_of(w, muster_check_cluster(w, r->process));
    if (!count_all(&p->own, w, r, false))
        return;
    if (config_of(w, r)->recovery.action[r->action_started.action].scope == MUSTER_SCOPE_LOCAL)
        count_all(&p->local, w, r, false);
    if (r->action_started.epoch > 0 && muster_check_hands_on(w, r->process))
        count_all(&cluster->cluster, w, r, true);
}

/* ---- what a restart may lose ---- */

static void forget(struct process *p)
{
    p->own = p->local = (struct starts){0};
}

static void forget_disk(struct process *p)
{
    p->writing = p->on_disk = (struct starts){0};
}

/* A disk that answers late may find that actions have started meanwhile. */
static void recall(struct process *p)
{
    struct starts all = p->on_disk;
    for (uint32_t limit = 0; limit < MUSTER_LIMIT_COUNT; limit++)
        for (uint64_t i = RING_KEPT(&p->local.of[limit]); i > 0; i--)
            *RING_ADD(&all.of[limit]) = *RING_NEWEST(&p->local.of[limit], i - 1);
    p->local = all;
    p->has_read = true;
}

HANDLER(on_write, struct process, p)
{
    if (r->out_disk.operation != MUSTER_DISK_WRITE || r->out_disk.file != MUSTER_LOCAL_LEDGER_FILE)
        return;
    if (!p->has_read)
        forget_disk(p);
    p->writing = p->local;
}

HANDLER(on_disk, struct process, p)
{
    if (r->in_disk.file != MUSTER_LOCAL_LEDGER_FILE)
        return;
    if (r->status != MUSTER_STATUS_OK)
        p->writing = p->on_disk;
    else if (r->in_disk.operation == MUSTER_DISK_SYNC)
        p->on_disk = p->writing;
    else if (r->in_disk.operation == MUSTER_DISK_READ && !p->has_read)
        recall(p);
}

HANDLER(on_disk_fault, struct process, p)
{
    if (muster_check_damages_disk(r))
        forget_disk(p);
}

HANDLER(on_new_life, struct process, p)
{
    if (r->kind == EVENT(CRASH) && r->crash.disk == DISK_LOST)
        forget_disk(p);
    forget(p);
    p->writing = p->on_disk;
    p->has_read = false;
}

HANDLER(on_clock, struct process, p)
{
    if (!muster_check_lease_clock_went_back(r))
        return;
    forget(p);
    forget_disk(p);
}

static const struct muster_on on[] = {
    {NOTE(ACTION_STARTED), on_started},
    {EFFECT(DISK), on_write},
    {INPUT(DISK), on_disk},
    {EVENT(DISK_FAULT), on_disk_fault},
    {EVENT(CLOCK), on_clock},
    {EVENT(CRASH), on_new_life},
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
        "incarnation, and across restarts for local actions once stored; retries of an intent are "
        "one start. Cluster actions are also checked in true time across leaders and restarts "
        "(rule R16). A violation means that a start is not counted, a code path skips the limit, "
        "or a member did not go on from a ledger.",
    .by_default = true,
    .applies = is_limited,
    .per_process = sizeof(struct process),
    .on = on,
};
