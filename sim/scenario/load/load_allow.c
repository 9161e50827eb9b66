/* SPDX-License-Identifier: Apache-2.0 */
/* See load_allow.h. */
#include "sim/scenario/load/load_allow.h"

#include "sim/judge/allowed.h"
#include "sim/match/pattern.h"

#include <string.h>

const struct muster_field muster_allow_fields[] = {
    FIELD("reason", TEXT, "the kind of failure, as its message names it", .required = true,
          .example = "throwing"),
    FIELD("of", TEXT, "only on this node or in this group; `nodes` stands for `cluster.nodes`",
          .otherwise = "on any node"),
    FIELD("about", TEXT, "only if this pattern matches its call, command, error or thread",
          .otherwise = "whatever it is about", .example = "LockError"),
    {0},
};

static const struct allow_word *load_reason(struct loader *l, const struct muster_doc *node)
{
    size_t count = 0;
    for (; allow_words[count].name; count++)
        if (strcmp(allow_words[count].name, node->text) == 0)
            return &allow_words[count];
    const char **names = muster_memory_take(&l->memory, (count + 1) * sizeof *names);
    for (size_t i = 0; i < count; i++)
        names[i] = allow_words[i].name;
    if (muster_reason_named(node->text) == MUSTER_REASON_NONE)
        complain_unknown(l, node, "reason", names);
    else
        COMPLAIN(l, node->mark,
                 "'%s' cannot be allowed as such; copy the entry from the failure's message, or "
                 "change the check if the message has none",
                 node->text);
    return nullptr;
}

static struct muster_group load_nodes(struct loader *l, const struct muster_doc *node)
{
    const struct muster_scenario *s = l->s;
    const char **names =
        muster_memory_take(&l->memory, (s->group_count + s->members + 2) * sizeof *names);
    size_t count = 0;
    for (uint32_t i = 0; i < s->group_count; i++)
        if (strcmp(names[count++] = s->groups[i].name, node->text) == 0)
            return s->groups[i];
    for (uint32_t p = 0; p < s->members; p++)
        if (strcmp(names[count++] = s->names[p], node->text) == 0)
            return (struct muster_group){s->names[p], p, 1};
    const uint32_t ungrouped = s->group_count > 0 ? s->groups[0].first : s->members;
    if (ungrouped > 0 && strcmp(names[count] = "nodes", node->text) == 0)
        return (struct muster_group){.count = ungrouped};
    complain_unknown(l, node, "node or group", names);
    return (struct muster_group){};
}

static const char *load_pattern(struct loader *l, const struct muster_doc *node, const char *key)
{
    struct muster_pattern p;
    if (muster_pattern_compile(&p, node->text))
        muster_pattern_free(&p);
    else
        COMPLAIN(l, node->mark, "'%s' is not a valid regular expression: %s", key, p.error);
    return node->text;
}

/* The value of a key; null if it is missing, or after a complaint. */
static const struct muster_doc *scalar(struct loader *l, const struct muster_doc *item,
                                       const char *key, const char *what)
{
    const struct muster_doc *node = muster_field_value(item, key);
    return node && muster_doc_expect(node, MUSTER_NODE_SCALAR, what, l->d) == 0 ? node : nullptr;
}

void load_allow(struct loader *l, const struct muster_doc *root)
{
    const struct muster_doc *list = muster_field_part(muster_scenario_fields, root, "allow", l->d);
    if (!list || !list->first)
        return;
    struct muster_allowance *all = muster_memory_take(&l->memory, list->children * sizeof *all);
    l->s->allow = all;
    for (const struct muster_doc *item = list->first; item; item = item->next) {
        struct muster_allowance a = {};
        if (!muster_fields_read(muster_allow_fields, item,
                                "a mapping such as {reason: throwing, of: app}", &a, l->d))
            continue;
        const struct muster_doc *reason = scalar(l, item, "reason", "a word such as throwing"),
                                *of = scalar(l, item, "of", "the name of one node or group"),
                                *about = scalar(l, item, "about", "a regular expression");
        a.word = reason ? load_reason(l, reason) : nullptr;
        a.of = of ? load_nodes(l, of) : a.of;
        a.about = about ? load_pattern(l, about, "about") : nullptr;
        if (a.word && a.word->rule && (of || about))
            COMPLAIN(l, (of ? of : about)->key_mark, "'%s' is about the whole history; remove '%s'",
                     a.word->name, (of ? of : about)->key);
        if (a.word)
            all[l->s->allow_count++] = a;
    }
}

void load_recurs(struct loader *l, const struct muster_doc *root)
{
    const struct muster_doc *list = muster_field_part(muster_scenario_fields, root, "recurs", l->d);
    const struct muster_doc *process =
        muster_field_value(muster_field_value(root, "cluster"), "process");
    if (list && !(process && process->text && strcmp(process->text, "command") == 0))
        COMPLAIN(l, list->mark, "'recurs' needs real programs; for a model, write `eventually`");
    for (const struct muster_doc *one = list ? list->first : nullptr; one; one = one->next)
        if (muster_doc_expect(one, MUSTER_NODE_SCALAR, "a regular expression", l->d) == 0)
            (void)load_pattern(l, one, "recurs");
}
