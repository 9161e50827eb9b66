/* SPDX-License-Identifier: Apache-2.0 */
/* Snapshots of a run, without privileges.
 *
 * The caller and its programs are frozen permanently. A branch is a fork of the caller, which so
 * has the state of the supervisor, and a fork of each program, which gets its threads, files and
 * locks back. Branches share the run's directory, so they run one after another. A branch can be
 * frozen in turn. */
#ifndef MUSTER_SIM_SUPERVISOR_SNAPSHOT_H
#define MUSTER_SIM_SUPERVISOR_SNAPSHOT_H

#include <stdint.h>

/* False in the middle of a turn, vfork or signal delivery, whose state only the kernel has. */
bool muster_supervisor_can_freeze(void);
/* Afterwards the caller may only branch and close. False: see muster_supervisor_error. */
bool muster_supervisor_freeze(void);
/* Call `run` in a new process, in which the run continues; it must close the supervisor. Returns
 * when that process has ended, and whether it did so normally. If not, the caller may only close.
 * Adds to *cpu the CPU time in ns that getrusage shows only after the caller has closed. */
bool muster_supervisor_branch(void (*run)(void *cookie), void *cookie, uint64_t *cpu);

#endif
