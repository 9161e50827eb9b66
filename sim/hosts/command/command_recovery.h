/* SPDX-License-Identifier: Apache-2.0 */
/* Two properties that suit any service in virtual time, for scenarios without an invariant. */
#ifndef MUSTER_SIM_COMMAND_COMMAND_RECOVERY_H
#define MUSTER_SIM_COMMAND_COMMAND_RECOVERY_H

#include "sim/hosts/command/command_process.h"

/* The last part of a run, in which each probe must pass once. */
#define SERVICE_FINAL_PROBES (5 * MUSTER_SECOND)

bool service_checks_recovery(const struct muster_scenario *s);

#endif
