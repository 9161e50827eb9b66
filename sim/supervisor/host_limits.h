/* SPDX-License-Identifier: Apache-2.0 */
/* Ends a run when the host, not the simulation, refuses a program a resource. The program would
 * otherwise be blamed for an error that no fault explains. */
#ifndef MUSTER_SIM_SUPERVISOR_HOST_LIMITS_H
#define MUSTER_SIM_SUPERVISOR_HOST_LIMITS_H

#include <stdint.h>

struct sv_thread;

/* muster_supervisor_error, if the host's lack of a resource or a permission has caused it; else
 * null. */
const char *muster_supervisor_host_error(void);

/* These may call sv_fail. Check a result of the real kernel, because faults also cause ENOSPC. */
void sv_check_host_space(const struct sv_thread *t, long number, const uint64_t arg[6],
                         long result);
/* Check the result that the program is about to get. */
void sv_check_host_limits(const struct sv_thread *t, long result);
/* Likewise, when the kernel sends SIGXCPU. */
void sv_check_host_cpu_limit(const struct sv_thread *t);

#endif
