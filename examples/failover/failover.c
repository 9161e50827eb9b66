/* SPDX-License-Identifier: Apache-2.0 */
/* Database failover that keeps every acknowledged commit.
 *
 * Replication is synchronous: the primary acknowledges a commit once one standby has it. A fenced
 * database neither takes writes nor receives them. So a failover fences either the primary or all
 * its standbys, which ends the acknowledgements, and shows a position that includes them all.
 * It then promotes a database that has reached that position. */
#include "core/recovery/policy.h"

#include <string.h>

enum { FENCE, PROMOTE, FOLLOW };                         /* actions */
enum { POSITION, WRITABLE, STREAMING, COMMITS, PAUSED }; /* numbers */

enum { COPIES = 2 }; /* a commit needs this many databases */

enum stage {
    STANDBY,   /* its log is a prefix of the primary's */
    STRAY,     /* it has none of the primary's commits, and its log may have diverged */
    UNCHECKED, /* it may have some of them, and may have diverged */
    FOLLOWING, /* as UNCHECKED, until `follow` succeeds */
    PROMOTING,
    PRIMARY,
    FENCING, /* the primary, while it is being replaced */
    FENCED,  /* a former primary; otherwise as STRAY */
};

/* Why there is no promotion, for the operator. */
enum waiting {
    NOT_WAITING,
    UNKNOWN_PRIMARY,
    SILENT_STANDBY,
    NO_CURRENT_STANDBY,
    LOST_STATE,
    FUTILE_FAILOVERS,
};

struct settings {
    muster_dur grace, probe_time;
};

struct cluster {
    enum waiting waiting;
    uint32_t failovers; /* from primaries that could not commit, since one last worked */
};

struct database {
    enum stage stage;
    muster_time broken_since; /* a primary takes no writes, or a standby receives none; or 0 */
};

/* ---- what is known about a member ---- */

static enum stage *stage(const struct muster_situation *s, uint32_t i)
{
    return &((struct database *)s->members[i].state)->stage;
}

static uint32_t find(const struct muster_situation *s, enum stage wanted)
{
    for (uint32_t i = 0; i < s->member_count; i++)
        if (*stage(s, i) == wanted)
            return i;
    return MUSTER_NO_MEMBER;
}

static bool is_database(const struct muster_situation *s, uint32_t i)
{
    return s->members[i].role != MUSTER_MEMBER_WITNESS;
}

/* True if it may hold the only other copy of one of the primary's commits. */
static bool may_acknowledge(const struct muster_situation *s, uint32_t i)
{
    const enum stage now = *stage(s, i);
    return is_database(s, i) && (now == STANDBY || now == UNCHECKED || now == FOLLOWING);
}

static bool reports(const struct muster_policy_member *m, uint32_t number, uint64_t value)
{
    return m->numbers[number].known && m->numbers[number].value == value;
}

static bool answers(const struct muster_policy_member *m)
{
    return (m->status == MUSTER_IS_HEALTHY || m->status == MUSTER_IS_DEGRADED) &&
           (m->numbers[POSITION].known || reports(m, PAUSED, 1)) && m->numbers[WRITABLE].known;
}

static bool is_measured_after(const struct muster_situation *s,
                              const struct muster_policy_member *m,
                              const struct muster_policy_run *run)
{
    const struct settings *settings = s->settings;
    return !run->running && run->ago > muster_time_add(m->published_ago, settings->probe_time);
}

/* True if its numbers were measured after its last action. */
static bool is_fresh(const struct muster_situation *s, const struct muster_policy_member *m)
{
    return is_measured_after(s, m, &m->last);
}

static bool has_done(const struct muster_policy_member *m, uint32_t action)
{
    return m->last.action == action && m->last.result == MUSTER_RESULT_SUCCESS;
}

/* muster-fence rejects an action that has waited too long for one that hangs. */
static bool has_failed(const struct muster_policy_member *m, uint32_t action)
{
    const enum muster_result result = m->last.result;
    return m->last.action == action &&
           (result == MUSTER_RESULT_FAILED || result == MUSTER_RESULT_TIMED_OUT ||
            result == MUSTER_RESULT_FENCED);
}

/* An action that hangs outlasts its cooldown. Without a break, no other one would ever run. */
static bool may_repeat(const struct muster_situation *s, uint32_t i, uint32_t action)
{
    return !has_failed(&s->members[i], action) || is_fresh(s, &s->members[i]);
}

/* True if it is fenced, and reports the end of its log. */
static bool is_final(const struct muster_situation *s, uint32_t i)
{
    const struct muster_policy_member *m = &s->members[i];
    return has_done(m, FENCE) && is_fresh(s, m) && answers(m) && reports(m, WRITABLE, 0) &&
           !reports(m, STREAMING, 1) && !reports(m, PAUSED, 1);
}

static uint64_t position(const struct muster_situation *s, uint32_t i)
{
    return s->members[i].numbers[POSITION].value;
}

/* Returns true once it has been broken for `grace`. */
static bool stays_broken(struct muster_situation *s, uint32_t i, bool is_broken)
{
    const struct settings *settings = s->settings;
    struct database *d = s->members[i].state;
    if (!is_broken)
        d->broken_since = 0;
    else if (d->broken_since == 0)
        d->broken_since = s->now;
    return is_broken && s->now - d->broken_since >= settings->grace;
}

/* What keeps the standbys from taking over without the primary's help. */
static enum waiting find_obstacle(const struct muster_situation *s)
{
    bool has_candidate = false;
    for (uint32_t i = 0; i < s->member_count; i++) {
        if (may_acknowledge(s, i) && !answers(&s->members[i]))
            return SILENT_STANDBY;
        has_candidate |= may_acknowledge(s, i) && *stage(s, i) == STANDBY;
    }
    return has_candidate ? NOT_WAITING : NO_CURRENT_STANDBY;
}

/* ---- actions: a stage begins with a grant, so `last` is always the run of that stage ---- */

static void enter(struct muster_situation *s, uint32_t i, enum stage next)
{
    *(struct database *)s->members[i].state = (struct database){.stage = next};
}

static void keep_fenced(struct muster_situation *s, uint32_t i, const char *reason)
{
    const struct muster_policy_member *m = &s->members[i];
    const bool needs_it =
        reports(m, WRITABLE, 1) || reports(m, STREAMING, 1) || reports(m, PAUSED, 1);
    if (has_done(m, FENCE) ? needs_it && is_fresh(s, m)
                           : (needs_it || answers(m)) && may_repeat(s, i, FENCE))
        muster_policy_request(s, FENCE, i, reason);
}

static bool promote(struct muster_situation *s, uint32_t i, const char *reason)
{
    if (!muster_policy_request(s, PROMOTE, i, reason))
        return false;
    const uint32_t abandoned = find(s, PROMOTING);
    if (abandoned != MUSTER_NO_MEMBER)
        enter(s, abandoned, FENCED);
    enter(s, i, PROMOTING);
    return true;
}

static void take_results(struct muster_situation *s)
{
    const uint32_t promoted = find(s, PROMOTING);
    const bool is_promoted =
        promoted != MUSTER_NO_MEMBER && has_done(&s->members[promoted], PROMOTE);
    /* If the primary has only taken its own place again, its standbys remain candidates. */
    const bool is_replaced = is_promoted && (find(s, FENCING) != MUSTER_NO_MEMBER ||
                                             find(s, FENCED) != MUSTER_NO_MEMBER);
    for (uint32_t i = 0; i < s->member_count; i++) {
        const struct muster_policy_member *m = &s->members[i];
        if (is_promoted && i == promoted)
            enter(s, i, PRIMARY);
        else if (is_promoted && *stage(s, i) == FENCING)
            enter(s, i, FENCED);
        else if (is_replaced && may_acknowledge(s, i))
            enter(s, i, has_done(m, FENCE) ? STRAY : UNCHECKED);
        else if (*stage(s, i) == FOLLOWING && has_done(m, FOLLOW))
            enter(s, i, STANDBY);
    }
}

/* ---- steps: each returns what it waits for ---- */

/* At the first start, the one database that takes writes is the primary. */
static enum waiting adopt_primary(struct muster_situation *s)
{
    uint32_t writable = 0, found = 0;
    for (uint32_t i = 0; i < s->member_count; i++) {
        if (is_database(s, i) && !answers(&s->members[i]))
            return UNKNOWN_PRIMARY;
        if (reports(&s->members[i], WRITABLE, 1)) {
            writable++;
            found = i;
        }
    }
    if (writable != 1)
        return UNKNOWN_PRIMARY;
    for (uint32_t i = 0; i < s->member_count; i++)
        if (is_database(s, i))
            enter(s, i, i == found ? PRIMARY : UNCHECKED);
    return NOT_WAITING;
}

static void tend_standby(struct muster_situation *s, uint32_t i, const char *primary)
{
    const struct muster_policy_member *m = &s->members[i];
    if (reports(m, WRITABLE, 1) && is_fresh(s, m)) {
        /* It cannot acknowledge a commit, but clients that find it wait in vain. */
        if (muster_policy_request(s, FENCE, i, "a second primary") && *stage(s, i) == STANDBY)
            enter(s, i, UNCHECKED);
    } else if (*stage(s, i) == STANDBY) {
        const bool is_stalled = reports(m, STREAMING, 0);
        if ((stays_broken(s, i, is_stalled) || has_done(m, FENCE)) && primary && is_fresh(s, m))
            muster_policy_request_with(s, FOLLOW, i, "it receives nothing", primary);
    } else if (primary && answers(m) && may_repeat(s, i, FOLLOW) &&
               muster_policy_request_with(s, FOLLOW, i, "not known to follow", primary)) {
        enter(s, i, FOLLOWING);
    } else if (*stage(s, i) == FENCED && m->status == MUSTER_IS_FAILED && m->last.action != FENCE) {
        muster_policy_request(s, FENCE, i, "it may hang, or start writable");
    }
}

static void tend_standbys(struct muster_situation *s, uint32_t primary, const char *source)
{
    for (uint32_t i = 0; i < s->member_count; i++)
        if (i != primary && is_database(s, i) && *stage(s, i) != FENCED)
            tend_standby(s, i, source);
    for (uint32_t i = 0; i < s->member_count; i++) /* last, because copying takes long */
        if (*stage(s, i) == FENCED)
            tend_standby(s, i, source);
}

/* The primary answers, but cannot commit. It may only lack a standby, so each one runs `follow`
 * first. If that does not help, the others take over, provided that they can commit without it. */
static enum waiting tend_stuck_primary(struct muster_situation *s, uint32_t primary)
{
    const struct settings *settings = s->settings;
    struct cluster *cluster = s->state;
    const struct muster_policy_member *p = &s->members[primary];
    const muster_dur stuck_for = s->now - ((const struct database *)p->state)->broken_since;
    uint32_t answering = 0, tried = 0;
    bool may_have_helped = false, has_just_tried = false;
    for (uint32_t i = 0; i < s->member_count; i++) {
        const struct muster_policy_member *m = &s->members[i];
        if (i == primary || !is_database(s, i))
            continue;
        answering += answers(m);
        if (m->last.action == FOLLOW && !m->last.never_started && m->last.ago < stuck_for) {
            const bool is_recent =
                m->last.ago < settings->grace || !is_measured_after(s, p, &m->last);
            tried++;
            may_have_helped |= is_recent && !has_failed(m, FOLLOW);
            has_just_tried |= m->last.ago < muster_time_add(settings->grace, settings->probe_time);
        } else if (*stage(s, i) == STANDBY && answers(m) && reports(m, WRITABLE, 0)) {
            muster_policy_request_with(s, FOLLOW, i, "the primary cannot commit", p->name);
        }
    }
    enum waiting obstacle = answering < COPIES ? SILENT_STANDBY : find_obstacle(s);
    if (cluster->failovers >= s->member_count) /* the cause moves with the data or the load */
        obstacle = FUTILE_FAILOVERS;
    if (tried >= COPIES && !may_have_helped && obstacle == NOT_WAITING) {
        enter(s, primary, FENCING);
        cluster->failovers++;
    } else if (tried < COPIES || !has_just_tried) { /* or they might take turns at being down */
        tend_standbys(s, primary, p->name);
    }
    return may_have_helped ? NOT_WAITING : obstacle;
}

static enum waiting tend_primary(struct muster_situation *s, uint32_t primary)
{
    struct cluster *cluster = s->state;
    const struct muster_policy_member *p = &s->members[primary];
    const bool is_up = answers(p) && (reports(p, WRITABLE, 1) || !is_fresh(s, p));
    bool works = is_up && reports(p, COMMITS, 1);
    /* A standby can show that only the primary's daemon is down. */
    for (uint32_t i = 0; i < s->member_count; i++)
        works |= p->status == MUSTER_IS_SILENT && *stage(s, i) == STANDBY &&
                 reports(&s->members[i], STREAMING, 1) && reports(&s->members[i], COMMITS, 1);
    if (works)
        cluster->failovers = 0;
    const bool is_broken = stays_broken(s, primary, !works);
    if (is_broken && is_up)
        return tend_stuck_primary(s, primary);
    tend_standbys(s, primary, is_up ? p->name : NULL);
    if (!is_broken)
        return NOT_WAITING;
    /* Fences that lead to no promotion would only keep the primary from coming back. */
    const enum waiting obstacle = answers(p) ? NOT_WAITING : find_obstacle(s);
    if (obstacle == NOT_WAITING)
        enter(s, primary, FENCING);
    return obstacle;
}

static enum waiting replace_primary(struct muster_situation *s, uint32_t primary)
{
    uint32_t best = MUSTER_NO_MEMBER;
    uint64_t highest = 0;
    bool all_final = true, is_held_up = false;
    for (uint32_t i = 0; i < s->member_count; i++) {
        if (!may_acknowledge(s, i))
            continue;
        is_held_up |= !answers(&s->members[i]) || has_failed(&s->members[i], FENCE);
        all_final &= is_final(s, i);
        if (!is_final(s, i))
            continue;
        highest = position(s, i) > highest ? position(s, i) : highest;
        if (*stage(s, i) == STANDBY &&
            (best == MUSTER_NO_MEMBER || position(s, i) > position(s, best)))
            best = i;
    }
    /* Either bound includes every acknowledged commit. The primary's may include others, too. */
    const bool knows_end = is_final(s, primary);
    uint64_t needed = all_final ? highest : UINT64_MAX;
    if (knows_end && position(s, primary) < needed)
        needed = position(s, primary);
    const bool is_decided = all_final || is_held_up;
    if (is_decided && best != MUSTER_NO_MEMBER && position(s, best) >= needed) {
        promote(s, best, "it has every commit");
        return NOT_WAITING;
    }
    if (is_decided && knows_end) {
        promote(s, primary, "no standby has every commit");
        return NOT_WAITING;
    }
    /* The primary comes first, because it sends the rest of its log. But if it cannot commit, its
     * disk may hang, and its fence would hold up all other actions. */
    if (is_decided || !reports(&s->members[primary], COMMITS, 0))
        keep_fenced(s, primary, "the primary is replaced");
    for (uint32_t i = 0; i < s->member_count; i++)
        if (may_acknowledge(s, i))
            keep_fenced(s, i, "it must stop acknowledging");
    if (!is_decided)
        return NOT_WAITING;
    return all_final ? NO_CURRENT_STANDBY : SILENT_STANDBY;
}

/* If it is lost, the old primary can take its place, provided that no standby can reach it. */
static enum waiting finish_promotion(struct muster_situation *s, uint32_t i)
{
    const uint32_t old = find(s, FENCING);
    const bool is_lost = stays_broken(s, i, !answers(&s->members[i]));
    if (old != MUSTER_NO_MEMBER)
        keep_fenced(s, old, "the primary is replaced");
    bool can_go_back = old != MUSTER_NO_MEMBER && is_final(s, old) && !s->members[i].last.running;
    for (uint32_t k = 0; k < s->member_count; k++)
        can_go_back &= !may_acknowledge(s, k) || has_done(&s->members[k], FENCE);
    if (!is_lost)
        muster_policy_request(s, PROMOTE, i, "not known to be promoted");
    else if (can_go_back)
        promote(s, old, "its successor is down");
    else
        return NO_CURRENT_STANDBY;
    return NOT_WAITING;
}

/* ---- the operator ---- */

/* Returns why the request is refused, or null. */
static const char *obey(struct muster_situation *s, const struct muster_policy_command *c)
{
    const struct cluster *cluster = s->state;
    if (c->action == FENCE) { /* a switchover */
        if (*stage(s, c->member) != PRIMARY)
            return "it is not the primary";
        if (find_obstacle(s) != NOT_WAITING)
            return "a standby does not answer, or none is up to date";
        if (muster_policy_request(s, FENCE, c->member, "operator"))
            enter(s, c->member, FENCING);
        return NULL;
    }
    if (cluster->waiting == NOT_WAITING)
        return "the policy is not waiting; for a switchover, request `fence` for the primary";
    if (!answers(&s->members[c->member]))
        return "its database does not answer";
    if (strcmp(c->text, "accept-data-loss") != 0)
        return "this can lose commits: switch off the machines that do not answer, and give the "
               "reason accept-data-loss";
    if (promote(s, c->member, "forced by the operator"))
        for (uint32_t i = 0; i < s->member_count; i++)
            if (i != c->member && is_database(s, i))
                enter(s, i, UNCHECKED);
    return NULL;
}

static enum waiting take_step(struct muster_situation *s)
{
    const struct cluster *cluster = s->state;
    if (find(s, PROMOTING) != MUSTER_NO_MEMBER)
        return finish_promotion(s, find(s, PROMOTING));
    if (find(s, PRIMARY) != MUSTER_NO_MEMBER) {
        const enum waiting obstacle = tend_primary(s, find(s, PRIMARY));
        if (find(s, FENCING) == MUSTER_NO_MEMBER)
            return obstacle;
    }
    if (find(s, FENCING) != MUSTER_NO_MEMBER)
        return replace_primary(s, find(s, FENCING));
    /* After a failover, a database that takes writes may be a former primary. */
    return cluster->waiting == LOST_STATE ? LOST_STATE : adopt_primary(s);
}

static void decide(struct muster_situation *s)
{
    struct cluster *cluster = s->state;
    if (s->state_lost) {
        for (uint32_t i = 0; i < s->member_count; i++)
            enter(s, i, STANDBY);
        cluster->waiting = LOST_STATE;
        s->state_lost = false;
    }
    take_results(s);
    const char *refusal = s->command ? obey(s, s->command) : NULL;
    if (refusal)
        muster_policy_refuse(s, refusal);
    cluster->waiting = take_step(s);
}

const struct muster_policy failover_policy = {
    .name = "failover",
    .version = 2,
    .actions = (const char *const[]){"fence", "promote", "follow", NULL},
    .numbers = (const struct muster_policy_number[]){
        {"position", .fuzz_max = 1000}, /* in the write-ahead log */
        {"writable"},
        {"streaming"}, /* it receives the log from another database */
        {"commits", .fuzz_max = 1}, /* a trial commit succeeded: on its primary, if it has one */
        {"paused", .fuzz_max = 1},  /* its replay is paused, so its position may not be final */
        {0}},
    .requests = (const char *const[]){"fence", "promote", NULL},
    .settings = (const struct muster_field[]){
        FIELD("grace", TIME, "how long a database may be down or stalled", INTO(settings, grace),
              .usual = 30 * MUSTER_SECOND),
        FIELD("probe_time", TIME, "the probe's `interval` plus its `timeout`",
              INTO(settings, probe_time), .usual = 10 * MUSTER_SECOND),
        {0}},
    .state = (const struct muster_field[]){
        FIELD("waiting", WORD, "why no database is promoted", INTO(cluster, waiting),
              .words = (const char *const[]){"no", "primary_unknown", "standby_not_answering",
                                             "no_current_standby", "state_lost",
                                             "failovers_do_not_help", NULL}),
        FIELD("failovers", NUMBER, "how many in a row have not restored commits",
              INTO(cluster, failovers)),
        {0}},
    .member_state = (const struct muster_field[]){
        FIELD("stage", WORD, "its part in replication", INTO(database, stage),
              .words = (const char *const[]){"standby", "stray", "unchecked", "following",
                                             "promoting", "primary", "fencing", "fenced", NULL}),
        FIELD("broken_since", TIME, "since when it takes no writes, or receives none",
              INTO(database, broken_since)),
        {0}},
    .unfinished = (const char *const[]){"stage=fencing", "stage=promoting", "stage=stray",
                                        "stage=unchecked", "stage=following", "stage=fenced",
                                        NULL},
    .decide = decide,
};
