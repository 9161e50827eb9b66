/* SPDX-License-Identifier: Apache-2.0 */
/* Properties that a script declares: always("name", function(e, nodes) … end), and likewise
 * eventually(), recovers_when() and sometimes(). */
#ifndef MUSTER_SIM_SCRIPT_SCRIPT_PROPERTIES_H
#define MUSTER_SIM_SCRIPT_SCRIPT_PROPERTIES_H

#include "config/yaml/memory.h"
#include "sim/process.h"

/* The properties with these names; both lists end with null. kinds: "always" and so on. */
const struct muster_property *const *script_properties(const char *const *names,
                                                       const char *const *kinds,
                                                       struct muster_memory *memory);

#endif
