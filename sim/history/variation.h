/* SPDX-License-Identifier: Apache-2.0 */
/* `workload.vary`: the seed chooses a run's mix of operations, their rate, and the nodes that get
 * most of them. All follow the current seed, so inputs that share a start still differ.
 * variation.h and recorder_inside.h are one mechanism. */
#ifndef MUSTER_SIM_HISTORY_VARIATION_H
#define MUSTER_SIM_HISTORY_VARIATION_H

#include "sim/history/recorder_inside.h"

/* A number below `count` that depends only on the seed and the name. Without `vary`, 0. */
uint32_t variation_choose(const struct muster_world *w, const char *name, uint32_t count);
/* The relative frequency of a function of a built-in model. */
uint64_t variation_weight(const struct muster_world *w, enum muster_function f);
/* A pause that was drawn from `every`, scaled to the current rate. */
muster_dur variation_pause(const struct muster_world *w, muster_dur pause);
/* Whether a client, whose pause is over, takes another one instead of its next operation. */
bool variation_skips(struct muster_world *w, uint32_t client);

/* The node that faults hit hardest now, or else the last one that this has returned. Without any,
 * MUSTER_ANY. */
uint32_t variation_victim(struct muster_world *w);

#endif
