/* SPDX-License-Identifier: Apache-2.0 */
/* Guards: small processes that clear up after a process which may be killed at any time. Each is in
 * a session of its own, so that a signal to muster's process group does not reach it. */
#ifndef MUSTER_REAL_GUARD_H
#define MUSTER_REAL_GUARD_H

#include <limits.h>
#include <sys/types.h>

/* A temporary folder for all runs of a command. A guard process removes it when this process and
 * all its forks have ended, however they end. */
struct muster_real_folder {
    char path[PATH_MAX];
    pid_t guard;
    int lifeline; /* the guard waits until all copies of this descriptor are closed */
};

/* Create the folder in $TMPDIR; returns 0, or -errno. Closing returns once it is gone. */
int guard_open_folder(struct muster_real_folder *f);
void guard_close_folder(struct muster_real_folder *f);

/* Call `work` in a process below a guard. When that process or the caller has ended, the guard
 * kills all that was started, grandchildren too, and removes `folder`. Returns after that, with the
 * wait status of the work; -errno if no process could be created. */
int guard_run(void (*work)(void *cookie), void *cookie, const char *folder);

/* Remove a folder with all that is in it. Follows no links. */
void remove_folder(const char *path);
/* Remove what libfaketime keeps in shared memory for a process that was killed. */
void remove_faketime_files(pid_t pid);

#endif
