/* SPDX-License-Identifier: Apache-2.0 */
/* The port for the user's programs: see duty_port.h. */
#include "live/duty_port.h"

#include "core/config.h"
#include "live/actions/action_environment.h"
#include "live/os/guarded.h"
#include "live/os/program_path.h"
#include "live/port_memory.h"

#include <assert.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define TEXT_MAX  (PATH_MAX + 128)
#define HOOK_GRACE MUSTER_SECOND /* from TERM to KILL */
#define KILL_TAKES (2 * MUSTER_MILLISECOND)

/* A run of the program, or a call of `on_change`. */
struct child {
    struct muster_live_duty *port;
    uint64_t tag;
    struct muster_guarded command;
    char file[PATH_MAX]; /* what is started, for messages */
    uv_timer_t timer;    /* reports a start that has failed */
    uint32_t handles;    /* that are not closed yet */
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

static void on_handle_closed(void *owner)
{
    struct child *c = owner;
    struct muster_live_duty *d = c->port;
    if (--c->handles > 0)
        return;
    free(c);
    release_part(d);
}

static void on_timer_closed(uv_handle_t *handle)
{
    on_handle_closed(handle->data);
}

static void close_child(struct child *c)
{
    struct muster_live_duty *d = c->port;
    *(c == d->guarded ? &d->guarded : &d->told) = NULL;
    c->handles = 1 + muster_guarded_close(&c->command, on_handle_closed);
    uv_close((uv_handle_t *)&c->timer, on_timer_closed);
}

static void on_ended(void *owner)
{
    struct child *c = owner;
    const struct muster_guarded_end *end = &c->command.end;
    const struct muster_live_sink sink = c->port->sink;
    struct muster_input in = {.kind = MUSTER_IN_PROGRAM, .tag = c->tag};
    char text[TEXT_MAX] = "";
    int code = end->signal != 0 ? MUSTER_CODE_SIGNAL + end->signal : end->exit_code;
    in.program.how = MUSTER_END_EXITED;
    if (end->start_error != 0 && end->start_error != UV_ECANCELED) {
        (void)snprintf(text, sizeof text, "cannot run '%s': %s", c->file,
                       uv_strerror(end->start_error));
        code = end->start_error == UV_ENOENT ? MUSTER_CODE_NOT_FOUND : MUSTER_CODE_CANNOT_RUN;
    } else if (end->guard_code != 0) {
        (void)snprintf(text, sizeof text, MUSTER_GUARD_NAME " has died, so '%s' was stopped",
                       c->file);
        code = end->guard_code;
    } else if (end->how != MUSTER_END_EXITED) {
        in.program.how = c == c->port->told ? MUSTER_END_KILLED : end->how;
    }
    in.program.code = (uint32_t)code;
    if (text[0])
        sink.say(sink.host, MUSTER_LIVE_ERROR, "program_error", text);
    close_child(c);
    sink.input(sink.host, &in);
}

static void on_failed_start(uv_timer_t *timer)
{
    on_ended(timer->data);
}

/* ---- starting a child ---- */

static char **environment_for(const struct muster_live_duty_config *config,
                              const struct muster_effect *e, struct muster_memory *m)
{
    struct muster_live_environment v;
    const bool leads = e->program.operation != MUSTER_PROGRAM_TELL_FOLLOWER;
    char *rest = muster_memory_copy(m, e->data.size ? (const char *)e->data.at : "", e->data.size);
    const char *other = strsep(&rest, ",");
    muster_live_environment_init(&v, m);
    muster_live_environment_set(&v, "MUSTER_ROLE", leads ? "leader" : "follower");
    muster_live_environment_set_u64(&v, "MUSTER_EPOCH", e->program.epoch);
    muster_live_environment_set(&v, "MUSTER_LEADER", leads ? config->node : other);
    muster_live_environment_set(&v, "MUSTER_NODE", config->node);
    muster_live_environment_set(&v, "MUSTER_CLUSTER", config->cluster);
    static const char *const hook_only[] = {"MUSTER_CHANGE", "MUSTER_MODE", "MUSTER_PHASE"};
    for (size_t i = 0; rest && i < sizeof hook_only / sizeof *hook_only; i++)
        muster_live_environment_set(&v, hook_only[i], strsep(&rest, ","));
    return v.at;
}

/* options: all but the guard and the environment. */
static struct child *start_child(struct muster_live_duty *d, const struct muster_effect *e,
                                 struct muster_guarded_options *options)
{
    struct muster_memory memory = {0};
    struct child *c = live_alloc(sizeof *c);
    c->port = d;
    c->tag = e->tag;
    c->command = (struct muster_guarded){.owner = c, .ended = on_ended};
    uv_timer_init(d->loop, &c->timer);
    c->timer.data = c;
    d->parts++;
    options->guard = d->guard;
    options->environment = environment_for(&d->config, e, &memory);
    const int error = muster_guarded_start(&c->command, d->loop, options);
    muster_memory_free(&memory);
    (void)snprintf(c->file, sizeof c->file, "%s", error != 0 ? d->guard : options->argument[0]);
    c->command.end.start_error = error;
    if (error != 0) /* a port answers from the loop, never during the call */
        uv_timer_start(&c->timer, on_failed_start, 0, 0);
    return c;
}

static void on_program_started(void *owner, int pid)
{
    const struct child *c = owner;
    char text[32];
    (void)snprintf(text, sizeof text, "pid %d", pid);
    c->port->sink.say(c->port->sink.host, MUSTER_LIVE_INFO, "program_runs", text);
}

/* The program must be gone at `kill_at`, which may be the end of the lease, so signal it sooner. */
static struct muster_guard_limits limits_of(const struct muster_live_duty *d,
                                            const struct muster_effect *e)
{
    return (struct muster_guard_limits){muster_time_since(e->program.term_at, KILL_TAKES),
                                        muster_time_since(e->program.kill_at, KILL_TAKES),
                                        d->config.stop_timeout};
}

/* Limits that do not reach the guard do no harm: it keeps to earlier ones, which lie within the
 * lease, and the member releases nothing before the program has ended. */
static void send_limits(struct child *c, const struct muster_effect *e)
{
    const struct muster_guard_limits limits = limits_of(c->port, e);
    muster_guarded_limit(&c->command, &limits);
}

static void start_program(struct muster_live_duty *d, const struct muster_effect *e)
{
    char lock[PATH_MAX];
    const bool has_terminal = d->config.has_terminal;
    assert(d->config.program && !d->guarded);
    (void)snprintf(lock, sizeof lock, "%s/" MUSTER_GUARD_LOCK_NAME, d->config.state);
    struct muster_guarded_options options = {
        .kind = MUSTER_GUARD_PROGRAM,
        .lock = lock,
        .argument = d->config.program,
        .stdio = {has_terminal ? STDIN_FILENO : -1, has_terminal ? STDOUT_FILENO : STDERR_FILENO,
                  STDERR_FILENO},
        .limits = limits_of(d, e),
    };
    d->guarded = start_child(d, e, &options);
    d->guarded->command.started = on_program_started;
}

static void call_on_change(struct muster_live_duty *d, const struct muster_effect *e)
{
    assert(d->config.on_change && !d->told);
    struct muster_guarded_options options = {
        .kind = MUSTER_GUARD_HOOK,
        .argument = d->config.on_change,
        .stdio = {-1, STDERR_FILENO, STDERR_FILENO},
        .limits = {e->program.kill_at, muster_time_add(e->program.kill_at, HOOK_GRACE), HOOK_GRACE},
    };
    d->told = start_child(d, e, &options);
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

static bool can_run(char *const *command, const char *key, char *text, size_t size)
{
    if (!command || muster_live_is_program(command[0]))
        return true;
    (void)snprintf(text, size, "%s: '%.200s' is no program that can be started", key, command[0]);
    return false;
}

bool muster_live_duty_can_run(const struct muster_live_duty_config *duty, char *text, size_t size)
{
    char guard[PATH_MAX];
    if (!muster_live_guard_path(guard, sizeof guard)) {
        (void)snprintf(text, size, "'%.200s' is missing: install it there or in PATH", guard);
        return false;
    }
    return can_run(duty->program, "while_leading", text, size) &&
           can_run(duty->on_change, "on_change", text, size);
}
