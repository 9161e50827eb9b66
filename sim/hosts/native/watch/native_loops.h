/* SPDX-License-Identifier: Apache-2.0 */
/* Notices programs that spin or loop after a fault. The supervisor must be open. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_LOOPS_H
#define MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_LOOPS_H

#include "sim/hosts/native/native_run.h"

void native_loops_open(void);
/* The run has stopped: add its spin and its endless loops to run->symptoms. */
void native_loops_report(struct native_run *run);
/* The same for a control run. *ret must be zeroed. */
void native_loops_observe(const struct native_run *run, struct control_loops *ret);

#endif
