/* SPDX-License-Identifier: Apache-2.0 */
/* Counterexamples: see counterexample.h. */
#include "sim/explore/counterexample.h"

#include "sim/document/document_parts.h"
#include "sim/judge/end_of_properties.h"
#include "sim/run/run_order.h"
#include "sim/world/timeline/steering.h"
#include "sim/world/world_inside.h"

#include <stdio.h>

#define SHORTENED_MAX 2000 /* steps; each costs a run */

/* ---- steps ---- */

void muster_order_of_trail(const struct muster_trail *t, struct muster_order_found *ret)
{
    uint32_t named = 0; /* frames before this one are settled */
    ret->count = 0;
    for (uint32_t i = 0; i < t->depth; i++) {
        const struct muster_frame *f = &t->frame[i];
        if (f->opens_instant)
            named = i;
        if (f->move == 0 && f->step.late == 0)
            continue;
        for (; named <= i; named++) /* unnamed events of an instant come after the named ones */
            ret->step[ret->count++] = t->frame[named].step;
    }
}

struct muster_world *muster_order_run(const struct muster_walk_setup *setup,
                                      const struct muster_order_found *order,
                                      struct muster_arena *arena, struct muster_memory *memory)
{
    struct muster_scenario *s = muster_memory_take(memory, sizeof *s);
    *s = *setup->scenario;
    struct muster_luck *luck = muster_memory_take(memory, (s->luck_count + 1) * sizeof *luck);
    for (uint32_t i = 0; i < s->luck_count; i++)
        luck[i] = s->luck[i];
    luck[s->luck_count++] =
        (struct muster_luck){.at = setup->bound.from,
                             .until = setup->bound.until,
                             .step = order->step,
                             .mark = muster_memory_take(memory,
                                                        (order->count + 1) * sizeof *luck->mark),
                             .step_count = order->count};
    s->luck = luck;
    const struct muster_run_order run = {s, setup->seed, arena, .until = setup->bound.until};
    struct muster_world *w = muster_run_execute(&run, NULL).world;
    if (w)
        steering_finish(w, setup->bound.until);
    return w;
}

struct shortening {
    const struct muster_walk_setup *setup;
    const char *property;
    struct muster_arena *arena;
    struct muster_order_found *best, *tried;
};

static struct muster_luck_step *begin_try(struct shortening *x, uint32_t step)
{
    memcpy(x->tried, x->best, muster_order_size(x->best->count));
    return &x->tried->step[step];
}

/* Keep the try if all its steps fit the run, and the run still fails. */
static bool finish_try(struct shortening *x)
{
    struct muster_memory memory = {0};
    const struct muster_world *w = muster_order_run(x->setup, x->tried, x->arena, &memory);
    const bool fails =
        w && w->failed && strcmp(w->failure.property, x->property) == 0 && w->steering.misfits == 0;
    muster_memory_free(&memory);
    if (fails)
        memcpy(x->best, x->tried, muster_order_size(x->tried->count));
    return fails;
}

static bool try_without_step(struct shortening *x, uint32_t i)
{
    struct muster_luck_step *step = begin_try(x, i);
    memmove(step, step + 1, (--x->tried->count - i) * sizeof *step);
    return finish_try(x);
}

static bool try_fewer_late(struct shortening *x, uint32_t i)
{
    bool any = false;
    for (uint64_t left = x->best->step[i].late; left != 0; left &= left - 1) {
        begin_try(x, i)->late &= ~(left & -left);
        any |= finish_try(x);
    }
    return any;
}

void muster_order_shorten(const struct muster_walk_setup *setup, struct muster_order_found *order,
                          const char *property, struct muster_arena *arena)
{
    struct muster_memory memory = {0};
    struct shortening x = {setup, property, arena, order,
                           muster_memory_take(&memory, muster_order_size(order->count))};
    for (bool shorter = order->count <= SHORTENED_MAX; shorter;) {
        shorter = false;
        for (uint32_t i = order->count; i-- > 0;)
            shorter |= try_without_step(&x, i) || try_fewer_late(&x, i);
    }
    muster_memory_free(&memory);
}

/* ---- documents ---- */

const struct muster_doc *muster_explored_scenario(const struct muster_doc *root, uint64_t seed,
                                                  struct muster_memory *m)
{
    static const char *const dropped[] = {"seeds", "lenient", "description", "tags", "expect",
                                          "expect_failure", "fuzz", "eventually", "must_reach",
                                          NULL};
    struct muster_doc *copy = muster_doc_without(root, dropped, m);
    muster_doc_append(copy, "seeds", muster_doc_of_number(seed, m), m);
    muster_doc_append_text(copy, "lenient", "true", m);
    return copy;
}

static void add_owner(struct muster_doc *to, const struct muster_scenario *s, uint32_t process,
                      struct muster_memory *m)
{
    char name[MUSTER_NODE_NAME_MAX + TWINS_MAX + 1];
    if (process < s->members) {
        muster_doc_append_text(to, "of", s->names[process], m);
        return;
    }
    /* The apostrophes alone tell which twin it is. */
    snprintf(name, sizeof name, "%s%.*s", s->names[0], (int)(process - s->members + 1), "''''");
    muster_doc_append_text(to, "of", name, m);
}

static const struct muster_doc *step_node(const struct muster_scenario *s,
                                          const struct muster_luck_step *step,
                                          struct muster_memory *m)
{
    struct muster_doc *node = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    struct muster_doc *late = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    muster_doc_append(node, "at", muster_doc_of_duration(step->at, m), m);
    muster_doc_append_text(node, step->kind >= MUSTER_STEP_FIRST_FAULT ? "fault" : "event",
                           muster_step_names[step->kind], m);
    if (step->process != MUSTER_NOBODY)
        add_owner(node, s, step->process, m);
    if (step->nth > 0)
        muster_doc_append(node, "nth", muster_doc_of_number(step->nth + 1, m), m);
    for (uint64_t left = step->late; left != 0; left &= left - 1)
        muster_doc_append(late, NULL, muster_doc_of_number((uint64_t)__builtin_ctzll(left) + 1, m),
                          m);
    if (step->late != 0)
        muster_doc_append(node, "late", late, m);
    if (step->lost)
        muster_doc_append_text(node, "lost", "true", m);
    if (step->lasts > 0)
        muster_doc_append(node, "for", muster_doc_of_duration(step->lasts, m), m);
    return node;
}

const struct muster_doc *muster_order_scenario(const struct muster_walk_setup *setup,
                                               const struct muster_order_found *order,
                                               struct muster_memory *m)
{
    static const char *const dropped[] = {"schedule", NULL};
    const struct muster_scenario *s = setup->scenario;
    const struct muster_doc *earlier = muster_doc_get(s->root, "schedule");
    struct muster_doc *root = muster_doc_without(s->root, dropped, m);
    struct muster_doc *luck = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    struct muster_doc *span = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    struct muster_doc *steps = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    for (const struct muster_doc *one = earlier ? earlier->first : NULL; one; one = one->next)
        muster_doc_append(luck, NULL, one, m);
    muster_doc_append(span, "at", muster_doc_of_duration(setup->bound.from, m), m);
    muster_doc_append(span, "until", muster_doc_of_duration(setup->bound.until, m), m);
    for (uint32_t i = 0; i < order->count; i++)
        muster_doc_append(steps, NULL, step_node(s, &order->step[i], m), m);
    if (order->count > 0)
        muster_doc_append(span, "order", steps, m);
    muster_doc_append(luck, NULL, span, m);
    muster_doc_append(root, "schedule", luck, m);
    return root;
}
