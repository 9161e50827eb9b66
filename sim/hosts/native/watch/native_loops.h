/* SPDX-License-Identifier: Apache-2.0 */
/* Blames a program for a loop that outlasts the faults, and for a spin that ends the run. Either
 * violates `recovery`, unless a run without the faults has it, too. See sim/supervisor/loops.h. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_LOOPS_H
#define MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_LOOPS_H

#include "sim/hosts/native/native_run.h"

/* Call these just after the supervisor is opened, and before it is closed. */
void native_loops_open(void);
void native_loops_finish(struct native_run *run);
/* As in native_questions.c. */
void native_loops_judge(struct native_run *run);

#endif
