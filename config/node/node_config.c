/* SPDX-License-Identifier: Apache-2.0 */
/* A member's config from a mapping: which orchestrator, and what the enhanced one has beside its
 * policies and phases. */
#include "config/node/node_config.h"

#include "config/node/action_fields.h"
#include "config/node/enhanced_fields.h"
#include "config/node/enhanced_parts.h"
#include "config/node/legacy_keys.h"
#include "config/node/label_config.h"
#include "config/node/old_keys.h"
#include "config/node/policy_config.h"
#include "config/node/time_advice.h"
#include "core/base/config_fields.h"

#include <inttypes.h>
#include <string.h>

/* Every key of a member's config, and, last, those of a caller. */
static struct muster_field_tables all_keys(const struct muster_field *others)
{
    return (struct muster_field_tables){{muster_config_fields, muster_duty_fields,
                                         muster_enhanced_fields, muster_attempt_fields, others}};
}

/* ---- advanced, blast_radius ---- */

static void load_advanced(struct enhanced_load *e, const struct muster_doc *root)
{
    struct muster_enhanced_config *c = e->enhanced;
    const struct muster_doc *node =
        muster_field_part(muster_enhanced_fields, root, "advanced", e->d);
    const struct muster_doc *verify = muster_field_value(node, "verify_recovery_success");
    bool verifies = true;
    if (!node)
        return;
    muster_fields_load(muster_advanced_fields, node, c, e->d);
    if (verify && muster_doc_boolean(verify, &verifies, e->d) == 0 && !verifies)
        c->intents.verify_delay = 0;
}

static void load_blast(struct enhanced_load *e, const struct muster_doc *root)
{
    struct muster_intents_options *a = &e->enhanced->intents;
    const struct muster_doc *node =
        muster_field_part(muster_enhanced_fields, root, "blast_radius", e->d);
    if (!node)
        return;
    a->bounded = true;
    muster_fields_load(muster_blast_fields, node, &a->blast, e->d);
    load_zones(e, node);
}

void muster_node_config_check_voters(const struct muster_config *c, uint32_t voters,
                                     const struct muster_doc *mapping, struct muster_diagnostics *d)
{
    const struct muster_doc *witness = muster_doc_get(mapping, "witness");
    if (witness && c->witness && (voters == 1 || c->local))
        muster_refuse(d, witness->key_mark, "a witness needs another voter that can lead");
}

bool muster_node_config_settle_authority(struct muster_config *c, uint32_t voters)
{
    if (c->authority != MUSTER_AUTHORITY_DEFAULT || c->local || c->wire == MUSTER_WIRE_ASTRA)
        return true;
    c->authority = voters == 2 ? MUSTER_AUTHORITY_STORE : MUSTER_AUTHORITY_VOTERS;
    return voters != 2;
}

int muster_node_config_fits(const struct muster_config *core, const char *const *names,
                            uint32_t members, const struct muster_doc *mapping,
                            struct muster_diagnostics *d)
{
    uint32_t errors = d->errors;
    const struct muster_doc *blast = muster_doc_get(mapping, "blast_radius");
    const struct muster_doc *node = muster_doc_get(blast, "min_healthy");
    muster_labels_check_members(core, names, members, mapping, d);
    muster_policy_check_members(core, names, members, mapping, d);
    if (!core->enhanced)
        return d->errors == errors ? 0 : MUSTER_E_INVALID;
    check_zones(core->enhanced, names, members, blast, d);
    if (!node || core->enhanced->intents.blast.healthy_min <= members)
        return d->errors == errors ? 0 : MUSTER_E_INVALID;
    return muster_refuse(d, node->mark,
                         "'min_healthy' asks for %" PRIu32
                         " healthy members, the cluster has %" PRIu32,
                         core->enhanced->intents.blast.healthy_min, members);
}

/* ---- the door ---- */

static bool is_enhanced(struct enhanced_load *e, const struct muster_doc *root)
{
    static const char *const words[] = {"recovery", "enhanced", NULL};
    uint32_t word = 0;
    const struct muster_doc *node = muster_field_value(root, "orchestrator");
    if (node && muster_doc_word(node, words, &word, e->d) == 0)
        return word == 1;
    return muster_field_value(root, "dry_run_mode") || muster_doc_get(root, "recovery_policies") ||
           muster_doc_get(root, "phases") || muster_field_value(root, "blast_radius") ||
           muster_field_value(root, "advanced"); /* the basic one would drop their limits */
}

/* What the basic orchestrator does not read: a policy that nobody follows should be heard of. */
static void warn_of_idle(struct enhanced_load *e, const struct muster_doc *root)
{
    for (const struct muster_field *f = muster_enhanced_fields; f->key; f++) {
        const struct muster_doc *node = muster_doc_get(root, f->key);
        if (node && strcmp(f->key, "orchestrator") != 0)
            LOAD_WARNING(e, node->key_mark,
                         "'%s' has no effect on the basic orchestrator; write 'orchestrator: "
                         "enhanced'",
                         f->key);
    }
}

static void note_restrictions(struct enhanced_load *e, const struct muster_doc *root)
{
    const struct muster_doc *actions = muster_doc_get(root, "recovery_actions");
    bool mapping = actions && actions->kind == MUSTER_NODE_MAPPING;
    for (const struct muster_doc *one = mapping ? actions->first : NULL; one; one = one->next) {
        const struct muster_doc *idle = muster_field_value(one, "phase_restrictions");
        if (idle)
            muster_note_once(e->d, idle->key_mark, "'%s' has no effect here", idle->key);
    }
}

/* What carries a decision out: of the actions that there are at last. */
static void bind_decisions(struct enhanced_load *e)
{
    const struct muster_names actions = fields_actions(e);
    for (uint32_t i = 0; i < MUSTER_DECISION_COUNT; i++) {
        const char *name = muster_decision_action((enum muster_decision)i);
        e->enhanced->phases.action_of[i] =
            name ? muster_names_find(&actions, muster_text_bytes(name)) : MUSTER_NAME_NONE;
    }
}

static void load_enhanced(struct enhanced_load *e, const struct muster_doc *root)
{
    const struct muster_doc *dry_run = muster_field_value(root, "dry_run_mode");
    struct muster_enhanced_config *c = e->enhanced;
    for (uint32_t i = 0; i < MUSTER_ACTIONS_MAX; i++)
        e->action[i] = e->core->recovery.action[i].name;
    muster_enhanced_config_defaults(c, &e->core->recovery);
    muster_responses_defaults(&e->responses);
    if (dry_run)
        muster_doc_boolean(dry_run, &c->dry_run, e->d);
    muster_fields_load(muster_enhanced_fields, root, c, e->d); /* phases ask for `global` */
    load_policies(e, muster_field_value(root, "recovery_policies"));
    load_responses(e, root);
    load_phases(e, root);
    load_conditions(e);
    load_advanced(e, root);
    load_blast(e, root);
    if (c->intents.bounded && e->d->errors == 0)
        muster_times_warn_of_storms(e->core, root, e->d);
    load_attempts(e, root, &c->intents);
    bind_decisions(e);
    if (e->d->errors == 0)
        check_conditions(e);
    e->core->enhanced = c;
}

/* a: the options, which outlive the load. */
static void load_basic(struct enhanced_load *e, const struct muster_doc *root,
                       struct muster_intents_options *a)
{
    muster_intents_options_basic(a);
    load_attempts(e, root, a);
    if (a->backs_off || a->breaks)
        e->core->intents = a;
    note_restrictions(e, root);
    warn_of_idle(e, root);
}

bool muster_node_config_has(const char *key)
{
    const struct muster_field_tables tables = all_keys(NULL);
    return muster_field_find(&tables, key) || muster_old_key_find(muster_old_config_keys, key);
}

bool muster_node_config_is_near(const char *key)
{
    const struct muster_field_tables tables = all_keys(NULL);
    return muster_field_suggest(&tables, key) != NULL;
}

int muster_node_config_load(struct muster_node_config *c, const struct muster_doc *mapping,
                            const struct muster_field *others, struct muster_diagnostics *d)
{
    const struct muster_field_tables keys = all_keys(others);
    struct enhanced_load e = {.core = &c->core, .enhanced = &c->enhanced, .d = d};
    struct muster_memory scratch = {0};
    uint32_t errors = d->errors;
    memset(c, 0, sizeof *c);
    mapping = muster_old_keys_migrate(muster_old_config_keys, mapping, &scratch, d);
    (void)muster_core_config_load(&c->core, mapping, &keys, d);
    if (!mapping || mapping->kind != MUSTER_NODE_MAPPING)
        return d->errors == errors ? 0 : MUSTER_E_INVALID;
    muster_legacy_keys_explain(mapping, d);
    if (is_enhanced(&e, mapping))
        load_enhanced(&e, mapping);
    else
        load_basic(&e, mapping, &c->intents);
    muster_labels_load(&c->core, &c->labels, mapping, d);
    muster_policy_config_check(&c->core, mapping, d);
    muster_memory_free(&scratch);
    return d->errors == errors ? 0 : MUSTER_E_INVALID;
}
