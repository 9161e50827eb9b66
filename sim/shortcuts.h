/* SPDX-License-Identifier: Apache-2.0 */
/* The ways in which a run may save time. The order of a run says which it may take, and its result
 * which it has taken. A failure that rests on one is reported only after a run without any. */
#ifndef MUSTER_SIM_SHORTCUTS_H
#define MUSTER_SIM_SHORTCUTS_H

#include "trace/reasons.h"

/* Bits. */
enum muster_shortcut {
    MUSTER_SHORT_WAITS = 1,      /* it gives up early in the wait for recovery */
    MUSTER_PRESUMED_SPINS = 2,   /* a long computation is a spin if its group has spun before */
    MUSTER_NO_ITEM_CONTROL = 4,  /* lost items get no control run */
    MUSTER_NO_SIGNS = 8,         /* signs of lasting damage are not followed up */
    MUSTER_NO_OTHER_RUNS = 16,   /* no question at all is answered */
    /* With one of these, a run fails on less evidence than usual. */
    MUSTER_GIVES_UP_EARLY = MUSTER_SHORT_WAITS | MUSTER_PRESUMED_SPINS,
};

/* Those of a run that only shows whether this failure occurs again. */
static inline uint8_t muster_shortcuts_to_repeat(const struct muster_evidence *failure)
{
    return failure->reason == MUSTER_REASON_LASTING_DAMAGE ? 0 : MUSTER_NO_SIGNS;
}

#endif
