/* SPDX-License-Identifier: Apache-2.0 */
/* The message on the cluster's channel that tells members to read the board:
 *
 *   I <members> <L|->
 *
 * <members> is a hexadecimal number in which member i is bit i. L: the leader must read it, too. */
#ifndef MUSTER_CORE_WORK_WORK_MESSAGE_H
#define MUSTER_CORE_WORK_WORK_MESSAGE_H

#include "core/flat.h"
#include "core/member_set.h"

/* Append the message to a command; an empty text if it would name nobody. */
void work_message_put(struct muster_flat_writer *f, const struct muster_member_set *members,
                      bool leader);
/* Whether a PUSH is such a message, and names the member with this index or, if it leads, the
 * leader. */
bool work_message_wakes(struct muster_bytes push, uint32_t member, bool leads);

#endif
