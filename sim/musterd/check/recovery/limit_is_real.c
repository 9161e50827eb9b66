/* SPDX-License-Identifier: Apache-2.0 */
/* Property: an action waits for a limit only while enough actions may have run to fill it. */
#include "core/node/local_ledger.h"
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/orders.h"
#include "sim/world/machines/virtual_disk.h"

/* An action that was prepared or started. */
struct action {
    uint64_t intent;
    muster_time time; /* when it was prepared or started, or its last attempt ended */
    uint16_t process;
    bool is_safe_mode;
    enum { PREPARED, STARTED, GIVEN_UP } state;
    /* Of a local action: how much its member's next life can know of when it ended. */
    enum { NOT_LOCAL, OPEN, ENDED, WRITTEN, STORED } end;
    bool had_reboot; /* so its next life cannot know how old that knowledge is */
};

struct cluster {
    RING(struct action, 2 * MUSTER_LIMIT_MAX) actions;
    /* When a leader last went on with a ledger. It cannot know all that has happened since that
     * was written, so every earlier action may count for it, as if it had just started. */
    muster_time inherited;
    bool may_be_damaged; /* a ledger that cannot be read fills the limits */
};

static struct cluster *cluster_of(const struct muster_world *w, const struct muster_record *r)
{
    return muster_state_of(w, muster_check_cluster(w, r->process));
}

/* ---- what may have run ---- */

/* The prepared action with this intent; null: there is none. */
static struct action *find_prepared(const struct muster_world *w, const struct muster_record *r,
                                    uint64_t intent)
{
    struct cluster *x = cluster_of(w, r);
    for (uint64_t i = 0; i < RING_KEPT(&x->actions); i++) {
        struct action *a = RING_NEWEST(&x->actions, i);
        if (a->intent == intent && a->process == r->process && a->state == PREPARED)
            return a;
    }
    return NULL;
}

static struct action *add(const struct muster_world *w, const struct muster_record *r,
                          uint64_t intent, uint64_t action)
{
    struct cluster *x = cluster_of(w, r);
    struct action *a = RING_ADD(&x->actions);
    *a = (struct action){intent, r->time, r->process,
                         muster_check_is_safe_mode(config_of(w, r), action), PREPARED};
    if (config_of(w, r)->recovery.action[action].scope == MUSTER_SCOPE_LOCAL)
        a->end = OPEN;
    return a;
}

HANDLER_DOES(on_prepared, void, own,
             (void)add(w, r, r->action_prepared.intent, r->action_prepared.action))

HANDLER(on_started, void, own)
{
    struct action *a = find_prepared(w, r, r->action_started.intent);
    a = a ? a : add(w, r, r->action_started.intent, r->action_started.action);
    a->state = STARTED;
    a->time = r->time;
}

ATTEMPT_HANDLER(on_result, void, own)
{
    struct cluster *x = cluster_of(w, r);
    for (struct action *a = x->actions.at; a < x->actions.at + RING_KEPT(&x->actions); a++)
        if (a->intent == r->tag && a->process == r->process)
            a->time = r->time;
}

/* Advance the local actions of the record's process. intent: 0 for all. */
static void advance(const struct muster_world *w, const struct muster_record *r, uint64_t intent,
                    unsigned from, unsigned to)
{
    struct cluster *x = cluster_of(w, r);
    for (struct action *a = x->actions.at; a < x->actions.at + RING_KEPT(&x->actions); a++)
        if (a->process == r->process && a->end == from && (intent == 0 || a->intent == intent))
            a->end = to;
}

HANDLER(on_write, void, own)
{
    if (r->out_disk.file == MUSTER_LOCAL_LEDGER_FILE && r->out_disk.operation == MUSTER_DISK_WRITE)
        advance(w, r, 0, ENDED, WRITTEN);
}

/* A local action counts as just ended if the disk may lack its end, or after a reboot. */
static void recall(const struct muster_world *w, const struct muster_record *r)
{
    struct cluster *x = cluster_of(w, r);
    for (struct action *a = x->actions.at; a < x->actions.at + RING_KEPT(&x->actions); a++) {
        if (a->process != r->process || a->end == NOT_LOCAL || (a->end == STORED && !a->had_reboot))
            continue;
        a->time = r->time;
        a->end = ENDED;
        a->had_reboot = false;
    }
}

HANDLER(on_disk, void, own)
{
    if (r->in_disk.file != MUSTER_LOCAL_LEDGER_FILE)
        return;
    if (r->status != MUSTER_STATUS_OK)
        advance(w, r, 0, WRITTEN, ENDED);
    else if (r->in_disk.operation == MUSTER_DISK_SYNC)
        advance(w, r, 0, WRITTEN, STORED);
    else if (r->in_disk.operation == MUSTER_DISK_READ)
        recall(w, r);
}

HANDLER(on_crash, void, own)
{
    struct cluster *x = cluster_of(w, r);
    for (struct action *a = x->actions.at; a < x->actions.at + RING_KEPT(&x->actions); a++)
        a->had_reboot |= a->process == r->process && r->crash.disk != MUSTER_DISK_CACHED;
}

HANDLER(on_ended, void, own)
{
    advance(w, r, r->action_ended.intent, OPEN, ENDED);
    struct action *a = find_prepared(w, r, r->action_ended.intent);
    if (a)
        a->state = GIVEN_UP;
}

HANDLER_DOES(on_inherited, void, own, cluster_of(w, r)->inherited = r->time)
HANDLER_DOES(on_disk_fault, void, own,
             cluster_of(w, r)->may_be_damaged |= muster_check_may_damage_ledger(r))

/* ---- what waits ---- */

/* Whether the action may count for the process of the record, in a window that begins at `from`. */
static bool may_count(const struct cluster *x, const struct action *a,
                      const struct muster_record *r, muster_time from)
{
    if (a->state == PREPARED)
        return true;
    if (x->inherited >= a->time)
        return x->inherited >= from;
    return a->state == STARTED && a->time >= from && (a->process == r->process || x->inherited > 0);
}

/* Whether a limit may be full for as long as the process says. */
static bool may_be_full(const struct muster_world *w, const struct muster_record *r,
                        enum muster_limit limit, uint32_t max)
{
    const struct cluster *x = cluster_of(w, r);
    const muster_dur window = muster_check_limit_window(limit);
    const muster_dur drift = muster_check_with_drift(config_of(w, r), window) - window;
    const muster_dur waits = muster_time_since(r->action_skipped.until, clock_of(w, r));
    const muster_time from = muster_time_since(r->time + waits, window + 2 * drift + MUSTER_SECOND);
    uint32_t count = 0;
    for (uint64_t i = 0; i < RING_KEPT(&x->actions); i++) {
        const struct action *a = &x->actions.at[i];
        count += (limit == MUSTER_LIMIT_ACTIONS || a->is_safe_mode) && may_count(x, a, r, from);
    }
    return count >= max;
}

HANDLER(on_skipped, void, own)
{
    const struct cluster *x = cluster_of(w, r);
    const struct muster_config *c = config_of(w, r);
    const struct muster_limits_config *l = &c->enhanced->intents.limits;
    if (r->action_skipped.result != MUSTER_RESULT_SKIPPED_RATE_LIMIT || x->may_be_damaged ||
        RING_FORGETS(&x->actions))
        return;
    bool full = may_be_full(w, r, MUSTER_LIMIT_ACTIONS, l->max_actions_per_hour) ||
                (muster_check_is_safe_mode(c, r->action_skipped.action) &&
                 may_be_full(w, r, MUSTER_LIMIT_SAFE_MODE, l->max_safe_mode_entries_per_day));
    JUDGE(w, r, full, "lets %s wait for a limit, though too few actions ran to fill it for so long",
          c->recovery.action[r->action_skipped.action].name);
}

static const struct muster_on on[] = {
    {NOTE(ACTION_PREPARED), on_prepared},
    {NOTE(ACTION_STARTED), on_started},
    ON_RESULT(on_result),
    {NOTE(ACTION_ENDED), on_ended},
    {NOTE(ACTION_SKIPPED), on_skipped},
    {NOTE(LEDGER_INHERITED), on_inherited},
    {EFFECT(DISK), on_write},
    {INPUT(DISK), on_disk},
    {EVENT(CRASH), on_crash},
    {EVENT(DISK_FAULT), on_disk_fault},
    {0},
};

const struct muster_property muster_check_limit_is_real = {
    .name = "limit_is_real",
    .rule = "a limit blocks an action only while that many actions ran, or may have run, within "
            "its hour or day",
    .explain =
        "A limit reached too early blocks recovery for an hour or a day. The check recounts "
        "runs, each until a window after its last attempt. A prepared and abandoned action counts "
        "only if a leader has since read a ledger and cannot know its fate. A local action "
        "counts from its member's next start if its end was not stored, or after a reboot. A "
        "violation means that an action is counted twice, counted without having run, or kept in "
        "its window too long.",
    .assumes = MUSTER_ASSUME_DRIFT,
    .by_default = true,
    .applies = muster_to_enhanced,
    .per_process = sizeof(struct cluster),
    .on = on,
};
