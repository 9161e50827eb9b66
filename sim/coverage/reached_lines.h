/* SPDX-License-Identifier: Apache-2.0 */
/* The lines of compiled code that one run reaches, for the fuzzer. Unlike `--code-coverage`, they
 * do not depend on what other workers have seen. Results hold no pointers and are always valid, so
 * they can be shared with a worker that may crash.
 *
 * A line's `id` is that of its first place: see sim/supervisor/code/places.h. */
#ifndef MUSTER_SIM_COVERAGE_REACHED_LINES_H
#define MUSTER_SIM_COVERAGE_REACHED_LINES_H

#include "sim/scenario.h"

#define MUSTER_LINE_KEYS     (1u << 20) /* lines with the same key count as one */
#define MUSTER_LINES_PER_RUN 4096       /* later ones are not targets */

struct muster_line_set {
    struct muster_member_set nodes; /* that have reached any */
    uint64_t keys[MUSTER_LINE_KEYS / 64];
};

/* The first time that a run reaches a line. */
struct muster_reached_line {
    muster_time at;
    uint32_t key, node;
    char name[48]; /* FILE:LINE, without directories */
};

/* Empty when zeroed up to `at`. */
struct muster_reached_lines {
    struct muster_line_set set;
    uint32_t count;
    struct muster_reached_line at[MUSTER_LINES_PER_RUN]; /* by time */
};

/* The observer of one run. */
struct muster_line_watch {
    struct muster_reached_lines *result;
    const struct muster_line_set *usual; /* those of the baseline, which are ignored */
    muster_time until;                   /* later ones go only into the set */
};

bool muster_lines_wants(const struct muster_line_watch *x, uint64_t id);
/* A node has reached a wanted line. */
void muster_lines_add(struct muster_line_watch *x, uint64_t id, const char *path, uint32_t line,
                      uint32_t node, muster_time now);

#endif
