/* SPDX-License-Identifier: Apache-2.0 */
/* Notices a command that succeeds although it gets only HTTP errors, as `curl` does without -f,
 * or is always refused, or has an error in its script. It may expect that, so these are notes.
 * Replies under TLS or HTTP/2 cannot be read. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_NATIVE_REPLIES_H
#define MUSTER_SIM_HOSTS_NATIVE_NATIVE_REPLIES_H

#include "sim/hosts/native/native_run.h"

/* Takes any event. */
void native_replies_see(struct native_run *run, const struct muster_supervisor_event *e);
/* A workload command or final check has exited with 0. name: for the note; it is copied. */
void native_replies_note_success(struct native_run *run, const struct native_command *c,
                                 const char *name);
/* Declare the notes, at the end of the run. */
void native_replies_finish(struct native_run *run);

#endif
