/* SPDX-License-Identifier: Apache-2.0 */
/* See old_keys.h. */
#include "config/node/old_keys.h"

#include "config/yaml/document_edit.h"
#include "config/yaml/fields.h"

#include <string.h>

#define NO_OLD_MEMBERS "is ignored, because members of 0.1.0 are no longer supported; remove it"

const struct muster_old_key muster_old_config_keys[] = {
    {"dry_run", "dry_run_mode", "is an older name; write 'dry_run_mode'"},
    {"policies", "recovery_policies", "is an older name; write 'recovery_policies'"},
    {"release", NULL, NO_OLD_MEMBERS, "this"},
    {"old_lease_ttl", NULL, NO_OLD_MEMBERS, "0ns"},
    {"restore_record", NULL, "is ignored, because a leader always restores its record; remove it",
     "true"},
    {0},
};

const struct muster_old_key *muster_old_key_find(const struct muster_old_key *table,
                                                 const char *key)
{
    while (table->key && strcmp(table->key, key) != 0)
        table++;
    return table->key ? table : NULL;
}

static const struct muster_doc *without(const struct muster_doc *mapping, const char *key,
                                        struct muster_memory *m)
{
    return muster_doc_copy(mapping, &(struct muster_doc_edit){muster_doc_get(mapping, key)}, 1, m);
}

const struct muster_doc *muster_old_keys_migrate(const struct muster_old_key *table,
                                                 const struct muster_doc *mapping,
                                                 struct muster_memory *m,
                                                 struct muster_diagnostics *d)
{
    for (const struct muster_old_key *k = table; k->key; k++) {
        const struct muster_doc *old = muster_doc_get(mapping, k->key);
        if (!old)
            continue;
        const bool has_current = k->current && muster_field_value(mapping, k->current);
        const bool matters =
            !muster_doc_is_null(old) && !(k->usual && old->text && !strcmp(old->text, k->usual));
        if (matters && has_current)
            muster_refuse(d, old->key_mark, "'%s' is an older name for '%s'; keep one of them",
                          k->key, k->current);
        else if (matters && k->warning)
            muster_complain(d, MUSTER_SEVERITY_WARNING, old->key_mark, "'%s' %s", k->key,
                            k->warning);
        const bool is_renamed = k->current && !has_current;
        mapping = without(mapping, is_renamed ? k->current : k->key, m);
        if (is_renamed) /* the copy is ours */
            ((struct muster_doc *)(uintptr_t)muster_doc_get(mapping, k->key))->key = k->current;
    }
    return mapping;
}
