/* SPDX-License-Identifier: Apache-2.0 */
/* What a world knows about one entry of its timeline. Private to sim/world and sim/verbs. */
#ifndef MUSTER_SIM_WORLD_TIMELINE_ENTRY_STATE_H
#define MUSTER_SIM_WORLD_TIMELINE_ENTRY_STATE_H

#include "core/types.h"

struct entry_state {
    bool triggered;     /* its event has occurred */
    uint64_t record;    /* number of the record that said that it fired last */
    muster_time changed_at; /* when it last fired or ended */
    bool fired, active; /* active: its `for` is running */
    bool has_matched;   /* it has fired, and found something to act on */
    uint32_t recent;    /* its events near a limit (run_limits.h) */
    bool acted;         /* it has changed something (entry_effects.c) … */
    bool counting;      /* … or has if the packets that it can touch are more than `before` */
    uint64_t before;
    uint32_t orders; /* of a `phase`: how many it has given that no member has refused */
    uint16_t *found; /* the affected processes, or pairs of endpoints; a buffer of the pool */
    uint32_t count;
    uint32_t rounds, matches; /* times that it has fired; events counted towards `nth` */
    uint64_t connection, offset; /* of the net.sent that has fired it last */
    uint64_t unfinished;         /* the connection of a partly written call that matches, or 0 */
    uint16_t caller_port;        /* of that connection */
    bool cut_short, skipped; /* enum muster_entry_deed */
    bool postponed, undone;  /* by a quiet period (faults_end.h) */
};

#endif
