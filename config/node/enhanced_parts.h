/* SPDX-License-Identifier: Apache-2.0 */
/* Functions shared by the files that read and write the enhanced orchestrator's config. */
#ifndef MUSTER_CONFIG_NODE_ENHANCED_PARTS_H
#define MUSTER_CONFIG_NODE_ENHANCED_PARTS_H

#include "config/yaml/fields.h"
#include "core/anomalies/enhanced_config.h"

/* One load. */
struct enhanced_load {
    struct muster_config *core;
    struct muster_enhanced_config *enhanced;
    struct muster_diagnostics *d;
    struct muster_responses responses;
    const char *action[MUSTER_ACTIONS_MAX]; /* where each name stands, or will */
    /* Conditions are compiled last, when every action and type has been named; null: none. */
    const struct muster_doc *step_condition[MUSTER_POLICY_STEPS_MAX];
    const struct muster_doc *rule_condition[MUSTER_PHASE_RULES_MAX];
};

#define LOAD_WARNING(e, mark, ...)                                                                 \
    muster_complain((e)->d, MUSTER_SEVERITY_WARNING, mark, __VA_ARGS__)

/* ---- parts of a config, each in a file of its own, which reads it, writes it or both ---- */

/* policies.c, phases.c: everything but the conditions */
void load_policies(struct enhanced_load *e, const struct muster_doc *policies);
void load_responses(struct enhanced_load *e, const struct muster_doc *root);
void load_phases(struct enhanced_load *e, const struct muster_doc *root);

/* named_actions.c */
/* The names of the actions that are configured by now; they stand in e. */
struct muster_names fields_actions(const struct enhanced_load *e);

/* The index of an action, which is added when muster knows it. MUSTER_NAME_NONE, without a
 * complaint, when there is none. Complains at `node` when there are too many. */
uint32_t fields_action(struct enhanced_load *e, const struct muster_doc *node, const char *name);

/* "unknown WHAT 'x', did you mean 'y'?", else with what to do instead; null: with what there is. */
void fields_unknown(struct enhanced_load *e, const struct muster_doc *node, const char *what,
                    const char *const *candidates, const char *instead);

/* retry_fields.c, of both orchestrators */
void load_attempts(struct enhanced_load *e, const struct muster_doc *root,
                   struct muster_intents_options *a);
void write_attempts(struct muster_text *t, const struct muster_intents_options *a);

/* conditions.c */
void load_conditions(struct enhanced_load *e);
/* Warn of those that can never be true. The config must be complete and valid. */
void check_conditions(struct enhanced_load *e);

/* enhanced_write.c */
void write_restrictions(struct muster_text *t, const struct muster_enhanced_config *c,
                        uint32_t action);
void write_enhanced(struct muster_text *t, const struct muster_config *c);

/* zones.c */
void load_zones(struct enhanced_load *e, const struct muster_doc *blast);
/* Complain of members without a zone, and of names that are no members. */
void check_zones(const struct muster_enhanced_config *c, const char *const *names, uint32_t count,
                 const struct muster_doc *blast, struct muster_diagnostics *d);
void write_zones(struct muster_text *t, const struct muster_enhanced_config *c);

/* params.c */
/* A string of muster_doc_json; false, with nothing to be read in t, when it is no UTF-8. */
bool write_json_string(struct muster_text *t, const char *text);

#endif
