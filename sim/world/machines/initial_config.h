/* SPDX-License-Identifier: Apache-2.0 */
/* The key `nodes` in one of musterd's `cluster.configs`: the members that start with it. */
#ifndef MUSTER_SIM_WORLD_MACHINES_INITIAL_CONFIG_H
#define MUSTER_SIM_WORLD_MACHINES_INITIAL_CONFIG_H

#include "config/yaml/memory.h"
#include "sim/scenario.h"

/* The index of the config that a member starts with. It needs s->root. */
uint32_t muster_initial_config(const struct muster_scenario *s, uint32_t member);
/* A named config as the process reads it, without `nodes`. The result may live in *m. */
const struct muster_doc *muster_config_overrides(const struct muster_scenario *s,
                                                 const struct muster_doc *named,
                                                 struct muster_memory *m);
/* Refuse unknown members, and those with two configs. It needs s->root. */
void muster_initial_configs_check(const struct muster_scenario *s, struct muster_diagnostics *d);

#endif
