/* SPDX-License-Identifier: Apache-2.0 */
/* What the lists of faults in a scenario need to know about the fuzzer's patterns, whose names they
 * accept. sim/fuzz/patterns.c has these functions. */
#ifndef MUSTER_SIM_PATTERN_NAMES_H
#define MUSTER_SIM_PATTERN_NAMES_H

#include "sim/fault_kinds.h"

#define MUSTER_PATTERNS_MAX 80

/* The name of each pattern in turn, from index 0, and then null. */
const char *muster_pattern_name(uint32_t index);
/* The kind of fault that the pattern with this name needs; none if it has no particular one. */
muster_fault_set muster_pattern_kind(const char *name);

#endif
