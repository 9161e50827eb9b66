/* SPDX-License-Identifier: Apache-2.0 */
/* Property: with `acts.after_lease`, only a leader does jobs. It is one mechanism with
 * command_process.c, which lists the properties of programs. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_COMMAND_LATE_JOBS_H
#define MUSTER_SIM_HOSTS_COMMAND_COMMAND_LATE_JOBS_H

#include "sim/hosts/command/command_process.h"

extern const struct muster_property muster_service_jobs_within_lease;

/* Check the key in every config, and let it imply the property. */
void service_late_jobs_load(struct muster_scenario *s, struct muster_memory *memory,
                            struct muster_diagnostics *d);

#endif
