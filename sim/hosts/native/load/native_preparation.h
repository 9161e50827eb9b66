/* SPDX-License-Identifier: Apache-2.0 */
/* Prepares the system of a scenario with `prepare`, in the stages of
 * sim/world/timeline/preparation.h: runs its steps until they succeed, waits for requests to work
 * and for the nodes to settle, and writes the disks back.
 *
 * It never delays a fault. One that comes before the end hits the first start: the steps then wait
 * for the system to return, and it violates `recovery` if they never succeed. Without a fault,
 * that is an error in the test (MUSTER_UNPREPARED).
 *
 * Every function does nothing in a run without `prepare`. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_LOAD_NATIVE_PREPARATION_H
#define MUSTER_SIM_HOSTS_NATIVE_LOAD_NATIVE_PREPARATION_H

#include "sim/hosts/native/native_run.h"

struct recovery_status;

void native_preparation_open(struct native_run *run); /* once the nodes are added */
void native_preparation_tick(struct native_run *run);
/* Take any event of the supervisor into account. */
void native_preparation_see(struct native_run *run, const struct muster_supervisor_event *e);
/* A timeline entry is about to act. */
void native_preparation_note_entry(struct native_run *run, const struct muster_entry *e);
/* A command of the timeline that must succeed is a step if a fault has hit the first start, because
 * its time no longer says that the system is up. Returns whether *e has become one. */
bool native_preparation_adopts(struct native_run *run, uint32_t node, const struct muster_entry *e);

/* The number of the step that native_exec was given as this entry, from 1; 0: it is none. */
uint32_t native_step_number(const struct native_run *run, const struct muster_entry *e);
/* The attempt of that step has ended. problem: null if it has succeeded; it is copied. */
void native_step_ended(struct native_run *run, const char *problem);

/* Report steps that have yet to succeed as a reason to wait. */
void native_preparation_check_recovery(const struct native_run *run,
                                       struct recovery_status *status);
/* The run has ended: leave a clue if a fault has hit the first start. */
void native_preparation_finish(struct native_run *run);
/* Fill in the facts about a step that has never succeeded. */
void native_preparation_report(struct native_run *run);

#endif
