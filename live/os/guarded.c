/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a command under muster-guard: see guarded.h. */
#include "live/os/guarded.h"

#include "live/forks.h"
#include "live/os/cgroup.h"
#include "live/os/descendants.h"
#include "live/os/program_path.h"
#include "live/port_memory.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#define KILL_AGAIN_MS 50

bool muster_live_guard_path(char *path, size_t size)
{
    char own[PATH_MAX] = "";
    size_t own_size = sizeof own;
    (void)uv_exepath(own, &own_size);
    const char *slash = strrchr(own, '/');
    const int folder = slash ? (int)(slash - own) + 1 : 0;
    const int length = snprintf(path, size, "%.*s" MUSTER_GUARD_NAME, folder, own);
    if (slash && (size_t)length < size && access(path, X_OK) == 0)
        return true;
    /* A custom daemon can lie anywhere. PATH comes first, because the prefix may have moved. */
    char found[PATH_MAX];
    return (muster_live_locate_program(MUSTER_GUARD_NAME, found) ||
            muster_live_locate_program(MUSTER_BINDIR "/" MUSTER_GUARD_NAME, found)) &&
           (size_t)snprintf(path, size, "%s", found) < size;
}

/* ---- the end ---- */

/* True if some have not exited yet. */
static bool kill_orphans(const struct muster_guarded *g)
{
    struct muster_cgroup cgroup;
    struct muster_descendant *list = NULL;
    const pid_t session = g->kind == MUSTER_GUARD_PROGRAM ? g->pid : g->report.pid;
    muster_cgroup_locate(&cgroup, g->pid);
    bool has_killed = muster_cgroup_kill(&cgroup);
    const size_t count = session > 1 ? muster_descendants_list(-1, session, &list) : 0;
    for (size_t i = 0; i < count; i++)
        has_killed |= kill(list[i].pid, SIGKILL) == 0 && !list[i].is_zombie;
    free(list);
    if (!has_killed)
        muster_cgroup_remove(&cgroup);
    return has_killed;
}

static void on_guard_gone(uv_timer_t *timer)
{
    struct muster_guarded *g = timer->data;
    const int code = (int)g->report.code;
    if (!g->report.has_ended && kill_orphans(g)) {
        uv_timer_start(timer, on_guard_gone, KILL_AGAIN_MS, 0);
        return;
    }
    g->end.how = g->report.has_ended ? (enum muster_program_end)g->report.end : MUSTER_END_EXITED;
    if (!g->report.has_ended)
        g->end.signal = SIGKILL;
    else if (g->kind == MUSTER_GUARD_PROGRAM)
        g->end.exit_code = code;
    else if (g->end.how == MUSTER_END_SKIPPED)
        g->end.start_error = uv_translate_sys_error(code);
    else if (WIFEXITED(code))
        g->end.exit_code = WEXITSTATUS(code);
    else
        g->end.signal = WTERMSIG(code);
    g->ended(g->owner);
}

/* False: both processes of the guard have closed the socket. */
static bool read_reports(struct muster_guarded *g)
{
    for (;;) {
        struct muster_guard_report report;
        const ssize_t size = recv(g->socket, &report, sizeof report, MSG_DONTWAIT);
        if (size < 0 && errno == ECONNRESET)
            continue; /* the guard has left limits unread; its reports are still there */
        if (size != (ssize_t)sizeof report)
            return size < 0 && errno == EAGAIN;
        g->report = report;
        if (!report.has_ended && g->started)
            g->started(g->owner, report.pid);
    }
}

/* The guard closes its socket by exiting, so no SIGCHLD is needed. A program that embeds the member
 * may have reaped it already. */
static void reap_guard(uv_timer_t *timer)
{
    struct muster_guarded *g = timer->data;
    int status = 0;
    if (waitpid(g->pid, &status, WNOHANG) == 0) {
        g->reap_ms += g->reap_ms < KILL_AGAIN_MS;
        uv_timer_start(timer, reap_guard, g->reap_ms, 0);
        return;
    }
    g->end.guard_code =
        WIFSIGNALED(status) ? MUSTER_CODE_SIGNAL + WTERMSIG(status) : WEXITSTATUS(status);
    on_guard_gone(timer);
}

static void on_readable(uv_poll_t *poll, int status, int)
{
    struct muster_guarded *g = poll->data;
    if (read_reports(g) && status == 0)
        return;
    uv_poll_stop(poll);
    reap_guard(&g->timer);
}

/* ---- starting ---- */

/* The caller frees the array, but not its strings. */
static const char **guard_arguments(const struct muster_guarded_options *o)
{
    size_t count = 0;
    while (o->argument[count])
        count++;
    const char **argument = live_alloc((2 + count + 1) * sizeof *argument);
    argument[0] = o->guard;
    argument[1] = o->kind == MUSTER_GUARD_ACTION  ? MUSTER_GUARD_ACTION_OPTION
                  : o->kind == MUSTER_GUARD_HOOK  ? MUSTER_GUARD_HOOK_OPTION
                  : o->kind == MUSTER_GUARD_PROBE ? MUSTER_GUARD_PROBE_OPTION
                                                  : o->lock;
    memcpy(argument + 2, o->argument, count * sizeof *argument);
    return argument;
}

/* Make `fd` the child's descriptor `to`, or /dev/null if it is -1. One that is itself among those
 * numbers could be overwritten, so it goes through a copy, which the caller closes. Returns 0 or an
 * errno. */
static int pass_descriptor(posix_spawn_file_actions_t *files, int fd, int to, int *ret_copy)
{
    if (fd < 0)
        return posix_spawn_file_actions_addopen(files, to, "/dev/null", to ? O_RDWR : O_RDONLY, 0);
    if (fd > MUSTER_GUARD_RESULT_FD)
        return posix_spawn_file_actions_adddup2(files, fd, to);
    *ret_copy = fcntl(fd, F_DUPFD_CLOEXEC, MUSTER_GUARD_RESULT_FD + 1);
    return *ret_copy < 0 ? errno : posix_spawn_file_actions_adddup2(files, *ret_copy, to);
}

/* The guard gets a session of its own: a signal to the member's group, such as that of Ctrl-Z, must
 * not reach it. uv_spawn would install a handler for SIGCHLD. */
static int spawn(struct muster_guarded *g, const struct muster_guarded_options *o, int socket)
{
    const int fds[] = {o->stdio[0], o->stdio[1], o->stdio[2], socket, o->result_fd};
    const int count = MUSTER_GUARD_RESULT_FD + (o->kind == MUSTER_GUARD_ACTION);
    int copies[] = {-1, -1, -1, -1, -1}, error = 0;
    posix_spawn_file_actions_t files;
    posix_spawnattr_t attributes;
    sigset_t all, none;
    memset(&all, 0xff, sizeof all); /* sigfillset omits those of glibc, which would be ignored */
    sigemptyset(&none);
    posix_spawn_file_actions_init(&files);
    posix_spawnattr_init(&attributes);
    posix_spawnattr_setsigdefault(&attributes, &all);
    posix_spawnattr_setsigmask(&attributes, &none);
    posix_spawnattr_setflags(&attributes,
                             POSIX_SPAWN_SETSID | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK);
    for (int i = 0; i < count && error == 0; i++)
        error = pass_descriptor(&files, fds[i], i, &copies[i]);
    const char **argument = guard_arguments(o);
    if (error == 0)
        error = posix_spawnp(&g->pid, o->guard, &files, &attributes, (char *const *)argument,
                             o->environment ? o->environment : environ);
    free(argument);
    for (int i = 0; i < count; i++)
        if (copies[i] >= 0)
            close(copies[i]);
    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&files);
    return uv_translate_sys_error(error);
}

int muster_guarded_start(struct muster_guarded *g, uv_loop_t *loop,
                         const struct muster_guarded_options *options)
{
    int end[2];
    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, end) != 0)
        return uv_translate_sys_error(errno);
    int error = uv_poll_init(loop, &g->poll, live_own(end[0]));
    if (error != 0) {
        close(end[0]);
        close(end[1]);
        return error;
    }
    uv_timer_init(loop, &g->timer);
    g->kind = options->kind;
    g->socket = end[0];
    g->has_handles = true;
    muster_guarded_limit(g, &options->limits);
    error = spawn(g, options, end[1]);
    close(end[1]);
    g->poll.data = g->timer.data = g;
    if (error == 0)
        uv_poll_start(&g->poll, UV_READABLE, on_readable);
    return error;
}

void muster_guarded_limit(const struct muster_guarded *g, const struct muster_guard_limits *limits)
{
    if (g->has_handles)
        (void)send(g->socket, limits, sizeof *limits, MSG_DONTWAIT | MSG_NOSIGNAL);
}

static void on_closed(uv_handle_t *handle)
{
    const struct muster_guarded *g = handle->data;
    g->closed(g->owner);
}

uint32_t muster_guarded_close(struct muster_guarded *g, void (*closed)(void *owner))
{
    if (!g->has_handles)
        return 0;
    g->has_handles = false;
    g->closed = closed;
    uv_close((uv_handle_t *)&g->poll, on_closed);
    uv_close((uv_handle_t *)&g->timer, on_closed);
    close(g->socket);
    return 2;
}
