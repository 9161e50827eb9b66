/* SPDX-License-Identifier: Apache-2.0 */
/* Property: one caller of a claim's id is told to start, and no id is used up without a reason. */
#include "core/lease/voter_state.h"
#include "core/recovery/claimed_periods.h"
#include "sim/musterd/check/check.h"
#include "sim/musterd/claims.h"
#include "sim/world.h"

/* The second key of the table. Times are true time. */
enum intent_fact {
    ID,       /* its hash, which is the first key of the facts below */
    RESERVER, /* the leadership that reserved its period first */
    ASSIGNED, /* plus a number: when that was first assigned; plus 0: when it was reserved */
};
enum id_fact {
    FIRST,    /* 1 + `losses` at its first submission */
    TOLD,     /* when the last claim whose caller was told to start was reserved */
    TOLD_BY,  /* the RESERVER of that claim */
    ORDINARY, /* an item that is no claim has it, too */
    GRANTED,  /* plus a process: when its claim was assigned; MUSTER_NEVER: it has a result */
};

struct cluster {
    struct muster_check_table facts;
    uint64_t losses;    /* of data, by Redis */
    bool is_unreliable; /* Redis may be split, or its clock was changed */
    muster_time lost[MUSTER_PROCESSES_MAX];  /* when each process last went down, or was silent */
    muster_time heard[MUSTER_PROCESSES_MAX]; /* when Redis last acknowledged its heartbeat */
};

static bool has_claims(const struct muster_world *w, uint32_t process)
{
    return muster_to_native_wire(w, process) && musterd_has_claims(muster_world_scenario(w));
}

static size_t size(const struct muster_world *w)
{
    return has_claims(w, MUSTER_NOBODY) ? sizeof(struct cluster) : 0;
}

static uint64_t hash_of(struct muster_bytes id)
{
    return muster_voter_state_hash(MUSTER_VOTER_STATE_HASH_START, id.at, id.size) << 1 | 1;
}

/* Whether only claims have this id. */
static bool is_checked(const struct cluster *x, uint64_t id)
{
    return muster_check_get(&x->facts, id, FIRST) && !muster_check_get(&x->facts, id, ORDINARY);
}

/* Whether Redis has kept all that it was told of the claims with this id. */
static bool is_complete(const struct cluster *x, uint64_t id)
{
    return muster_check_get(&x->facts, id, FIRST) == 1 + x->losses && !x->is_unreliable;
}

/* Whether one leader may lack a period that another has stored. That takes several voters under
 * `authority: store`, and a loss of data or two leaders. */
static bool may_leaders_differ(const struct cluster *x, const struct muster_world *w, uint32_t p)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    bool trusts_store = false;
    for (uint32_t i = 0; i < s->config_count; i++)
        trusts_store |= muster_config_trusts_store(s->configs[i]);
    return trusts_store && muster_world_place(w, p)->voters > 1 &&
           (x->losses > 0 || x->is_unreliable || !(s->assumptions & MUSTER_ASSUME_DRIFT));
}

/* ---- faults ---- */

/* Records of no process come whether the property applies or not. */
HANDLER(on_fired, struct cluster, x)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    if (!has_claims(w, MUSTER_NOBODY) || r->fired.entry >= s->entry_count)
        return;
    const struct muster_entry *e = &s->timeline[r->fired.entry];
    x->is_unreliable |= e->verb == MUSTER_DO_CLOCK && e->clock.which == MUSTER_CLOCK_STORE;
}

HANDLER(on_store, struct cluster, x)
{
    const uint64_t what = r->store.what;
    if (!has_claims(w, MUSTER_NOBODY))
        return;
    x->is_unreliable |= what == MUSTER_STORE_FAILOVER;
    if (muster_check_shows_past(w, r) || what == MUSTER_STORE_FLUSHALL ||
        what == MUSTER_STORE_CRASH || what == MUSTER_STORE_EVICT || what == MUSTER_STORE_SET)
        x->losses++;
}

HANDLER_DOES(on_down, struct cluster, x, x->lost[r->process] = r->time)

static bool is_silent(const struct cluster *x, const struct muster_world *w, uint32_t p)
{
    return muster_world_now(w) - x->heard[p] > 2 * muster_check_config_of(w, p)->heartbeat_every;
}

HANDLER(on_reply, struct cluster, x)
{
    if (!muster_check_is_heartbeat_taken(r))
        return;
    if (is_silent(x, w, r->process))
        x->lost[r->process] = r->time;
    x->heard[r->process] = r->time;
}

/* ---- claims ---- */

HANDLER(on_command, struct cluster, x)
{
    struct muster_work_record item = {0};
    if (r->in_command.verb != MUSTER_VERB_WORK || muster_work_record_submit(&item, r->data) != 0)
        return;
    const uint64_t id = hash_of(muster_text_bytes(item.id));
    const enum id_fact fact = work_is_claim(&item) ? FIRST : ORDINARY;
    if (!muster_check_get(&x->facts, id, fact))
        muster_check_put(w, &x->facts, id, fact, 1 + x->losses);
}

HANDLER_DOES(on_accepted, struct cluster, x,
             muster_check_put(w, &x->facts, r->work_accepted.intent, ID, hash_of(r->data)))

/* The leader notes a number again when it reserves the period. */
HANDLER(on_assigned, struct cluster, x)
{
    const uint64_t intent = r->work_assigned.intent;
    const uint64_t number = ASSIGNED + r->work_assigned.number;
    const muster_time first = muster_check_get(&x->facts, intent, number);
    if (first == 0) {
        muster_check_put(w, &x->facts, intent, number, r->time);
    } else if (!muster_check_get(&x->facts, intent, ASSIGNED)) {
        muster_check_put(w, &x->facts, intent, ASSIGNED, r->time);
        muster_check_put(w, &x->facts, intent, RESERVER,
                         r->work_assigned.epoch * MUSTER_PROCESSES_MAX + r->process);
        muster_check_put(w, &x->facts, hash_of(r->data), GRANTED + r->work_assigned.member, first);
    }
}

HANDLER(on_told, struct cluster, x)
{
    const uint64_t id = muster_check_get(&x->facts, r->target_started.intent, ID);
    if (!is_checked(x, id))
        return;
    const uint64_t reserver = muster_check_get(&x->facts, r->target_started.intent, RESERVER);
    const bool is_excused = reserver != muster_check_get(&x->facts, id, TOLD_BY) &&
                            may_leaders_differ(x, w, r->process);
    const muster_time before = is_excused ? 0 : muster_check_get(&x->facts, id, TOLD);
    const muster_dur between = muster_time_since(r->time, before);
    JUDGE(w, r,
          before == 0 || muster_check_with_drift(config_of(w, r), between) >= MUSTER_PERIODS_MARGIN,
          "tells the caller of claim " X64 " to start, " SECONDS " after another one got its id",
          r->target_started.intent, SECONDS_OF(between));
    const muster_time reserved = muster_check_get(&x->facts, r->target_started.intent, ASSIGNED);
    muster_check_put(w, &x->facts, id, TOLD, reserved > 0 ? reserved : r->time);
    muster_check_put(w, &x->facts, id, TOLD_BY, reserver);
}

/* The leader cannot tell whether a member that was lost with a grant has told its caller. */
static bool was_interrupted(const struct cluster *x, const struct muster_world *w, uint64_t id)
{
    for (uint32_t p = 0; p < MUSTER_PROCESSES_MAX; p++) {
        const muster_time granted = muster_check_get(&x->facts, id, GRANTED + p);
        if (granted > 0 && granted != MUSTER_NEVER && (granted <= x->lost[p] || is_silent(x, w, p)))
            return true;
    }
    return false;
}

/* A claim that ends without an assignment has lost to another one, unless it was refused. */
HANDLER(on_ended, struct cluster, x)
{
    const uint64_t id = hash_of(r->data), result = r->work_ended.result;
    if (!is_checked(x, id) || !is_complete(x, id) || r->work_ended.restated)
        return;
    if (r->work_ended.number == 0 && result != MUSTER_RESULT_FAILED)
        JUDGE(w, r, muster_check_get(&x->facts, id, TOLD) || was_interrupted(x, w, id),
              "ends its claim of %.*s as %s, though no caller was told to start", (int)r->data.size,
              (const char *)r->data.at, muster_result_text(result));
    else if (result != MUSTER_RESULT_UNKNOWN)
        muster_check_put(w, &x->facts, id, GRANTED + r->process, MUSTER_NEVER);
}

static const struct muster_on on[] = {
    {EVENT(FIRED), on_fired},
    {EVENT(STORE), on_store},
    {EVENT(CRASH), on_down},
    {NOTE(STOPPED), on_down},
    {INPUT(REPLY), on_reply},
    {INPUT(COMMAND), on_command},
    {NOTE(WORK_ACCEPTED), on_accepted},
    {NOTE(WORK_ASSIGNED), on_assigned},
    {EVENT(TARGET_STARTED), on_told},
    {NOTE(WORK_ENDED), on_ended},
    {0},
};

const struct muster_property muster_check_claim_once = {
    .name = "claim_once",
    .rule = "at most one caller of a claim's id is told to start, and a claim loses only if one "
            "was, or if a member died or fell silent with its period",
    .explain =
        "`musterctl once` submits a claim on every host, and starts the job where it succeeds. The "
        "ledger keeps an id for at least ten minutes, so a second start within that time is a "
        "violation under any Redis fault. A period that is used up without a run is checked until "
        "Redis may have lost data, has failed over, or its clock has changed. After such a fault, "
        "or with excessive drift, several voters with `authority: store` are only checked for a "
        "second start within one leadership. A violation means that a cron job runs twice in a "
        "period, or not at all though a caller waited.",
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = has_claims,
    .size = size,
    .tags = muster_check_heartbeat_tags,
    .on = on,
};
