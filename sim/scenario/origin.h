/* SPDX-License-Identifier: Apache-2.0 */
/* Links a generated scenario, such as a finding, to the scenario that it came from.
 *
 * A finding has a copy of the system under test, and the key `origin`: the other file, a hash of
 * the system there, and the keys in which the search changed it. Once the hash differs, a finding
 * of programs takes all other keys from the origin, and one of a model gets a note. */
#ifndef MUSTER_SIM_SCENARIO_ORIGIN_H
#define MUSTER_SIM_SCENARIO_ORIGIN_H

#include "config/document.h"
#include "config/yaml/memory.h"
#include "core/base/field.h"

extern const struct muster_field muster_origin_fields[];

/* The text of a generated scenario as it is to be stored in `file`: with its origin, with relative
 * paths (relocate.h), and without secrets (secret_values.h). Load it with sources that are not
 * sealed. file: null keeps paths absolute. from: the sources of the scenario that it came from,
 * that file first; may be null. The result lives in *m. */
const char *muster_stored_scenario(const char *text, const char *file,
                                   const struct muster_sources *from, struct muster_memory *m);

#endif
