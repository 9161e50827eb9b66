/* SPDX-License-Identifier: Apache-2.0 */
/* The section `fuzz: {config: …}`: keys of the process's config with ranges or lists of values. */
#ifndef MUSTER_SIM_SCENARIO_CONFIG_CHOICES_H
#define MUSTER_SIM_SCENARIO_CONFIG_CHOICES_H

#include "config/yaml/memory.h"
#include "sim/scenario.h"

#define MUSTER_FUZZ_CHOICES_MAX 32

struct loader;

/* Read the section (null: there is none) into the scenario's bounds. The process must accept the
 * ends of every range and every item of a list. */
void load_config_choices(struct loader *l, const struct muster_doc *root,
                         const struct muster_doc *config);

/* A cluster with the drawn keys. value: for each choice of the bounds, from its `low` to its
 * `high`. The result lives in *m. */
const struct muster_doc *muster_cluster_chosen(const struct muster_fuzz_bounds *b,
                                               const struct muster_doc *cluster,
                                               const uint64_t *value, struct muster_memory *m);

/* A shallow copy of a scenario, whose configs have the drawn keys. A config that the process
 * refuses stays as it was; running the input reports that. The result lives in *m. */
const struct muster_scenario *muster_scenario_chosen(const struct muster_scenario *s,
                                                     const uint64_t *value,
                                                     struct muster_memory *m);

/* Fill `value` with the first value of every choice in round 0, the second in round 1, and so on. A
 * range has two: its ends. False if there is no further round. */
bool muster_config_round(const struct muster_fuzz_bounds *b, uint64_t round, uint64_t *value);

#endif
