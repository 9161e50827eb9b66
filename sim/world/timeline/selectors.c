/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the processes that an entry or an expectation names, at the moment when it is needed. */
#include "sim/world/timeline/fault_targets.h"
#include "sim/world/world_inside.h"

/* True if claim a is newer: it has the higher epoch or, for processes without epochs, came later.
 */
static bool is_newer(const struct claim *a, const struct claim *b)
{
    return a->epoch != b->epoch ? a->epoch > b->epoch : a->since > b->since;
}

uint32_t select_leader(const struct muster_world *w)
{
    uint32_t found = MUSTER_ANY;
    for (uint32_t p = 0; p < w->process_count; p++) {
        const struct process *x = &w->process[p];
        if (!x->running || !x->claim.leads)
            continue;
        if (found == MUSTER_ANY || is_newer(&x->claim, &w->process[found].claim))
            found = p;
    }
    return found;
}

static uint32_t side_size(const struct muster_world *w, uint32_t side)
{
    uint32_t n = 0;
    for (uint32_t p = 0; p < w->process_count; p++)
        n += w->side[p] == side;
    return n;
}

/* The smallest or largest side of the last partition that has nodes; MUSTER_ANY: none. Of equal
 * sides, that with Redis is larger. A single such side is compared with the remaining nodes. */
static uint32_t extreme_side(const struct muster_world *w, bool smallest)
{
    uint32_t best = MUSTER_ANY, best_weight = 0, candidates = 0;
    for (uint32_t i = 0; i < w->sides; i++) {
        const uint32_t size = side_size(w, i), weight = 2 * size + (i == w->store_group);
        if (size == 0)
            continue;
        if (candidates++ == 0 || (smallest ? weight < best_weight : weight > best_weight)) {
            best = i;
            best_weight = weight;
        }
    }
    if (candidates == 1 && smallest == (2 * side_size(w, best) > w->scenario->members))
        return MUSTER_ANY;
    return best;
}

bool select_matches(struct muster_world *w, const struct muster_selector *s, uint32_t p)
{
    switch (s->kind) {
    case MUSTER_SELECT_MEMBER:
        return p == s->index;
    case MUSTER_SELECT_LEADER:
        return p == select_leader(w);
    case MUSTER_SELECT_FOLLOWER:
    case MUSTER_SELECT_FOLLOWERS:
        return w->process[p].running && !w->process[p].claim.leads;
    case MUSTER_SELECT_ALL:
        return true;
    case MUSTER_SELECT_NAMED:
        return w->binding[s->index] == p;
    case MUSTER_SELECT_SUBJECT:
        return w->labels.subject == 1 + p;
    case MUSTER_SELECT_SERVICE:
        return w->outside && w->host->find_service &&
               p == w->host->find_service(w->outside, (enum muster_service_role)s->index);
    case MUSTER_SELECT_GROUP:
        return p - w->scenario->groups[s->index].first < w->scenario->groups[s->index].count;
    case MUSTER_SELECT_MINORITY:
        return w->sides > 0 && w->side[p] == extreme_side(w, true);
    case MUSTER_SELECT_MAJORITY:
        return w->sides > 0 && w->side[p] == extreme_side(w, false);
    case MUSTER_SELECT_ANY:
        return w->process[p].running;
    }
    return false;
}

bool select_matches_any(struct muster_world *w, const struct muster_selector *s)
{
    for (uint32_t p = 0; p < w->process_count; p++)
        if (select_matches(w, s, p))
            return true;
    return false;
}

bool select_matches_record(struct muster_world *w, const struct muster_selector *s,
                           const struct muster_record *r)
{
    if (r->process == MUSTER_NOBODY)
        return false;
    const struct process *x = &w->process[r->process];
    const bool claimed = x->claim.leads || w->claim_ended == r->number;
    switch (s->kind) {
    case MUSTER_SELECT_LEADER:
        return claimed;
    case MUSTER_SELECT_FOLLOWER:
    case MUSTER_SELECT_FOLLOWERS:
        if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_ELECTED)
            return x->claim.is_new;
        return !claimed && (x->running || r->kind == MUSTER_EVENT_CRASH);
    case MUSTER_SELECT_ANY:
        return true;
    default:
        return select_matches(w, s, r->process);
    }
}

static uint32_t add_matches(struct muster_world *w, const struct muster_selector *s,
                            uint32_t found[SELECTION_MAX], uint32_t n)
{
    uint32_t first = n;
    for (uint32_t p = 0; p < w->process_count; p++) {
        bool known = false;
        for (uint32_t i = 0; i < n; i++)
            known |= found[i] == p;
        if (!known && select_matches(w, s, p))
            found[n++] = p;
    }
    bool one = s->kind == MUSTER_SELECT_ANY || s->kind == MUSTER_SELECT_FOLLOWER;
    if (one && n > first + 1) {
        struct muster_random r = muster_random_named(w->seed, "any", w->numbers);
        found[first] = found[first + muster_random_below(&r, n - first)];
        n = first + 1;
    }
    return n;
}

uint32_t select_processes(struct muster_world *w, const struct muster_selection *s,
                          uint32_t found[SELECTION_MAX])
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < s->count; i++)
        if (!s->at[i].is_endpoint)
            n = add_matches(w, &s->at[i].selector, found, n);
    return n;
}

static uint32_t add_once(uint32_t found[SELECTION_MAX], uint32_t n, uint32_t p)
{
    for (uint32_t i = 0; i < n; i++)
        if (found[i] == p)
            return n;
    found[n] = p;
    return n + 1;
}

uint32_t select_machines(struct muster_world *w, const struct muster_selection *s,
                         uint32_t found[SELECTION_MAX])
{
    const uint32_t count = select_processes(w, s, found);
    uint32_t n = 0;
    if (!w->scenario->machine)
        return count;
    for (uint32_t i = 0; i < count; i++)
        n = add_once(found, n, muster_machine_of(w->scenario, found[i]));
    return n;
}

static bool is_power_failure(const struct muster_entry *e)
{
    return e->verb == MUSTER_DO_CRASH && e->crash.disk != MUSTER_DISK_CACHED;
}

static bool lacks_power(const struct muster_world *w, uint32_t p)
{
    const uint32_t by = layers_owner(w->process[p].layers, NODE_DOWN);
    return by > 0 && is_power_failure(&w->scenario->timeline[by - 1]);
}

static bool has_store(const struct muster_selection *s)
{
    for (uint32_t i = 0; i < s->count; i++)
        if (s->at[i].is_endpoint && s->at[i].endpoint.kind == MUSTER_AT_STORE)
            return true;
    return false;
}

uint32_t select_cut_off(struct muster_world *w, const struct muster_entry *e,
                        uint32_t found[SELECTION_MAX])
{
    uint32_t best = 0, best_weight = UINT32_MAX;
    for (uint32_t i = 0; i < e->partition.sides; i++) {
        const uint32_t size = select_processes(w, &e->partition.side[i], found);
        const uint32_t weight = 2 * size + has_store(&e->partition.side[i]);
        if (size > 0 && weight < best_weight) {
            best = i;
            best_weight = weight;
        }
    }
    return select_processes(w, &e->partition.side[best], found);
}

uint32_t select_targets(struct muster_world *w, const struct muster_entry *e,
                        uint32_t found[SELECTION_MAX])
{
    const struct muster_scenario *s = w->scenario;
    if (e->verb == MUSTER_DO_NAME && e->who.count == 0) /* a partition in a control run */
        return select_cut_off(w, e, found);
    const bool is_of_node = e->verb == MUSTER_DO_CRASH || e->verb == MUSTER_DO_RESTART ||
                            e->verb == MUSTER_DO_STOP || e->verb == MUSTER_DO_PAUSE ||
                            e->verb == MUSTER_DO_RESUME || e->verb == MUSTER_DO_EXEC ||
                            e->verb == MUSTER_DO_NAME;
    const uint32_t named = (is_of_node ? select_processes : select_machines)(w, &e->who, found);
    uint32_t n = named;
    for (uint32_t i = 0; s->machine && i < named; i++)
        for (uint32_t p = 0; p < s->members; p++)
            if (muster_machine_of(s, p) == muster_machine_of(s, found[i]) &&
                (is_power_failure(e) || (e->verb == MUSTER_DO_RESTART && lacks_power(w, p))))
                n = add_once(found, n, p);
    return n;
}

static uint32_t add_endpoint(const struct muster_world *w, const struct muster_endpoint_ref *e,
                             uint16_t *found, uint32_t n)
{
    switch (e->kind) {
    case MUSTER_AT_MEMBER:
        found[n++] = (uint16_t)muster_machine_of(w->scenario, e->index);
        break;
    case MUSTER_AT_STORE:
        for (uint32_t i = 0; i < w->store.count; i++)
            if (e->index == MUSTER_ANY || e->index == i)
                found[n++] = (uint16_t)endpoint_of_store(w, i);
        break;
    case MUSTER_AT_TARGET:
        for (uint32_t i = 0; i < w->target_count; i++)
            if (e->index == MUSTER_ANY || e->index == i)
                found[n++] = (uint16_t)endpoint_of_target(w, i);
        break;
    case MUSTER_AT_HEALTH:
        for (uint32_t i = 0; i < w->scenario->members; i++)
            if (e->index == MUSTER_ANY || e->index == i)
                found[n++] = (uint16_t)endpoint_of_health(w, i);
        break;
    }
    return n;
}

uint32_t select_endpoints(struct muster_world *w, const struct muster_selection *s,
                          uint16_t found[SIDE_MAX])
{
    uint32_t process[SELECTION_MAX];
    uint32_t n = select_machines(w, s, process);
    assert(n + w->endpoints <= SIDE_MAX);
    for (uint32_t i = 0; i < n; i++)
        found[i] = (uint16_t)process[i];
    for (uint32_t i = 0; i < s->count; i++)
        if (s->at[i].is_endpoint && n + w->endpoints <= SIDE_MAX)
            n = add_endpoint(w, &s->at[i].endpoint, found, n);
    return n;
}
