/* SPDX-License-Identifier: Apache-2.0 */
/* struct muster_config as YAML, exact: every length in ns, every share in ppm. */
#include "config/node/core_config.h"

#include "config/node/duty_config.h"
#include "config/node/enhanced_parts.h"
#include "config/node/policy_config.h"
#include "config/yaml/document_write.h"
#include "core/base/config_fields.h"
#include "core/recovery/action_names.h"

/* index: of the action in c; MUSTER_NAME_NONE: c does not have it. */
static void write_action(struct muster_text *t, const struct muster_config *c,
                         const struct muster_action_config *action, uint32_t index)
{
    muster_field_write_key(t, action->name);
    muster_text_add(t, "{");
    muster_fields_write(muster_action_fields, action, t);
    if (c->enhanced && index != MUSTER_NAME_NONE)
        write_restrictions(t, c->enhanced, index);
    muster_text_add(t, "}");
}

static uint32_t find_action(const struct muster_recovery_config *r, const char *name)
{
    const uint32_t index = muster_action_find(r, muster_text_bytes(name));
    return index < r->action_count ? index : MUSTER_NAME_NONE;
}

static void write_actions(struct muster_text *t, const struct muster_config *c,
                          const struct muster_recovery_config *before)
{
    const struct muster_recovery_config *r = &c->recovery;
    muster_field_write_key(t, "recovery_actions");
    muster_text_add(t, "{");
    for (uint32_t i = 0; i < before->action_count; i++) {
        struct muster_action_config removed = before->action[i];
        const uint32_t index = find_action(r, removed.name);
        removed.enabled = false;
        write_action(t, c, index == MUSTER_NAME_NONE ? &removed : &r->action[index], index);
    }
    for (uint32_t i = 0; i < r->action_count; i++)
        if (find_action(before, r->action[i].name) == MUSTER_NAME_NONE)
            write_action(t, c, &r->action[i], i);
    muster_text_add(t, "}");
}

void muster_core_config_write(const struct muster_config *c, struct muster_text *t)
{
    muster_core_config_write_after(c, &c->recovery, t);
}

void muster_core_config_write_after(const struct muster_config *c,
                                    const struct muster_recovery_config *before,
                                    struct muster_text *t)
{
    muster_text_add(t, "{cluster: ");
    muster_document_write_string(t, c->cluster);
    muster_fields_write(muster_config_fields, c, t);
    muster_duty_config_write(c, t);
    muster_policy_config_write(c, t);
    write_actions(t, c, before);
    if (c->enhanced)
        write_enhanced(t, c);
    else if (c->intents)
        write_attempts(t, c->intents);
    muster_text_add(t, "}");
}
