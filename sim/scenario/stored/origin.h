/* SPDX-License-Identifier: Apache-2.0 */
/* Links a copy of a scenario to its original: a corpus input, a finding of a shard, or one of
 * 0.5.0. Other findings include their scenario (short_finding.h).
 *
 * A copy has the system under test, and the key `origin`: the other file, a hash of the system
 * there, and the keys in which the search changed it. Once the hash differs, it takes all other
 * keys from the origin. A model without `finding.file` only gets a note. */
#ifndef MUSTER_SIM_SCENARIO_STORED_ORIGIN_H
#define MUSTER_SIM_SCENARIO_STORED_ORIGIN_H

#include "config/document.h"
#include "config/yaml/memory.h"
#include "core/base/field.h"

extern const struct muster_field muster_origin_fields[];

struct muster_scenario;

/* A mapping in *m of the parameters that have another value in `root` than in `origin`, which may
 * be null. Null if there are none. */
const struct muster_doc *muster_changed_parameters(const struct muster_doc *root,
                                                   const struct muster_doc *origin,
                                                   struct muster_memory *m);

/* The real path of the file that the user wrote: that of s or, if s is a finding, of its scenario.
 * Null if there is none. *ret_root is its resolved document with the parameters of s, but none of
 * its other options. *ret_variables is one that still has its own variables. All live in *m; the
 * marks are invalid. */
const char *muster_origin_of(const struct muster_scenario *s, const struct muster_doc **ret_root,
                             const struct muster_doc **ret_variables, struct muster_memory *m);

/* The text of a generated scenario as it is to be stored in `file`: with its origin, with relative
 * paths (relocate.h), and without secrets (secret_values.h). Load it with sources that are not
 * sealed. file: null keeps paths absolute. from: the scenario that it came from; may be null.
 * The result lives in *m. */
const char *muster_stored_scenario(const char *text, const char *file,
                                   const struct muster_scenario *from, struct muster_memory *m);

#endif
