/* SPDX-License-Identifier: Apache-2.0 */
/* The past of a process up to a position in a trace, beside its own state. The player updates it
 * record by record, and so need not search a long trace for it. Records are named by their numbers;
 * 0: there is none. */
#ifndef MUSTER_SIM_TRACE_PAST_H
#define MUSTER_SIM_TRACE_PAST_H

#include "trace/record.h"

#define MUSTER_PAST_OPEN_MAX 128

/* An effect whose end the process waits for. */
struct muster_open_effect {
    uint64_t record, message, tag;
    uint16_t ended_by; /* the kind of that input */
};

/* Before the first record when zeroed. Has no pointers. */
struct muster_process_past {
    uint64_t started_or_ended; /* the last record that began or ended an incarnation */
    bool paused;
    uint64_t durable[MUSTER_DISK_FILES]; /* for each file, the last record `durable` */
    uint32_t open_count;                 /* effects of this incarnation that have not ended … */
    uint64_t unlisted;                   /* … and further ones, for which `open` had no room */
    struct muster_open_effect open[MUSTER_PAST_OPEN_MAX]; /* the oldest first */
};

/* Add the next record of the process. */
void muster_process_past_add(struct muster_process_past *past, const struct muster_record *r);

/* True if the record's process is down after it. */
bool muster_record_ends_process(const struct muster_record *r);

#endif
