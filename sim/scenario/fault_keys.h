/* SPDX-License-Identifier: Apache-2.0 */
/* Which keys of a timeline entry each fault supports on each host. The loader's warnings, the
 * reference page and tests/cli/test_fault_keys.py all use this table. */
#ifndef MUSTER_SIM_SCENARIO_FAULT_KEYS_H
#define MUSTER_SIM_SCENARIO_FAULT_KEYS_H

#include "sim/scenario.h"

/* Lists are separated by spaces. Keys that say when an entry fires apply to every fault. */
struct muster_fault_keys {
    const char *verb;
    const char *values; /* of `store` and `disk`; empty for other verbs */
    const char *keys;
    /* Exceptions for Lua models and unmodified programs; "all": the fault itself is unsupported. */
    const char *not_lua, *not_command;
};

/* Ends with a null verb. */
extern const struct muster_fault_keys muster_fault_keys[];

/* Warn about each key of a loaded entry that has no effect. node: the entry's mapping. */
void muster_fault_keys_check(const struct muster_scenario *s, const struct muster_entry *e,
                             const struct muster_doc *node, struct muster_diagnostics *d);

#endif
