/* SPDX-License-Identifier: Apache-2.0 */
/* Notices a workload command or final check that exits with 0 although it gets only HTTP errors, as
 * `curl` does without -f, or is always refused, or has an error in its script. Replies under TLS or
 * HTTP/2 cannot be read. `allow` can waive all of this as `error_replies`. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_REPLIES_H
#define MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_REPLIES_H

#include "sim/hosts/native/native_run.h"

/* Takes any event. */
void native_replies_see(struct native_run *run, const struct muster_supervisor_event *e);
/* Any command has exited with 0. Returns why it has failed all the same, as a clause in the run's
 * memory, or null. */
const char *native_replies_judge(const struct native_node *n, const struct native_command *c);

#endif
