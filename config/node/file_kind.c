/* SPDX-License-Identifier: Apache-2.0 */
/* Tells scenarios from configs by their keys: see include.h. */
#include "config/node/daemon_fields.h"
#include "config/node/include.h"
#include "config/node/node_config.h"
#include "config/yaml/fields.h"

#include <string.h>

static bool has_one_of(const struct muster_doc *root, const char *const *keys)
{
    while (*keys && !muster_doc_get(root, *keys))
        keys++;
    return *keys != NULL;
}

/* Whether a key is a config's; misspelt ones are, unless they look like a scenario's, too. */
static bool is_of_config(const struct muster_doc *one, bool misspelt, const char *const *scenario)
{
    if (strcmp(one->key, "cluster") == 0 && one->kind == MUSTER_NODE_MAPPING)
        return false;
    return misspelt ? muster_node_config_is_near(one->key) && !muster_suggest(one->key, scenario)
                    : muster_node_config_has(one->key);
}

/* A scenario has `store` and `health`, too, but with other keys inside. */
static bool is_of_daemon(const struct muster_doc *one)
{
    const struct muster_field *f =
        muster_field_find(&(struct muster_field_tables){{muster_daemon_fields}}, one->key);
    if (!f || !f->fields || one->kind != MUSTER_NODE_MAPPING || !one->first)
        return f != NULL;
    return muster_field_find(&(struct muster_field_tables){{f->fields}}, one->first->key) != NULL;
}

/* A file for a daemon's `include`. Keys such as `log` are common, so all must be known. */
static bool is_daemon_fragment(const struct muster_doc *root)
{
    bool found = false;
    for (const struct muster_doc *one = root->first; one; one = one->next) {
        if (is_of_daemon(one))
            found = true;
        else if (!is_of_config(one, false, NULL) && strcmp(one->key, "include") != 0)
            return false;
    }
    return found;
}

enum muster_file_kind muster_file_kind(const struct muster_doc *root)
{
    static const char *const daemon[] = {"node", "members", "state", "bootstrap", NULL};
    static const char *const scenario[] = {"version",    "duration", "seeds",   "timeline",
                                           "expect",     "always",   "targets", "eventually",
                                           "clocks",     "network",  "fuzz",    "env",
                                           "parameters", NULL};
    if (has_one_of(root, scenario))
        return MUSTER_FILE_SCENARIO;
    bool mapping = root && root->kind == MUSTER_NODE_MAPPING;
    if (has_one_of(root, daemon) || (mapping && is_daemon_fragment(root)))
        return MUSTER_FILE_DAEMON;
    for (int misspelt = 0; misspelt < 2; misspelt++) {
        for (const struct muster_doc *one = mapping ? root->first : NULL; one; one = one->next) {
            if (is_of_config(one, misspelt, scenario))
                return MUSTER_FILE_CONFIG;
        }
    }
    return MUSTER_FILE_SCENARIO;
}
