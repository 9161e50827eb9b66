/* SPDX-License-Identifier: Apache-2.0 */
/* The port for the user's programs: see duty_port.h. */
#include "live/duty_port.h"

#include "core/config.h"
#include "live/action_environment.h"
#include "live/guard_protocol.h"
#include "live/memory_or_exit.h"

#include <assert.h>
#include <errno.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define LOCK_NAME "program.lock"
#define TEXT_MAX  (PATH_MAX + 128)

/* A child of the member: a guard, or a call of `on_change`. */
struct child {
    struct muster_live_duty *port;
    uint64_t tag;
    uv_process_t process;
    uv_timer_t timer; /* reports a start that has failed; kills `on_change` */
    uv_poll_t poll;   /* of `socket` */
    int socket;       /* to the guard; -1: none */
    uint32_t handles; /* that are not closed yet */
    bool has_process, is_polled;
    struct muster_guard_report report; /* the guard's last one; without a guard, the port's own */
};

struct muster_live_duty {
    uv_loop_t *loop;
    struct muster_live_duty_config config;
    struct muster_live_sink sink;
    char guard[PATH_MAX];
    struct child *guarded, *told; /* null: none runs */
    uv_idle_t last;               /* keeps the port until the loop has seen it closed */
    uint32_t parts;               /* `last`, and the children that are not freed yet */
    void (*closed)(void *cookie);
    void *closed_cookie;
};

bool muster_live_guard_path(char *path, size_t size)
{
    char own[PATH_MAX] = "";
    size_t own_size = sizeof own;
    (void)uv_exepath(own, &own_size);
    const char *slash = strrchr(own, '/');
    const int folder = slash ? (int)(slash - own) + 1 : 0;
    const int length = snprintf(path, size, "%.*s" MUSTER_GUARD_NAME, folder, own);
    return slash && (size_t)length < size && access(path, X_OK) == 0;
}

/* ---- the end of a child ---- */

static void release_part(struct muster_live_duty *d)
{
    if (--d->parts > 0)
        return;
    void (*closed)(void *) = d->closed;
    void *cookie = d->closed_cookie;
    free(d);
    closed(cookie);
}

static void on_handle_closed(uv_handle_t *handle)
{
    struct child *c = handle->data;
    struct muster_live_duty *d = c->port;
    if (--c->handles > 0)
        return;
    free(c);
    release_part(d);
}

static void close_child(struct child *c)
{
    struct muster_live_duty *d = c->port;
    *(c == d->guarded ? &d->guarded : &d->told) = NULL;
    c->handles = 1u + c->has_process + c->is_polled;
    uv_close((uv_handle_t *)&c->timer, on_handle_closed);
    if (c->has_process)
        uv_close((uv_handle_t *)&c->process, on_handle_closed);
    if (c->is_polled)
        uv_close((uv_handle_t *)&c->poll, on_handle_closed);
    if (c->socket >= 0)
        close(c->socket);
}

static void end_child(struct child *c)
{
    const struct muster_live_sink sink = c->port->sink;
    struct muster_input in = {.kind = MUSTER_IN_PROGRAM, .tag = c->tag};
    in.program.how = c->report.end;
    in.program.code = c->report.code;
    close_child(c);
    sink.input(sink.host, &in);
}

static void on_failed_start(uv_timer_t *timer)
{
    end_child(timer->data);
}

/* error: of libuv. A port answers from the loop, never during the call. */
static void fail_start(struct child *c, const char *file, int error)
{
    char text[TEXT_MAX];
    (void)snprintf(text, sizeof text, "cannot run '%s': %s", file, uv_strerror(error));
    c->port->sink.say(c->port->sink.host, MUSTER_LIVE_ERROR, "program_error", text);
    c->report.end = MUSTER_END_EXITED;
    c->report.code = error == UV_ENOENT ? MUSTER_CODE_NOT_FOUND : MUSTER_CODE_CANNOT_RUN;
    uv_timer_start(&c->timer, on_failed_start, 0, 0);
}

static uint32_t shell_code(int64_t exit_code, int signal)
{
    return signal != 0 ? MUSTER_CODE_SIGNAL + (uint32_t)signal : (uint32_t)exit_code;
}

/* ---- starting a child ---- */

static struct child *new_child(struct muster_live_duty *d, const struct muster_effect *e)
{
    struct child *c = live_alloc(sizeof *c);
    c->port = d;
    c->tag = e->tag;
    c->socket = -1;
    uv_timer_init(d->loop, &c->timer);
    c->timer.data = c;
    d->parts++;
    return c;
}

static char **environment_for(const struct muster_live_duty_config *config,
                              const struct muster_effect *e, struct muster_memory *m)
{
    struct muster_live_environment v;
    const bool leads = e->program.operation != MUSTER_PROGRAM_TELL_FOLLOWER;
    const char *other =
        e->data.size > 0 ? muster_memory_copy(m, (const char *)e->data.at, e->data.size) : "";
    muster_live_environment_init(&v, m);
    muster_live_environment_set(&v, "MUSTER_ROLE", leads ? "leader" : "follower");
    muster_live_environment_set_u64(&v, "MUSTER_EPOCH", e->program.epoch);
    muster_live_environment_set(&v, "MUSTER_LEADER", leads ? config->node : other);
    muster_live_environment_set(&v, "MUSTER_NODE", config->node);
    muster_live_environment_set(&v, "MUSTER_CLUSTER", config->cluster);
    return v.at;
}

/* The child gets a session of its own: a signal to the member's group, such as that of Ctrl-Z, must
 * not reach a guard. socket: for a guard; else -1. Returns 0, or libuv's error. */
static int spawn(struct child *c, const struct muster_effect *e, char *const *argument, int socket,
                 uv_exit_cb on_end)
{
    const struct muster_live_duty_config *config = &c->port->config;
    const bool has_terminal = config->has_terminal && socket >= 0;
    struct muster_memory memory = {0};
    uv_stdio_container_t stdio[MUSTER_GUARD_FD + 1] = {
        {.flags = has_terminal ? UV_INHERIT_FD : UV_IGNORE, .data.fd = STDIN_FILENO},
        {.flags = UV_INHERIT_FD, .data.fd = has_terminal ? STDOUT_FILENO : STDERR_FILENO},
        {.flags = UV_INHERIT_FD, .data.fd = STDERR_FILENO},
        [MUSTER_GUARD_FD] = {.flags = UV_INHERIT_FD, .data.fd = socket},
    };
    const uv_process_options_t options = {
        .exit_cb = on_end,
        .file = argument[0],
        .args = (char **)argument, /* libuv only reads them */
        .env = environment_for(config, e, &memory),
        .flags = UV_PROCESS_DETACHED,
        .stdio_count = socket >= 0 ? MUSTER_GUARD_FD + 1 : MUSTER_GUARD_FD,
        .stdio = stdio,
    };
    c->has_process = true; /* libuv uses the handle even if uv_spawn fails */
    const int error = uv_spawn(c->port->loop, &c->process, &options);
    c->process.data = c;
    muster_memory_free(&memory);
    return error;
}

/* ---- while_leading ---- */

/* False: the guard has closed its end. */
static bool read_reports(struct child *c)
{
    for (;;) {
        char text[32];
        struct muster_guard_report report;
        const ssize_t size = recv(c->socket, &report, sizeof report, MSG_DONTWAIT);
        if (size < 0 && errno == ECONNRESET)
            continue; /* the guard has left limits unread; its reports are still there */
        if (size != (ssize_t)sizeof report)
            return size < 0 && errno == EAGAIN;
        c->report = report;
        (void)snprintf(text, sizeof text, "pid %d", (int)report.pid);
        if (!report.has_ended)
            c->port->sink.say(c->port->sink.host, MUSTER_LIVE_INFO, "program_runs", text);
    }
}

static void on_report(uv_poll_t *poll, int status, int events)
{
    (void)events;
    if (status != 0 || !read_reports(poll->data))
        uv_poll_stop(poll);
}

static void on_guard_end(uv_process_t *process, int64_t exit_code, int signal)
{
    struct child *c = process->data;
    (void)read_reports(c);
    if (!c->report.has_ended) {
        /* The kernel has killed the group, unless the program closed what it had inherited. */
        if (c->report.pid > 1)
            kill(-c->report.pid, SIGKILL);
        c->report.end = MUSTER_END_EXITED;
        c->report.code = shell_code(exit_code, signal);
        c->port->sink.say(c->port->sink.host, MUSTER_LIVE_ERROR, "program_error",
                          MUSTER_GUARD_NAME " has died, and the program with it");
    }
    end_child(c);
}

/* Limits that do not reach the guard do no harm: it keeps to earlier ones, which lie within the
 * lease, and the member releases nothing before the program has ended. */
static void send_limits(struct child *c, const struct muster_effect *e)
{
    const struct muster_guard_limits limits = {e->program.term_at, e->program.kill_at,
                                               c->port->config.stop_timeout};
    if (c->socket >= 0)
        (void)send(c->socket, &limits, sizeof limits, MSG_DONTWAIT | MSG_NOSIGNAL);
}

static char **guard_command(struct muster_live_duty *d, struct muster_memory *m)
{
    size_t count = 0;
    while (d->config.program[count])
        count++;
    const size_t lock_size = strlen(d->config.state) + sizeof "/" LOCK_NAME;
    char **argument = muster_memory_take(m, (2 + count + 1) * sizeof *argument);
    argument[0] = d->guard;
    argument[1] = muster_memory_take(m, lock_size);
    (void)snprintf(argument[1], lock_size, "%s/" LOCK_NAME, d->config.state);
    memcpy(argument + 2, d->config.program, (count + 1) * sizeof *argument);
    return argument;
}

/* Returns 0, or libuv's error. */
static int start_guard(struct child *c, const struct muster_effect *e)
{
    struct muster_memory memory = {0};
    int end[2];
    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, end) != 0)
        return uv_translate_sys_error(errno);
    c->socket = end[0];
    send_limits(c, e);
    const int error = spawn(c, e, guard_command(c->port, &memory), end[1], on_guard_end);
    muster_memory_free(&memory);
    close(end[1]);
    c->is_polled = error == 0 && uv_poll_init(c->port->loop, &c->poll, c->socket) == 0;
    c->poll.data = c;
    if (c->is_polled)
        uv_poll_start(&c->poll, UV_READABLE, on_report);
    return error;
}

static void start_program(struct muster_live_duty *d, const struct muster_effect *e)
{
    assert(d->config.program && !d->guarded);
    d->guarded = new_child(d, e);
    const int error = start_guard(d->guarded, e);
    if (error != 0)
        fail_start(d->guarded, d->guard, error);
}

/* ---- on_change ---- */

static void on_call_end(uv_process_t *process, int64_t exit_code, int signal)
{
    struct child *c = process->data;
    c->report.code = shell_code(exit_code, signal);
    end_child(c);
}

static void on_call_timeout(uv_timer_t *timer)
{
    struct child *c = timer->data;
    assert(c->process.pid > 1); /* 0 and -1 would signal other processes */
    c->report.end = MUSTER_END_KILLED;
    kill(-c->process.pid, SIGKILL);
}

static void call_on_change(struct muster_live_duty *d, const struct muster_effect *e)
{
    assert(d->config.on_change && !d->told);
    struct child *c = d->told = new_child(d, e);
    const muster_dur timeout = muster_time_since(e->program.kill_at, muster_live_clock());
    const int error = spawn(c, e, d->config.on_change, -1, on_call_end);
    c->report.end = MUSTER_END_EXITED;
    uv_update_time(d->loop);
    if (error != 0)
        fail_start(c, d->config.on_change[0], error);
    else
        uv_timer_start(&c->timer, on_call_timeout, timeout / MUSTER_MILLISECOND + 1, 0);
}

/* ---- the port ---- */

void muster_live_duty_begin(struct muster_live_duty *d, const struct muster_effect *e)
{
    assert(e->kind == MUSTER_OUT_PROGRAM);
    switch ((enum muster_program_operation)e->program.operation) {
    case MUSTER_PROGRAM_START:
        start_program(d, e);
        break;
    case MUSTER_PROGRAM_EXTEND:
    case MUSTER_PROGRAM_STOP:
        if (d->guarded && d->guarded->tag == e->tag)
            send_limits(d->guarded, e);
        break;
    case MUSTER_PROGRAM_TELL_LEADER:
    case MUSTER_PROGRAM_TELL_FOLLOWER:
        call_on_change(d, e);
        break;
    }
}

struct muster_live_duty *muster_live_duty_new(uv_loop_t *loop,
                                              const struct muster_live_duty_config *config,
                                              const struct muster_live_sink *sink)
{
    struct muster_live_duty *d = live_alloc(sizeof *d);
    d->loop = loop;
    d->config = *config;
    d->sink = *sink;
    d->parts = 1;
    (void)muster_live_guard_path(d->guard, sizeof d->guard); /* each start says if it is missing */
    uv_idle_init(loop, &d->last);
    d->last.data = d;
    return d;
}

void muster_live_duty_configure(struct muster_live_duty *d,
                                const struct muster_live_duty_config *config)
{
    d->config = *config;
}

static void on_last_closed(uv_handle_t *handle)
{
    release_part(handle->data);
}

void muster_live_duty_close(struct muster_live_duty *d, void (*closed)(void *cookie), void *cookie)
{
    d->closed = closed;
    d->closed_cookie = cookie;
    if (d->guarded)
        close_child(d->guarded);
    if (d->told)
        close_child(d->told);
    uv_close((uv_handle_t *)&d->last, on_last_closed);
}
