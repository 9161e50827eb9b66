/* SPDX-License-Identifier: Apache-2.0 */
/* The messages by which a leader has an action run on its subject (`runs_on: subject`, rule R23).
 *
 *   leader                                        subject
 *   ask   intent, attempt, epoch, action     ->
 *                                            <-   ready  a new ticket, its clock
 *   run   the ticket, a deadline, the texts  ->   starts its own command for that action
 *                                            <-   runs   its clock
 *   run   a later deadline, or stop          ->
 *                                            <-   ended  the result
 *
 * They go over the cluster's channel, which may lose, delay and reorder them. The leader repeats
 * its last one, and the subject answers each. A ticket is random and lives only in memory, so a
 * grant means nothing to a later incarnation, a duplicate node or one with a restored disk.
 *
 * The clocks need not agree. The subject read its clock before the leader got the reading, so that
 * reading plus the rest of the lease, less drift, is no later than the end of the lease.
 *
 *   G <verb> <database> <subject> <action> <intent> <attempt> <epoch> <ticket> <time> <timeout>
 *     <result> <refusal> <size>:<reason> <size>:<params> <size>:<metadata>
 *
 * Further words are ignored, for later versions. */
#ifndef MUSTER_CORE_NODE_DELEGATION_MESSAGE_H
#define MUSTER_CORE_NODE_DELEGATION_MESSAGE_H

#include "core/base/text.h"
#include "core/config.h"

#define MUSTER_DELEGATION_REASON_MAX 255
#define MUSTER_DELEGATION_TEXT_MAX   1408

enum muster_delegation_verb {
    MUSTER_DELEGATION_ASK,
    MUSTER_DELEGATION_RUN,
    MUSTER_DELEGATION_STOP,
    MUSTER_DELEGATION_READY, /* from here on: sent by the subject */
    MUSTER_DELEGATION_RUNS,
    MUSTER_DELEGATION_ENDED,
};

/* Why a subject has started no command. The order is part of the protocol. */
enum muster_delegation_refusal {
    MUSTER_DELEGATION_NOT_REFUSED,
    MUSTER_DELEGATION_LATER_EPOCH,
    MUSTER_DELEGATION_TOO_LATE,
    MUSTER_DELEGATION_NOT_CONFIGURED,
    MUSTER_DELEGATION_SHUTS_DOWN,
    MUSTER_DELEGATION_WITHDRAWN,
    MUSTER_DELEGATION_DRY_RUN,
};

struct muster_delegation_message {
    enum muster_delegation_verb verb;
    uint64_t database; /* all databases of a Redis share its channels */
    char subject[MUSTER_NODE_NAME_MAX + 1], action[MUSTER_NAME_MAX + 1];
    uint64_t intent, attempt;
    uint64_t epoch; /* the leader's; in ENDED the highest that the subject or its target knows */
    uint64_t ticket;
    muster_time time; /* on the subject's lease clock: the deadline in RUN, else a reading */
    muster_dur timeout;
    uint64_t result, refusal; /* of ENDED; a later version may have more refusals */
    char reason[MUSTER_DELEGATION_REASON_MAX + 1];
    char params[MUSTER_PARAMS_MAX + 1], metadata[MUSTER_METADATA_MAX + 1];
};

/* Append the text, which is shorter than MUSTER_DELEGATION_TEXT_MAX. */
void muster_delegation_write(const struct muster_delegation_message *m, struct muster_text *t);
/* Returns false if the text is no such message; *ret_message is then undefined. */
bool muster_delegation_parse(struct muster_bytes text,
                             struct muster_delegation_message *ret_message);

#endif
