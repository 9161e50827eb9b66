/* SPDX-License-Identifier: Apache-2.0 */
/* Carries out the entries of a timeline through their verbs (sim/verb.h), and undoes them when
 * their `for` ends. */
#include "sim/verb.h"
#include "sim/world/timeline/entry_effects.h"
#include "sim/world/timeline/fault_targets.h"
#include "sim/world/world_inside.h"

void entry_remember(struct muster_world *w, struct entry_state *state, const uint16_t *found,
                    uint32_t count)
{
    if (state->found)
        world_release_buffer(w, (uint8_t *)state->found, state->count * (uint32_t)sizeof *found);
    state->count = count;
    state->found = NULL;
    if (count == 0)
        return;
    state->found = (uint16_t *)(void *)world_buffer(w, count * (uint32_t)sizeof *found);
    memcpy(state->found, found, count * sizeof *found);
}

static bool can_be_hit(const struct process *x, enum muster_hits hits)
{
    switch (hits) {
    case MUSTER_HITS_ANY:
        return true;
    case MUSTER_HITS_RUNNING:
        return x->running;
    case MUSTER_HITS_AWAKE:
        return x->running && !x->paused;
    case MUSTER_HITS_PAUSED:
        return x->running && x->paused;
    case MUSTER_HITS_DOWN:
        return !x->running && !x->removed;
    }
    return false;
}

bool act_on_processes(struct muster_world *w, const struct muster_entry *e,
                      struct entry_state *state)
{
    const struct muster_timeline_verb *verb = muster_verbs[e->verb];
    uint32_t found[SELECTION_MAX];
    uint16_t kept[SELECTION_MAX];
    uint32_t n = select_targets(w, e, found), count = 0;
    for (uint32_t i = 0; i < n; i++)
        if (can_be_hit(&w->process[found[i]], verb->hits))
            kept[count++] = (uint16_t)found[i];
    entry_remember(w, state, kept, count);
    if (count > 0)
        entry_bind(w, e, kept[0]);
    for (uint32_t i = 0; i < count; i++) {
        state->orders += e->verb == MUSTER_DO_PHASE;
        state->acted |= verb->hits != MUSTER_HITS_ANY; /* first: a refusal takes it back */
        state->found[i] = (uint16_t)verb->act(w, kept[i], e);
    }
    return count > 0;
}

static const struct muster_selector *find_unmatched(struct muster_world *w,
                                                    const struct muster_selection *s,
                                                    enum muster_hits hits)
{
    for (uint32_t i = 0; i < s->count; i++) {
        const struct muster_selector *one = &s->at[i].selector;
        bool matches =
            s->at[i].is_endpoint || (one->kind == MUSTER_SELECT_FOLLOWERS && w->process_count == 1);
        for (uint32_t p = 0; p < w->process_count && !matches; p++)
            matches = select_matches(w, one, p) && can_be_hit(&w->process[p], hits);
        if (!matches)
            return one;
    }
    return NULL;
}

const struct muster_selector *entry_unmatched(struct muster_world *w, const struct muster_entry *e)
{
    const struct muster_timeline_verb *verb = muster_verbs[e->verb];
    const struct muster_selector *one =
        find_unmatched(w, &e->who, verb->begin ? MUSTER_HITS_ANY : verb->hits);
    for (uint32_t i = 0; !one && e->verb == MUSTER_DO_PARTITION && i < e->partition.sides; i++)
        one = find_unmatched(w, &e->partition.side[i], MUSTER_HITS_ANY);
    for (uint32_t i = 0; !one && e->verb == MUSTER_DO_LINK && e->ends && i < 2; i++)
        one = find_unmatched(w, &e->ends[i], MUSTER_HITS_ANY);
    if (!one && e->verb == MUSTER_DO_STORE)
        one = find_unmatched(w, &e->store.stay, MUSTER_HITS_ANY);
    if (!one && (e->verb == MUSTER_DO_REQUEST || e->verb == MUSTER_DO_TELL))
        one = find_unmatched(w, &e->order.member, MUSTER_HITS_ANY);
    if (!one && e->verb == MUSTER_DO_SWITCHOVER)
        one = find_unmatched(w, &e->switchover.to, MUSTER_HITS_ANY);
    return one;
}

bool fault_begin(struct muster_world *w, uint32_t entry)
{
    const struct muster_entry *e = &w->scenario->timeline[entry];
    const struct muster_timeline_verb *verb = muster_verbs[e->verb];
    if (!e->optional && entry_unmatched(w, e))
        return false;
    entry_count_to(w, entry); /* `whenever`: it may have begun before */
    bool found = (verb->begin ? verb->begin : act_on_processes)(w, e, &w->entry[entry]);
    entry_count_from(w, entry);
    return found;
}

void fault_end(struct muster_world *w, uint32_t entry)
{
    const struct muster_entry *e = &w->scenario->timeline[entry];
    const struct muster_timeline_verb *verb = muster_verbs[e->verb];
    struct entry_state *state = &w->entry[entry];
    entry_count_to(w, entry);
    if (verb->end)
        verb->end(w, e, state);
    for (uint32_t i = 0; verb->undo && i < state->count; i++)
        verb->undo(w, state->found[i], e);
}
