/* SPDX-License-Identifier: Apache-2.0 */
/* Gives each JVM the flags that suit virtual time, and the agent in java/ or a class archive. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_NATIVE_JAVA_H
#define MUSTER_SIM_HOSTS_NATIVE_NATIVE_JAVA_H

#include "sim/hosts/native/native_run.h"

/* Call this at MUSTER_SV_EXECUTED; it ignores other programs. covers: coverage is measured. */
void native_java_executed(struct native_node *n, const struct muster_supervisor_event *e,
                          bool covers);
/* Whether a run of this process, or of any that it has forked since its first call, has had a JVM.
 * Only then does a `stack` filter change how programs start. */
bool native_java_was_seen(void);

#endif
