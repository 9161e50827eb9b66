/* SPDX-License-Identifier: Apache-2.0 */
/* An operator's requests and messages to a policy (policy.h).
 *
 * The leader queues up to MUSTER_COMMANDS_WAITING_MAX commands, also while a stall keeps it from
 * acting. Each ends in POLICY_REFUSED or POLICY_ACCEPTED. POLICY_STORED follows an acceptance when
 * the ledger version with the new state is stored, or POLICY_UNCONFIRMED if the leadership ends
 * first. Only then is the next command decided, so a failover leaves at most one outcome unknown.
 * The notes of one command have the same `number`.
 *
 * A planned handover or a shutdown waits for POLICY_STORED. That wait is limited, because a ledger
 * that cannot be stored may be the reason for the handover. */
#ifndef MUSTER_CORE_RECOVERY_POLICY_COMMANDS_H
#define MUSTER_CORE_RECOVERY_POLICY_COMMANDS_H

#include "core/recovery/intents.h"

/* Parse the text of MUSTER_VERB_REQUEST or MUSTER_VERB_TELL; ret_command->text points into it.
 * False: it is invalid, and the reason was appended to *why. */
bool muster_policy_parse_command(const struct muster_policy *p, const struct muster_place *place,
                                 uint64_t verb, const char *line,
                                 struct muster_policy_command *ret_command,
                                 struct muster_text *why);

/* Take a command with any text. True: a decision is due at once. */
bool muster_policy_take_command(struct muster_intents *intents, const struct muster_turn *t,
                                uint64_t verb, struct muster_bytes text);
/* False if no command waits. */
bool muster_policy_waiting_command(const struct muster_intents *intents,
                                   struct muster_policy_command *ret_command);
/* End the waiting command. */
void muster_policy_accept_command(struct muster_intents *intents, const struct muster_turn *t);
void muster_policy_refuse_command(struct muster_intents *intents, const struct muster_turn *t,
                                  const char *why, bool by_policy);
/* Call it after each input, unless the inbox is empty. True: a decision is due at once. */
bool muster_policy_advance_commands(struct muster_intents *intents, const struct muster_turn *t);
/* The leadership has ended: answer all commands. */
void muster_policy_end_commands(struct muster_intents *intents, const struct muster_turn *t);

static inline bool muster_policy_inbox_is_empty(const struct muster_policy_inbox *inbox)
{
    return inbox->verb == 0 && inbox->version == 0 && inbox->queued == 0;
}

/* Whether only the policy may start this action, so that a trigger is refused. p may be null. */
bool muster_policy_reserves(const struct muster_policy *p, struct muster_bytes action);

#endif
