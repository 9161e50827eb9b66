/* SPDX-License-Identifier: Apache-2.0 */
/* The configs that members start with: see initial_config.h. */
#include "sim/world/machines/initial_config.h"

#include "config/yaml/document_edit.h"
#include "config/yaml/fields.h"
#include "core/base/name_list.h"
#include "sim/system.h"

#include <string.h>

/* Any other process may have a key of its own with that name. */
static bool has_key(const struct muster_scenario *s)
{
    return muster_system_of(s)->config_includes;
}

static const struct muster_doc *nodes_of(const struct muster_scenario *s, uint32_t config)
{
    const struct muster_doc *all = muster_doc_get(muster_doc_get(s->root, "cluster"), "configs");
    const struct muster_doc *named = muster_doc_get(all, s->config_names[config]);
    return has_key(s) ? muster_field_value(named, "nodes") : NULL;
}

uint32_t muster_initial_config(const struct muster_scenario *s, uint32_t member)
{
    for (uint32_t i = 1; i < s->config_count; i++) {
        const struct muster_doc *nodes = nodes_of(s, i);
        for (const struct muster_doc *n = nodes ? nodes->first : NULL; n; n = n->next)
            if (n->text && strcmp(n->text, s->names[member]) == 0)
                return i;
    }
    return 0;
}

const struct muster_doc *muster_config_overrides(const struct muster_scenario *s,
                                                 const struct muster_doc *named,
                                                 struct muster_memory *m)
{
    const struct muster_doc_edit edit = {muster_doc_get(named, "nodes"), NULL};
    return has_key(s) && muster_doc_get(named, "nodes") ? muster_doc_copy(named, &edit, 1, m)
                                                        : named;
}

static void check_member(const struct muster_scenario *s, uint32_t config,
                         const struct muster_doc *name, struct muster_diagnostics *d)
{
    if (muster_doc_expect(name, MUSTER_NODE_SCALAR, "a name", d) != 0)
        return;
    const struct muster_names members = {s->names, s->members};
    const uint32_t member = muster_names_find(&members, muster_text_bytes(name->text));
    if (member == MUSTER_NAME_NONE)
        muster_refuse(d, name->mark, "'nodes' names '%.70s', which is not a member", name->text);
    else if (muster_initial_config(s, member) != config)
        muster_refuse(d, name->mark, "%s already starts with the config '%.40s'", name->text,
                      s->config_names[muster_initial_config(s, member)]);
}

void muster_initial_configs_check(const struct muster_scenario *s, struct muster_diagnostics *d)
{
    for (uint32_t i = 1; i < s->config_count; i++) {
        const struct muster_doc *nodes = nodes_of(s, i);
        if (!nodes || muster_doc_expect(nodes, MUSTER_NODE_SEQUENCE, "a list such as [n3]", d) != 0)
            continue;
        for (const struct muster_doc *name = nodes->first; name; name = name->next)
            check_member(s, i, name, d);
    }
}
