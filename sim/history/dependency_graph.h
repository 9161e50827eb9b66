/* SPDX-License-Identifier: Apache-2.0 */
/* Adya's graph of dependencies between transactions, and the search for its cycles.
 *
 * Nodes from `transactions` on are junctions. They keep the graph linear in size where many
 * transactions precede many others: a path through junctions counts as one edge, whose relation is
 * that of all its parts. */
#ifndef MUSTER_SIM_HISTORY_DEPENDENCY_GRAPH_H
#define MUSTER_SIM_HISTORY_DEPENDENCY_GRAPH_H

#include "sim/history/operations.h"

struct graph_edge {
    const struct graph_edge *next; /* from the same node */
    uint32_t to;
    enum muster_relation relation;
    const void *reason; /* the caller's */
};

struct dependency_graph {
    struct muster_memory *memory;
    uint32_t transactions, nodes;
    const struct graph_edge **edges; /* by node; the caller allocates it */
};

struct cycle_rule {
    uint32_t relations; /* a bit for each that the cycle may use */
    bool separates_rw;  /* it may not have two rw edges in a row */
};

/* Each edge leads to a transaction, from that of the previous one. It lives in g->memory. */
struct graph_cycle {
    const struct graph_edge **edge;
    uint32_t length; /* 0: there is none */
};

/* Ignores an edge from a node to itself. */
void dependency_graph_add(struct dependency_graph *g, uint32_t from, uint32_t to,
                          enum muster_relation relation, const void *reason);
/* Whether there is a cycle is decided in linear time. The result is a shortest one, unless the
 * search for a shorter one has followed `budget` edges. */
struct graph_cycle dependency_graph_find_cycle(const struct dependency_graph *g,
                                               struct cycle_rule rule, uint64_t budget);

#endif
