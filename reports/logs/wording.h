/* SPDX-License-Identifier: Apache-2.0 */
/* The wordings of the log lines of a fault-free run. A line with any other wording is unusual.
 *
 * The wording of a line is its first words, without node names, single letters and anything that
 * contains a digit, so that times, addresses and identifiers do not make lines differ. */
#ifndef MUSTER_REPORTS_LOGS_WORDING_H
#define MUSTER_REPORTS_LOGS_WORDING_H

#include "sim/hosts/command/command_process.h"
#include "sim/trace/trace.h"

/* The kind of a line of output, in a run of real programs. */
#define MUSTER_LOG_LINE (MUSTER_EVENT_NOTE + MUSTER_SERVICE_PRINTED)

#define MUSTER_WORDINGS_SLOTS (1 << 16)

/* A set of wordings; empty when zeroed. It has no pointers, so processes can share it. */
struct muster_wordings {
    uint32_t count;
    bool is_full; /* then no line counts as unusual */
    uint64_t slot[MUSTER_WORDINGS_SLOTS];
};

/* A hash of a line's wording; never 0. */
uint64_t muster_line_wording(struct muster_bytes line, const char *const *nodes, uint32_t count);
/* Returns whether the wording was new, and is in the set now. */
bool muster_wordings_add(struct muster_wordings *b, uint64_t wording);
/* Whether a record of the trace is a log line with a wording that `b` lacks. False if b is null. */
bool muster_line_is_unusual(const struct muster_wordings *b, const struct muster_trace *t,
                            const struct muster_record *r);

#endif
