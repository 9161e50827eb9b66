/* SPDX-License-Identifier: Apache-2.0 */
/* target: how what actions act on behaves from now on. */
#include "sim/verbs/verb_helpers.h"

enum target_parameter {
    RUNS, RESULT, TAKES, HEALS, FENCES, DEDUPLICATES, BUSY, RECOVERS_IN, ON_CRASH, PARAMETERS
};
static const char *const keys[PARAMETERS] = {
    "runs", "result", "takes", "heals", "fences", "deduplicates", "busy", "recovers_in", "on_crash",
};

static uint32_t read_target(struct loader *l, const struct muster_doc *node,
                            const struct muster_doc *value, struct muster_entry *e)
{
    if (muster_doc_expect(value, MUSTER_NODE_SCALAR, "the name of a target", l->d) != 0)
        return 1;
    e->target.index = find_target(l, value->text);
    if (e->target.index == MUSTER_ANY) {
        complain_of_target(l, value);
        return 1;
    }
    e->target.config = l->s->target[e->target.index];
    load_target(l, node, &e->target.config);
    for (uint32_t i = 0; i < PARAMETERS; i++)
        e->target.changes |= muster_field_value(node, keys[i]) ? LAYER_BIT(i) : 0;
    if (e->target.changes & LAYER_BIT(RESULT) && e->target.config.result == MUSTER_TARGET_HANG)
        e->target.changes |= LAYER_BIT(TAKES);
    return 1;
}

static uint32_t entry_breaks(const struct muster_scenario *, const struct muster_entry *e)
{
    return target_breaks(&e->target.config);
}

static enum muster_fault target_fault(const struct muster_entry *e)
{
    return target_breaks(&e->target.config) ? MUSTER_FAULT_TARGET_UNFENCED : MUSTER_FAULT_TARGET;
}

static uint64_t value_of(const struct muster_target_config *c, uint32_t parameter)
{
    /* A name does not fit into a layer, so compare hashes. */
    const uint64_t runs = muster_random_named(0, c->runs, 0).state;
    const uint64_t recovery = muster_random_named(c->recovers_in, "", c->recovers_by).state;
    const uint64_t values[PARAMETERS] = {runs,     c->result, c->takes,
                                         c->heals, c->fences, c->deduplicates,
                                         c->busy,  recovery,  c->on_crash};
    return values[parameter];
}

/* The config that determines a parameter of a target now. */
static const struct muster_target_config *source_of(const struct muster_world *w, uint32_t target,
                                                    enum target_parameter parameter)
{
    const uint32_t by = layers_owner(w->target[target].layers, parameter);
    return by > 0 ? &w->scenario->timeline[by - 1].target.config : &w->scenario->target[target];
}

static void update_target(struct muster_world *w, uint32_t target)
{
    struct muster_target_config *c = &w->target[target].config;
    *c = *source_of(w, target, RUNS);
    c->result = source_of(w, target, RESULT)->result;
    c->takes = source_of(w, target, TAKES)->takes;
    if (c->takes == MUSTER_NEVER) /* that applies only while the result is `hang` */
        c->takes = source_of(w, target, RESULT)->takes;
    c->heals = source_of(w, target, HEALS)->heals;
    c->fences = source_of(w, target, FENCES)->fences;
    c->deduplicates = source_of(w, target, DEDUPLICATES)->deduplicates;
    c->busy = source_of(w, target, BUSY)->busy;
    c->on_crash = source_of(w, target, ON_CRASH)->on_crash;
    c->recovers_in = source_of(w, target, RECOVERS_IN)->recovers_in;
    c->recovers_by = source_of(w, target, RECOVERS_IN)->recovers_by;
}

static bool change_target(struct muster_world *w, const struct muster_entry *e,
                          struct entry_state *state)
{
    const struct muster_target_config *usual = &w->scenario->target[e->target.index];
    (void)state;
    for (uint32_t i = 0; i < PARAMETERS; i++)
        if (e->target.changes & LAYER_BIT(i))
            layers_add(w, &w->target[e->target.index].layers, e,
                       (struct setting){i, value_of(&e->target.config, i), value_of(usual, i),
                                        NULL});
    update_target(w, e->target.index);
    return true;
}

static void restore_target(struct muster_world *w, const struct muster_entry *e,
                           struct entry_state *)
{
    layers_remove(w, &w->target[e->target.index].layers, e);
    update_target(w, e->target.index);
}

const struct muster_timeline_verb muster_verb_target = {
    .field = FIELD("target", TEXT, "changes a target's behavior; `for` ends it"),
    .fields = muster_target_fields,
    .read = read_target,
    .fault_of = target_fault,
    .breaks = entry_breaks,
    .begin = change_target,
    .end = restore_target,
    .idle = "no action came to this target meanwhile, or it behaved like that already",
};
