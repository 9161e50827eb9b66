/* SPDX-License-Identifier: Apache-2.0 */
/* Names and describes a cycle of transactions, in the terms of Adya's thesis (1999). */
#ifndef MUSTER_SIM_HISTORY_ANOMALY_H
#define MUSTER_SIM_HISTORY_ANOMALY_H

#include "sim/history/dependency_graph.h"

/* How the message of a violation begins if durability is at fault, not isolation. */
#define MUSTER_LOST_WRITE "lost write"

extern const char *const muster_relation_names[MUSTER_RELATIONS];

/* Append a name such as "G-single" or "G1c-realtime". Returns its class, such as "G1c". */
const char *anomaly_name(struct graph_cycle cycle, struct muster_text *t);
/* Append a clause such as "T3 missed T5's append of 51 to key 4". */
void muster_dependency_describe(const struct muster_dependency *d, struct muster_text *t);

#endif
