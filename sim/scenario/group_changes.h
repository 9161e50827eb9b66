/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which groups get the keys of `--with` and `fuzz.config`.
 *
 * A change is a mapping. Its `groups.NAME` goes to that group, and its other keys go to
 * `cluster.config`. If no node runs that config, the keys of a program go to every group instead.
 * A cluster may be null or invalid. Results live in *m. */
#ifndef MUSTER_SIM_SCENARIO_GROUP_CHANGES_H
#define MUSTER_SIM_SCENARIO_GROUP_CHANGES_H

#include "config/yaml/document_edit.h"

struct muster_scenario;

struct muster_routed_change {
    const struct muster_doc *config; /* its keys for `cluster.config`; may be empty */
    const struct muster_doc *groups; /* its keys by group name; null: none */
};

bool muster_cluster_has_only_groups(const struct muster_doc *cluster);
/* The mapping that defines a group of a loaded scenario; null if it has no `config`. */
const struct muster_doc *muster_group_keys(const struct muster_scenario *s, uint32_t group);
/* The keys of a group that exists. If all nodes are in groups, its `env` and `files` are merged
 * over those of `cluster.config`. */
const struct muster_doc *muster_group_with_shared(const struct muster_doc *cluster,
                                                  const char *name, struct muster_memory *m,
                                                  struct muster_diagnostics *d);

/* An unknown group is an error in *d, and is left out. */
struct muster_routed_change muster_change_route(const struct muster_doc *cluster,
                                                const struct muster_doc *change,
                                                struct muster_memory *m,
                                                struct muster_diagnostics *d);

/* The cluster with routed `groups` merged over its own, whose order stays. */
const struct muster_doc *muster_change_groups(const struct muster_doc *cluster,
                                              const struct muster_doc *groups,
                                              struct muster_memory *m,
                                              struct muster_diagnostics *d);

#endif
