/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the keys by which a new scenario gets the cluster and the config of one of the user's. */
#ifndef MUSTER_TOOLS_FUZZ_RULE_SCENARIO_H
#define MUSTER_TOOLS_FUZZ_RULE_SCENARIO_H

#include "config/yaml/memory.h"
#include "sim/scenario.h"

/* The keys as YAML in *m, with paths for a scenario in `file`. They include the config's files, and
 * repeat what s itself sets. includes_all: they include s instead, with its timeline and checks,
 * which is the only way to share the rules that are written in it. */
const char *muster_rule_scenario_head(const struct muster_scenario *s, bool includes_all,
                                      const char *file, struct muster_memory *m);

#endif
