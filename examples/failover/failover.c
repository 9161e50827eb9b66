/* SPDX-License-Identifier: Apache-2.0 */
/* Database failover: fence the failed primary, promote the standby with the least lag, and point
 * the other standbys at it. */
#include "core/recovery/policy.h"

enum { FENCE, PROMOTE, FOLLOW }; /* actions */
enum { POSITION, WRITABLE };     /* numbers */
enum { REJOIN };                 /* messages */

/* At most one member is PROMOTING, PRIMARY or FENCING, and only that one may be writable. */
enum stage { STANDBY, STRAY, FOLLOWING, PROMOTING, PRIMARY, FENCING, FENCED };

struct settings {
    muster_dur grace, probe_time;
};

struct cluster {
    muster_time fenced_at; /* 0: no promotion is due */
};

struct database {
    enum stage stage;
};

static enum stage *stage(const struct muster_situation *s, uint32_t i)
{
    return &((struct database *)s->members[i].state)->stage;
}

static bool is_standby(const struct muster_situation *s, uint32_t i)
{
    return s->members[i].role != MUSTER_MEMBER_WITNESS && *stage(s, i) <= FOLLOWING;
}

static uint32_t find_primary(const struct muster_situation *s)
{
    for (uint32_t i = 0; i < s->member_count; i++)
        if (*stage(s, i) >= PROMOTING && *stage(s, i) <= FENCING)
            return i;
    return MUSTER_NO_MEMBER;
}

static bool has_candidate(const struct muster_situation *s)
{
    for (uint32_t i = 0; i < s->member_count; i++)
        if (is_standby(s, i) && s->members[i].status != MUSTER_IS_FAILED &&
            s->members[i].numbers[POSITION].known)
            return true;
    return false;
}

/* A stage begins with a grant, so `last` is always the run of that stage. */
static void fence(struct muster_situation *s, uint32_t i, const char *reason)
{
    if (muster_policy_request(s, FENCE, i, reason))
        *stage(s, i) = FENCING;
}

static void promote(struct muster_situation *s, uint32_t i, const char *reason)
{
    struct cluster *cluster = s->state;
    if (muster_policy_request(s, PROMOTE, i, reason)) {
        *stage(s, i) = PROMOTING;
        cluster->fenced_at = 0;
    }
}

/* At the first start, the one database that takes writes is the primary. */
static void adopt_primary(struct muster_situation *s)
{
    uint32_t writable = 0, found = 0;
    for (uint32_t i = 0; i < s->member_count; i++) {
        if (s->members[i].numbers[WRITABLE].value == 1) {
            writable++;
            found = i;
        }
    }
    if (writable == 1)
        *stage(s, found) = PRIMARY;
}

/* Positions move until the fence, so wait for a later one from each standby that has not failed. */
static void promote_best(struct muster_situation *s)
{
    const struct settings *settings = s->settings;
    const struct cluster *cluster = s->state;
    const muster_time final_from = cluster->fenced_at + settings->probe_time;
    uint32_t best = MUSTER_NO_MEMBER;
    for (uint32_t i = 0; i < s->member_count; i++) {
        const struct muster_policy_member *m = &s->members[i];
        if (!is_standby(s, i) || m->status == MUSTER_IS_FAILED)
            continue;
        if (!m->numbers[POSITION].known || s->now - m->published_ago < final_from)
            return;
        if (best == MUSTER_NO_MEMBER ||
            m->numbers[POSITION].value > s->members[best].numbers[POSITION].value)
            best = i;
    }
    if (best != MUSTER_NO_MEMBER)
        promote(s, best, "least lag");
}

static void repoint_standbys(struct muster_situation *s, const char *primary)
{
    for (uint32_t i = 0; i < s->member_count; i++)
        if (*stage(s, i) == STRAY && s->members[i].status == MUSTER_IS_HEALTHY &&
            muster_policy_request_with(s, FOLLOW, i, "new primary", primary))
            *stage(s, i) = FOLLOWING;
}

static void tend_primary(struct muster_situation *s, uint32_t i)
{
    const struct settings *settings = s->settings;
    const struct muster_policy_member *m = &s->members[i];
    const bool is_down = m->status == MUSTER_IS_FAILED || m->status == MUSTER_IS_SILENT;
    if (*stage(s, i) == FENCING)
        fence(s, i, "not known to be fenced");
    else if (is_down && m->status_for >= settings->grace && has_candidate(s))
        fence(s, i, "the primary is down");
    else if (*stage(s, i) == PROMOTING) /* it may be writable, so no other may be promoted */
        promote(s, i, "not known to be promoted");
    else
        repoint_standbys(s, m->name);
}

static void take_result(struct muster_situation *s, uint32_t i)
{
    struct cluster *cluster = s->state;
    const bool succeeded = s->members[i].last.result == MUSTER_RESULT_SUCCESS;
    if (*stage(s, i) == FOLLOWING) {
        *stage(s, i) = succeeded ? STANDBY : STRAY;
    } else if (*stage(s, i) == FENCING && succeeded) {
        *stage(s, i) = FENCED;
        cluster->fenced_at = s->now;
    } else if (*stage(s, i) == PROMOTING && succeeded) {
        *stage(s, i) = PRIMARY;
        for (uint32_t k = 0; k < s->member_count; k++)
            if (is_standby(s, k))
                *stage(s, k) = STRAY;
    }
}

/* Returns why the command is refused, or null. */
static const char *obey(struct muster_situation *s, const struct muster_policy_command *c)
{
    const struct cluster *cluster = s->state;
    const struct muster_health_number writable = s->members[c->member].numbers[WRITABLE];
    if (c->message == REJOIN) {
        if (*stage(s, c->member) != FENCED)
            return "it is not fenced";
        if (!writable.known || writable.value != 0)
            return "rebuild it as a standby first";
        *stage(s, c->member) = STRAY;
        muster_policy_accept(s);
    } else if (c->action == FENCE) { /* a planned failover */
        if (c->member != find_primary(s))
            return "it is not the primary";
        if (!has_candidate(s))
            return "no standby could take over";
        fence(s, c->member, "operator");
    } else { /* the operator gives up on the commits of a silent standby */
        if (cluster->fenced_at == 0)
            return "the primary is not fenced";
        if (!is_standby(s, c->member))
            return "it is not a standby";
        promote(s, c->member, "operator");
    }
    return NULL;
}

static void decide(struct muster_situation *s)
{
    const struct cluster *cluster = s->state;
    s->state_lost = false; /* without a known primary, nothing is promoted until one is adopted */
    for (uint32_t i = 0; i < s->member_count; i++)
        if (!s->members[i].last.running)
            take_result(s, i);
    const char *refusal = s->command ? obey(s, s->command) : NULL;
    if (refusal)
        muster_policy_refuse(s, refusal);
    const uint32_t primary = find_primary(s);
    if (primary != MUSTER_NO_MEMBER)
        tend_primary(s, primary);
    else if (cluster->fenced_at != 0)
        promote_best(s);
    else
        adopt_primary(s);
}

const struct muster_policy failover_policy = {
    .name = "failover",
    .actions = (const char *const[]){"fence", "promote", "follow", NULL},
    .numbers = (const struct muster_policy_number[]){
        {"position", .fuzz_max = 1000}, /* in the write-ahead log: the highest has the least lag */
        {"writable"},
        {0}},
    .requests = (const char *const[]){"fence", "promote", NULL},
    .messages = (const struct muster_policy_message[]){{"rejoin", .has_member = true}, {0}},
    .settings = (const struct muster_field[]){
        FIELD("grace", TIME, "how long the primary may be down", INTO(settings, grace),
              .usual = 30 * MUSTER_SECOND),
        FIELD("probe_time", TIME, "the greatest age of a health sample when it is published",
              INTO(settings, probe_time), .usual = 10 * MUSTER_SECOND),
        {0}},
    .state = (const struct muster_field[]){
        FIELD("fenced_at", TIME, "since when a promotion is due", INTO(cluster, fenced_at)),
        {0}},
    .member_state = (const struct muster_field[]){
        FIELD("stage", WORD, "its part in replication", INTO(database, stage),
              .words = (const char *const[]){"standby", "stray", "following", "promoting",
                                             "primary", "fencing", "fenced", NULL}),
        {0}},
    .unfinished = (const char *const[]){"fenced_at", "stage=fencing", "stage=promoting",
                                        "stage=stray", "stage=following", NULL},
    .decide = decide,
};
