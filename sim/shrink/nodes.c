/* SPDX-License-Identifier: Apache-2.0 */
/* A step that removes nodes, those that the scenario mentions least first. The others are renamed
 * to close the gaps. */
#include "sim/shrink/search_inside.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#define MEMBERS MUSTER_MEMBERS_MAX

/* The nodes of a scenario, and which of them stay. */
struct node_list {
    uint32_t count;
    char name[MEMBERS][MUSTER_NODE_NAME_MAX + 1];
    bool named; /* the scenario lists their names, so they are not renamed */
    uint32_t mentions[MEMBERS];
    bool stays[MEMBERS];
};

static void count_mentions(const struct muster_doc *node, struct node_list *c)
{
    const char *words[] = {node->text, node->key};
    for (size_t w = 0; w < 2; w++) {
        for (uint32_t i = 0; words[w] && i < c->count; i++)
            c->mentions[i] += strcmp(words[w], c->name[i]) == 0;
    }
    for (const struct muster_doc *child = node->first; child; child = child->next)
        count_mentions(child, c);
}

static void read_nodes(const struct search *s, struct node_list *c)
{
    const struct muster_doc *root = s->best.root;
    const struct muster_doc *nodes = muster_doc_get(muster_doc_get(root, "cluster"), "nodes");
    const struct muster_doc *one = nodes ? nodes->first : NULL;
    *c = (struct node_list){.count = s->stats.nodes, .named = one != NULL};
    for (uint32_t i = 0; i < c->count; i++, one = one ? one->next : NULL) {
        if (one && one->text)
            snprintf(c->name[i], sizeof c->name[i], "%s", one->text);
        else
            snprintf(c->name[i], sizeof c->name[i], "n%u", (unsigned)i + 1);
    }
    const struct muster_doc *timeline = shrink_timeline(s);
    const struct muster_doc *expect = muster_doc_get(root, "expect");
    if (timeline)
        count_mentions(timeline, c);
    if (expect)
        count_mentions(expect, c);
}

/* Make the best scenario with only the nodes that stay. */
static const struct muster_doc *with_nodes(const struct search *s, const struct node_list *c,
                                           struct muster_memory *m)
{
    const char *from[MEMBERS + 1] = {NULL}, *to[MEMBERS + 1] = {NULL};
    char renamed[MEMBERS][16];
    uint32_t left = 0;
    struct muster_doc *names = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    for (uint32_t i = 0; i < c->count; i++) {
        from[i] = c->name[i];
        if (!c->stays[i])
            continue;
        snprintf(renamed[i], sizeof renamed[i], "n%u", (unsigned)++left);
        to[i] = c->named ? c->name[i] : renamed[i];
        muster_doc_append_text(names, NULL, c->name[i], m);
    }
    const struct renaming r = {from, to};
    const struct muster_doc *root = shrink_rename_nodes(s->best.root, &r, m);
    const struct muster_doc *cluster = muster_doc_get(root, "cluster");
    struct muster_doc *more = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    const struct muster_doc *nodes = c->named ? names : muster_doc_of_number(left, m);
    muster_doc_append(more, "nodes", nodes, m);
    for (const struct muster_doc *one = cluster ? cluster->first : NULL; one; one = one->next) {
        bool all =
            strcmp(one->key, "voters") == 0 && one->text && strtoul(one->text, NULL, 10) >= left;
        if (strcmp(one->key, "nodes") != 0 && !all)
            muster_doc_append(more, one->key, one, m);
    }
    const struct muster_doc_edit edit = {cluster, more};
    if (cluster)
        return muster_doc_copy(root, &edit, 1, m);
    struct muster_doc *all = muster_doc_without(root, (const char *const[]){NULL}, m);
    muster_doc_append(all, "cluster", more, m);
    return all;
}

/* Try it with its seed, then with others, because another number of nodes changes the whole run. */
static bool try_nodes(struct search *s, const struct node_list *c)
{
    struct muster_memory m = {0};
    const struct muster_doc *root = with_nodes(s, c, &m);
    shrink_offer_root(s, root, s->best.try.seed);
    for (uint64_t seed = 1; seed <= shrink_other_seeds(s); seed++)
        shrink_offer_root(s, root, seed);
    bool took = shrink_take_first(s) >= 0;
    muster_memory_free(&m);
    return took;
}

/* Keep the nodes that the scenario mentions most; of equal ones the first. */
static void keep_most_mentioned(struct node_list *c, uint32_t size)
{
    memset(c->stays, 0, sizeof c->stays);
    for (uint32_t kept = 0; kept < size; kept++) {
        uint32_t best = MEMBERS;
        for (uint32_t i = 0; i < c->count; i++) {
            if (!c->stays[i] && (best == MEMBERS || c->mentions[i] > c->mentions[best]))
                best = i;
        }
        assert(best < MEMBERS);
        c->stays[best] = true;
    }
}

bool shrink_fewer_nodes(struct search *s)
{
    struct node_list c;
    bool took = false;
    if (!shrink_may_remove_nodes(s))
        return false;
    read_nodes(s, &c);
    for (uint32_t size = 1; size < c.count && size <= 5 && !took && !s->over; size++) {
        keep_most_mentioned(&c, size);
        took = try_nodes(s, &c);
    }
    read_nodes(s, &c);
    for (uint32_t i = c.count; i-- > 0 && c.count > 1 && !s->over;) {
        memset(c.stays, 1, sizeof c.stays);
        c.stays[i] = false;
        if (!try_nodes(s, &c))
            continue;
        took = true;
        read_nodes(s, &c);
        i = i < c.count ? i : c.count;
    }
    return took;
}
