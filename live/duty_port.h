/* SPDX-License-Identifier: Apache-2.0 */
/* The port for PROGRAM effects: runs `while_leading` and `on_change` (live/os/guarded.h).
 *
 * A command is an argument vector; no shell is involved. Its environment is the member's, plus
 *   MUSTER_ROLE     leader or follower
 *   MUSTER_EPOCH    of the leadership; of a loss the one that has ended; 0 at the member's start
 *   MUSTER_CHANGE, MUSTER_MODE, MUSTER_PHASE  only for `on_change`, as in core/port.h
 *   MUSTER_LEADER   the leader's name; empty if none is known
 *   MUSTER_NODE MUSTER_CLUSTER
 * Standard input is /dev/null. Standard output and error are the member's standard error, for its
 * standard output is the log. When the time of `on_change` is over, it and its descendants get
 * TERM, and KILL a second later; if it exits in time, they are left alone.
 *
 * Messages for the log:
 *   program_runs    info     the process id
 *   program_error   error    no process could be created, or the guard has died
 */
#ifndef MUSTER_LIVE_DUTY_PORT_H
#define MUSTER_LIVE_DUTY_PORT_H

#include "live/os/ports.h"

/* True if the guard and every program can be executed. Else `text` says which cannot. */
bool muster_live_duty_can_run(const struct muster_live_duty_config *duty, char *text, size_t size);

struct muster_live_duty;

/* Copies *config but not its strings, which must outlive the port. Never null. */
struct muster_live_duty *muster_live_duty_new(uv_loop_t *loop,
                                              const struct muster_live_duty_config *config,
                                              const struct muster_live_sink *sink);
/* Use another config from the next start on. The old strings are not used any more. */
void muster_live_duty_configure(struct muster_live_duty *d,
                                const struct muster_live_duty_config *config);
/* Carry out a PROGRAM effect. */
void muster_live_duty_begin(struct muster_live_duty *d, const struct muster_effect *e);
/* Report nothing more. The guard stops a running program by itself; `on_change` is left to end. The
 * loop calls `closed` when the port has been freed. */
void muster_live_duty_close(struct muster_live_duty *d, void (*closed)(void *cookie), void *cookie);

#endif
