/* SPDX-License-Identifier: Apache-2.0 */
/* clock: steps and drifts of a member's clocks, or of the store's. */
#include "sim/verbs/verb_helpers.h"

#include <stdio.h>
#include <string.h>

static const char *const which[] = {"lease", "wall", NULL};

static const struct muster_field clock_fields[] = {
    FIELD("which", WORD, "`lease`: the monotonic clock; `wall`: the time of day",
          INTO(muster_entry, clock.which), .words = which),
    FIELD("step", STEP, "forwards or back; a lease clock never goes back",
          INTO(muster_entry, clock.step), .example = "+1h"),
    FIELD("drift", DRIFT, "against true time, from now on; a program's clocks drift together",
          INTO(muster_entry, clock.drift_ppm), .example = "300ppm"),
    FIELD("master", NUMBER, "with `clock: store`: the affected master, if there are several",
          .least = 1, .most = MUSTER_MASTERS_MAX, .otherwise = "all"),
    {0},
};

/* Whether the entry is about the store or one of its masters. */
static bool read_store(struct loader *l, const struct muster_doc *node,
                       const struct muster_doc *value, struct muster_entry *e)
{
    const char *name = value->kind == MUSTER_NODE_SCALAR ? value->text : "";
    const struct muster_doc *master = muster_field_value(node, "master");
    if (strcmp(name, "store") == 0) {
        take_count(l, node, "master", 1, l->s->store.masters, &e->clock.master);
        return true;
    }
    if (master)
        COMPLAIN(l, master->key_mark, "'master' goes only with clock: store");
    if (l->s->store.masters == 1 || strncmp(name, "master.", strlen("master.")) != 0)
        return false;
    const char *number = name + strlen("master.");
    static_assert(MUSTER_MASTERS_MAX <= 9, "the number of a master is one digit");
    e->clock.master = strlen(number) == 1 ? (uint32_t)(number[0] - '0') : 0;
    if (e->clock.master < 1 || e->clock.master > l->s->store.masters)
        COMPLAIN(l, value->mark, "the masters are master.1 to master.%u", l->s->store.masters);
    return true;
}

static uint32_t read_clock(struct loader *l, const struct muster_doc *node,
                           const struct muster_doc *value, struct muster_entry *e)
{
    const struct muster_doc *step = muster_field_value(node, "step"),
                            *drift = muster_field_value(node, "drift");
    muster_fields_load(clock_fields, node, e, l->d);
    const bool store = read_store(l, node, value, e);
    if (store && muster_field_value(node, "which"))
        COMPLAIN(l, muster_field_value(node, "which")->key_mark,
                 "the store has one clock; leave 'which' out");
    e->clock.which = store ? MUSTER_CLOCK_STORE : e->clock.which;
    if (store && e->binding != MUSTER_ANY)
        WARN(l->d, muster_field_value(node, "as")->key_mark,
             "'as' has no effect: the store is not a node");
    e->clock.has_step = step != NULL;
    e->clock.has_drift = drift != NULL;
    if (!step && !drift)
        COMPLAIN(l, node->mark,
                 "'clock' needs 'step' or 'drift', such as step: +1h or drift: 300ppm");
    if (step && e->clock.which == MUSTER_CLOCK_LEASE && e->clock.step < 0)
        COMPLAIN(l, step->mark,
                 "a lease clock never goes back; step it forward, or use which: wall");
    if (step && !drift && e->clock.which == MUSTER_CLOCK_LEASE && e->lasts > 0)
        WARN(l->d, muster_field_value(node, "for")->key_mark,
             "'for' has no effect: a lease clock never steps back; use which: wall");
    return store ? 1 : read_subjects(l, node, value, e);
}

static enum muster_fault clock_fault(const struct muster_entry *e)
{
    if (e->clock.which == MUSTER_CLOCK_STORE)
        return MUSTER_FAULT_CLOCK_STORE;
    if (e->clock.which == MUSTER_CLOCK_WALL)
        return MUSTER_FAULT_CLOCK_WALL;
    return e->clock.has_step ? MUSTER_FAULT_CLOCK_STEP : MUSTER_FAULT_CLOCK_DRIFT;
}

static uint32_t clock_breaks(const struct muster_scenario *s, const struct muster_entry *e)
{
    if (e->clock.which != MUSTER_CLOCK_LEASE)
        return 0;
    bool breaks = e->clock.has_step && e->clock.step != 0;
    for (uint32_t i = 0; e->clock.has_drift && i < e->who.count; i++) {
        const struct muster_selector *one = &e->who.at[i].selector;
        uint32_t member = one->kind == MUSTER_SELECT_MEMBER ? one->index : MUSTER_ANY;
        breaks |= drifts_too_far(s, member, e->clock.drift_ppm);
    }
    return breaks ? MUSTER_ASSUME_DRIFT : 0;
}

/* Apply or undo an entry. p: MUSTER_NOBODY for master m of the store. */
static void change(struct muster_world *w, uint32_t p, uint32_t m, const struct muster_entry *e,
                   bool begins)
{
    struct process *x = p == MUSTER_NOBODY ? NULL : &w->process[p];
    const bool lease = e->clock.which == MUSTER_CLOCK_LEASE;
    struct muster_clock *c = !x ? &w->store.clock[m] : lease ? &x->lease : &x->wall;
    struct layer **layers = x ? &x->layers : &w->store_clock_layers[m];
    const int64_t usual =
        x ? w->scenario->clock[x->member].drift_ppm : w->scenario->store.drift_ppm;
    const struct setting s = {lease ? NODE_LEASE_DRIFT : NODE_WALL_DRIFT,
                              (uint64_t)(int64_t)e->clock.drift_ppm, (uint64_t)usual, NULL};
    if (!begins)
        layers_remove(w, layers, e);
    else if (e->clock.has_drift)
        layers_add(w, layers, e, s);
    layers_observe(w, *layers, LAYER_BIT(s.parameter), 0);
    const int64_t drift = (int64_t)layers_value(*layers, s.parameter, s.usual);
    const int64_t step = begins ? e->clock.step : lease ? 0 : -e->clock.step;
    if (!begins && step == 0 && drift == c->drift_ppm)
        return;
    if (step != 0)
        entry_acted(w, entry_number(w, e));
    muster_clock_change(c, w->now, step, (int32_t)drift);
    char master[24] = "";
    if (e->clock.master > 0)
        (void)snprintf(master, sizeof master, "master.%u", e->clock.master);
    if ((begins || step != 0) && (m == 0 || *master)) /* one record stands for all masters */
        world_say(w, MUSTER_EVENT_CLOCK, (uint16_t)p, e->clock.which, (uint64_t)step,
                  (uint64_t)drift, 0, *master ? master : NULL);
    if (x && w->outside && w->host->change_clock)
        w->host->change_clock(w->outside, p, e->clock.which, step, (int32_t)drift);
    if (x) {
        process_arm(w, p);
        programs_arm(w, p);
    }
}

static void change_store(struct muster_world *w, const struct muster_entry *e, bool begins)
{
    for (uint32_t m = 0; m < w->scenario->store.masters; m++)
        if (e->clock.master == 0 || e->clock.master == m + 1)
            change(w, MUSTER_NOBODY, m, e, begins);
}

static bool begin_clock(struct muster_world *w, const struct muster_entry *e,
                        struct entry_state *state)
{
    if (e->clock.which != MUSTER_CLOCK_STORE)
        return act_on_processes(w, e, state);
    change_store(w, e, true);
    return true;
}

static uint32_t change_clock(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    change(w, p, 0, e, true);
    return p;
}

static void end_clock(struct muster_world *w, const struct muster_entry *e,
                      struct entry_state *state)
{
    if (e->clock.which == MUSTER_CLOCK_STORE)
        change_store(w, e, false);
    for (uint32_t i = 0; i < state->count; i++)
        change(w, state->found[i], 0, e, false);
}

const struct muster_timeline_verb muster_verb_clock = {
    .field = FIELD(
        "clock", WHO,
        "its clock, or that of `store` or `master.N`, is off; `for` undoes all but a lease step"),
    .fields = clock_fields,
    .read = read_clock,
    .fault_of = clock_fault,
    .breaks = clock_breaks,
    .begin = begin_clock,
    .act = change_clock,
    .end = end_clock,
    .idle = "the clock ran like that already",
};
