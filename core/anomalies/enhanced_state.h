/* SPDX-License-Identifier: Apache-2.0 */
/* The enhanced orchestrator: all that the basic one does, and answers to anomalies.
 *
 * An anomaly is reported to one member or to all of them, with a type, a severity and a confidence.
 * Each member answers the reports that it gets, in this order (report.c):
 *   1. If phases are configured, the phase-aware handler (phase.h) decides: nothing, one action
 *      (the answer), or CONTROLLED_ACTION, which leaves the anomaly to its policy.
 *   2. The policy is that of the type, else the one named unknown_anomaly. If the severity is
 *      unknown or below the policy's severity_threshold, its chain does not start:
 *      condition_not_met.
 *   3. The policy's escalation chain runs (chain.c), least invasive step first.
 * A report without a well-formed type counts as unknown_anomaly. Its metadata decides nothing: it
 * is noted with the report and handed to the actions that answer it.
 *
 * The chain of one anomaly:
 *
 *   event or time                            what happens
 *   the step's condition is false            condition_not_met; the next step at once
 *   it is true, a rule stops the action      recorded; the next step MUSTER_CHAIN_PAUSE later, but
 *     … an obstacle: another action runs,    the same step again MUSTER_CHAIN_PAUSE later, or as
 *       no lease, paused, a storm              soon as no rule stops it, as long as the anomaly is
 *                                              active
 *     … a cooldown, a limit, an open         the next step, too; when the chain is at rest and no
 *       breaker                                rule stops the action any more, this step alone
 *                                              again, unless an action has repaired the fault
 *   it is true, the same action runs for     skipped_concurrency, an obstacle
 *     another cause
 *   it is true, the action starts            the chain waits for its end
 *   success, to be verified (intents.h)      the next step MUSTER_CHAIN_PAUSE later; when the
 *                                            verification ends, conditions see its result
 *   every other end                          the next step MUSTER_CHAIN_PAUSE later; from now on
 *                                            conditions see whether the action has failed
 *   escalation_failure_threshold failures    any step but the first is taken whatever its condition
 *     in a row (auto_escalate)                 says; the count begins anew when it runs
 *     … while the chain rests                it goes on behind the furthest step that it took
 *   no step is left                          the chain rests until the anomaly comes again
 *   the anomaly comes again meanwhile        only the facts change
 *   it persists, and calls for no more       only the facts change
 *   the phase has changed, and the new one   what has not started is given up
 *     does not leave it to the policy
 *   it is no longer active                   what has not started is given up
 *
 * Failed, timed out, unverified and unknown are failures. Cancelled and fenced tell nothing about
 * an action, nor does unverified when a lost lease or a shutdown cut the verification short. The
 * success of an action that does not repair (recovery/action_names.h) ends no row of failures.
 *
 * An answer that an obstacle, a cooldown, a limit or a breaker stops is tried again as soon as no
 * rule stops it, as long as the phase stays.
 * Meanwhile only an equally strong or stronger decision replaces it. Answers come before steps.
 *
 * An anomaly is active until active_for after its last report, or until its source withdraws it
 * (MUSTER_VERB_ANOMALY_OVER), with or without a policy; the conditions `<type>_fault`,
 * simultaneous_faults and duration refer to that. When all places are taken, one anomaly is
 * dropped: the one reported longest ago, of those at rest if there are any. The rest of its chain
 * is then condition_not_met.
 *
 * A source that reports an anomaly again and again while it persists says so ("stands=yes"). Such a
 * report keeps the anomaly active. It is answered anew only if the phase, the forbidden actions or
 * dry run have changed, or if the severity calls for more than before. It counts as a recurrence
 * only if the anomaly is no longer known.
 *
 * Verification looks at a health sample. A fault is gone when the condition that called for the
 * action is false. An anomaly is gone when it is over, or was not reported since the success or the
 * last look, and the own system is not FAILED.
 *
 * When enter_safe_mode has succeeded at its target, the phase becomes SAFE_MODE, if there is one,
 * without waiting for verification. Phase and dry run are orders (apply_orders.h): they are the
 * whole cluster's, and no action starts before they have been read.
 * Knowledge of anomalies is the member's own and ends with it.
 *
 * With forward_anomalies the leader also answers the anomalies in the other members' status. Each
 * has its own chain, whose conditions and verification refer to that member, and which leaves out
 * local actions. They take only free places, and are the first to be dropped. Of the members that
 * wait for one action, it goes to the one that has not had it for longest.
 */
#ifndef MUSTER_CORE_ANOMALIES_ENHANCED_STATE_H
#define MUSTER_CORE_ANOMALIES_ENHANCED_STATE_H

#include "core/anomalies/anomaly_report.h"
#include "core/anomalies/enhanced_config.h"
#include "core/anomalies/phase.h"
#include "core/orders/standing_orders.h"
#include "core/recovery/basic_recovery.h"

#define MUSTER_CHAIN_PAUSE (2 * MUSTER_SECOND)

enum muster_chain {
    MUSTER_CHAIN_RESTS,
    MUSTER_CHAIN_DUE,   /* the next step is taken at `due` */
    MUSTER_CHAIN_WAITS, /* `intent` has not ended */
};

/* An action of the phase-aware handler that waits until no rule stops it. */
struct muster_answer_wait {
    uint32_t action; /* MUSTER_NAME_NONE: none waits */
    uint32_t phase;  /* the one that decided on it */
    enum muster_decision decision;
    muster_time due;
    struct muster_why_not block;
};

#define EACH_ANSWER(w, x) for (auto w = &(x)->answer[0]; w < (x)->answer + 2; w++)

struct muster_anomaly {
    uint32_t policy; /* index; MUSTER_POLICIES_MAX: none; MUSTER_NAME_NONE: a free place */
    uint32_t type;   /* index of types, or MUSTER_NAME_NONE: no condition names the type */
    char name[MUSTER_NAME_MAX + 1];
    char metadata[MUSTER_METADATA_MAX + 1]; /* JSON of the last report; empty: it had none */
    struct muster_condition_facts facts;    /* see chain_facts */
    muster_time first_seen, last_seen;
    bool is_over;      /* it was withdrawn since its last report */
    uint64_t answered; /* `changes` when it was answered last … */
    uint32_t strength; /* … and how much it called for then (report.c) */
    enum muster_chain chain;
    uint32_t step;     /* of the policy, from 0 */
    uint32_t phase;    /* the one that left it to the policy */
    uint32_t beyond;   /* the step behind the furthest one that ran; 0: none did */
    uint32_t failures; /* in a row */
    uint64_t
        blocked; /* bit i: a cooldown, a limit or a breaker stopped step i, which comes again */
    bool comes_again; /* the present step is one of these: the chain rests after it */
    muster_time due;  /* of the present step; at rest, when to look at `blocked` again */
    uint64_t intent;
    struct muster_why_not block; /* the rule that stopped the step; at rest, the whole chain */
    struct muster_answer_wait answer[2]; /* the second is for one that is weaker than the first */
    uint32_t origin;                   /* 1 + the member that it was forwarded from; 0: own */
    uint64_t report_id, occurrence_id; /* of a forwarded one, as last seen */
};

struct muster_enhanced_recovery {
    struct muster_basic_recovery base;
    const struct muster_enhanced_config *cfg;
    struct muster_phase phase;
    struct muster_orders *orders; /* the node's, from the last turn; see apply_orders.h */
    uint64_t orders_mark;         /* of the orders as they were last applied */
    uint32_t phases;              /* a bit for each ordered phase; 0: none that the config has */
    uint64_t lacked_phases;       /* a hash of the ordered phases that the config lacks; 0: none */
    bool dry_run_by_orders;       /* it was ordered, or the orders are not understood */
    bool dry_run_ordered;         /* this member got a dry-run command in this life */
    bool is_unkept;               /* the disk does not have the present phase and dry run yet */
    bool has_ordered_block;       /* for the storm that blocks recovery now */
    bool was_relieved;      /* another member's acknowledgement has lifted the last block */
    uint64_t changes;       /* how often phase, forbidden actions or dry run have changed */
    muster_time heard_from; /* by then each live member has been heard; 0: no cycle yet */
    bool was_blind;         /* the store was away, and the members were not counted since */
    bool count_suspended;   /* the last count was valid, but later ones are in doubt */
    muster_dur vote_ttl;
    const struct muster_config *node_cfg;
    bool dry_run_by_config;  /* and no operator has ended it in this life */
    struct muster_anomaly anomaly[MUSTER_ANOMALIES_MAX];
    struct muster_health health; /* the newest sample */
    muster_time asked_at;        /* when a look last asked for health */
    bool is_crowded;             /* a forwarded anomaly waits for a place, and that was noted */
};

#endif
