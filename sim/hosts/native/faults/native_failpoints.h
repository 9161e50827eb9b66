/* SPDX-License-Identifier: Apache-2.0 */
/* The `function`, `line` and `stack` keys of triggers and expectations, in programs' code. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_FAULTS_NATIVE_FAILPOINTS_H
#define MUSTER_SIM_HOSTS_NATIVE_FAULTS_NATIVE_FAILPOINTS_H

#include "sim/hosts/native/native_run.h"

/* List the scenario's places. Call it again when the timeline has been replaced. */
void native_failpoints_open(struct native_run *run);
/* Before each step. A place has events only while something waits for it, so runs that differ in
 * later entries can share their start. */
void native_failpoints_update(struct native_run *run);
void native_failpoint_entered(struct native_run *run, const struct muster_supervisor_event *e);
/* The run is over: fail it if no program has had one of the places, or give that as the reason
 * why an expectation has failed. */
void native_failpoints_finish(struct native_run *run);
/* Whether any filter has a `function` or a `line`; and whether any has those or a `stack`. */
bool native_has_failpoints(const struct muster_scenario *s);
bool native_names_code(const struct muster_scenario *s);

#endif
