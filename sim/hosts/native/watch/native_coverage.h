/* SPDX-License-Identifier: Apache-2.0 */
/* Coverage of the programs in all runs of a command. Without a request, these do nothing. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_COVERAGE_H
#define MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_COVERAGE_H

#include "sim/hosts/native/native_run.h"

bool native_coverage_is_on(void);
void native_coverage_open(void); /* a run begins */
void native_coverage_fired(const struct muster_entry *e);
/* Load a hook into a Python or Node that has just been executed. Other programs see no change. */
void native_coverage_executed(struct native_node *n, const struct muster_supervisor_event *e);

/* As in sim/hosts.h. It needs no request. */
void native_watch_lines(uint32_t node, struct muster_line_watch *watch);

#endif
