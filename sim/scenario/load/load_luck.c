/* SPDX-License-Identifier: Apache-2.0 */
/* The section `schedule:`: new seeds, and spans with a chosen order of events (sim/luck.h). */
#include "sim/luck.h"
#include "sim/scenario/load/scenario_inside.h"

#include <string.h>

#define X(id, name) name,
static const char *const events[] = {MUSTER_STEP_EVENTS(X) NULL};
static const char *const faults[] = {MUSTER_STEP_FAULTS(X) NULL};
#undef X

static const struct muster_field step_fields[] = {
    FIELD("at", TIME, "the instant; the timeline acts first, then the steps, then its other events "
                      "as usual",
          INTO(muster_luck_step, at), .required = true, .most = TIME_MAX, .example = "3002ms"),
    FIELD("event", WORD, "the event that happens next", INTO(muster_luck_step, kind),
          .words = events, .otherwise = "none"),
    FIELD("fault", WORD, "instead of an event: the fault that begins", INTO(muster_luck_step, kind),
          .words = faults, .least = MUSTER_STEP_FIRST_FAULT, .otherwise = "none"),
    FIELD("of", TEXT, "the node whose event or fault it is"),
    FIELD("nth", NUMBER, "which one, where the node has several such events",
          INTO(muster_luck_step, nth), .usual = 1, .least = 1),
    FIELD("late", NUMBER,
          "which packets, syncs and actions started by the event take their maximum time, counted "
          "from 1 among those whose time varies",
          .form = MUSTER_FIELD_LIST, .otherwise = "none"),
    FIELD("lost", BOOLEAN, "the message is lost; a connection to Redis breaks with it",
          INTO(muster_luck_step, lost)),
    FIELD("for", TIME, "the fault lasts this long", INTO(muster_luck_step, lasts), .least = 1,
          .most = TIME_MAX, .otherwise = "permanently"),
    {0},
};

const struct muster_field muster_luck_fields[] = {
    FIELD("at", TIME,
          "`seed` applies from this time; without it, latencies are minimal and there is no "
          "random loss",
          INTO(muster_luck, at), .required = true, .most = TIME_MAX, .example = "3s"),
    FIELD("seed", NUMBER, "mixed into the seed of the run; not with `until` or `order`",
          .most = UINT64_MAX, .otherwise = "none"),
    FIELD("startup", BOOLEAN, "programs that start later get `seed` as `MUSTER_SEED`"),
    FIELD("until", TIME, "after this time the seed decides again", INTO(muster_luck, until),
          .most = TIME_MAX, .otherwise = "the end"),
    FIELD("order", MAPPING, "steps that differ from that, ordered by time",
          .form = MUSTER_FIELD_LIST, .fields = step_fields),
    {0},
};

/* A member, or a twin: the first twin has one apostrophe behind its name, the second two. */
static void load_owner(struct loader *l, const struct muster_doc *of, struct muster_luck_step *step)
{
    if (muster_doc_expect(of, MUSTER_NODE_SCALAR, "the name of a node", l->d) != 0)
        return;
    const size_t size = strcspn(of->text, "'");
    const size_t marks = strspn(of->text + size, "'");
    const char *name =
        of->text[size + marks] ? of->text : muster_memory_copy(&l->memory, of->text, size);
    if (load_member(l, of, name, &step->process) && marks > 0)
        step->process = l->s->members + (uint32_t)marks - 1;
}

static void load_late(struct loader *l, const struct muster_doc *node,
                      struct muster_luck_step *step)
{
    const struct muster_doc *list = muster_field_part(step_fields, node, "late", l->d);
    for (const struct muster_doc *one = list ? list->first : NULL; one; one = one->next) {
        uint64_t number = 1;
        if (muster_doc_integer(one, 1, MUSTER_STEP_DRAWS_MAX, &number, l->d) == 0)
            step->late |= UINT64_C(1) << (number - 1);
    }
}

/* Complain of a key that only the other sort of step has. */
static void refuse_key(struct loader *l, const struct muster_doc *node, const char *key,
                       const char *needs)
{
    const struct muster_doc *stray = muster_field_value(node, key);
    if (stray)
        COMPLAIN(l, stray->key_mark, "'%s' belongs to a step with '%s'", key, needs);
}

/* False after a complaint. */
static bool load_step(struct loader *l, const struct muster_doc *node,
                      struct muster_luck_step *step)
{
    const uint32_t errors = l->d->errors;
    *step = (struct muster_luck_step){.process = MUSTER_NOBODY, .nth = 1};
    muster_fields_read(step_fields, node, "a step such as {at: 3s, event: timer, of: n1}", step,
                       l->d);
    if (l->d->errors != errors)
        return false;
    step->nth--;
    const struct muster_doc *of = muster_field_value(node, "of");
    const bool is_fault = muster_field_value(node, "fault") != NULL;
    if (is_fault == (muster_field_value(node, "event") != NULL)) {
        COMPLAIN(l, node->mark, "a step has either 'event' or 'fault'");
        return false;
    }
    const bool owned = step->kind != MUSTER_STEP_REPLICATION && step->kind != MUSTER_STEP_TIMELINE;
    if (owned && !of)
        COMPLAIN(l, node->mark, "say whose %s it is, as in of: %s", muster_step_names[step->kind],
                 l->s->names[0]);
    else if (owned)
        load_owner(l, of, step);
    else if (of)
        COMPLAIN(l, of->key_mark, "'%s' belongs to no node; leave 'of' out",
                 muster_step_names[step->kind]);
    if (is_fault) {
        refuse_key(l, node, "nth", "event");
        refuse_key(l, node, "late", "event");
        refuse_key(l, node, "lost", "event");
    } else {
        refuse_key(l, node, "for", "fault");
        load_late(l, node, step);
    }
    return l->d->errors == errors;
}

static void load_order(struct loader *l, const struct muster_doc *node, struct muster_luck *luck)
{
    const struct muster_doc *order = muster_field_part(muster_luck_fields, node, "order", l->d);
    if (!order)
        return;
    struct muster_luck_step *steps =
        muster_memory_take(&l->memory, order->children * sizeof *steps);
    struct muster_mark *marks = muster_memory_take(&l->memory, order->children * sizeof *marks);
    luck->step = steps;
    luck->mark = marks;
    for (const struct muster_doc *one = order->first; one; one = one->next) {
        struct muster_luck_step *step = &steps[luck->step_count];
        if (!load_step(l, one, step))
            continue;
        if (step->at < luck->at || step->at > luck->until)
            COMPLAIN(l, one->mark, "this step is not between 'at' and 'until' of its span");
        else if (luck->step_count > 0 && step->at < step[-1].at)
            COMPLAIN(l, one->mark,
                     "this step is earlier than the one above it; order them by time");
        marks[luck->step_count++] = one->mark;
    }
}

static void load_change(struct loader *l, const struct muster_doc *node, muster_time at,
                        struct muster_luck_change *changes)
{
    struct muster_luck_change *change = &changes[l->s->change_count];
    const struct muster_doc *startup = muster_field_value(node, "startup");
    *change = (struct muster_luck_change){.at = at};
    if (muster_doc_integer(muster_field_value(node, "seed"), 0, UINT64_MAX, &change->seed, l->d))
        return;
    if (startup && muster_doc_boolean(startup, &change->is_start_up, l->d) != 0)
        return;
    if (muster_field_value(node, "until") || muster_field_value(node, "order"))
        COMPLAIN(l, node->mark, "a new 'seed' is permanent: leave 'until' and 'order' out");
    else if (at == 0)
        COMPLAIN(l, node->mark, "the seed cannot change at 0s; set it under 'seeds'");
    else if (l->s->change_count > 0 && at <= change[-1].at)
        COMPLAIN(l, node->mark, "this seed is not later than the one above it; order them by time");
    else
        l->s->change_count++;
}

void load_luck(struct loader *l, const struct muster_doc *root)
{
    const struct muster_doc *list =
        muster_field_part(muster_scenario_fields, root, "schedule", l->d);
    if (!list)
        return;
    struct muster_luck *spans = muster_memory_take(&l->memory, list->children * sizeof *spans);
    struct muster_luck_change *changes =
        muster_memory_take(&l->memory, list->children * sizeof *changes);
    l->s->luck = spans;
    l->s->changes = changes;
    for (const struct muster_doc *one = list->first; one; one = one->next) {
        struct muster_luck *luck = &spans[l->s->luck_count];
        const uint32_t errors = l->d->errors;
        *luck = (struct muster_luck){.until = l->s->duration};
        muster_fields_read(muster_luck_fields, one, "a span such as {at: 3s, until: 5s}", luck,
                           l->d);
        if (l->d->errors != errors)
            continue;
        if (muster_field_value(one, "seed")) {
            load_change(l, one, luck->at, changes);
            continue;
        }
        refuse_key(l, one, "startup", "seed");
        if (luck->at > l->s->duration || luck->until > l->s->duration)
            COMPLAIN(l, one->mark, "this span goes beyond the end of the scenario");
        else if (luck->until < luck->at)
            COMPLAIN(l, one->mark, "'until' is before 'at'");
        else if (l->s->luck_count > 0 && luck->at <= luck[-1].until)
            COMPLAIN(l, one->mark, "this span begins before the one above it has ended");
        else
            load_order(l, one, luck);
        l->s->luck_count++;
    }
}
