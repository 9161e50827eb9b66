/* SPDX-License-Identifier: Apache-2.0 */
/* How far a run has got with the scenario's `prepare`. The host advances the stage
 * (sim/hosts/native/load/native_preparation.h), and the workload and the waits read it. */
#ifndef MUSTER_SIM_WORLD_TIMELINE_PREPARATION_H
#define MUSTER_SIM_WORLD_TIMELINE_PREPARATION_H

#include "sim/world.h"

/* What a run fails as if its preparation does not end. That is an error in the test. */
#define MUSTER_UNPREPARED "prepare"

enum preparation_stage {
    PREPARATION_OVER,     /* or the scenario has none */
    PREPARATION_STEPS,    /* no request is sent until they have succeeded */
    PREPARATION_REQUESTS, /* the workload runs until each kind of request has succeeded */
    PREPARATION_SETTLING, /* the workload pauses until the nodes do nothing new */
};

/* A part of the world. Zeroed: there is no preparation. */
struct preparation {
    enum preparation_stage stage;
    bool is_disturbed; /* a fault has come before its end */
    muster_time ended; /* 0: it has not */
};

struct preparation world_preparation(const struct muster_world *w); /* query.c */

/* Whether the workload must not start a request now. After a fault it does not pause, so that a
 * written timeline meets a load. */
static inline bool preparation_holds_load(const struct preparation *p)
{
    return p->stage == PREPARATION_STEPS || (p->stage == PREPARATION_SETTLING && !p->is_disturbed);
}

#endif
