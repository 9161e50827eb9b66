/* SPDX-License-Identifier: Apache-2.0 */
/* The key `policy`, which selects a registered policy and holds its settings. `mapping` is the
 * whole config, and errors go to *d. */
#ifndef MUSTER_CONFIG_NODE_POLICY_CONFIG_H
#define MUSTER_CONFIG_NODE_POLICY_CONFIG_H

#include "config/document.h"
#include "core/base/text.h"
#include "core/config.h"

/* Also adds the policy's actions, so call it before `recovery_actions` is read. */
void muster_policy_config_load(struct muster_config *c, const struct muster_doc *mapping,
                               struct muster_diagnostics *d);
/* Refuse the settings of a fully loaded config that the policy or the exchange of the members'
 * status cannot work with. */
void muster_policy_config_check(const struct muster_config *c, const struct muster_doc *mapping,
                                struct muster_diagnostics *d);
/* Refuse members that the ledger could not tell apart. */
void muster_policy_check_members(const struct muster_config *c, const char *const *names,
                                 uint32_t count, const struct muster_doc *mapping,
                                 struct muster_diagnostics *d);
/* Append the key with its version and all settings; nothing without a policy. */
void muster_policy_config_write(const struct muster_config *c, struct muster_text *t);

#endif
