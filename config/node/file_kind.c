/* SPDX-License-Identifier: Apache-2.0 */
/* Tells scenarios from configs by their keys: see include.h. */
#include "config/node/include.h"
#include "config/node/node_config.h"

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

enum muster_file_kind muster_file_kind(const struct muster_doc *root)
{
    static const char *const daemon[] = {"node", "members", "state", "bootstrap", NULL};
    static const char *const scenario[] = {"version",    "duration", "seeds",   "timeline",
                                           "expect",     "always",   "targets", "eventually",
                                           "clocks",     "network",  "fuzz",    "env",
                                           "parameters", NULL};
    if (has_one_of(root, scenario))
        return MUSTER_FILE_SCENARIO;
    if (has_one_of(root, daemon))
        return MUSTER_FILE_DAEMON;
    bool mapping = root && root->kind == MUSTER_NODE_MAPPING;
    for (int misspelt = 0; misspelt < 2; misspelt++) {
        for (const struct muster_doc *one = mapping ? root->first : NULL; one; one = one->next) {
            if (is_of_config(one, misspelt, scenario))
                return MUSTER_FILE_CONFIG;
        }
    }
    return MUSTER_FILE_SCENARIO;
}
