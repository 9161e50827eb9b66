/* SPDX-License-Identifier: Apache-2.0 */
/* Judges recovery under load: after the faults, requests must succeed about as often as without
 * them. A request is one run of a workload command, or of `workload.write`.
 *
 * The run itself ends its load as written, because later requests would repair what its final
 * checks look for. Only if its last requests raise a doubt is it repeated with a load that goes on,
 * and compared with the same load without faults: first briefly, and if a gap shows, for the whole
 * wait for recovery. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_NATIVE_SUSTAINED_LOAD_H
#define MUSTER_SIM_HOSTS_NATIVE_NATIVE_SUSTAINED_LOAD_H

#include "sim/history/workload.h"
#include "sim/hosts/native/native_run.h"

/* A source of requests is the index of a workload command, or this. */
#define LOAD_WRITES MUSTER_WORKLOAD_COMMANDS_MAX

/* Sets run->load if the scenario has a source. The other functions need that. */
void native_load_open(struct native_run *run);
void native_load_tick(struct native_run *run);
/* Whether a request may start now. If not, ask again at the next tick. */
bool native_load_admits(const struct native_run *run, uint32_t source);
void native_load_started(struct native_run *run, uint32_t source);
/* problem: null if the request has succeeded; it is copied. */
void native_load_ended(struct native_run *run, uint32_t source, muster_time started,
                       const char *problem);
/* Violate `recovery` for a large gap, and note a small one. The supervisor must be closed. */
void native_load_judge(struct native_run *run);

#endif
