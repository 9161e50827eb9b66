/* SPDX-License-Identifier: Apache-2.0 */
/* The keys that a scenario's configs give: see given_keys.h. */
#include "sim/musterd/check/given_keys.h"

#include "config/document.h"
#include "sim/world.h"

static bool may_have(const struct muster_doc *config, const char *key)
{
    return muster_doc_get(config, key) || muster_doc_get(config, "include");
}

bool muster_check_may_give(const struct muster_world *w, const char *key)
{
    const struct muster_doc *cluster = muster_doc_get(muster_world_scenario(w)->root, "cluster");
    const struct muster_doc *others = muster_doc_get(cluster, "configs");
    for (const struct muster_doc *one = others ? others->first : NULL; one; one = one->next)
        if (may_have(one, key))
            return true;
    return may_have(muster_doc_get(cluster, "config"), key);
}
