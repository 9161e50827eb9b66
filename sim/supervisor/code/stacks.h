/* SPDX-License-Identifier: Apache-2.0 */
/* Call stacks of stopped threads, innermost frame first: "wal.WAL.cut (wal.go:612) < main.main
 * (main.go:9)". The strings last as long as this process. Taking one does not change the run. */
#ifndef MUSTER_SIM_SUPERVISOR_CODE_STACKS_H
#define MUSTER_SIM_SUPERVISOR_CODE_STACKS_H

struct sv_thread;

enum sv_frames {
    USER_FRAMES,  /* the user's code and its dependencies */
    CRASH_FRAMES, /* also code without a name, as "BINARY+0xADDRESS" */
    ALL_FRAMES,   /* the user's, and the language's runtime */
};

/* Null if no such frame has a name. */
const char *sv_stack_of(const struct sv_thread *t, enum sv_frames which);
/* The thread ends its process with this wait status. Returns the user frames at the fatal signal;
 * for a crash without any, those of the runtime. If the thread is in the handler of a crash, that
 * crash counts, also for an exit. Null for any other exit. */
const char *sv_stack_at_exit(const struct sv_thread *t, int status);
/* Where a thread is, for a message: "in FUNCTION (FILE:LINE)", or an address. Scratch memory. */
const char *sv_code_location(const struct sv_thread *t);
/* The user frames of a thread of the node that is stalled or waits for its disk, or null. */
const char *muster_supervisor_busy_stack(int node);

#endif
