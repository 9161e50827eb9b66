/* SPDX-License-Identifier: Apache-2.0 */
/* Which config a running member may go on with (core/node/reconfigure.h).
 *
 * A key changes only if these rules name it, so a new key needs a restart until somebody has found
 * that it is safe. Safe means: for the member's own state, and beside members that still have the
 * old value (docs/musterd/configuration.md). */
#ifndef MUSTER_CONFIG_NODE_RELOAD_RULES_H
#define MUSTER_CONFIG_NODE_RELOAD_RULES_H

#include "config/node/node_config.h"

/* Give every action of `running` the same index in *next, because the member's state refers to
 * actions by index. An action that *next lacks stays in it, disabled. Returns 0, or
 * MUSTER_E_INVALID after a complaint, if there are too many actions then. */
int muster_reload_keep_actions(struct muster_node_config *next, const struct muster_config *running,
                               struct muster_diagnostics *d);

/* Complain of every setting that cannot change from `running` to `next` in a cluster of so many
 * members. Call it after muster_reload_keep_actions. Returns 0 or MUSTER_E_INVALID. */
int muster_reload_check(const struct muster_config *next, const struct muster_config *running,
                        uint32_t members, struct muster_diagnostics *d);

/* Copy the times of the lease from `running` to *next, for a member that has a lease. True if one
 * of them was different. */
bool muster_reload_keep_lease_times(struct muster_config *next,
                                    const struct muster_config *running);

/* What a reload does with a new value of a key at the top of a config. */
enum muster_reload_effect { MUSTER_RELOAD_APPLIES, MUSTER_RELOAD_LIMITS, MUSTER_RELOAD_REFUSES };
enum muster_reload_effect muster_reload_effect(const char *key);

/* Complain that a key cannot change while the member runs. */
void muster_reload_refuse(struct muster_diagnostics *d, const char *key);

#endif
