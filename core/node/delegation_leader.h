/* SPDX-License-Identifier: Apache-2.0 */
/* The leader's side of an action that runs on its subject (delegation_message.h).
 *
 * It stands in for the executor: it takes an ACTION effect, and gives exactly one result. Without a
 * word from the subject, that is FAILED or CANCELLED if nothing was granted, and otherwise UNKNOWN
 * once the subject must have stopped the command. Times are on the leader's lease clock. */
#ifndef MUSTER_CORE_NODE_DELEGATION_LEADER_H
#define MUSTER_CORE_NODE_DELEGATION_LEADER_H

#include "core/base/effect_ids.h"
#include "core/coordinator/coordinator.h"
#include "core/node/delegation_message.h"

struct muster_delegated {
    /* The message to repeat. Intent 0: the place is free. ENDED: the result is to be taken. */
    struct muster_delegation_message message;
    muster_time until; /* the end of the lease that the grant rests on */
    muster_time send_at, ends_at;
};

struct muster_delegation_leader {
    const struct muster_config *cfg;
    const struct muster_place *place;
    struct muster_delegated at[MUSTER_RUNS_MAX];
};

/* Take over an ACTION effect that is for another member to run, and turn it into the note
 * ACTION_DELEGATED. Leaves any other effect as it is, but obeys a CANCEL. */
void muster_delegation_intercept(struct muster_delegation_leader *l, muster_time now,
                                 struct muster_effect *e, struct muster_effects *out);
/* Handle a subject's message. leadership: as this member knows it now. */
void muster_delegation_answered(struct muster_delegation_leader *l, muster_time now,
                                const struct muster_delegation_message *m,
                                const struct muster_leadership *leadership);
/* Cancel all attempts that are not granted yet. */
void muster_delegation_withdraw(struct muster_delegation_leader *l, muster_time now);
/* Take one result, as the input that an executor would give, and note it. False: none is due. */
bool muster_delegation_result(struct muster_delegation_leader *l, muster_time now,
                              struct muster_input *ret_input, struct muster_effects *out);
/* Returns the message that has been due the longest, which then counts as sent; null: none is. */
const struct muster_delegation_message *muster_delegation_next(struct muster_delegation_leader *l,
                                                               muster_time now);
/* When a result or, with may_send, a message is due next. */
muster_time muster_delegation_due(const struct muster_delegation_leader *l, bool may_send);
/* True while a subject may run a command on this member's lease. */
bool muster_delegation_has_grants(const struct muster_delegation_leader *l);

#endif
