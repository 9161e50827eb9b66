/* SPDX-License-Identifier: Apache-2.0 */
/* Counts what the programs of a run do regularly: lead, make calls, print lines and stack traces.
 * The judge compares that between runs. Nothing here affects the run. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_CENSUS_H
#define MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_CENSUS_H

#include "sim/hosts/command/output/stack_trace.h"
#include "sim/hosts/native/native_run.h"
#include "sim/judge/programs/census.h"

void native_census_open(struct native_run *run);
/* Take any event, after the node has reacted to it. */
void native_census_see(struct native_run *run, const struct muster_supervisor_event *e);
void native_census_read(struct native_node *n, const char *line); /* of its own program */
/* Bring run->census up to date. The supervisor must be open. */
void native_census_take(const struct native_run *run);

#endif
