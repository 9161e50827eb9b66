/* SPDX-License-Identifier: Apache-2.0 */
/* A step that replaces several configurations by one for all members. */
#include "sim/shrink/search_inside.h"

#include "config/node/include.h"

#include <string.h>

/* Make the cluster with one configuration: the first one, or the first one with the keys of `other`
 * added. */
static const struct muster_doc *with_one(const struct muster_doc *cluster,
                                         const struct muster_doc *other, struct muster_memory *m)
{
    struct muster_doc *all = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    struct muster_diagnostics unheard = {0};
    const struct muster_doc *first = muster_doc_get(cluster, "config");
    for (const struct muster_doc *one = cluster->first; one; one = one->next)
        if (strcmp(one->key, "configs") != 0 && (one != first || !other))
            muster_doc_append(all, one->key, one, m);
    if (first && other)
        other = muster_doc_merge(first, other, NULL, m, &unheard);
    if (other)
        muster_doc_append(all, "config", other, m);
    return all;
}

/* Try the scenario with that configuration for all members, during the whole run. */
static void offer_one(struct search *s, const struct muster_doc *other)
{
    struct muster_memory m = {0};
    const struct muster_doc *cluster = muster_doc_get(s->best.root, "cluster");
    const struct muster_doc *timeline = shrink_timeline(s);
    struct muster_doc_edit *edits = muster_memory_take(&m, (shrink_items(s) + 1) * sizeof *edits);
    size_t count = 0;
    edits[count++] = (struct muster_doc_edit){cluster, with_one(cluster, other, &m)};
    for (const struct muster_doc *one = timeline ? timeline->first : NULL; one; one = one->next)
        if (muster_doc_get(one, "config"))
            edits[count++] = (struct muster_doc_edit){muster_doc_get(one, "config"), NULL};
    shrink_offer(s, edits, count, s->best.try.seed);
    muster_memory_free(&m);
}

bool shrink_one_config(struct search *s)
{
    const struct muster_doc *configs =
        muster_doc_get(muster_doc_get(s->best.root, "cluster"), "configs");
    if (!s->goal.is_free || !configs || configs->kind != MUSTER_NODE_MAPPING)
        return false;
    offer_one(s, NULL);
    for (const struct muster_doc *one = configs->first; one && !shrink_is_full(s); one = one->next)
        offer_one(s, one);
    return shrink_take_first(s) >= 0;
}
