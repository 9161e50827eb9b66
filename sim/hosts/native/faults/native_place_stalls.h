/* SPDX-License-Identifier: Apache-2.0 */
/* Carries out the `stall` entries that have `place` or `places`. Their stalls may overlap. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_FAULTS_NATIVE_PLACE_STALLS_H
#define MUSTER_SIM_HOSTS_NATIVE_FAULTS_NATIVE_PLACE_STALLS_H

#include "sim/hosts/native/native_run.h"

/* Whether the timeline can stall a thread outside a system call. Programs then start differently:
 * the second function prepares their runtimes, once the rest of the environment is set. */
bool native_stalls_in_code(const struct muster_scenario *s);
void native_place_stalls_prepare(struct native_node *n, struct service_environment *e);

/* Such an entry has fired. */
void native_place_stalls_arm(struct native_node *n, const struct muster_entry *e);
/* If the stall that the supervisor has reported is at a place, set its delay and text in *r. */
void native_place_stalls_describe(struct native_node *n, struct muster_record *r);
/* At MUSTER_SV_EXECUTED: give a Python interpreter that hook if the scenario has failpoints. */
void native_python_executed(struct native_node *n, const struct muster_supervisor_event *e);

#endif
