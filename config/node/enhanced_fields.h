/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of a member's config beside those of core/config.h, and of the daemon's file. */
#ifndef MUSTER_CONFIG_NODE_ENHANCED_FIELDS_H
#define MUSTER_CONFIG_NODE_ENHANCED_FIELDS_H

#include "core/base/field.h"

extern const struct muster_field muster_enhanced_fields[]; /* of struct muster_enhanced_config */
extern const struct muster_field muster_attempt_fields[];  /* of struct muster_intents_options */

/* Mappings within those. */
extern const struct muster_field muster_policy_fields[];   /* of struct muster_chain_policy */
extern const struct muster_field muster_step_fields[];     /* of struct muster_policy_step */
extern const struct muster_field muster_phase_fields[];    /* of struct muster_phase_policy */
extern const struct muster_field muster_rule_fields[];     /* of struct muster_phase_rule */
extern const struct muster_field muster_advanced_fields[]; /* of struct muster_enhanced_config */
extern const struct muster_field muster_blast_fields[];    /* of struct muster_blast_config */
extern const struct muster_field muster_backoff_fields[];  /* of struct muster_retry_config */
extern const struct muster_field muster_breaker_fields[];  /* of struct muster_breaker_config */

#endif
