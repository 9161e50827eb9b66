/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a program gets the variables that lead to the simulated Redis. Many programs
 * prefer them to their own default, and would be led away from the Redis that they should use. */
#ifndef MUSTER_SIM_SCENARIO_DECLARED_REDIS_H
#define MUSTER_SIM_SCENARIO_DECLARED_REDIS_H

#include "config/document.h"

/* Whether a node of a cluster is a Redis server, as its command, image, port or alias shows. The
 * cluster may be null or invalid. */
bool muster_cluster_declares_redis(const struct muster_doc *cluster);

/* keys: those of the program's group or config. name: a variable such as REDIS_URL. */
bool muster_program_gets_store_variable(const struct muster_doc *keys, const char *name,
                                        bool has_declared_redis);

#endif
