/* SPDX-License-Identifier: Apache-2.0 */
/* health: what the health sources say from now on. */
#include "sim/verbs/verb_helpers.h"

#define REPEATS_MAX 1000

/* What a repeated entry says from the second time on: what others say meanwhile counts, too. */
static void add_repetitions(struct loader *l, uint32_t member, const struct muster_doc *state,
                            struct muster_entry *e)
{
    if (e->count > REPEATS_MAX)
        COMPLAIN(l, state->mark, "more than %d changes of health by one entry", REPEATS_MAX);
    if (e->count <= 1 || e->count > REPEATS_MAX)
        return;
    e->health.later = muster_memory_take(&l->memory, (e->count - 1) * sizeof *e->health.later);
    for (uint32_t i = 1; i < e->count; i++)
        add_health_change(l, e->at + i * e->every, e->spread, e->lasts > 0, member, state,
                          &e->health.later[i - 1]);
}

/* An entry for each member. */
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
        uint32_t member = 0;
        if (!load_member(l, one, one->key, &member))
            continue;
        e[used] = first;
        e[used].who = selection_of(l, (struct muster_selector){MUSTER_SELECT_MEMBER, member});
        add_health_change(l, e->at, e->spread, e->lasts > 0, member, one, &e[used].health.text);
        add_repetitions(l, member, one, &e[used]);
        used++;
    }
    return used > 0 ? used : 1;
}

static uint32_t change_health(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    const struct entry_state *state = &w->entry[e - w->scenario->timeline];
    const bool repeated = state->rounds > 1 && e->health.later;
    const char *text = repeated ? e->health.later[state->rounds - 2] : e->health.text;
    const uint32_t member = w->process[p].member;
    const bool same = strcmp(w->process[p].health, text) == 0;
    const muster_time open_since = w->process[p].circuit_open_since;
    health_set(w, member, text);
    if (open_since != MUSTER_NEVER && w->process[p].circuit_open_since == MUSTER_NEVER)
        entry_acted(w, entry_number(w, e)); /* it is counted anew how long it is open */
    for (uint32_t i = 0; i < w->process_count && !same; i++)
        if (w->process[i].member == member)
            w->process[i].health_by = entry_number(w, e);
    return p;
}

static void recover(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    (void)e;
    health_set(w, w->process[p].member, HEALTHY_TEXT);
}

const struct muster_timeline_verb muster_verb_health = {
    .field = FIELD("health", MAPPING, "what changes, as under `health`; `for` ends it",
                   .form = MUSTER_FIELD_BY_NAME, .fields = muster_health_fields,
                   .example = "{n1: {retry: 60}}"),
    .read = read_health,
    .fault = MUSTER_FAULT_HEALTH,
    .act = change_health,
    .undo = recover,
    .idle = "its health was like that already, or the member did not ask for it meanwhile",
};
