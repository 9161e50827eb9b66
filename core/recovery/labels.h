/* SPDX-License-Identifier: Apache-2.0 */
/* The config key `labels`. Every config has those of all members, so that a policy also knows the
 * zone of a member that is down. */
#ifndef MUSTER_CORE_RECOVERY_LABELS_H
#define MUSTER_CORE_RECOVERY_LABELS_H

#include "core/recovery/policy.h"

struct muster_member_labels {
    char member[MUSTER_NODE_NAME_MAX + 1];
    char value[MUSTER_POLICY_LABELS_MAX][MUSTER_NODE_NAME_MAX + 1]; /* as in the policy's list */
};

struct muster_labels {
    uint32_t count;
    uint32_t checksum; /* the same for any order of the members */
    struct muster_member_labels at[MUSTER_MEMBERS_MAX];
};

#endif
