/* SPDX-License-Identifier: Apache-2.0 */
/* Faults as layers: see layers.h. */
#include "sim/world/machines/layers.h"
#include "sim/world/timeline/entry_effects.h"

static bool same_parameter(const struct setting *a, const struct setting *b)
{
    return a->parameter == b->parameter && (!a->name || strcmp(a->name, b->name) == 0);
}

static void unlink_layer(struct muster_world *w, struct layer **at)
{
    struct layer *gone = *at;
    *at = gone->above;
    world_release_buffer(w, (uint8_t *)gone, sizeof *gone);
}

void layers_add(struct muster_world *w, struct layer **list, const struct muster_entry *e,
                struct setting s)
{
    const muster_time ends = e ? entry_end(w, e) : MUSTER_NEVER;
    const uint32_t by = e ? entry_number(w, e) : 0;
    const uint64_t usual = s.usual;
    struct layer *permanent = NULL;
    while (*list) {
        struct layer *old = *list;
        if (same_parameter(&old->sets, &s)) {
            if (old->sets.value != s.value)
                s.usual = old->sets.value; /* what it changes, for layers_observe */
            if (old->ends == MUSTER_NEVER && ends == MUSTER_NEVER) {
                permanent = old;
            } else if (old->by > 0 && old->sets.value != s.value) {
                w->entry[old->by - 1].cut_short |= old->ends > w->now && old->sets.value != usual;
                unlink_layer(w, list);
                continue;
            }
        }
        list = &old->above;
    }
    if (permanent) { /* one permanent setting after another is intended, and needs one layer */
        if (s.value != permanent->sets.value || s.usual != usual)
            *permanent = (struct layer){permanent->above, s, by, ends};
        return;
    }
    uint8_t *memory = world_buffer(w, sizeof **list);
    if (memory == w->spare)
        return; /* the run has failed for lack of memory */
    *list = (struct layer *)(void *)memory;
    **list = (struct layer){NULL, s, by, ends};
}

bool layers_remove(struct muster_world *w, struct layer **list, const struct muster_entry *e)
{
    bool any = false;
    while (*list) {
        if ((*list)->by == entry_number(w, e)) {
            unlink_layer(w, list);
            any = true;
        } else {
            list = &(*list)->above;
        }
    }
    return any;
}

void layers_clear(struct muster_world *w, struct layer **list, uint32_t parameters)
{
    while (*list) {
        if (parameters & LAYER_BIT((*list)->sets.parameter))
            unlink_layer(w, list);
        else
            list = &(*list)->above;
    }
}

void layers_cut_short(struct muster_world *w, struct layer **list, uint32_t parameters)
{
    for (const struct layer *l = *list; l; l = l->above)
        if (parameters & LAYER_BIT(l->sets.parameter) && l->ends != MUSTER_NEVER &&
            l->ends > w->now)
            w->entry[l->by - 1].cut_short = true;
    layers_clear(w, list, parameters);
}

static const struct layer *top_layer(const struct layer *list, uint32_t parameter)
{
    const struct layer *top = NULL;
    for (; list; list = list->above)
        if (list->sets.parameter == parameter)
            top = list;
    return top;
}

uint64_t layers_value(const struct layer *list, uint32_t parameter, uint64_t usual)
{
    const struct layer *top = top_layer(list, parameter);
    return top ? top->sets.value : usual;
}

uint32_t layers_owner(const struct layer *list, uint32_t parameter)
{
    const struct layer *top = top_layer(list, parameter);
    return top ? top->by : 0;
}

muster_time layers_end(const struct layer *list, uint32_t parameter)
{
    muster_time end = 0;
    for (; list; list = list->above)
        if (list->sets.parameter == parameter)
            end = muster_time_max(end, list->ends);
    return end;
}

static uint64_t value_below(const struct layer *list, const struct layer *l)
{
    uint64_t value = l->sets.usual;
    for (; list != l; list = list->above)
        if (same_parameter(&list->sets, &l->sets))
            value = list->sets.value;
    return value;
}

void layers_observe(struct muster_world *w, const struct layer *list, uint32_t parameters,
                    uint32_t if_lowered)
{
    for (const struct layer *l = list; l; l = l->above) {
        const uint32_t bit = LAYER_BIT(l->sets.parameter);
        if (!((parameters | if_lowered) & bit) || l->by == 0 || w->entry[l->by - 1].acted)
            continue;
        const uint64_t below = value_below(list, l);
        if ((parameters & bit) ? l->sets.value != below : l->sets.value < below)
            entry_acted(w, l->by);
    }
}
