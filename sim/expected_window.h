/* SPDX-License-Identifier: Apache-2.0 */
/* The window of an expectation whose `after` is an event. It lies within the expectation's `from`
 * and `at`, which then span the run. */
#ifndef MUSTER_SIM_EXPECTED_WINDOW_H
#define MUSTER_SIM_EXPECTED_WINDOW_H

#include "sim/scenario.h"

struct muster_window {
    uint16_t event;
    bool has_who;
    struct muster_selector who;
    const struct muster_event_filter *filter; /* null: none */
    uint32_t nth;                             /* the matching event that starts it; 0: not stated */
    muster_dur from, at; /* counted from that event; MUSTER_NEVER: the end of the run */
};

#endif
