/* SPDX-License-Identifier: Apache-2.0 */
/* Finds system calls that the host forbids, as by a seccomp filter. The supervisor would hand their
 * errors to a program, which would then be blamed for them. */
#ifndef MUSTER_SIM_SUPERVISOR_NEEDED_CALLS_H
#define MUSTER_SIM_SUPERVISOR_NEEDED_CALLS_H

#define DOCKER_REMEDY                                                                              \
    "in Docker, pass --security-opt seccomp=docker-seccomp.json (from `muster docs docker-seccomp`)"

/* Calls sv_fail if no run can work here. Under a filter, the first call forks a child. */
void sv_check_needed_calls(void);

struct sv_thread;
/* Calls sv_fail if a thread's wait status shows that the host's filter has killed it. */
void sv_check_death(struct sv_thread *t, int status);

/* After muster_supervisor_open: a message if the host forbids a call that only some runs need, so
 * that a run may pass, but its failure proves nothing. Else null. The text is static. */
const char *muster_supervisor_forbidden_call(void);

#endif
