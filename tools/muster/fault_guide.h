/* SPDX-License-Identifier: Apache-2.0 */
/* What each name under `fuzz: {often, without}` means. `muster list --faults`,
 * `muster explain` and the manual's table all print this. */
#ifndef MUSTER_TOOLS_FAULT_GUIDE_H
#define MUSTER_TOOLS_FAULT_GUIDE_H

struct muster_fault_guide {
    const char *group, *name;
    /* Whether the fuzzer adds it by default: "yes", "opt-in", "with" and what it needs, "no" if
     * only a timeline can have it, or "-" if it does not apply. */
    const char *for_programs, *for_musterd;
    const char *entry; /* the keys of a timeline entry, without `at` */
    const char *meaning;
};

/* Static, and sorted by group. It ends with a null name. */
extern const struct muster_fault_guide muster_fault_guide[];

#endif
