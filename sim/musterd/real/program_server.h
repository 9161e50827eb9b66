/* SPDX-License-Identifier: Apache-2.0 */
/* The programs of `while_leading` and `on_change` for real daemons, which run them under the real
 * guard. Each is a stub (target_client.c) that reports its start and any SIGTERM, and is told when
 * to exit. They behave as in sim/world/machines/programs.h. */
#ifndef MUSTER_SIM_MUSTERD_REAL_PROGRAM_SERVER_H
#define MUSTER_SIM_MUSTERD_REAL_PROGRAM_SERVER_H

#include "sim/hosts/real/real_run.h"

struct stubs;

/* May give up the run. */
struct stubs *stubs_open(struct real_run *run);
/* Record the signals and deaths so far. Call this before recording what may follow from them. */
void stubs_observe(struct stubs *x);
/* End the programs whose time is over. Returns when the next one's is. */
muster_time stubs_tend(struct stubs *x);

#endif
