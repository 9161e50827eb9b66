/* SPDX-License-Identifier: Apache-2.0 */
/* Control of real threads through ptrace: running them, their memory and their system calls. */
#ifndef MUSTER_SIM_SUPERVISOR_TRACEE_TRACEE_H
#define MUSTER_SIM_SUPERVISOR_TRACEE_TRACEE_H

#include "sim/supervisor/supervisor_state.h"

#include <assert.h>

/* ---- tracee.c ---- */

#define CALL_STOP          (SIGTRAP | 0x80)
#define STOP_EVENT(status) ((status) >> 16)
#define AFTER_GATE         (IN_PROGRAM(sv.shared->gate) + SYSCALL_BYTES)
enum sv_stop { AT_CALL, SPINNING, DIED, AT_BREAKPOINT };
enum sv_stop sv_run(struct sv_thread *t);
/* Resume with this ptrace request. Returns the wait status of the next stop. */
int sv_resume(struct sv_thread *t, int request);
/* Likewise with a signal or 0, and without skipping the stop of an interrupt. */
int sv_resume_once(struct sv_thread *t, int request, long signal);
/* Run to the end of the system call that the thread is in. */
long sv_finish_call(struct sv_thread *t);
void sv_answer(struct sv_thread *t, long result);
/* Have the kernel execute a call in a thread that is stopped in one. It must not block. */
long sv_kernel(struct sv_thread *t, long number, const uint64_t arg[6]);
#define KERNEL(t, name, ...) sv_kernel(t, SYS_##name, (const uint64_t[6]){__VA_ARGS__})
#define FORWARD(t)           sv_kernel(t, (t)->call.number, (t)->arg)
static inline uint64_t sv_call_address(const struct sv_thread *t)
{
    return PC_OF(t->regs) - SYSCALL_BYTES;
}
/* Wait until a thread that was killed or is exiting has gone. */
void sv_reap(pid_t real_id);
/* Returns how many bytes were readable. */
size_t sv_try_peek(const struct sv_thread *t, uint64_t from, void *to, size_t size);
/* A bad address makes the current handler return -EFAULT. sv_poke skips address 0, returns 0. */
void sv_peek(const struct sv_thread *t, uint64_t from, void *to, size_t size);
long sv_poke(const struct sv_thread *t, uint64_t to, const void *from, size_t size);
#define PEEK(t, from, variable) sv_peek(t, from, &(variable), sizeof(variable))
#define POKE(t, to, ...)        sv_poke(t, to, &(__VA_ARGS__), sizeof(__VA_ARGS__))
/* Write to a private mapping, even a read-only one. */
void sv_write_code(const struct sv_thread *t, uint64_t to, const void *code, size_t size);

/* ---- real_proc.c: results are scratch memory ---- */

struct sv_mapping {
    struct sv_mapping *next;
    uint64_t start, end, offset;
    int access; /* PROT_* */
    bool is_shared;
    const char *name; /* a real path, a name such as "[stack]", or "" */
};
struct sv_mapping *sv_mappings(const struct sv_thread *t); /* ordered by address */
/* Whether a list has an executable mapping of the file with this real path. */
bool sv_maps_code(const struct sv_mapping *list, const char *real);
/* The path of an entry in the thread's real /proc directory. */
char *sv_real_proc(const struct sv_thread *t, const char *name);
/* A value of the real /proc/ID/status, or "". */
const char *sv_real_status(pid_t real_id, const char *key);

/* ---- detach.c, and ../debugger.c ---- */

/* Returns false, and does nothing, for a process before its first execve or inside vfork. */
bool sv_detach(struct sv_process *p);
/* Call this before a signal that ends the process unless it is caught. It may call sv_fail. */
void sv_before_fatal_signal(const struct sv_thread *t, int number);

/* ---- code/stacks.c ---- */

/* The stopped thread is about to get this signal, which may be 0. If it is one such as SIGSEGV or
 * SIGABRT, remember where the thread is, unless it is still in the handler of an earlier one. */
void sv_note_crash_signal(struct sv_thread *t, int number);

/* ---- memory_layout.c ---- */

struct prctl_mm_map;
/* The address space that a fixed layout takes from each process; 0 if none is possible here. */
uint64_t sv_layout_reserved_bytes(void);
/* Move a new image to fixed addresses, and map the stubs. Returns scratch memory, or null if the
 * image had to stay where it is. `program`: if the image is only a loader, the real path of what
 * will be mapped beside it; else null. */
const struct prctl_mm_map *sv_layout_fix(struct sv_thread *t, const char *program);
/* Give that result and the final auxiliary vector to the kernel, for brk, /proc and debuggers. */
void sv_layout_publish(struct sv_thread *t, const struct prctl_mm_map *layout);
/* Whether a range is mapped only to keep the kernel from choosing it. */
bool sv_layout_is_reserved(const struct sv_thread *t, uint64_t start, uint64_t size);

/* ---- tracee_start.c ---- */

#define TRACE_OPTIONS                                                                              \
    (PTRACE_O_EXITKILL | PTRACE_O_TRACESECCOMP | PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACEEXEC |      \
     PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK | PTRACE_O_TRACEEXIT | 0L)
void sv_tracing_open(void);
void sv_tracing_close(void);
void sv_tracing_disown(void); /* in a child, which must not release its parent's processor */
void sv_pin_to_processor(void); /* the current one */
void sv_unpin_from_processor(void);
/* Returns the real pid of a stopped process that is about to execute the program. */
pid_t sv_spawn(const struct sv_node *n, const struct muster_supervisor_program *program);
/* Execute the thread's execve. On success the kernel has ended all other threads. */
long sv_exec(struct sv_thread *t);

/* ---- deferred_calls.c ---- */

/* Before the thread runs, and after the rest of the fast path's state is published. */
void sv_deferred_allow(const struct sv_thread *t);
/* When it has stopped outside the fast path. Overwrites its `call` and `arg`. */
void sv_deferred_serve(struct sv_thread *t);

/* ---- fast_path.c ---- */

enum sv_stop sv_run_with_fast_path(struct sv_thread *t);
/* Whether the current nanosleep is that of Go's runtime. */
bool sv_is_go_sleep(const struct sv_thread *t);
/* Bring the stubs within reach of this code, which makes its calls without a shared library. */
void sv_map_program_stubs(struct sv_thread *t, uint64_t code);
/* The address of stubs that a jump can reach, or 0. */
uint64_t sv_stubs_near(const struct sv_process *p, uint64_t from);

/* ---- go_patches.c ---- */

/* Make the loops of a new mapping of Go code yield. */
void sv_patch_go(const struct sv_thread *t, const struct sv_mapping *m);

/* ---- thread_watchdog.c ---- */

void sv_watchdog_open(void);
void sv_watchdog_close(void);
/* The watchdog interrupts this thread if it runs for long. Null: none is running. */
void sv_watch(const struct sv_thread *t);
/* Fail if the watched thread has run for too long. status: of its latest stop, or 0. */
void sv_check_progress(struct sv_thread *t, int status);
/* sv_resume_once for the watched thread. An interrupt shows as PTRACE_EVENT_STOP. */
int sv_resume_watched(struct sv_thread *t, int request, int signal);
/* Whether the watched thread has run long enough to justify an expensive look. */
bool sv_has_run_long(void);

/* ---- spin_loops.c ---- */

/* Whether an interrupted thread is in a loop that changes nothing. If so, it is left at a point
 * that does not depend on when it was interrupted. If not, *status is a stop to handle, or 0. */
bool sv_is_spinning(struct sv_thread *t, int *status);
/* Move a thread that is stuck to a point of its loop that does not depend on when it was
 * interrupted, if the loop is short enough. The thread must not run afterwards. */
void sv_step_to_outer_loop(struct sv_thread *t);

#endif
