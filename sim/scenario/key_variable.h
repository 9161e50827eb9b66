/* SPDX-License-Identifier: Apache-2.0 */
/* Decides what $KEY means in the `write` and `read` of a workload that states no model: the key of
 * the model `kv`, or a variable that the scenario sets itself. */
#ifndef MUSTER_SIM_SCENARIO_KEY_VARIABLE_H
#define MUSTER_SIM_SCENARIO_KEY_VARIABLE_H

#include "config/document.h"

struct muster_key_meaning {
    bool is_key; /* the model is `kv` */
    /* A place that suggests the other meaning; null if there is no doubt. */
    const struct muster_doc *doubt;
};

/* write, read: shell commands or requests. cluster: that section. client_groups: the names of the
 * groups that run the commands, ending with null. Each may be null. */
struct muster_key_meaning muster_key_meaning_of(const struct muster_doc *write,
                                                const struct muster_doc *read,
                                                const struct muster_doc *cluster,
                                                const char *const *client_groups);

#endif
