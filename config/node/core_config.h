/* SPDX-License-Identifier: Apache-2.0 */
/* struct muster_config from a mapping: what a scenario's cluster.config and musterd's file say of
 * the core; node_config.h reads the rest of it. */
#ifndef MUSTER_CONFIG_NODE_CORE_CONFIG_H
#define MUSTER_CONFIG_NODE_CORE_CONFIG_H

#include "config/yaml/fields.h"
#include "core/config.h"

/* Fill *c with the defaults, then with what the mapping says (null: nothing), derive what follows,
 * and check it (muster_config_check). What the keys mean, those of AstraGuard's files among them:
 * core/base/config_fields.c. keys: all that may stand in the mapping; null: only those. Every
 * complaint in one run; returns 0 or MUSTER_E_INVALID. */
int muster_core_config_load(struct muster_config *c, const struct muster_doc *mapping,
                            const struct muster_field_tables *keys, struct muster_diagnostics *d);

/* The whole config, with that of the enhanced orchestrator if there is one, as a mapping in flow
 * style that loads as the same config (node_config.h): what a recording carries along. Nothing of
 * it is secret. */
#define MUSTER_CORE_CONFIG_TEXT_MAX (384 * 1024)
void muster_core_config_write(const struct muster_config *c, struct muster_text *t);
/* The same with the actions of `before` first, in their order. One that c lacks is disabled. */
void muster_core_config_write_after(const struct muster_config *c,
                                    const struct muster_recovery_config *before,
                                    struct muster_text *t);

#endif
