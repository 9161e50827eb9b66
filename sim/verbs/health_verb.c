/* SPDX-License-Identifier: Apache-2.0 */
/* health: what the health sources say from now on. */
#include "sim/verbs/verb_helpers.h"

/* An entry for each node or selector. */
static uint32_t read_health(struct loader *l, const struct muster_doc *node,
                            const struct muster_doc *value, struct muster_entry *e)
{
    uint32_t used = 0;
    (void)node;
    if (muster_doc_expect(value, MUSTER_NODE_MAPPING, "a mapping such as {n1: {retry: 60}}",
                          l->d) != 0)
        return 1;
    if (value->children == 0)
        COMPLAIN(l, value->mark, "'health' names no node");
    const struct muster_entry first = *e;
    for (const struct muster_doc *one = value->first; one; one = one->next) {
        const struct muster_doc name = {.kind = MUSTER_NODE_SCALAR,
                                        .text = one->key,
                                        .mark = one->key_mark};
        struct muster_selector who;
        if (!load_selector(l, &name, &who))
            continue;
        if (muster_field_value(one, "at"))
            WARN(l->d, muster_field_value(one, "at")->key_mark,
                 "'at' has no effect here; the entry says when health changes");
        e[used] = first;
        e[used].who = selection_of(l, who);
        e[used].binding = used == 0 ? first.binding : MUSTER_ANY;
        e[used].health.change =
            add_health_change(l, e->at, e->lasts > 0,
                              who.kind == MUSTER_SELECT_MEMBER ? who.index : MUSTER_ANY, one,
                              &e[used].health.text);
        used++;
    }
    return used > 0 ? used : 1;
}

static uint32_t change_health(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    health_change(w, w->process[p].member, e->health.change, e);
    return p;
}

static void recover(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    health_restore(w, w->process[p].member, e);
}

const struct muster_timeline_verb muster_verb_health = {
    .field = FIELD("health", MAPPING,
                   "what changes, by node or selector, as under `health`; `for` ends it",
                   .form = MUSTER_FIELD_BY_NAME, .fields = muster_health_fields,
                   .example = "{n1: {retry: 60}}"),
    .read = read_health,
    .fault = MUSTER_FAULT_HEALTH,
    .act = change_health,
    .undo = recover,
    .idle = "its health was like that already, or the member did not ask for it meanwhile",
};
