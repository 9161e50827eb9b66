/* SPDX-License-Identifier: Apache-2.0 */
/* The schedule of a health probe, and probes by command: see health_probe.h. */
#include "live/health/health_probe.h"

#include "live/health/health_request.h"
#include "live/health/probe_output.h"
#include "live/os/guarded.h"
#include "live/os/program_path.h"
#include "live/port_memory.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define GRACE (500 * MUSTER_MILLISECOND) /* for a probe to end after its timeout */

/* The longest interval until a program first passes, so that it can within its start period. */
#define START_INTERVAL MUSTER_SECOND

struct muster_health_probe {
    struct muster_live_health_config config;
    void (*probed)(void *owner), (*closed)(void *owner);
    void *owner;
    uv_timer_t timer;
    char guard[PATH_MAX];
    struct muster_health_sample sample;
    muster_time measured_at; /* its numbers, at the latest; by muster_live_clock */
    bool awaits_first;
    bool is_starting; /* the program has not passed yet */

    /* The probe under way. */
    bool is_busy;
    bool is_wanted;      /* its result counts */
    bool is_next_due;    /* the interval has passed meanwhile */
    uint64_t overdue_at; /* by uv_hrtime */
    muster_time ends_by; /* by muster_live_clock */
    struct muster_health_request *request;
    struct muster_guarded command;
    struct muster_probe_output *output; /* of the command */
    char unread[256];                   /* what is wrong with that output; empty: nothing */
    uint32_t handles; /* of the command, still to be closed */
};

static const struct muster_bytes no_body;

static void on_timer(uv_timer_t *timer);

static void schedule(struct muster_health_probe *p)
{
    const muster_dur interval =
        p->is_starting ? muster_time_min(p->config.interval, START_INTERVAL) : p->config.interval;
    p->is_next_due = false;
    uv_timer_start(&p->timer, on_timer, 0, interval / MUSTER_MILLISECOND);
}

static void count_result(struct muster_health_probe *p, const char *error, struct muster_bytes body)
{
    p->is_wanted = p->awaits_first = false;
    p->measured_at = muster_time_min(muster_live_clock(), p->ends_by);
    muster_health_sample_add(&p->sample, error, body, p->config.failure_threshold);
    if (p->unread[0])
        (void)snprintf(p->sample.why, sizeof p->sample.why, "%s", p->unread);
    if (p->is_starting && p->sample.failures == 0) {
        p->is_starting = false;
        uv_timer_set_repeat(&p->timer, p->config.interval / MUSTER_MILLISECOND);
    }
    p->probed(p->owner);
}

static void on_timer_closed(uv_handle_t *timer)
{
    struct muster_health_probe *p = timer->data;
    p->closed(p->owner);
    free(p);
}

static void on_result(void *owner, const char *error, struct muster_bytes body)
{
    struct muster_health_probe *p = owner;
    p->request = NULL;
    if (p->is_wanted)
        count_result(p, error, body);
    p->is_busy = false;
    if (p->closed)
        uv_close((uv_handle_t *)&p->timer, on_timer_closed);
    else if (p->is_next_due)
        schedule(p);
}

/* ---- commands ---- */

bool muster_health_probe_can_run(const struct muster_live_health_config *config, char *why,
                                 size_t size)
{
    const char *problem = config->command ? muster_live_program_problem(config->command[0]) : NULL;
    if (problem)
        (void)snprintf(why, size, "health: '%.150s' cannot be run: %s", config->command[0],
                       problem);
    return !problem;
}

static void on_command_closed(void *owner)
{
    struct muster_health_probe *p = owner;
    const struct muster_guarded_end *end = &p->command.end;
    char error[128] = "";
    if (--p->handles > 0)
        return;
    if (end->start_error != 0 && end->start_error != UV_ECANCELED)
        (void)snprintf(error, sizeof error, "cannot be run: %s", uv_strerror(end->start_error));
    else if (end->how != MUSTER_END_EXITED)
        (void)snprintf(error, sizeof error, "timed out");
    else if (end->signal != 0)
        (void)snprintf(error, sizeof error, "killed by signal %d", end->signal);
    else if (end->exit_code != 0)
        (void)snprintf(error, sizeof error, "exit status %d", end->exit_code);
    struct muster_probe_output *output = p->output;
    const bool has_exited = output && end->how == MUSTER_END_EXITED && end->signal == 0;
    p->output = NULL;
    on_result(p, error,
              has_exited ? muster_probe_output_report(output, p->unread, sizeof p->unread)
                         : no_body);
    muster_probe_output_close(output);
}

static void close_command(void *owner)
{
    struct muster_health_probe *p = owner;
    p->handles = 1 + muster_guarded_close(&p->command, on_command_closed);
    on_command_closed(p);
}

static void start_command(struct muster_health_probe *p)
{
    int out = -1;
    int error = muster_probe_output_open(p->timer.loop, &p->output, &out);
    const struct muster_guarded_options options = {.kind = MUSTER_GUARD_PROBE,
                                                   .guard = p->guard,
                                                   .argument = p->config.command,
                                                   .stdio = {-1, out, -1},
                                                   .result_fd = -1,
                                                   .limits = {p->ends_by, p->ends_by, 0}};
    p->command = (struct muster_guarded){.owner = p, .ended = close_command};
    if (error == 0) {
        error = muster_guarded_start(&p->command, p->timer.loop, &options);
        (void)close(out);
    }
    p->command.end.start_error = error;
    if (error != 0)
        close_command(p);
}

/* ---- the schedule ---- */

static void on_timer(uv_timer_t *timer)
{
    struct muster_health_probe *p = timer->data;
    if (p->is_busy) {
        p->is_next_due = true;
        if (uv_hrtime() >= p->overdue_at) /* a DNS lookup or a process cannot be interrupted */
            count_result(p, "timed out", no_body);
        return;
    }
    p->is_busy = p->is_wanted = true;
    p->unread[0] = 0;
    p->overdue_at = uv_hrtime() + p->config.timeout + GRACE;
    p->ends_by = muster_time_add(muster_live_clock(), p->config.timeout);
    if (p->config.source == MUSTER_HEALTH_FROM_COMMAND)
        start_command(p);
    else
        p->request = muster_health_request_start(timer->loop, &p->config, on_result, p);
}

struct muster_health_probe *muster_health_probe_new(uv_loop_t *loop, void (*probed)(void *owner),
                                                    void *owner)
{
    struct muster_health_probe *p = live_alloc(sizeof *p);
    p->probed = probed;
    p->owner = owner;
    (void)muster_live_guard_path(p->guard, sizeof p->guard); /* each start says if it is missing */
    uv_timer_init(loop, &p->timer);
    p->timer.data = p;
    return p;
}

void muster_health_probe_configure(struct muster_health_probe *p,
                                   const struct muster_live_health_config *config)
{
    p->config = *config;
    if (uv_is_active((uv_handle_t *)&p->timer))
        schedule(p);
}

void muster_health_probe_run(struct muster_health_probe *p, bool runs)
{
    memset(&p->sample, 0, sizeof p->sample);
    p->is_wanted = p->is_next_due = false;
    p->awaits_first = runs;
    p->is_starting = runs && p->config.follows_program;
    if (p->request)
        muster_health_request_cancel(p->request);
    muster_guarded_limit(&p->command, &(struct muster_guard_limits){1, 1, 0});
    if (runs)
        schedule(p);
    else
        uv_timer_stop(&p->timer);
}

const struct muster_health_sample *muster_health_probe_sample(struct muster_health_probe *p)
{
    const muster_dur age = muster_time_since(muster_live_clock(), p->measured_at);
    if (age > muster_time_add(p->config.interval, p->config.timeout))
        muster_health_sample_drop_numbers(&p->sample);
    return p->awaits_first ? NULL : &p->sample;
}

void muster_health_probe_close(struct muster_health_probe *p, void (*closed)(void *owner))
{
    p->closed = closed;
    muster_health_probe_run(p, false);
    if (!p->is_busy)
        uv_close((uv_handle_t *)&p->timer, on_timer_closed);
}
