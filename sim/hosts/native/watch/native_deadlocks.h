/* SPDX-License-Identifier: Apache-2.0 */
/* Looks for deadlocks in the Java and Go servers of a run. Tests have native_test_nodes.h. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_DEADLOCKS_H
#define MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_DEADLOCKS_H

#include "sim/hosts/native/native_run.h"

/* Add a deadlock to the failure of a run that has reached its end. One that is certain also fails a
 * run that would pass. No program may run afterwards. */
void native_deadlocks_finish(struct native_run *run);
/* Before a node's stop signal, and when that stop is over, which would hide a deadlock. */
void native_deadlocks_stopping(const struct native_node *n);
void native_deadlocks_stopped(struct native_node *n);

#endif
