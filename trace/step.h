/* SPDX-License-Identifier: Apache-2.0 */
/* One step of a process as a datagram: an input, and the effects that it had. musterd sends these
 * to `muster run --real` (live/log/tap.h). The form is that of memory, so both must be one version
 * on one machine. */
#ifndef MUSTER_TRACE_STEP_H
#define MUSTER_TRACE_STEP_H

#include "core/port.h"

/* Names the descriptor to which musterd sends its steps. */
#define MUSTER_STEP_VARIABLE "MUSTERD_TAP_FD"
#define MUSTER_STEP_MAX      ((size_t)192 << 10) /* bytes */

/* Before its first step a daemon sends a datagram of one byte, and waits for one. So all daemons of
 * a run begin at its time 0, however long each has taken to start. */
#define MUSTER_STEP_READY_SIZE 1

struct muster_process_step {
    int32_t pid; /* of the daemon */
    struct muster_input input;
    uint32_t count;
    struct muster_effect effect[MUSTER_EFFECTS_MAX];
};

/* Write a step into `room`, which has MUSTER_STEP_MAX bytes. Returns its size. A step that does not
 * fit is cut off, and cannot be decoded. */
size_t muster_step_encode(uint8_t *room, int32_t pid, const struct muster_input *in,
                          const struct muster_effects *out);
/* The data of input and effects point into `bytes`. False if these are no step of this version. */
bool muster_step_decode(struct muster_bytes bytes, struct muster_process_step *step);

#endif
