/* SPDX-License-Identifier: Apache-2.0 */
/* Numbers the calls of one name that a node makes for one request, such as two COMMITs. Requests
 * cannot be seen, so a burst stands for one: it goes on while its calls follow each other much
 * sooner than its first call followed the previous burst. Steady calls are all number 1.
 *
 * A fault makes the program repeat or skip calls, so the rest of its burst has no numbers. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_WATCH_CALL_BURSTS_H
#define MUSTER_SIM_HOSTS_NATIVE_WATCH_CALL_BURSTS_H

#include "core/types.h"

/* Of one node. Empty when zeroed. */
struct call_bursts {
    struct call_burst {
        uint32_t key;
        uint8_t position;
        muster_time first, last;
        muster_dur gap_max;
    } at[32]; /* the most recent */
};

/* Returns the position of a call to a port, from 1 to MUSTER_CALL_POSITIONS, or 0 for none.
 * fault: when the latest one began or ended; 0 if there was none. */
uint8_t call_bursts_count(struct call_bursts *x, const char *name, uint16_t port, muster_time now,
                          muster_time fault);

#endif
