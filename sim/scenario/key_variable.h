/* SPDX-License-Identifier: Apache-2.0 */
/* Decides what $KEY means in the `write` and `read` of a workload that states no model: the key of
 * the model `kv`, or a variable that the scenario sets itself. */
#ifndef MUSTER_SIM_SCENARIO_KEY_VARIABLE_H
#define MUSTER_SIM_SCENARIO_KEY_VARIABLE_H

#include "config/document.h"

/* Whether both use $KEY, neither assigns it, and `read` does not look up $ID. Each is a shell
 * command, a request or null. The caller checks the `env` of the nodes that run them. */
bool muster_commands_use_keys(const struct muster_doc *write, const struct muster_doc *read);

#endif
