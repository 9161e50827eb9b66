/* SPDX-License-Identifier: Apache-2.0 */
/* Judges a workload command or final check that exits with 0 although it gets only HTTP errors, as
 * `curl` does without -f, or is always refused, or has an error in its script. Replies under TLS or
 * HTTP/2 cannot be read. `expects_errors` waives all of this for one command. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_REPLIES_H
#define MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_REPLIES_H

#include "sim/hosts/native/native_run.h"

/* Takes any event. */
void native_replies_see(struct native_run *run, const struct muster_supervisor_event *e);
/* Any command has exited with 0. Returns why it has failed all the same, as a clause in the run's
 * memory, or null. */
const char *native_replies_judge(struct native_run *run, const struct native_command *c);
/* Declare what holds for all successes of a command, at the end of the run. */
void native_replies_finish(struct native_run *run);
/* Whether an item of the scenario, which may be null, has `expects_errors: true`. */
bool native_expects_errors(const struct muster_doc *item);
/* The scenario's item for a workload command, by its index. */
const struct muster_doc *native_workload_item(const struct native_run *run, uint32_t command);

/* native_load.c: fail the command if a source of requests mostly fails without faults. Call it at
 * the end of the run. */
void native_load_finish(struct native_run *run);

#endif
