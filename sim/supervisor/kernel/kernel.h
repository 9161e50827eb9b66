/* SPDX-License-Identifier: Apache-2.0 */
/* The emulated kernel: processes, signals, time, descriptors and pipes. */
#ifndef MUSTER_SIM_SUPERVISOR_KERNEL_KERNEL_H
#define MUSTER_SIM_SUPERVISOR_KERNEL_KERNEL_H

#include "sim/supervisor/supervisor_state.h"

#define KERNEL_RELEASE "6.1.0"
#define CLOCK_TICK     (10 * MILLISECOND) /* the unit of clock_t */
/* The parents of orphans and of programs. They exist, but do nothing and ignore signals. */
enum { INIT_ID = 1, LAUNCHER_ID };

/* ---- sys_process.c ---- */

/* Also creates its first thread. */
struct sv_thread *sv_process_new(struct sv_node *n, struct sv_process *parent, pid_t real_pid);
struct sv_process *sv_process_of(const struct sv_node *n, pid_t id);
struct sv_thread *sv_thread_of(const struct sv_node *n, pid_t id);
pid_t sv_parent_id(const struct sv_process *p);
/* The process that INIT_ID stands for in /proc and kill, on a node with an image. Else null. */
struct sv_process *sv_entrypoint_of(const struct sv_node *n);
/* Kill what is left of a process. `status` is for wait(). */
void sv_process_end(struct sv_process *p, int status);
/* Tell the parent that a process has ended, stopped or continued. */
void sv_process_report(struct sv_process *p, int status);

/* ---- sys_signal.c ---- */

/* `t` null: any thread of the process may take it. */
void sv_signal_send(struct sv_process *p, struct sv_thread *t, siginfo_t info);
/* Discard the pending signals for one thread or, if it is null, all. */
void sv_signals_discard(struct sv_process *p, const struct sv_thread *t);
bool sv_timer_is_pending(const struct sv_process *p, const siginfo_t *signal); /* its signal */
uint64_t sv_signals_pending(const struct sv_thread *t);
/* Act on a pending, unblocked signal before the thread runs. This may end the process. */
void sv_signal_deliver(struct sv_thread *t);
/* The result of a blocked call if a signal interrupts it; else BLOCKED. */
long sv_signal_interrupt(struct sv_thread *t);
/* Use the signal mask at this address, which may be 0, during the current call. */
void sv_signal_mask_call(struct sv_thread *t, uint64_t mask_at);

/* ---- sys_time.c, sys_timer.c, sys_futex.c, sys_machine.c, sys_scheduling.c ---- */

enum sv_time_unit { TIMESPEC = 1, TIMEVAL = 1000 };
/* FOREVER for address 0. An invalid time makes the current handler return -EINVAL. */
int64_t sv_peek_time(const struct sv_thread *t, uint64_t from, enum sv_time_unit unit);
long sv_poke_time(const struct sv_thread *t, uint64_t to, int64_t time, enum sv_time_unit unit);
/* Make the current handler return -error. */
void sv_reject(int error) __attribute__((noreturn));
void sv_timers_delete(struct sv_process *p, bool keeps_alarm);
long sv_futex_wake(const struct sv_process *p, uint64_t address, int count, uint32_t bits);
void sv_fill_random(struct sv_node *n, void *to, size_t size);
/* Tell the next owners of a thread's robust mutexes that it has died. Call this before it does. */
void sv_futexes_abandon(const struct sv_thread *t);
long sv_poke_usage(const struct sv_thread *t, uint64_t to, int64_t cpu_time); /* a struct rusage */
struct sv_scheduling sv_scheduling_of_child(const struct sv_thread *parent);

/* ---- System V IPC: see ipc_objects.h ---- */

void sv_shm_inherit(struct sv_process *child, const struct sv_process *parent);
void sv_shm_detach_all(struct sv_process *p);
void sv_semaphores_undo(const struct sv_process *p); /* once its threads have ended */
void sv_ipc_power_off(struct sv_node *n);            /* after all its processes have ended */

/* ---- sys_descriptor.c, sys_poll.c ---- */

extern const struct sv_file_type sv_eventfd_type;
/* `size`: of the struct that begins with the sv_file. Of `flags`, O_NONBLOCK counts. */
void *sv_file_new(struct sv_node *n, const struct sv_file_type *type, size_t size, uint64_t flags);
void sv_file_release(struct sv_file *f);
struct sv_file *sv_file_of(const struct sv_thread *t, uint64_t fd);
/* Null unless the descriptor has this type. */
void *sv_file_as(const struct sv_thread *t, uint64_t fd, const struct sv_file_type *type);
/* The file of the first argument; otherwise the handler returns EBADF or EINVAL. */
void *sv_first_file_as(const struct sv_thread *t, const struct sv_file_type *type);
/* Close what the descriptor was, and make it `f`, which may be null. Returns `fd`. If that is an
 * error, a file without references is closed. */
long sv_install(struct sv_process *p, long fd, struct sv_file *f);
bool sv_is_open(const struct sv_thread *t, int fd); /* asks the kernel */
void sv_locks_changed(void);
/* These POLL* events may have become true. */
void sv_file_changed(struct sv_file *f, unsigned events);
void sv_file_unwatch(struct sv_file *f);
bool sv_is_idle_epoll(struct sv_file *f); /* an epoll set in which nothing is ready */

/* ---- sys_transfer.c ---- */

/* Like pread, from a file on disk into sv.shared->buffer. Disk faults and watches apply. */
long sv_read_to_buffer(struct sv_thread *t, int fd, size_t size, off_t offset);

/* ---- signal_driven_io.c ---- */

void sv_async_notify(struct sv_file *f);
/* The current call is F_SETFL, F_SETOWN, F_GETOWN_EX or F_SETSIG. */
long sv_async_fcntl(struct sv_thread *t, struct sv_file *f);
/* The current call is FIOASYNC, FIOSETOWN or SIOCSPGRP. */
long sv_async_ioctl(struct sv_thread *t, struct sv_file *f);

/* ---- sys_pipe.c ---- */

extern const struct sv_file_type sv_pipe_type;
/* Give a new program a pipe as its standard input, and set p->input. */
void sv_input_open(struct sv_process *p);
/* Open the current call's path if it is a named pipe; else return NATIVE. */
long sv_open_named_pipe(struct sv_thread *t, uint64_t flags);
long sv_pipe_capacity(const struct sv_thread *t, struct sv_file *f); /* F_[GS]ETPIPE_SZ */
long sv_pipe_reopen(struct sv_thread *t, const struct sv_file *f, uint64_t flags);
bool sv_pipe_allows(const struct sv_file *end, bool writes);
/* The current call is FIONREAD. */
long sv_pipe_control(struct sv_thread *t, struct sv_file *f);

/* ---- net/descriptor_passing.c ---- */

/* Duplicate a descriptor of the supervisor into a program. Returns its number there. */
long sv_give_descriptor(struct sv_thread *t, int fd, bool closes_on_exec);
/* Its parts. A parcel is a message with one descriptor. These two use our end of the courier. */
long sv_parcel_send(int fd);
long sv_parcel_receive(void);
/* The address of a msghdr for a program's sendmsg or recvmsg, and its descriptor afterwards. */
uint64_t sv_parcel_for_program(int fd);
int sv_parcel_content(void);
/* Call `visit` with our descriptor of each file in flight that the kernel serves. */
void sv_rights_visit(const struct sv_node *n, void (*visit)(void *cookie, int fd), void *cookie);

/* ---- sys_memory.c ---- */

/* prlimit for RLIMIT_AS, not counting the reserved range. Either address may be 0. */
long sv_limit_address_space(struct sv_thread *t, const struct sv_process *p, uint64_t new_at,
                            uint64_t old_at);

/* ---- sys_credentials.c ---- */

/* `user` null: the node's only one. */
void sv_credentials_start(struct sv_process *p, const struct muster_supervisor_user *user);
bool sv_is_in_group(const struct sv_credentials *c, uint32_t gid);
void sv_credentials_exec(struct sv_credentials *c);
long sv_credentials_prctl(struct sv_thread *t); /* NATIVE for other options */

#endif
