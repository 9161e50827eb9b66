/* SPDX-License-Identifier: Apache-2.0 */
/* Checks expectations that list who is elected, in order. They are judged when their time ends, so
 * that a run with other leaders is measured to its end, too. */
#ifndef MUSTER_SIM_WORLD_EXPECTED_LEADERS_H
#define MUSTER_SIM_WORLD_EXPECTED_LEADERS_H

#include "sim/world.h"

/* i: the index of the expectation. */
void expect_leaders_on_record(struct muster_world *w, uint32_t i, const struct muster_record *r);
void expect_leaders_at_end(struct muster_world *w, uint32_t i);

#endif
