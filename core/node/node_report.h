/* SPDX-License-Identifier: Apache-2.0 */
/* A member's knowledge at one instant, as plain data for operators: who leads, which members are
 * alive, how they vote, and what stops each action. A report points only to constants, so it may
 * outlive the member and go to another thread. Times are those of the member's lease clock. */
#ifndef MUSTER_CORE_NODE_NODE_REPORT_H
#define MUSTER_CORE_NODE_NODE_REPORT_H

#include "core/coordinator/members.h"
#include "core/node/node.h"
#include "core/node/vote_report.h"
#include "core/recovery/policy_state.h"
#include "core/recovery/rules.h"

#define MUSTER_REPORT_PHASES_MAX 16

struct muster_member_report {
    char name[MUSTER_NODE_NAME_MAX + 1];
    bool is_voter, is_witness;
    bool owes_promise; /* it is a voter, and has not promised the leadership that lasts */
    bool needs_election;            /* … and never can, because it is bound to another attempt */
    enum muster_liveness liveness;  /* UNSEEN: also while the store is lost */
    muster_time heard_at;           /* when its record last advanced; 0: never */
    enum muster_member_state state; /* as it was last published; 0: unknown */
    bool is_fresh;                  /* its record is recent; false: ignore the next two */
    uint32_t score_ppm;
    uint64_t failed_components; /* may be MUSTER_COUNT_UNKNOWN */
    uint32_t phase; /* as it was last published: an index of `phases`, or MUSTER_NAME_NONE */
    bool policy_differs;
    bool cannot_promise; /* a voter whose disk rejects writes, under `authority: voters` */
    bool is_unchecked;   /* it has no health sample, and its role needs none */
    struct muster_health_number numbers[MUSTER_HEALTH_NUMBERS_MAX]; /* those of the policy */
};

struct muster_action_report {
    char name[MUSTER_NAME_MAX + 1];
    enum muster_scope scope;
    uint32_t under_way;            /* intents that have not ended */
    struct muster_why_not why_not; /* the first rule that would stop it now, for this member … */
    const char *remedy;            /* … and what clears that rule */
    bool has_breaker;
    struct muster_breaker breaker;
};

struct muster_recovery_report {
    bool is_enhanced, dry_run;
    bool shares_phase; /* the other members follow this one's phase, and it follows theirs */
    bool lacks_phase;  /* a phase is in force that the config does not have */
    enum muster_fallback_mode mode;
    enum muster_storm storm;
    uint32_t phase,
        phase_count; /* the present one, as an index; 0 phases: the basic orchestrator */
    uint32_t besides; /* a bit for each other phase whose restrictions apply */
    char phases[MUSTER_REPORT_PHASES_MAX][MUSTER_NAME_MAX + 1];
    uint32_t action_count; /* 0: the orchestrator comes from outside, and tells nothing */
    struct muster_action_report actions[MUSTER_ACTIONS_MAX];
};

struct muster_policy_report {
    const struct muster_policy *policy; /* null: there is none */
    bool knows_state; /* false: it has none, or this member has no vote and so no ledger */
    struct muster_policy_state state; /* in the newest ledger that this member has */
    muster_time now;                  /* on the policy's clock */
    uint64_t commands;                /* the `number` of the newest request or message */
};

struct muster_node_report {
    muster_time now;
    char cluster[MUSTER_NAME_MAX + 1];
    muster_dur renew_every;
    struct muster_standing standing;
    bool is_draining, has_store, store_is_lost;
    bool is_stale;      /* the store is lost or fails every poll: the other members are unknown */
    bool store_refuses; /* Redis answers, but has not taken this member's last two heartbeats */
    uint64_t epoch;     /* of the leadership that this member knows; 0: of none */
    char leader[MUSTER_NODE_NAME_MAX + 1]; /* empty: none is known */
    muster_time lease_until;          /* of this member's valid lease; 0: it has none */
    struct muster_health health;
    bool has_program; /* `while_leading` */
    struct muster_leader_program program;
    struct muster_vote_report votes;
    struct muster_recovery_report recovery;
    struct muster_policy_report policy;
    bool trusts_store;
    uint32_t index, member_count, voter_count; /* index: of this member */
    struct muster_member_report members[MUSTER_MEMBERS_MAX];
};

/* Fill *r. Call it after START and between two inputs. now: not before the last input. The member
 * stays as it is. */
void muster_node_report(const struct muster_node *n, muster_time now, struct muster_node_report *r);

/* Decode the policy's state. The report must have a policy. */
void muster_report_policy_values(const struct muster_node_report *r,
                                 struct muster_policy_values *ret_values);

/* The member with this name; null if there is none. */
const struct muster_member_report *muster_report_member(const struct muster_node_report *r,
                                                        const char *name);

#endif
