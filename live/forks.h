/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps an embedded member out of the children that its program forks.
 *
 * A child that kept the member's descriptors would keep its state directory locked and its API's
 * address taken, and would hide its death from its commands and its clients. So fork() closes them
 * in the child. Descriptors that hold nothing, such as timers, stay open there.
 *
 * In a process that has not called live_forks_watch, the rest does nothing. */
#ifndef MUSTER_LIVE_FORKS_H
#define MUSTER_LIVE_FORKS_H

#include <stdint.h>

/* Register the handlers for fork(), once. False if memory is short. */
bool live_forks_watch(void);

/* Identifies the calling process among its ancestors and descendants. Async-signal-safe. */
uint64_t live_process_id(void);

/* Make fork() wait, for a second at most, and let it go on. That keeps a child from getting a
 * descriptor before live_own knows it, or a library's lock in the locked state. */
void live_forks_hold(void);
void live_forks_allow(void);

/* Close this file, socket or pipe in forked children. fd may be -1. Returns fd, and keeps errno. */
int live_own(int fd);
/* Call this before closing a file that the application may open as well. Other descriptors need no
 * call, because a number is only closed while it refers to the same inode. */
void live_disown(int fd);

#endif
