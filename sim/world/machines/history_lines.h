/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the lines of the history (core/recovery/history.h), and finds those that a TRIM removes. */
#ifndef MUSTER_SIM_WORLD_MACHINES_HISTORY_LINES_H
#define MUSTER_SIM_WORLD_MACHINES_HISTORY_LINES_H

#include "core/types.h"

struct muster_history_line {
    uint64_t intent;
    muster_time ended;          /* on the lease clock of the member that wrote it */
    struct muster_bytes result; /* part of the line */
};

/* Parse a line. False if it is torn or not a line of the history; *ret_line is then undefined. */
bool muster_history_line_read(struct muster_bytes line, struct muster_history_line *ret_line);

/* The number of bytes to remove at the beginning of the file, so that at most `most` valid lines
 * remain, and none that is as old as the newest line that ended before `before`. */
size_t muster_history_excess(struct muster_bytes file, uint64_t most, muster_time before);

#endif
