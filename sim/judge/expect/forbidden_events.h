/* SPDX-License-Identifier: Apache-2.0 */
/* The key `never`: events that are a failure under any faults, unlike `count: 0` under `expect`. */
#ifndef MUSTER_SIM_JUDGE_EXPECT_FORBIDDEN_EVENTS_H
#define MUSTER_SIM_JUDGE_EXPECT_FORBIDDEN_EVENTS_H

#include "sim/world.h"

extern const struct muster_property muster_no_forbidden_event;

/* Whether `never` lists this kind of record. */
bool muster_event_is_forbidden(const struct muster_scenario *s, uint16_t kind);

#endif
