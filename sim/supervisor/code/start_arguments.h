/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and changes what a process starts with. Call these at its MUSTER_SV_EXECUTED. They do
 * nothing if it has died. */
#ifndef MUSTER_SIM_SUPERVISOR_CODE_START_ARGUMENTS_H
#define MUSTER_SIM_SUPERVISOR_CODE_START_ARGUMENTS_H

/* Put a value at the start of a variable, unless that contains it. */
void muster_supervisor_prepend_variable(int node, int pid, const char *name, const char *value,
                                        char separator);
/* Insert a first argument. /proc does not show it. */
void muster_supervisor_prepend_argument(int node, int pid, const char *argument);
/* Visit its arguments and its variables. `visit` must not call the supervisor. */
void muster_supervisor_visit_start(int node, int pid,
                                   void (*visit)(void *cookie, const char *text, bool is_argument),
                                   void *cookie);
/* A JVM's class archive is valid only if the jars have their real modification times. */
void muster_supervisor_show_jar_times(int node);

#endif
