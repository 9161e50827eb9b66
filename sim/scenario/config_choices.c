/* SPDX-License-Identifier: Apache-2.0 */
/* Reads which keys of a config the fuzzer draws, and makes the config for drawn values. */
#include "sim/scenario/config_choices.h"
#include "sim/scenario/load/scenario_inside.h"

#include "config/node/include.h"
#include "sim/document/document_parts.h"
#include "sim/scenario/group_changes.h"
#include "sim/world/machines/initial_config.h"

#include <string.h>

static const struct muster_doc *chosen_value(const struct muster_fuzz_choice *c, uint64_t value,
                                             struct muster_memory *m)
{
    if (c->node->kind == MUSTER_NODE_SEQUENCE) {
        const struct muster_doc *item = c->node->first;
        for (uint64_t i = 0; i < value; i++)
            item = item->next;
        struct muster_doc *copy = muster_memory_take(m, sizeof *copy);
        *copy = *item;
        copy->key_mark = c->node->key_mark; /* for complaints about the key */
        return copy;
    }
    char room[48];
    struct muster_text text = muster_text_in(room, sizeof room);
    if (c->is_duration)
        muster_text_add_duration(&text, value);
    else
        muster_text_add_u64(&text, value);
    struct muster_doc *scalar = muster_doc_scalar(room, false, m);
    scalar->mark = c->node->mark;
    scalar->key_mark = c->node->key_mark;
    return scalar;
}

const struct muster_doc *muster_cluster_chosen(const struct muster_fuzz_bounds *b,
                                               const struct muster_doc *cluster,
                                               const uint64_t *value, struct muster_memory *m)
{
    struct muster_doc_edit edits[MUSTER_FUZZ_CHOICES_MAX];
    struct muster_diagnostics *unheard = muster_memory_take(m, sizeof *unheard);
    const struct muster_doc *given = muster_field_value(cluster, "config");
    for (uint32_t i = 0; i < b->choice_count; i++)
        edits[i] =
            (struct muster_doc_edit){b->choices[i].node, chosen_value(&b->choices[i], value[i], m)};
    const struct muster_routed_change drawn = muster_change_route(
        cluster, muster_doc_copy(b->config, edits, b->choice_count, m), m, unheard);
    struct muster_doc *chosen =
        muster_doc_without(muster_change_groups(cluster, drawn.groups, m, unheard),
                           (const char *const[]){"config", NULL}, m);
    muster_doc_append(
        chosen, "config",
        given ? muster_doc_merge(given, drawn.config, NULL, m, unheard) : drawn.config, m);
    return chosen;
}

bool muster_config_round(const struct muster_fuzz_bounds *b, uint64_t round, uint64_t *value)
{
    bool more = false;
    for (uint32_t i = 0; i < b->choice_count; i++) {
        const struct muster_fuzz_choice *c = &b->choices[i];
        const bool is_list = c->node->kind == MUSTER_NODE_SEQUENCE;
        value[i] = round == 0 ? c->low : is_list && round < c->high ? round : c->high;
        more = more || value[i] < c->high;
    }
    return more;
}

/* Only the errors of the first config and of groups go to *d. */
static const struct muster_scenario *reload(const struct muster_scenario *s,
                                            const struct muster_doc *cluster,
                                            const struct muster_doc *first, struct muster_memory *m,
                                            struct muster_diagnostics *d)
{
    const struct muster_doc *others = muster_field_value(cluster, "configs");
    struct muster_diagnostics *unheard = muster_memory_take(m, sizeof *unheard);
    struct muster_scenario *copy = muster_memory_take(m, sizeof *copy);
    *copy = *s;
    for (uint32_t i = 0; i < s->config_count; i++) {
        const struct muster_doc *over = i ? muster_field_value(others, s->config_names[i]) : NULL;
        over = muster_config_overrides(s, over, m);
        const struct muster_doc *doc =
            over ? muster_doc_merge(first, over, NULL, m, unheard) : first;
        void *config = muster_memory_take(m, s->process->config_size + 1);
        if (s->process->config_load(config, doc, i == 0 ? d : unheard) == 0)
            copy->configs[i] = config;
    }
    copy->config = copy->configs[0];
    if (muster_host_of(s)->configure)
        muster_host_of(s)->configure(copy, cluster, m, d);
    return copy;
}

const struct muster_scenario *muster_scenario_chosen(const struct muster_scenario *s,
                                                     const uint64_t *value, struct muster_memory *m)
{
    const struct muster_doc *cluster =
        muster_cluster_chosen(&s->fuzz, muster_doc_get(s->root, "cluster"), value, m);
    return reload(s, cluster, muster_doc_get(cluster, "config"), m,
                  muster_memory_take(m, sizeof(struct muster_diagnostics)));
}

/* ---- reading ---- */

static void load_range(struct loader *l, const struct muster_doc *node,
                       struct muster_fuzz_choice *c)
{
    struct muster_doc low, high;
    (void)split_range(l, node, &low, &high);
    c->is_duration = high.text[strspn(high.text, "0123456789")] != 0;
    if (c->is_duration)
        (void)load_times(l, node, TIME_MAX, &c->low, &c->high);
    else if (muster_doc_integer(&low, 0, MUSTER_INTEGER_MAX, &c->low, l->d) == 0 &&
             muster_doc_integer(&high, 0, MUSTER_INTEGER_MAX, &c->high, l->d) == 0 &&
             c->low > c->high)
        COMPLAIN(l, node->mark, "'%.60s' ends before it begins", node->text);
}

static void find_choices(struct loader *l, const struct muster_doc *mapping,
                         struct muster_fuzz_choice *choices)
{
    uint32_t *count = &l->s->fuzz.choice_count;
    for (const struct muster_doc *node = mapping->first; node; node = node->next) {
        const bool is_range = node->text && strstr(node->text, "..");
        if (node->kind == MUSTER_NODE_MAPPING) {
            find_choices(l, node, choices);
        } else if (!is_range && node->children == 0) {
            COMPLAIN(l, node->mark,
                     "expected a range such as 100ms..1s, or a list such as [true, false]");
        } else if (*count == MUSTER_FUZZ_CHOICES_MAX) {
            COMPLAIN(l, node->key_mark, "more than %d keys to vary", MUSTER_FUZZ_CHOICES_MAX);
        } else {
            struct muster_fuzz_choice *c = &choices[(*count)++];
            *c = (struct muster_fuzz_choice){.node = node};
            if (is_range)
                load_range(l, node, c);
            else
                c->high = node->children - 1;
        }
    }
}

/* Let the process load the config of a round. False if there is no further round. */
static bool try_round(struct loader *l, const struct muster_doc *cluster, uint64_t round)
{
    const struct muster_fuzz_bounds *b = &l->s->fuzz;
    const struct muster_process *process = l->s->process;
    const struct muster_reading reading = {l->sources, l->env, &l->memory, l->d};
    uint64_t value[MUSTER_FUZZ_CHOICES_MAX];
    const bool more = muster_config_round(b, round, value);
    const struct muster_doc *chosen = muster_cluster_chosen(b, cluster, value, &l->memory);
    const struct muster_doc *config = muster_doc_get(chosen, "config");
    if (muster_system_of(l->s)->config_includes)
        config = muster_config_include(config, &reading);
    const uint32_t errors = l->d->errors;
    if (reload(l->s, chosen, config, &l->memory, l->d)->config == l->s->config &&
        l->d->errors == errors)
        COMPLAIN(l, b->config->mark, "process '%s' refuses a config with these values",
                 process->name);
    return more;
}

void load_config_choices(struct loader *l, const struct muster_doc *root,
                         const struct muster_doc *config)
{
    struct muster_fuzz_bounds *b = &l->s->fuzz;
    if (!config || !l->s->process ||
        muster_doc_expect(config, MUSTER_NODE_MAPPING, "a mapping such as {election: 100ms..1s}",
                          l->d) != 0)
        return;
    struct muster_fuzz_choice *choices =
        muster_memory_take(&l->memory, MUSTER_FUZZ_CHOICES_MAX * sizeof *choices);
    b->config = config;
    b->choices = choices;
    find_choices(l, config, choices);
    if (!l->s->process->config_load)
        COMPLAIN(l, config->mark, "process '%s' has no config", l->s->process->name);
    if (!muster_field_value(root, "cluster"))
        COMPLAIN(l, config->mark, "whose config? give the scenario 'cluster: {nodes: 3}'");
    const struct muster_doc *groups =
        muster_change_route(muster_doc_get(root, "cluster"), config, &l->memory, l->d).groups;
    for (const struct muster_doc *one = groups ? groups->first : NULL; one; one = one->next)
        if (muster_doc_get(one, "nodes"))
            COMPLAIN(l, one->mark, "the fuzzer cannot vary 'nodes'; set it with '--with'");
    bool more = l->s->process->config_load != NULL;
    for (uint64_t round = 0; more && l->d->errors == 0; round++)
        more = try_round(l, muster_doc_get(root, "cluster"), round);
}
