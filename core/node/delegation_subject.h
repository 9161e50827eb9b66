/* SPDX-License-Identifier: Apache-2.0 */
/* The subject's side of an action that runs on it (delegation_message.h).
 *
 * Each ticket starts at most one command: before its deadline, under the highest epoch that this
 * member has seen, and when no command of an earlier epoch is left. The command is cancelled at the
 * deadline, by a later epoch, or by the leader. Times are on this member's lease clock. */
#ifndef MUSTER_CORE_NODE_DELEGATION_SUBJECT_H
#define MUSTER_CORE_NODE_DELEGATION_SUBJECT_H

#include "core/base/effect_ids.h"
#include "core/node/delegation_message.h"

/* As many again as can run, to keep results for a leader that has missed them. */
#define MUSTER_TICKETS_MAX (2 * MUSTER_RUNS_MAX)

struct muster_ticket {
    uint64_t intent; /* 0: the place is free */
    uint64_t attempt, epoch, number;
    char action[MUSTER_NAME_MAX + 1];
    enum muster_delegation_verb state; /* READY, RUNS or ENDED */
    bool is_cancelled, owes_answer;
    muster_time until, asked_at;
    uint64_t result, refusal, highest; /* of ENDED */
};

struct muster_delegation_subject {
    const struct muster_config *cfg;
    const struct muster_place *place;
    uint64_t next_number; /* starts at random */
    uint64_t highest;     /* epoch that this member has seen */
    bool dry_run;         /* this member is in dry run; set before each message */
    struct muster_ticket at[MUSTER_TICKETS_MAX];
};

/* Handle a leader's message for this member. draining: it is shutting down. */
void muster_tickets_asked(struct muster_delegation_subject *s, muster_time now,
                          const struct muster_delegation_message *m, bool draining,
                          struct muster_effects *out);
/* Handle an ACTION input. Returns the name of the action, valid until the next call into s, or null
 * if it ends no command of a ticket. */
const char *muster_tickets_ended(struct muster_delegation_subject *s,
                                 const struct muster_input *in);
/* Cancel the commands that may not go on, or all. */
void muster_tickets_enforce(struct muster_delegation_subject *s, muster_time now, bool all,
                            struct muster_effects *out);
/* Take an answer to send now. False: none is owed. */
bool muster_tickets_answer(struct muster_delegation_subject *s, muster_time now,
                           struct muster_delegation_message *ret_message);
/* When to call muster_tickets_enforce at the latest. */
muster_time muster_tickets_due(const struct muster_delegation_subject *s);
/* True if no command runs. */
bool muster_tickets_idle(const struct muster_delegation_subject *s);

#endif
