/* SPDX-License-Identifier: Apache-2.0 */
/* See decrypted_nodes.h. */
#include "sim/scenario/decrypted_nodes.h"

#include "sim/document/document_parts.h"
#include "sim/scenario/fuzz_faults.h"

#include <string.h>

static bool lists(const struct muster_doc *list, const char *word)
{
    for (const struct muster_doc *one = muster_doc_child(list, 0); one; one = one->next)
        if (one->text && strcmp(one->text, word) == 0)
            return true;
    return false;
}

/* Nodes are not loaded yet, so this goes by the groups. */
static bool is_name(const struct muster_doc *root, const char *word, struct muster_memory *m)
{
    const struct muster_doc *groups = muster_doc_get(muster_doc_get(root, "cluster"), "groups");
    size_t size = strlen(word);
    while (size > 0 && word[size - 1] >= '0' && word[size - 1] <= '9')
        size--;
    return muster_doc_get(groups, word) ||
           muster_doc_get(groups, muster_memory_copy(m, word, size));
}

static void add_servers(struct muster_doc *list, const struct muster_doc *root,
                        const struct muster_doc *servers, struct muster_memory *m)
{
    for (const struct muster_doc *one = muster_doc_child(servers, 0); one; one = one->next)
        add_servers(list, root, one, m);
    if (!servers || !servers->text)
        return;
    const char *word = is_name(root, servers->text, m) ? servers->text : "all";
    if (lists(list, word))
        return;
    struct muster_doc scalar = *muster_doc_scalar(word, false, m);
    scalar.mark = servers->mark;
    muster_doc_append(list, NULL, &scalar, m);
}

const struct muster_doc *muster_decrypt_pin(const struct muster_doc *root, struct muster_memory *m)
{
    if (!muster_doc_runs_programs(root) || muster_doc_get(root, "decrypt"))
        return root;
    const struct muster_doc *fuzz = muster_doc_get(root, "fuzz");
    const struct muster_doc *proxied = muster_doc_get(fuzz, "proxied");
    struct muster_doc *list = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    if (!proxied && (muster_fault_list_of(fuzz, "often").kinds & MUSTER_FAULT_SET(ANSWER)))
        proxied = muster_doc_scalar("all", false, m);
    add_servers(list, root, proxied, m);
    for (const struct muster_doc *entry = muster_doc_child(muster_doc_get(root, "timeline"), 0);
         entry; entry = entry->next)
        add_servers(list, root, muster_doc_get(entry, "answer"), m);
    return list->first ? muster_doc_with(root, "decrypt", list, m) : root;
}

struct muster_member_set muster_decrypted_nodes(const struct muster_scenario *s,
                                                struct muster_diagnostics *d)
{
    struct muster_member_set nodes = {{0}};
    for (const struct muster_doc *one = muster_doc_child(muster_doc_get(s->root, "decrypt"), 0);
         one; one = one->next) {
        bool is_known = false;
        for (uint32_t p = 0; one->text && p < s->members; p++) {
            const uint32_t g = muster_group_of(s, p);
            if (strcmp(one->text, "all") != 0 && strcmp(one->text, s->names[p]) != 0 &&
                (g >= s->group_count || strcmp(one->text, s->groups[g].name) != 0))
                continue;
            muster_member_set_add(&nodes, p);
            is_known = true;
        }
        if (!is_known && d)
            muster_refuse(d, one->mark, "'decrypt' lists nodes or groups by name, or `all`");
    }
    return nodes;
}
