/* SPDX-License-Identifier: Apache-2.0 */
/* The policies that this program has registered (muster_policy_register). */
#ifndef MUSTER_CONFIG_NODE_POLICY_REGISTRY_H
#define MUSTER_CONFIG_NODE_POLICY_REGISTRY_H

#include "core/recovery/policy.h"

/* In the order of registration; ends with null. */
const struct muster_policy *const *muster_registered_policies(void);

/* Every program has this one, unless it registers another of its name. It is for tests. */
extern const struct muster_policy muster_self_test_policy;

#endif
