/* SPDX-License-Identifier: Apache-2.0 */
/* Child processes that run code under test, so that its crash does not end the caller. */
#ifndef MUSTER_SIM_OS_SUBPROCESS_H
#define MUSTER_SIM_OS_SUBPROCESS_H

#include <signal.h>
#include <sys/types.h>

/* A child that makes no record for so many seconds ends itself with this signal. */
#define MUSTER_WATCHDOG_SECONDS 10
#define MUSTER_WATCHDOG_SIGNAL  SIGXCPU

/* Like fork(), but buffered output is not printed twice. quiet: the child has no standard error and
 * dumps no core, for a run whose crash is reported elsewhere. */
pid_t muster_subprocess_fork(bool quiet);
/* Like pipe(), but both ends close on exec. The caller owns them. False, with errno, on failure. */
bool muster_subprocess_pipe(int ends[2]);
/* Fork a child that ends with its parent and leaves Ctrl-C to it. Each of them gets its end of a
 * connection in *ret_socket, and closes it. -1, with errno and without a socket, if that fails. */
pid_t muster_subprocess_fork_worker(int *ret_socket);

/* Transfer exactly `size` bytes, blocking. False if the other side has gone. */
bool muster_subprocess_send(int socket, const void *data, size_t size);
bool muster_subprocess_receive(int socket, void *data, size_t size);

/* Wait for the end of a child. Returns its status as waitpid() does; 0 if pid is -1. */
int muster_subprocess_wait(pid_t pid);
/* Describe such a status: "signal 6 (Aborted)". */
void muster_subprocess_death(int status, char *text, size_t size);
/* Whether it is a death by SIGSYS while this process runs under a seccomp filter. */
bool muster_subprocess_hit_filter(int status);
#define MUSTER_FILTER_KILLED_WORKER                                                                \
    "a worker died of SIGSYS: the host's seccomp filter forbids a system call that it makes"

/* Zeroed memory that is shared with children forked later. Null when memory is short. */
void *muster_subprocess_share(size_t size);
/* Unmap shared memory; at may be null. */
void muster_subprocess_unshare(void *at, size_t size);

#endif
