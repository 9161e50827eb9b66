/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a cooldown ends in time, and a restart does not bring it back. */
#include "core/node/local_ledger.h"
#include "core/records/ledger.h"
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/disturbances.h"
#include "sim/musterd/check/orders.h"
#include "sim/world/machines/virtual_disk.h"

/* The news of an action that has had time to reach all disks that keep its cooldown. */
enum stored { NOTHING, ITS_END, THAT_IT_IS_OVER };

/* Times are true time. */
struct cooldown {
    muster_time until;   /* its latest end; 0: the action never ran */
    muster_time changed; /* when the action was last begun, ended or inherited … */
    uint64_t epoch;      /* … and by which leader; 0: it is a local one */
    enum stored stored;
    bool is_inherited; /* a new leader writes of it only when it is over */
};

struct process {
    /* When it last read a ledger whose age it could not know: from the store, or from its disk
     * after a power cut. */
    muster_time learned;
    bool had_power_cut;
    struct cooldown action[MUSTER_ACTIONS_MAX]; /* the first process has those of the cluster */
};

struct cluster {
    bool has_acted;
    bool may_be_damaged; /* a ledger, which then counts as if everything had just run */
};

static bool is_local(const struct muster_config *c, uint64_t action)
{
    return c->recovery.action[action].scope == MUSTER_SCOPE_LOCAL;
}

static struct cooldown *cooldown_of(const struct muster_world *w, uint32_t process, uint64_t action)
{
    const uint32_t keeper = is_local(muster_check_config(w), action) ? process : 0;
    return &((struct process *)muster_state_of(w, keeper))->action[action];
}

/* The cooldown may count from this time on. */
static void extend(struct cooldown *x, const struct muster_config *c, uint64_t action,
                   muster_time from)
{
    const muster_dur length = muster_check_with_drift(c, c->recovery.action[action].cooldown);
    x->until = muster_time_max(x->until, muster_time_add(from, length));
}

/* ---- what the disks have ---- */

static bool is_open(const struct muster_observed *o, uint64_t action)
{
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (o->open[i].intent != 0 && o->open[i].action == action)
            return true;
    return false;
}

/* Whether all that keep this cooldown have been able to store it since this time. */
static bool could_store(const struct muster_world *w, uint32_t process, uint64_t action,
                        muster_time since)
{
    const struct muster_config *c = muster_check_config(w);
    const muster_dur takes = muster_check_with_drift(c, 2 * c->poll_every + 4 * c->request_timeout);
    const bool local = is_local(c, action);
    bool is_written = local;
    since = muster_time_max(since, muster_world_calm_since(w));
    if (muster_time_since(muster_world_now(w), since) < takes)
        return false;
    for (uint32_t i = local ? process : 0; i < (local ? process + 1 : muster_world_voters(w));
         i++) {
        const struct muster_observed *o = muster_world_observed(w, i);
        if (!muster_check_is_steady(w, i, takes) || !muster_check_is_near(w, i, c) ||
            is_open(o, action))
            return false;
        is_written |= muster_leads(w, i) && o->epoch == cooldown_of(w, process, action)->epoch;
    }
    return is_written;
}

/* The record comes before its fault, so the calm that it ends can still be asked for. */
HANDLER(on_fired, void, none)
{
    const struct cluster *cluster = muster_shared(w);
    for (uint32_t p = 0; cluster->has_acted && p < muster_world_members(w); p++)
        for (uint32_t i = 0; i < muster_check_config(w)->recovery.action_count; i++) {
            struct cooldown *x = &((struct process *)muster_state_of(w, p))->action[i];
            if (x->until == 0 || x->stored == THAT_IT_IS_OVER || !could_store(w, p, i, x->changed))
                continue;
            if (could_store(w, p, i, x->until))
                x->stored = THAT_IT_IS_OVER;
            else if (!x->is_inherited)
                x->stored = ITS_END;
        }
}

/* ---- what begins a cooldown ---- */

static void begin_cooldown(struct muster_world *w, const struct muster_record *r, uint64_t action,
                           uint64_t epoch)
{
    if (action >= config_of(w, r)->recovery.action_count)
        return;
    struct cooldown *x = cooldown_of(w, r->process, action);
    *x = (struct cooldown){x->until, r->time, epoch, NOTHING, false};
    extend(x, config_of(w, r), action, r->time);
    ((struct cluster *)muster_shared(w))->has_acted = true;
}

HANDLER_DOES(on_begun, void, own,
             begin_cooldown(w, r, r->action_started.action, r->action_started.epoch))
HANDLER_DOES(on_ended, void, own,
             begin_cooldown(w, r, r->action_ended.action, r->action_ended.epoch))

/* While a success is being verified, the cooldown counts from that success. */
ATTEMPT_HANDLER(on_result, void, own)
{
    const struct muster_open_action *open = muster_world_observed(w, r->process)->open;
    for (const struct muster_open_action *a = open; a < open + MUSTER_RUNS_MAX; a++)
        if (a->intent != 0 && a->intent == r->tag)
            extend(cooldown_of(w, r->process, a->action), config_of(w, r), a->action, r->time);
}

/* A process goes on with a ledger. An action whose end is not stored counts as just ended. */
static void inherit(struct muster_world *w, const struct muster_record *r, uint64_t epoch,
                    muster_time learned)
{
    const struct muster_config *c = config_of(w, r);
    for (uint32_t i = 0; i < c->recovery.action_count; i++) {
        struct cooldown *x = cooldown_of(w, r->process, i);
        if (is_local(c, i) != (epoch == 0) || x->until == 0 || x->stored == THAT_IT_IS_OVER)
            continue;
        extend(x, c, i, x->stored == NOTHING ? r->time : learned);
        x->changed = r->time;
        x->epoch = epoch;
        x->is_inherited = epoch > 0;
    }
}

HANDLER_DOES(on_inherited, const struct process, p,
             inherit(w, r, muster_world_observed(w, r->process)->epoch, p->learned))

HANDLER(on_disk, struct process, p)
{
    if (r->in_disk.operation != MUSTER_DISK_READ)
        return;
    if (r->in_disk.file == MUSTER_LOCAL_LEDGER_FILE)
        inherit(w, r, 0, p->had_power_cut ? r->time : 0);
    else if (r->in_disk.file == MUSTER_LEDGER_FILE && p->had_power_cut)
        p->learned = r->time;
}

HANDLER(on_reply, struct process, p)
{
    if ((r->tag & 0xff) == muster_check_ledger_tags[0])
        p->learned = r->time;
}

HANDLER(on_crash, struct process, p)
{
    p->had_power_cut |= r->crash.disk != MUSTER_DISK_CACHED;
    ((struct cluster *)muster_shared(w))->may_be_damaged |= r->crash.disk == DISK_LOST;
}

HANDLER_DOES(on_disk_fault, void, own,
             ((struct cluster *)muster_shared(w))->may_be_damaged |=
             muster_check_may_damage_ledger(r))

/* ---- what members say ---- */

HANDLER(on_skipped, void, own)
{
    const struct muster_config *c = config_of(w, r);
    const uint64_t action = r->action_skipped.action;
    if (r->action_skipped.result != MUSTER_RESULT_SKIPPED_COOLDOWN ||
        action >= c->recovery.action_count ||
        ((const struct cluster *)muster_shared(w))->may_be_damaged)
        return;
    const struct cooldown *x = cooldown_of(w, r->process, action);
    const muster_time until = r->time + muster_time_since(r->action_skipped.until, clock_of(w, r));
    /* Ages are measured on several clocks, and rounded down in each version of the ledger. */
    const muster_dur length = c->recovery.action[action].cooldown;
    const muster_dur error = 2 * (muster_check_with_drift(c, length) - length) + c->request_timeout;
    if (x->until > 0)
        JUDGE(w, r, until <= muster_time_add(x->until, error),
              "waits for the cooldown of %s until " SECONDS ", and it ends at " SECONDS
              " at the latest",
              c->recovery.action[action].name, SECONDS_OF(until), SECONDS_OF(x->until));
}

static const struct muster_on on[] = {
    {NOTE(ACTION_PREPARED), on_begun},
    {NOTE(ACTION_STARTED), on_begun},
    ON_RESULT(on_result),
    {NOTE(ACTION_ENDED), on_ended},
    {NOTE(ACTION_SKIPPED), on_skipped},
    {NOTE(LEDGER_INHERITED), on_inherited},
    {INPUT(DISK), on_disk},
    {INPUT(REPLY), on_reply},
    {EVENT(FIRED), on_fired},
    {EVENT(CRASH), on_crash},
    {EVENT(DISK_FAULT), on_disk_fault},
    {0},
};

const struct muster_property muster_check_cooldown_ends = {
    .name = "cooldown_ends",
    .rule = "a cooldown that is over does not come back with a restart, and the time while members "
            "are down counts for it",
    .explain =
        "An overlong cooldown leaves a fault unhandled. Only three things may extend it (rule "
        "R16): the action's end was not stored, a leader received the ledger late, or a power "
        "failure reset the clock. None applies once it has been over for two polls and four "
        "requests without a fault. Checked against the expiry reported with a skipped action, "
        "until a disk is damaged. A violation means that the ledger is not written when a "
        "cooldown ends, or its age on disk is ignored.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_one_config,
    .shared = sizeof(struct cluster),
    .per_process = sizeof(struct process),
    .tags = muster_check_ledger_tags,
    .on = on,
};
