/* SPDX-License-Identifier: Apache-2.0 */
/* The rules that may stop a recovery action. They are pure: what is known goes in, the answer comes
 * out, nothing changes.
 *
 * rules.c begins with a function for each rule and ends with the table of all of them, in the order
 * in which they are asked. The life of an intent (intents.h) asks them; what a rule needs to
 * remember is kept by cooldown.h, limits.h, blast_radius.h and health/breaker.h.
 */
#ifndef MUSTER_CORE_RECOVERY_RULES_H
#define MUSTER_CORE_RECOVERY_RULES_H

#include "core/config.h"
#include "core/health/breaker.h"
#include "core/port.h"
#include "core/recovery/blast_radius.h"
#include "core/recovery/cooldown.h"
#include "core/recovery/limits.h"
#include "core/recovery/orchestrator.h"
#include "core/recovery/recent_runs.h"

/* The moments in the life of an intent at which the rules are asked. */
enum muster_moment {
    MUSTER_MOMENT_START = 1,   /* something calls for the action */
    MUSTER_MOMENT_RELEASE = 2, /* it is prepared, and the ledger that tells of it is stored */
    MUSTER_MOMENT_RETRY = 4,   /* its last attempt has failed */
};

/* The orders that an operator and the mission's phase have given (anomalies/apply_orders.h). All
 * 0: nothing is forbidden. */
struct muster_restrictions {
    bool unread;        /* the disk has not yet told which orders there are */
    bool none_given;    /* no operator has told this very member whether to run actions */
    bool dry_run;       /* decide and record, but run nothing */
    uint32_t forbidden; /* bit i: the phase forbids action i */
};

/* All that the rules know. Times are of the lease clock. */
struct muster_rule_facts {
    enum muster_moment moment;
    muster_time now;
    const struct muster_recovery_config *cfg;
    const struct muster_authority *authority;
    const struct muster_restrictions *restrictions;
    uint32_t action;  /* index in cfg */
    uint32_t subject; /* index of the member that the action is for */
    uint64_t epoch;   /* the leadership under which the action was decided */
    const struct muster_cooldowns *cooldowns;
    const struct muster_recent_runs *recent;
    const struct muster_breaker *breaker; /* of the action; null: it has none */
    const struct muster_limits *limits;   /* null: there are none */
    const struct muster_blast *blast;     /* null: its size is not limited */
    bool has_room;                        /* one more action may run beside those under way */
    bool is_for_another;                  /* the subject is not this member */
    bool is_under_way;                    /* the same action runs for the same subject */
    /* A run of the same action for another subject has begun, or will, and is not over. */
    bool runs_for_another;
    muster_time succeeded_for_another; /* the last such run that is being verified; 0: none */
    bool ledger_waits; /* an action was given up because the voters did not store the ledger that
                          tells of it, and they still do not */
};

/* Why an action does not run. */
struct muster_why_not {
    muster_time until; /* the rule stops it until then; 0: no time clears it */
    uint32_t result;   /* the rule, as enum muster_result; SUCCESS: nothing stops it */
    uint32_t subject;  /* as in the facts */
};

static inline void muster_why_not_clear(struct muster_why_not *w)
{
    *w = (struct muster_why_not){0, MUSTER_RESULT_SUCCESS, 0};
}

/* The first rule that stops the action at this moment. */
struct muster_why_not muster_rules_ask(const struct muster_rule_facts *f);

/* The way to clear a rule, for people: "the end of the cooldown". */
const char *muster_rules_remedy(const struct muster_authority *authority,
                                const struct muster_restrictions *restrictions, uint64_t result);

#endif
