/* SPDX-License-Identifier: Apache-2.0 */
/* The properties that judge a world, as the world keeps them. */
#ifndef MUSTER_SIM_WORLD_JUDGES_H
#define MUSTER_SIM_WORLD_JUDGES_H

#include "sim/world.h"

struct use {
    const struct muster_property *property;
    void *self;
    /* From the property, because each record needs them: its rows (`on`), and where its state of
     * a process is. Without a state for each process, that is the shared one. */
    const struct muster_on *on;
    uint8_t *first_state;
    size_t per_process;
    bool named;
    bool in_force;
    bool failed;
    uint64_t judged;
};

struct judges { /* a bit for each property */
    uint64_t bits[MUSTER_JUDGED_MAX / 64];
};

#endif
