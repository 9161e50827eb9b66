/* SPDX-License-Identifier: Apache-2.0 */
/* Moves all entries of a plan into its bounds, after they were drawn or mutated. */
#include "sim/fuzz/plan/plan_inside.h"

#include "sim/judge/recovery/majority_wait.h"

#define RESTARTS_MAX 256 /* of a real program, by one entry */

static void fit_times(struct muster_plan_entry *e, muster_time first, muster_time calm)
{
    e->when.at = e->when.at < first ? first : e->when.at > calm ? calm : e->when.at;
    muster_dur room = calm - e->when.at;
    if (e->when.event != 0) {
        e->when.then = e->when.then > room / 4 ? room / 4 / MUSTER_MICROSECOND * MUSTER_MICROSECOND
                                               : e->when.then;
        room -= e->when.then;
    }
    if (e->lasts > 0 && e->lasts > room) {
        room -= e->when.event != 0 ? room / 4 : 0; /* time for the event to occur */
        e->lasts = room / MUSTER_MICROSECOND * MUSTER_MICROSECOND;
        if (e->lasts == 0) { /* move it, because there is no room at all */
            e->when.at = calm - MUSTER_MILLISECOND;
            e->when.then = 0;
            e->lasts = MUSTER_MILLISECOND;
        }
    }
    if (e->when.event != 0)
        e->when.until = calm - e->when.then - e->lasts;
}

/* Repetitions of an eviction, or of a fault that lasts, must not overlap, nor come after `calm`. */
static void fit_repetitions(struct muster_plan_entry *e, muster_time calm)
{
    if ((e->lasts == 0 && e->fault != MUSTER_FAULT_STORE_EVICT) || e->count <= 1)
        return;
    muster_dur room = calm - e->when.at - e->lasts;
    if (e->when.event != 0 || e->every <= e->lasts || e->every > room)
        e->count = 1;
    else if (e->count - 1 > room / e->every)
        e->count = 1 + (uint32_t)(room / e->every);
}

/* A dump must come before its restore. A restore without one becomes a dump: of Redis, or of all
 * disks. */
static void pair_dumps(struct muster_plan *p, uint32_t dump, uint32_t restore, const char *verb)
{
    for (uint32_t i = 0; i < plan_size(p) && plan_at(p, i)->fault != dump; i++) {
        if (plan_at(p, i)->fault != restore || plan_at(p, i)->given)
            continue;
        struct muster_plan_entry *e = &p->entry[plan_generated_before(p, i)];
        e->fault = (uint8_t)dump;
        ENTRY_SET(e, WORD(verb, "dump"));
        return;
    }
}

/* An address becomes stale only if another server is promoted. So in a plan that promotes none, one
 * such entry becomes a promotion. */
static void pair_stale_addresses(struct muster_plan *p)
{
    const muster_fault_set promotes = FAULT(STORE_DEMOTE);
    bool promoted = (p->allowed & promotes) == 0;
    for (uint32_t i = 0; i < plan_size(p); i++)
        promoted |= plan_at(p, i)->fault == MUSTER_FAULT_STORE_DEMOTE;
    for (uint32_t i = 0; i < p->count && !promoted; i++) {
        struct muster_plan_entry *e = &p->entry[i];
        if (e->fault != MUSTER_FAULT_STORE_STALE_ADDRESS)
            continue;
        e->fault = MUSTER_FAULT_STORE_DEMOTE;
        e->lasts = 0;
        e->when.whenever = false;
        ENTRY_SET(e, WORD("store", "demote"));
        promoted = true;
    }
}

static bool takes_down(const struct muster_plan_entry *e)
{
    return TAKES_DOWN >> e->fault & 1;
}

/* Only a member that is down can be restarted. So an earlier restart moves to the first crash or
 * stop, and is removed if there is none. */
static void pair_restarts(struct muster_plan *p)
{
    muster_time first = MUSTER_NEVER;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < plan_size(p); i++)
        if (takes_down(plan_at(p, i)))
            first = muster_time_min(first, plan_at(p, i)->when.at);
    for (uint32_t i = 0; i < p->count; i++) {
        struct muster_plan_entry *e = &p->entry[i];
        bool early = e->fault == MUSTER_FAULT_RESTART && e->when.at < first;
        if (early && first == MUSTER_NEVER)
            continue;
        e->when.at = early ? first : e->when.at;
        p->entry[kept++] = *e;
    }
    p->count = kept;
}

/* Restarts after every crash, and a crash after every start, can multiply each other without end.
 * So where crashes repeat, each restart happens once. */
static void break_restart_loops(struct muster_plan *p)
{
    bool repeats = false;
    for (uint32_t i = 0; i < plan_size(p); i++)
        repeats |= takes_down(plan_at(p, i)) && plan_at(p, i)->when.whenever;
    for (uint32_t i = 0; i < p->count && repeats; i++)
        if (p->entry[i].fault == MUSTER_FAULT_RESTART)
            p->entry[i].when.whenever = false;
}

/* A program's own start can trigger its next crash. Thousands of starts would take up a whole
 * campaign, so an entry that could cause them fires once. */
static void bound_restarts(const struct muster_plan *p, struct muster_plan_entry *e)
{
    const bool follows_leader = plan_is_held(e) && (e->when.event == NOTE(LEADER_ELECTED) ||
                                                    (e->own && entry_names(e, "leader")));
    if (e->when.whenever && takes_down(e) && plan_runs_programs(p) && !follows_leader)
        e->when.whenever = muster_time_since(e->when.until, e->when.at) / RESTARTS_MAX <= e->lasts;
}

/* An entry can wait for an event of its own process only if it hits exactly one. */
static void check_own(struct muster_plan_entry *e)
{
    static const char *const many[] = {"follower", "followers", "any", "all", NULL};
    const char *who = entry_subject(e);
    e->own &= e->when.event != 0 && who && !muster_word_is_one_of(who, many);
}

/* Of three or more voters, one that is named may stay down for good. All others are restarted. */
static void limit_crashes_for_good(struct muster_plan *p)
{
    static const char *const roles[] = {"leader", "follower", "followers", "any",     "all",
                                        "subject", "busiest", "standby",   NULL};
    const struct muster_plan_entry *gone = NULL;
    for (uint32_t i = 0; i < p->count; i++) {
        struct muster_plan_entry *e = &p->entry[i];
        if (!plan_crash_is_for_good(e))
            continue;
        const bool role = !entry_subject(e) || muster_word_is_one_of(entry_subject(e), roles);
        if (role || p->voters < 3 || (gone && !entry_same_keys(gone, e))) {
            e->lasts = 4 * p->pace;
        } else {
            gone = e;
            e->when.at = e->when.at < p->calm ? e->when.at : p->calm - MUSTER_MILLISECOND;
        }
    }
}

/* Variants of faults that real daemons cannot be given: see sim/hosts/real/playable.c. */
static bool needs_simulator(const struct muster_plan *p, const struct muster_plan_entry *e)
{
    static const char *const errors[] = {"READONLY", "MASTERDOWN", "OOM", "NOREPLICAS", NULL};
    const muster_fault_set network = FAULT(PARTITION) | FAULT(PARTITION_ONE_WAY) | FAULT(LINK);
    if (e->when.event == MUSTER_EVENT_TARGET_BUSY)
        return true;
    if (e->fault == MUSTER_FAULT_STORE_ANSWER)
        return !muster_word_is_one_of(entry_value(e, "error"), errors);
    return network >> e->fault & 1 &&
           (entry_names(e, "health") || (p->target[0] && entry_names(e, p->target)));
}

static void fit_real_daemons(struct muster_plan *p)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < p->count; i++)
        if (!needs_simulator(p, &p->entry[i]))
            p->entry[kept++] = p->entry[i];
    p->count = kept;
}

/* A mutation may have changed the length of such an entry or its keys, but not both. A corpus may
 * also be older than the removal of `tolerates`. */
static void fit_absences(struct muster_plan *p)
{
    const muster_fault_set held = FAULT(PAUSE) | FAULT(PARTITION) | FAULT(PARTITION_ONE_WAY);
    for (struct muster_plan_entry *e = p->entry; p->scenario && e < p->entry + p->count; e++) {
        if (!majority_can_hold(p->scenario, e->fault == MUSTER_FAULT_PAUSE) || e->lasts > 0 ||
            e->count > 1)
            entry_remove(e, "until_progress");
        const bool hangs = e->fault == MUSTER_FAULT_DISK_SLOW && !entry_value(e, "latency");
        if (((held >> e->fault & 1) || hangs) && e->lasts == 0 && !plan_is_held(e))
            e->lasts = p->pace;
    }
}

/* A fault of one reply needs a call, which a drawn or mutated trigger may lack. */
static void fit_reply(struct muster_plan_entry *e)
{
    if (!entry_value(e, "reply"))
        return;
    if (e->when.event != MUSTER_EVENT_NET_SENT || !e->when.calls[0]) {
        e->when = (struct muster_entry_trigger){
            .at = e->when.at, .event = MUSTER_EVENT_NET_SENT, .calls = "*"};
        e->own = false;
    }
    e->when.then = 0;
    e->count = 0;
    e->lasts = e->fault == MUSTER_FAULT_NO_REPLY ? e->lasts : 0;
}

void plan_repair(struct muster_plan *p)
{
    if (p->daemons)
        fit_real_daemons(p);
    /* Commands that a slow Redis delays must arrive before `calm`. */
    const muster_dur late = SLOWEST * p->pace;
    fit_absences(p);
    limit_crashes_for_good(p);
    pair_restarts(p);
    break_restart_loops(p);
    for (uint32_t i = 0; i < p->count; i++) {
        struct muster_plan_entry *e = &p->entry[i];
        const bool slow = e->fault == MUSTER_FAULT_STORE_SLOW && p->calm > 2 * late + p->first;
        const muster_time last = slow ? p->calm - late : p->calm;
        fit_reply(e);
        check_own(e);
        const muster_time until = e->when.until;
        if (p->scenario && e->when.event != 0 && e->when.at == 0)
            e->when.at = MUSTER_MICROSECOND; /* `until` cannot be 0 */
        fit_times(e, e->early ? 0 : p->first, last);
        /* Keep a narrower window. */
        if (until > 0 && (e->when.of || plan_runs_programs(p) || plan_is_held(e)))
            e->when.until = muster_time_min(e->when.until, muster_time_max(until, e->when.at));
        fit_repetitions(e, last);
        bound_restarts(p, e);
    }
    plan_sort(p);
    pair_dumps(p, MUSTER_FAULT_STORE_DUMP, MUSTER_FAULT_STORE_RESTORE, "store");
    pair_dumps(p, MUSTER_FAULT_DISK_DUMP, MUSTER_FAULT_DISK_RESTORE, "disk");
    pair_stale_addresses(p);
}
