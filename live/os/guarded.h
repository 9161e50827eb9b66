/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a command under muster-guard (tools/guard), which stops it and all its descendants in time.
 * Every program, hook and action starts this way.
 *
 * If both processes of the guard die, the member kills the command's cgroup, its session and their
 * descendants, and waits for them before it reports the end. */
#ifndef MUSTER_LIVE_OS_GUARDED_H
#define MUSTER_LIVE_OS_GUARDED_H

#include "live/os/guard_protocol.h"

#include <uv.h>

struct muster_guarded_end {
    enum muster_program_end how;
    int exit_code, signal; /* of the first process; a program's signal is part of its exit code */
    int start_error;       /* of libuv, if a hook/action did not start; UV_ECANCELED: too late */
    int guard_code;        /* not 0: a process of the guard has died, with this code of a shell */
};

/* Pointers are used only during the start. */
struct muster_guarded_options {
    enum muster_guard_kind kind;
    const char *guard;     /* the path of muster-guard */
    const char *lock;      /* of a program: the path of its lock file */
    char *const *argument; /* ends with null; argument[0] is looked up in PATH */
    char **environment;
    int stdio[3];  /* -1: /dev/null */
    int result_fd; /* of an action: becomes its descriptor 3 */
    struct muster_guard_limits limits;
};

/* The owner zeroes it and sets the first three fields. The callbacks come from the loop. */
struct muster_guarded {
    void *owner;
    void (*started)(void *owner, int pid); /* may be null */
    void (*ended)(void *owner);            /* once, after a start that returned 0 */
    struct muster_guarded_end end;         /* valid from then on */

    enum muster_guard_kind kind;
    struct muster_guard_report report; /* the last one */
    pid_t pid;        /* of the guard */
    uint32_t reap_ms; /* until the next look at whether it has exited */
    uv_poll_t poll;
    uv_timer_t timer;
    int socket;
    bool has_handles;
    void (*closed)(void *owner);
};

/* The path of the guard, which lies beside the running executable, in PATH, or where this build
 * installs it. False: there is none, and path names the first of these places. */
bool muster_live_guard_path(char *path, size_t size);

/* Returns 0, or libuv's error if the guard was not started. Either way, close it afterwards. */
int muster_guarded_start(struct muster_guarded *g, uv_loop_t *loop,
                         const struct muster_guarded_options *options);
/* Send new limits. If they are lost, the guard keeps to the earlier ones. */
void muster_guarded_limit(const struct muster_guarded *g, const struct muster_guard_limits *limits);
/* Report nothing more; a running guard acts as if the member had died. Returns how many times the
 * loop will call `closed`; after that *g may be freed. */
uint32_t muster_guarded_close(struct muster_guarded *g, void (*closed)(void *owner));

#endif
