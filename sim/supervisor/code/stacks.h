/* SPDX-License-Identifier: Apache-2.0 */
/* Call stacks of stopped threads, innermost frame first: "wal.WAL.cut (wal.go:612) < main.main
 * (main.go:9)". The strings last as long as this process. Taking one does not change the run. */
#ifndef MUSTER_SIM_SUPERVISOR_CODE_STACKS_H
#define MUSTER_SIM_SUPERVISOR_CODE_STACKS_H

struct sv_thread;

enum sv_frames {
    USER_FRAMES, /* the user's code and its dependencies */
    ALL_FRAMES,  /* also the language's runtime */
};

/* Null if no such frame has a name. */
const char *sv_stack_of(const struct sv_thread *t, enum sv_frames which);
/* The user frames at a fatal signal; for a crash without any, those of the runtime. */
const char *sv_stack_at_signal(const struct sv_thread *t, int number);
/* Where a thread is, for a message: "in FUNCTION (FILE:LINE)", or an address. Scratch memory. */
const char *sv_code_location(const struct sv_thread *t);
/* The user frames of a thread of the node that is stalled or waits for its disk, or null. */
const char *muster_supervisor_busy_stack(int node);

#endif
