/* SPDX-License-Identifier: Apache-2.0 */
/* The part of the loader that reads `finally` and `recovery`. Errors go to the loader. */
#ifndef MUSTER_SIM_SCENARIO_LOAD_LOAD_FINALLY_H
#define MUSTER_SIM_SCENARIO_LOAD_LOAD_FINALLY_H

#include "sim/scenario/load/scenario_inside.h"

extern const struct muster_field muster_finally_fields[];

/* Call this after the cluster is loaded, and before the properties. */
void load_finally(struct loader *l, const struct muster_doc *root);
/* load_tolerance.c: after the timeline, and before load_finally. */
void load_tolerance(struct loader *l, const struct muster_doc *root);
/* The list that a `run` key holds, or names in `cluster.commands`. Null after an error. */
const struct muster_doc *load_command_words(struct loader *l, const struct muster_doc *run);
/* Set *who to the nodes of an `on` key, or to the first node if that is null. subject: what runs on
 * them, for an error. */
void load_fixed_nodes(struct loader *l, const struct muster_doc *on, const char *subject,
                      struct muster_selection *who);

#endif
