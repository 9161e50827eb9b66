/* SPDX-License-Identifier: Apache-2.0 */
/* The properties that judge a world, as the world keeps them. */
#ifndef MUSTER_SIM_WORLD_OBSERVE_JUDGES_H
#define MUSTER_SIM_WORLD_OBSERVE_JUDGES_H

#include "sim/world.h"

struct use {
    const struct muster_property *property;
    void *self;
    bool named;
    bool in_force;
    bool failed;
    uint64_t judged;
};

struct judges { /* a bit for each property */
    uint64_t bits[MUSTER_JUDGED_MAX / 64];
};

/* The parts of the world that need a kind of record, besides the properties. */
enum interest {
    INTEREST_TIMELINE = 1,
    INTEREST_EXPECT = 2,
    INTEREST_NUMBERS = 4,
    INTEREST_FACTS = 8, /* claims, and observed.h */
    INTEREST_WORKLOAD = 16,
};

#endif
