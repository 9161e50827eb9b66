/* SPDX-License-Identifier: Apache-2.0 */
/* Loads a finding that includes its scenario, and says only what differs. The keys `include` and
 * `finding.file` together mark one. It differs from other includes in three ways:
 *
 * - It takes neither the keys that describe one run, nor those in `finding.without`.
 * - Keys keep the scenario's order, which decides the order of its nodes.
 * - If it has been moved, `finding.file` leads to the scenario.
 *
 * All results live in the memory that is passed. */
#ifndef MUSTER_SIM_SCENARIO_STORED_SHORT_FINDING_H
#define MUSTER_SIM_SCENARIO_STORED_SHORT_FINDING_H

#include "config/node/include.h"

/* The keys that describe one run; ends with null. */
extern const char *const muster_keys_of_a_run[];

/* For `takes_over` in struct muster_reading. */
bool muster_short_finding_read(struct muster_reading *r, const struct muster_doc **root);

/* The value of `include` if a document is such a finding, and not just includes one; else null. */
const struct muster_doc *muster_short_finding_link(const struct muster_doc *root);
/* The path of a finding's scenario, in `sources` or on disk; null if it is not found. link: the
 * scalar in `root` that names it. */
const char *muster_finding_locate(const struct muster_doc *root, const struct muster_doc *link,
                                  const struct muster_sources *sources, struct muster_memory *m);
/* The value of `finding.file` for a real path: from the top of its checkout, or else from the
 * working directory, or else only its name. It points into `path`. */
const char *muster_project_path(const char *path, struct muster_memory *m);

#endif
