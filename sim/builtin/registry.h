/* SPDX-License-Identifier: Apache-2.0 */
/* The shipped properties, for muster_registry_builtin. */
#ifndef MUSTER_SIM_BUILTIN_REGISTRY_H
#define MUSTER_SIM_BUILTIN_REGISTRY_H

#include "sim/process.h"

extern const struct muster_property *const muster_builtin_properties[]; /* ends with null */

bool muster_property_is_builtin(const struct muster_property *p);
/* Whether a property was written for musterd, and not for any system. */
bool muster_property_is_of_musterd(const struct muster_property *p);

#endif
