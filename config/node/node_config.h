/* SPDX-License-Identifier: Apache-2.0 */
/* The config of a member as files bring it: the core's, and that of the enhanced orchestrator. */
#ifndef MUSTER_CONFIG_NODE_NODE_CONFIG_H
#define MUSTER_CONFIG_NODE_NODE_CONFIG_H

#include "config/node/core_config.h"
#include "core/anomalies/enhanced_config.h"
#include "core/recovery/labels.h"

/* Not to be moved or copied once it is loaded: core points to what stands behind it. */
struct muster_node_config {
    struct muster_config core; /* .enhanced: null for the basic orchestrator */
    struct muster_enhanced_config enhanced;
    struct muster_intents_options intents; /* of the basic one, when core.intents says so */
    struct muster_labels labels;           /* when core.labels says so */
};

/* Fill *c from a mapping (null: nothing) with the keys of core/base/config_fields.c and
 * config/node/enhanced_fields.c, and those of `others`, which are a caller's own (null: none).
 *
 * The orchestrator is the enhanced one when `orchestrator` says so, or when dry_run_mode,
 * recovery_policies or phases is there. Actions that muster knows and that a policy or a phase
 * names are defined with their defaults where the file does not. Transitions between phases of
 * known names are there unless the file says otherwise; every phase leads to SAFE_MODE. Keys
 * without effect are noted once each. Every complaint in one run; returns 0 or MUSTER_E_INVALID. */
int muster_node_config_load(struct muster_node_config *c, const struct muster_doc *mapping,
                            const struct muster_field *others, struct muster_diagnostics *d);

/* Whether a key is one of those above, of the core or the enhanced orchestrator. */
bool muster_node_config_has(const char *key);

/* Whether a key looks like a misspelt one of those. */
bool muster_node_config_is_near(const char *key);

/* Complain of what does not fit a cluster of so many members with these names. 0 or
 * MUSTER_E_INVALID. */
int muster_node_config_fits(const struct muster_config *core, const char *const *names,
                            uint32_t members, const struct muster_doc *mapping,
                            struct muster_diagnostics *d);
/* Report the keys that do not suit this number of voters. */
void muster_node_config_check_voters(const struct muster_config *c, uint32_t voters,
                                     const struct muster_doc *mapping,
                                     struct muster_diagnostics *d);
/* Give an unstated `authority` its value, so that stating it later changes nothing. False: there
 * are two voters, which must state it. It is then `store`, as in the files of earlier releases. */
bool muster_node_config_settle_authority(struct muster_config *c, uint32_t voters);
#define MUSTER_TWO_VOTERS_ADVICE                                                                   \
    "'voters' is safe but needs both; with 'store', both can lead if Redis splits or loses "       \
    "writes. Better, add a third voter with 'witness: true'"

#endif
