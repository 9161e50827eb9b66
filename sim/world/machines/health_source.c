/* SPDX-License-Identifier: Apache-2.0 */
/* The health sources: each member has one, whose text changes at the times in the scenario. */
#include "sim/world/machines/action_harm.h"
#include "sim/world/machines/health_state.h"
#include "sim/world/machines/network.h"
#include "sim/world/timeline/entry_effects.h"
#include "sim/world/world_inside.h"

#include <stdio.h>

void health_create(struct muster_world *w)
{
    for (uint32_t i = 0; i < w->scenario->health_count; i++) {
        uint32_t slot = world_event(w, EV_HEALTH, MUSTER_NOBODY);
        world_at(w, slot)->tag = i;
        world_at(w, slot)->arg[0] = w->scenario->health[i].member;
        world_push(w, w->scenario->health[i].at, MUSTER_CLASS_FAULT, slot);
    }
}

/* Derive a state from layers. False if it has too many components. */
static bool derive_state(const struct layer *list, struct muster_health_state *s)
{
    bool fits = true;
    *s = muster_healthy_state;
    for (const struct layer *l = list; l; l = l->above) {
        if (l->sets.parameter == HEALTH_NUMBER)
            fits &= health_state_put_number(s, l->sets.name, l->sets.value);
        else if (l->sets.name)
            fits &= health_state_put(s, l->sets.name, l->sets.value);
        else
            s->value[l->sets.parameter] = l->sets.value;
    }
    return fits;
}

/* Update what a source reports. False if that has not changed. */
static bool update_health(struct muster_world *w, uint32_t member)
{
    struct process *x = &w->process[member];
    struct muster_health_state s;
    char text[MUSTER_HEALTH_TEXT_MAX];
    const bool fits = derive_state(x->health_layers, &s);
    if (x->harms > 0)
        s.value[HEALTH_SYSTEM] = HEALTH_IS_FAILED;
    if (!health_state_write(&s, text) || !fits)
        world_full(w, MUSTER_FULL_HEALTH, member, HEALTH_COMPONENTS_MAX);
    const bool changes = strcmp(text, x->health ? x->health : HEALTHY_TEXT) != 0;
    if (!x->health)
        x->health = (char *)world_buffer(w, sizeof text);
    memcpy(x->health, text, strlen(text) + 1);
    if (!strstr(text, "circuit=OPEN")) {
        if (x->circuit_open_since != MUSTER_NEVER) /* later polls see a shorter open duration */
            layers_observe(w, x->health_layers, LAYER_BIT(HEALTH_CIRCUIT), 0);
        x->circuit_open_since = MUSTER_NEVER;
    } else if (x->circuit_open_since == MUSTER_NEVER) {
        x->circuit_open_since = w->now;
    }
    return changes;
}

static void record_health(struct muster_world *w, uint32_t member)
{
    world_say(w, MUSTER_EVENT_HEALTH_SET, (uint16_t)member, 0, 0, 0, 0, w->process[member].health);
}

void health_refresh(struct muster_world *w, uint32_t member)
{
    if (update_health(w, member))
        record_health(w, member);
}

bool health_is_impaired(const struct muster_world *w, uint32_t member)
{
    struct muster_health_state s;
    (void)derive_state(w->process[member].health_layers, &s);
    for (uint32_t i = 0; i < HEALTH_COMPONENT; i++)
        if (i != HEALTH_TOTAL && s.value[i] != 0 && s.value[i] != HEALTH_ABSENT)
            return true;
    for (uint32_t i = 0; i < s.components; i++)
        if (s.component[i].status != 0)
            return true;
    for (uint32_t i = 0; i < s.numbers; i++)
        if (s.number[i].value == HEALTH_ABSENT)
            return true;
    return false;
}

void health_change(struct muster_world *w, uint32_t member,
                   const struct muster_health_state *change, const struct muster_entry *e)
{
    struct layer **layers = &w->process[member].health_layers;
    struct muster_health_state before;
    derive_state(*layers, &before);
    for (uint32_t i = 0; change->resets && i < before.components; i++)
        layers_add(w, layers, e,
                   (struct setting){HEALTH_COMPONENT, HEALTH_ABSENT, HEALTH_ABSENT,
                                    before.component[i].name});
    for (uint32_t i = 0; i < HEALTH_COMPONENT; i++)
        if (change->value[i] != HEALTH_UNCHANGED)
            layers_add(w, layers, e,
                       (struct setting){i, change->value[i], muster_healthy_state.value[i], NULL});
    for (uint32_t i = 0; i < change->components; i++)
        layers_add(w, layers, e,
                   (struct setting){HEALTH_COMPONENT, change->component[i].status, HEALTH_ABSENT,
                                    change->component[i].name});
    /* A number has no healthy value to return to, so a permanent one becomes the baseline. */
    const bool is_baseline = e && change->numbers > 0 && entry_end(w, e) == MUSTER_NEVER;
    for (uint32_t i = 0; i < change->numbers; i++)
        layers_add(w, layers, is_baseline ? NULL : e,
                   (struct setting){HEALTH_NUMBER, change->number[i].value, HEALTH_ABSENT,
                                    change->number[i].name});
    if (update_health(w, member) && is_baseline)
        entry_acted(w, entry_number(w, e));
    record_health(w, member);
}

void health_restore(struct muster_world *w, uint32_t member, const struct muster_entry *e)
{
    struct layer **layers = &w->process[member].health_layers;
    if (e)
        layers_remove(w, layers, e);
    else
        layers_clear(w, layers, LAYERS_ALL & ~LAYER_BIT(HEALTH_NUMBER));
    if (update_health(w, member) || !*layers)
        record_health(w, member);
}

static const char *default_text(const struct muster_world *w, uint32_t member)
{
    const void *config = muster_world_config_of(w, member);
    const char *text = w->system->default_health ? w->system->default_health(config) : NULL;
    return text ? text : HEALTHY_TEXT;
}

void health_report(struct muster_world *w, uint32_t member, char *text, size_t room)
{
    const struct process *x = &w->process[member];
    const char *health = x->health ? x->health : default_text(w, member);
    const size_t size = strlen(health);
    assert(size < room);
    layers_observe(w, x->health_layers, LAYERS_ALL, 0);
    memcpy(text, health, size + 1);
    if (x->circuit_open_since != MUSTER_NEVER && !strstr(health, "open_s="))
        snprintf(text + size, room - size, " open_s=%llu",
                 (unsigned long long)((w->now - x->circuit_open_since) / MUSTER_SECOND));
}

void health_request(struct muster_world *w, uint32_t p, uint32_t request, uint64_t cause)
{
    struct process *x = &w->process[p];
    uint32_t generation = x->request[request].generation;
    uint32_t from = endpoint_of_process(w, p), source = endpoint_of_health(w, x->member);
    if (network_blocked(w, from, source) || network_blocked(w, source, from))
        return; /* no reply: the request times out */
    char text[MUSTER_HEALTH_TEXT_MAX + 64], flat[sizeof text + MUSTER_FLAT_HEAD];
    health_report(w, x->member, text, sizeof text);
    struct muster_flat_writer writer = muster_flat_writer_in(flat, sizeof flat);
    muster_flat_text(&writer, MUSTER_FLAT_BULK, text);
    muster_dur d = network_latency(w, source, from, 0, &x->executor);
    process_reply(w, p, request, generation, w->now + d, MUSTER_STATUS_OK,
                  muster_flat_written(&writer), cause);
}
