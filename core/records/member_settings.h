/* SPDX-License-Identifier: Apache-2.0 */
/* The settings that a member publishes to the others, in its own key.
 *
 * Members may have different settings, above all while an operator changes one by a rolling
 * restart.
 *
 *   M <incarnation> lease_ttl=<ms> longest=<ms> authority=<voters|store> hold_history=<on|off>
 *     [blank=yes] [asks=<epoch>.<number>] [answers=<epoch>.<number> unreached=<digits>]
 *     [health=<eligibility>] [uses=<digits>] and what its disk remembers (cluster_memory.h)
 *
 * A reader ignores unknown words, so later versions can add some. */
#ifndef MUSTER_CORE_RECORDS_MEMBER_SETTINGS_H
#define MUSTER_CORE_RECORDS_MEMBER_SETTINGS_H

#include "core/records/cluster_memory.h"
#include "core/records/records.h"

#ifdef __cplusplus
extern "C" {
#endif

#define MUSTER_SETTINGS_MAX 1760 /* bytes of a record, with the final 0 */

/* A leader that cannot act asks the voters whether they could (coordinator/stuck_leader.h). */
struct muster_question {
    uint64_t epoch, number; /* 0, 0: none */
};

static inline bool muster_question_equal(struct muster_question a, struct muster_question b)
{
    return a.epoch == b.epoch && a.number == b.number;
}

/* Whether a member may succeed an unhealthy leader (coordinator/health_failover.h). */
enum muster_eligibility {
    MUSTER_ELIGIBILITY_NONE,     /* no: it runs without `health_failover` */
    MUSTER_ELIGIBILITY_READY,    /* yes */
    MUSTER_ELIGIBILITY_STABLE,   /* yes, and its program has passed for health_recovery_time */
    MUSTER_ELIGIBILITY_DEGRADED, /* no: its last sample was not fully healthy */
    MUSTER_ELIGIBILITY_FAILED,   /* no: it has failed, and not yet recovered */
};

const char *muster_eligibility_text(enum muster_eligibility eligibility);

/* Which keys a member's config turns on. */
enum muster_use {
    MUSTER_USES_STATED = 1, /* always set; the previous release reads it */
    MUSTER_USES_WITNESS = 2,
    MUSTER_USES_WHILE_LEADING = 4,
    MUSTER_USES_HEALTH_FAILOVER = 8,
    MUSTER_USES_WORK_ITEMS = 16,
    MUSTER_USES_WORK_REMEMBERED = 32,
    MUSTER_USES_FAILING_DISK = 64, /* no key: its last write as a voter failed; only reported */
    MUSTER_USES_SLOW_DISK = 128,   /* with `answers`: its write was too slow for an election */
};

struct muster_member_settings {
    struct muster_incarnation incarnation; /* 0, 0: the settings are unknown */
    muster_dur lease_ttl;
    /* The length of the longest lease that this member may have backed; at least its lease_ttl. */
    muster_dur longest;
    bool trusts_store; /* the config's `authority` is the store */
    bool hold_history;
    bool is_blank; /* the member has never had a vote with this disk, and wants one */
    enum muster_eligibility eligibility;
    struct muster_question asks, answers;
    uint64_t
        unreached; /* with `answers`: the targets that it does not reach, a bit for each action */
    struct muster_cluster_memory memory; /* what its disk remembers */
    uint64_t uses;                       /* enum muster_use */
};

void muster_member_settings_write(const struct muster_member_settings *s,
                                  const struct muster_place *place, struct muster_text *t);
bool muster_member_settings_equal(const struct muster_member_settings *a,
                                  const struct muster_member_settings *b);
/* MUSTER_E_INVALID: the text is no such record, and *s is zeroed. */
int muster_member_settings_parse(struct muster_member_settings *s, const struct muster_place *place,
                                 struct muster_bytes text);

#ifdef __cplusplus
}
#endif

#endif
