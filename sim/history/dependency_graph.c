/* SPDX-License-Identifier: Apache-2.0 */
/* See dependency_graph.h. The search has two states for each node, so that it can tell whether an
 * rw edge has led there. Tarjan's algorithm finds the strongly connected components, and a
 * breadth-first search from each state finds the shortest cycle in them. */
#include "sim/history/dependency_graph.h"

#define NONE UINT32_MAX

struct state {
    uint32_t order, lowest, component; /* all from 1; 0: not yet */
    uint32_t parent, distance;
    uint32_t visitor;              /* 1 + the start of the last search that came here */
    const struct graph_edge *edge; /* Tarjan: the next one; later: the one from `parent` */
};

struct search {
    const struct dependency_graph *g;
    struct cycle_rule rule;
    struct state *state;
    uint32_t *list, length; /* Tarjan's stack; later the queue */
    uint32_t *junctions;    /* that have yet to be expanded */
    uint32_t numbered;
    uint64_t followed;
};

void dependency_graph_add(struct dependency_graph *g, uint32_t from, uint32_t to,
                          enum muster_relation relation, const void *reason)
{
    assert(from < g->nodes && to < g->nodes);
    if (from == to)
        return;
    struct graph_edge *e = muster_memory_take(g->memory, sizeof *e);
    *e = (struct graph_edge){g->edges[from], to, relation, reason};
    g->edges[from] = e;
}

/* The state that an edge leads to, or NONE if the rule forbids it. */
static uint32_t follow(const struct search *s, uint32_t from, const struct graph_edge *e)
{
    const bool marks = s->rule.separates_rw && e->relation == MUSTER_READ_WRITE;
    if (!(s->rule.relations >> e->relation & 1) || (marks && from % 2 == 1))
        return NONE;
    return 2 * e->to + (marks && e->to < s->g->transactions);
}

static uint32_t enter(struct search *s, uint32_t at, uint32_t parent)
{
    s->numbered++;
    s->state[at] = (struct state){
        .order = s->numbered, .lowest = s->numbered, .parent = parent, .edge = s->g->edges[at / 2]};
    s->list[s->length++] = at;
    return at;
}

static void find_components(struct search *s, uint32_t root)
{
    for (uint32_t at = enter(s, root, NONE); at != NONE;) {
        struct state *x = &s->state[at];
        if (!x->edge) {
            while (x->lowest == x->order && !x->component)
                s->state[s->list[--s->length]].component = x->order;
            at = x->parent;
            continue;
        }
        const uint32_t to = follow(s, at, x->edge);
        if (to != NONE && !s->state[to].order) {
            at = enter(s, to, at); /* the edge is examined again on return */
            continue;
        }
        if (to != NONE && !s->state[to].component && s->state[to].lowest < x->lowest)
            x->lowest = s->state[to].lowest;
        x->edge = x->edge->next;
    }
}

/* Queue the successors of a state. True if `start` is among them. Cycles through the states before
 * `start` have been tried already. */
static bool expand(struct search *s, uint32_t from, uint32_t start)
{
    s->junctions[0] = from;
    for (uint32_t pending = 1; pending > 0;) {
        const uint32_t at = s->junctions[--pending];
        for (const struct graph_edge *e = s->g->edges[at / 2]; e; e = e->next, s->followed++) {
            const uint32_t to = follow(s, at, e);
            if (to == NONE || to < start || s->state[to].visitor == start + 1 ||
                s->state[to].component != s->state[start].component)
                continue;
            s->state[to].visitor = start + 1;
            s->state[to].parent = from;
            s->state[to].edge = e;
            s->state[to].distance = s->state[from].distance + 1;
            if (to == start)
                return true;
            if (e->to < s->g->transactions)
                s->list[s->length++] = to;
            else
                s->junctions[pending++] = to;
        }
    }
    return false;
}

static void shorten(struct search *s, uint32_t start, struct graph_cycle *best)
{
    bool is_closed = false;
    s->state[start].distance = 0;
    s->list[0] = start;
    s->length = 1;
    for (uint32_t i = 0; !is_closed; i++) {
        if (i == s->length || s->state[s->list[i]].distance + 1 == best->length)
            return;
        is_closed = expand(s, s->list[i], start);
    }
    best->length = s->state[start].distance;
    assert(best->length >= 2);
    if (!best->edge)
        best->edge = muster_memory_take(s->g->memory, best->length * sizeof(void *));
    for (uint32_t i = best->length, at = start; i > 0; at = s->state[at].parent)
        best->edge[--i] = s->state[at].edge;
}

struct graph_cycle dependency_graph_find_cycle(const struct dependency_graph *g,
                                               struct cycle_rule rule, uint64_t budget)
{
    struct muster_memory memory = {0};
    struct graph_cycle best = {0};
    const size_t states = 2 * (size_t)g->nodes;
    struct search s = {.g = g, .rule = rule};
    s.state = muster_memory_take(&memory, states * sizeof *s.state);
    s.list = muster_memory_take(&memory, states * sizeof *s.list);
    s.junctions = muster_memory_take(&memory, states * sizeof *s.junctions);
    for (uint32_t i = 0; i < 2 * g->transactions && best.length != 2; i++) {
        if (best.length > 0 && s.followed >= budget)
            break;
        if (!s.state[i].order) {
            s.length = 0;
            find_components(&s, i);
        }
        shorten(&s, i, &best);
    }
    muster_memory_free(&memory);
    return best;
}
