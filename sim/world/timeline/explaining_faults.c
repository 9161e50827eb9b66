/* SPDX-License-Identifier: Apache-2.0 */
/* See explaining_faults.h. */
#include "sim/world/timeline/explaining_faults.h"

#include "sim/crash_modes.h"
#include "sim/shared_machines.h"
#include "sim/verb.h"
#include "sim/world/machines/network.h"
#include "sim/world/timeline/faults_end.h"
#include "sim/world/world_inside.h"

/* By machine, which is named by its first node. */
struct calls {
    struct muster_member_set callees;
    bool is_known;   /* it has called a node or Redis */
    bool uses_store; /* the simulated Redis */
};

size_t explaining_faults_size(const struct muster_world *w)
{
    return w->scenario->members * sizeof(struct calls);
}

void explaining_faults_see(void *state, const struct muster_world *w, const struct muster_record *r)
{
    const struct muster_scenario *s = w->scenario;
    const bool is_call = (r->kind == MUSTER_EVENT_NET_OPENED && !r->net_opened.accepted) ||
                         (r->kind == MUSTER_EVENT_NET_SENT && r->connection == 0);
    if (!is_call || r->process >= s->members ||
        (r->net_sent.peer >= s->members && r->connection == 0)) /* the simulated name server */
        return;
    struct calls *calls = (struct calls *)state + muster_machine_of(s, r->process);
    calls->is_known = true;
    calls->uses_store |= r->net_sent.peer >= s->members;
    if (r->net_sent.peer < s->members)
        muster_member_set_add(&calls->callees, muster_machine_of(s, (uint32_t)r->net_sent.peer));
}

/* The machine itself, and all that it calls, directly or through others. */
static struct muster_member_set find_dependencies(const struct calls *calls,
                                                  const struct muster_scenario *s, uint32_t node)
{
    struct muster_member_set found = {{0}};
    const uint32_t machine = muster_machine_of(s, node);
    for (uint32_t p = 0; p < s->members; p++)
        if (p == machine || !calls[machine].is_known)
            muster_member_set_add(&found, p);
    for (uint32_t before = 0; before < muster_member_set_count(found);) {
        before = muster_member_set_count(found);
        for (uint32_t p = 0; p < s->members; p++)
            if (muster_member_set_has(found, p))
                found = muster_member_set_union(found, calls[p].callees);
    }
    return found;
}

/* The other machines that call one of these. A client that hangs can hold up the rest, as with a
 * row that it has locked. */
static struct muster_member_set find_rivals(const struct calls *calls,
                                            const struct muster_scenario *s,
                                            struct muster_member_set machines)
{
    struct muster_member_set found = {{0}};
    for (uint32_t p = 0; p < s->members; p++)
        for (uint32_t q = 0; q < s->members && !muster_member_set_has(machines, p); q++)
            if (muster_member_set_has(machines, q) && muster_member_set_has(calls[p].callees, q))
                muster_member_set_add(&found, p);
    return found;
}

struct reach {
    struct muster_member_set machines, rivals; /* the first includes the second */
    uint32_t bystander; /* the successor's machine, if the holder does not depend on it */
    uint32_t masters;   /* a bit for each that a fault has touched */
};

static bool has_endpoint(const struct muster_world *w, const struct reach *x, uint32_t endpoint)
{
    return endpoint < w->process_count &&
           muster_member_set_has(x->machines,
                                 muster_machine_of(w->scenario, w->process[endpoint].member));
}

/* 0 unless the endpoint is an instance of Redis. */
static uint32_t master_bit(const struct muster_world *w, uint32_t endpoint)
{
    const uint32_t instance = endpoint - endpoint_of_store(w, 0);
    return instance < w->store.count ? UINT32_C(1) << store_master_of(w, instance) : 0;
}

static bool touches_links(const struct muster_world *w, const struct entry_state *state,
                          struct reach *x)
{
    for (uint32_t i = 0; i < state->count; i++) {
        const uint32_t end = state->found[i], other = state->found[i ^ 1];
        if (has_endpoint(w, x, end) && has_endpoint(w, x, other))
            return true;
        if (has_endpoint(w, x, end) || master_bit(w, end))
            x->masters |= master_bit(w, other);
    }
    return false;
}

/* A successor that starts again must take the lease like any other node. A rival whose
 * connections are closed holds nothing up. */
static bool touches_nodes(const struct muster_world *w, const struct muster_entry *e,
                          const struct entry_state *state, const struct reach *x)
{
    const bool ends_program =
        e->verb == MUSTER_DO_CRASH || e->verb == MUSTER_DO_STOP || e->verb == MUSTER_DO_RESTART;
    const bool closes =
        ends_program && (e->verb != MUSTER_DO_CRASH || e->crash.disk == MUSTER_DISK_CACHED);
    for (uint32_t i = 0; i < state->count; i++)
        if (has_endpoint(w, x, state->found[i]) &&
            !(ends_program && state->found[i] == x->bystander) &&
            !(closes && muster_member_set_has(x->rivals, state->found[i])))
            return true;
    return false;
}

/* Adds to x->masters. Of an entry that has repeated, only the last targets are known. */
static bool touches(const struct muster_world *w, const struct muster_entry *e,
                    const struct entry_state *state, struct reach *x)
{
    if (e->verb == MUSTER_DO_NAME || e->verb == MUSTER_DO_HEAL)
        return false;
    if (e->verb == MUSTER_DO_STORE) {
        x->masters |= e->store.master == MUSTER_ANY ? UINT32_MAX : UINT32_C(1) << e->store.master;
        return false;
    }
    if (e->verb == MUSTER_DO_CLOCK && e->clock.which == MUSTER_CLOCK_STORE) {
        x->masters |= e->clock.master == 0 ? UINT32_MAX : UINT32_C(1) << (e->clock.master - 1);
        return false;
    }
    if (state->rounds > 1 || state->count == 0 || e->verb == MUSTER_DO_EXEC)
        return true;
    if (e->verb == MUSTER_DO_PARTITION || e->verb == MUSTER_DO_LINK)
        return touches_links(w, state, x);
    if (e->verb == MUSTER_DO_RESET && e->reset.endpoint.kind == MUSTER_AT_MEMBER &&
        e->reset.endpoint.index != MUSTER_ANY && !has_endpoint(w, x, e->reset.endpoint.index))
        return false;
    return touches_nodes(w, e, state, x);
}

/* What is changed without `for` may stay so. */
static bool was_in_effect(const struct muster_world *w, uint32_t entry, muster_time since)
{
    const struct muster_entry *e = &w->scenario->timeline[entry];
    const struct entry_state *state = &w->entry[entry];
    const bool can_end = muster_verbs[e->verb]->end || muster_verbs[e->verb]->undo;
    const bool is_open = e->lasts == 0 && can_end && !state->undone && world_is_disturbed(w);
    return state->has_matched && (state->active || is_open || state->changed_at >= since ||
                                  (e->verb == MUSTER_DO_CLOCK && e->lasts == 0));
}

bool explaining_faults_exist(const void *state, const struct muster_world *w, uint32_t holder,
                             uint32_t successor, muster_time since)
{
    const struct muster_scenario *s = w->scenario;
    const struct muster_member_set own = find_dependencies(state, s, holder);
    const struct muster_member_set both =
        muster_member_set_union(own, find_dependencies(state, s, successor));
    const struct muster_member_set rivals = find_rivals(state, s, both);
    struct reach x = {muster_member_set_union(both, rivals), rivals,
                      muster_member_set_has(own, muster_machine_of(s, successor)) ? MUSTER_ANY
                                                                                  : successor};
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (was_in_effect(w, i, since) && touches(w, &s->timeline[i], &w->entry[i], &x))
            return true;
    uint32_t all = 0;
    for (uint32_t p = 0; p < s->members; p++) {
        const struct calls *calls = (const struct calls *)state + p;
        const bool is_party = p == holder || p == successor;
        if (muster_member_set_has(both, p) && (calls->uses_store || (is_party && !calls->is_known)))
            all = (UINT32_C(1) << s->store.masters) - 1;
    }
    return 2 * (uint32_t)__builtin_popcount(x.masters & all) > s->store.masters;
}

muster_dur explaining_faults_round_trip(const struct muster_world *w)
{
    muster_dur longest = 0;
    for (uint32_t from = 0; from < w->endpoints; from++) {
        for (uint32_t to = 0; to < w->endpoints; to++) {
            const struct muster_link_config link = network_usual(w, from, to);
            if (link.loss_ppm > 0)
                return MUSTER_NEVER;
            longest = muster_time_max(longest, link.latency.max);
            longest = muster_time_max(longest, link.latency.tail_ppm ? link.latency.tail_max : 0);
        }
    }
    return 2 * longest;
}
