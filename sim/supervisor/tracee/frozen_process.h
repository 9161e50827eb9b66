/* SPDX-License-Identifier: Apache-2.0 */
/* The processes of a snapshot, and what their copies lack after fork. frozen_process.c,
 * frozen_files.c and injected_call.c are one mechanism. Errors call sv_fail. */
#ifndef MUSTER_SIM_SUPERVISOR_TRACEE_FROZEN_PROCESS_H
#define MUSTER_SIM_SUPERVISOR_TRACEE_FROZEN_PROCESS_H

#include "sim/supervisor/tracee/tracee.h"

struct sv_frozen_process {
    struct sv_frozen_process *next;
    struct sv_process *process;
    pid_t agent, copy; /* the frozen thread that forks, and its latest child */
    struct frozen_thread *threads;
    struct frozen_descriptor *descriptors;
    struct frozen_lock *locks;
    struct frozen_mapping *mappings;
    const struct sv_saved_file *directory; /* the working directory; null: it is the host's */
};

/* ---- frozen_process.c ---- */

void sv_processes_freeze(void); /* after sv_files_save */
/* Fork each process. Only its tracer can, so the copies wait untraced for the branch. */
void sv_processes_fork(void);
/* In a branch: trace and complete the copies, and put them in place of the frozen processes. */
void sv_processes_thaw(void);
/* After a branch. Returns the CPU time of the copies in ns. */
uint64_t sv_processes_reap(void);

/* ---- frozen_files.c: descriptors, locks, mappings and the working directory ---- */

void sv_freeze_descriptors(struct sv_frozen_process *p);
/* After the descriptors of all processes. `t` is any thread of this one. */
void sv_freeze_mappings(struct sv_frozen_process *p, const struct sv_thread *t);
void sv_thaw_files(const struct sv_frozen_process *p);

/* ---- injected_call.c ---- */

/* Prepare a stopped thread to make a system call. Its registers and its current call are lost. */
void sv_aim(pid_t real_id, long number, const uint64_t arg[6]);
/* Also make the call. Works at any stop, and leaves the thread at a seccomp stop. */
long sv_inject(pid_t real_id, long number, const uint64_t arg[6]);
#define TRY_INJECT(id, name, ...) sv_inject(id, SYS_##name, (const uint64_t[6]){__VA_ARGS__})
#define INJECT(id, name, ...)     sv_require(TRY_INJECT(id, name, __VA_ARGS__), #name)
/* Copy an argument to sv.shared->buffer. Returns its address in programs. */
uint64_t sv_share(const void *data, size_t size);
int sv_await_stop(pid_t real_id); /* returns the wait status */
/* Duplicate our descriptor into the process, or one of its own into ours. Both inject calls, and
 * return the new number, or a negative errno if the receiver has none free. */
int sv_inject_descriptor(pid_t real_id, int fd);
int sv_extract_descriptor(pid_t real_id, int fd);
/* Inject a mapping of the process's descriptor `fd` in place of `m`. The pages that the process has
 * written to a private mapping keep their content. Returns false if the kernel refuses. */
bool sv_remap(pid_t real_id, const struct sv_mapping *m, int fd);

/* Save what injected calls destroy, in a thread that is to continue. It may be at any stop except
 * inside vfork, even in the middle of a handler. The result is scratch memory. */
const struct sv_borrowed *sv_borrow_thread(const struct sv_thread *t);
/* Put the thread back as it was. At least one call must have been injected. */
void sv_return_thread(struct sv_thread *t, const struct sv_borrowed *saved);

#endif
