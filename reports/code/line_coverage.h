/* SPDX-License-Identifier: Apache-2.0 */
/* Coverage of the user's program, in lcov's format. Hits under the test name "after_fault" were
 * made after a fault, and all others without one. Counts are kept only as 0 or 1. */
#ifndef MUSTER_REPORTS_CODE_LINE_COVERAGE_H
#define MUSTER_REPORTS_CODE_LINE_COVERAGE_H

#include "config/yaml/memory.h"

#include <stdio.h>

/* The greater one wins a merge. */
enum muster_line_reach { MUSTER_LINE_NEVER, MUSTER_LINE_AFTER_FAULT, MUSTER_LINE_WITHOUT_FAULT };

struct muster_covered_item {
    const char *function; /* that begins in this line; null: the item is the line itself */
    uint32_t line;
    enum muster_line_reach reach;
};

struct muster_covered_file {
    const char *path;
    struct muster_covered_item *items; /* once merged: functions by name, then lines in order */
    size_t count, capacity;
};

/* Empty when zeroed. */
struct muster_line_coverage {
    struct muster_memory memory;
    struct muster_covered_file *files; /* by path, as they were read */
    size_t count, capacity;
};

/* Merge lcov text into *c. Returns 0, or the number of the first line that is not valid. */
size_t muster_lcov_read(struct muster_line_coverage *c, FILE *in);
void muster_lcov_write(const struct muster_line_coverage *c, FILE *out);
void muster_line_coverage_free(struct muster_line_coverage *c);

#endif
