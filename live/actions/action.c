/* SPDX-License-Identifier: Apache-2.0 */
/* The executor: starts commands from the loop, cancels them, and reports how they ended. */
#include "live/actions/action.h"

#include "config/yaml/memory.h"
#include "core/base/effect_ids.h"
#include "core/base/text.h"
#include "core/flat.h"
#include "core/work/work_claim.h"
#include "live/actions/action_environment.h"
#include "live/actions/action_job.h"
#include "live/actions/action_seal.h"
#include "live/actions/action_secrets.h"
#include "live/actions/action_task.h"

#include <assert.h>
#include <limits.h>
#include <string.h>

#define SAY_MAX 4096

enum run_state {
    RUN_WAITING,   /* the loop will start its command */
    RUN_RUNNING,   /* its command runs */
    RUN_TASK,      /* the application carries it out */
    RUN_ABANDONED, /* reported, although the application has not finished it */
    RUN_CLOSING,   /* reported; its handles are closing */
};

struct run {
    struct run *next;
    struct muster_live_executor *executor;
    struct muster_memory memory; /* has the run itself and all that it points to */
    enum run_state state;
    struct muster_effect effect; /* without its data */
    char *action, *subject, *reason, *params, *metadata;
    enum muster_result given_up; /* TIMED_OUT or CANCELLED; SUCCESS: it was neither */
    uint32_t handles;            /* still open */
    const char *program;
    muster_time timeout_at, lease_end;
    uv_timer_t timer; /* for the start */
    struct muster_live_job job;
    struct muster_live_task task;
};

struct muster_live_executor {
    struct muster_memory memory;
    uv_loop_t *loop;
    struct muster_live_executor_config config;
    struct muster_live_sink sink;
    char guard[PATH_MAX];
    struct run *runs;
    uint32_t running; /* number of running commands and unfinished tasks */
    struct muster_task_sink tasks;
    bool (*grant)(void *cookie, uint64_t intent);
    void *grant_cookie;
    bool closing;
    void (*closed)(void *cookie);
    void *cookie;
    uv_timer_t anchor; /* never started; closing it defers `closed` to the loop */
};

struct muster_live_executor *muster_live_executor_new(
    uv_loop_t *loop, const struct muster_live_executor_config *config,
    const struct muster_live_sink *sink)
{
    assert(config->count <= MUSTER_LIVE_ACTIONS_MAX);
    struct muster_memory memory = {0};
    struct muster_live_executor *x = muster_memory_take(&memory, sizeof *x);
    x->memory = memory;
    x->loop = loop;
    x->config = *config;
    x->sink = *sink;
    (void)muster_live_guard_path(x->guard, sizeof x->guard); /* each start says if it is missing */
    uv_timer_init(loop, &x->anchor);
    x->anchor.data = x;
    return x;
}

/* ---- closing ---- */

static void on_executor_closed(uv_handle_t *handle)
{
    struct muster_live_executor *x = handle->data;
    struct muster_memory memory = x->memory;
    assert(!x->runs && x->running == 0);
    x->closed(x->cookie);
    muster_memory_free(&memory);
}

static void close_when_empty(struct muster_live_executor *x)
{
    if (x->closing && !x->runs)
        uv_close((uv_handle_t *)&x->anchor, on_executor_closed);
}

static void handle_closed(void *owner)
{
    struct run *run = owner;
    assert(run->state == RUN_CLOSING && run->handles > 0);
    if (--run->handles > 0)
        return;
    struct muster_live_executor *x = run->executor;
    struct run **at = &x->runs;
    while (*at != run)
        at = &(*at)->next;
    *at = run->next;
    struct muster_memory memory = run->memory;
    muster_memory_free(&memory);
    close_when_empty(x);
}

static void on_timer_closed(uv_handle_t *handle)
{
    handle_closed(handle->data);
}

static void close_run(struct run *run)
{
    assert(run->state != RUN_CLOSING);
    run->state = RUN_CLOSING;
    run->handles = 1 + muster_live_job_close(&run->job, handle_closed) +
                   muster_live_task_close(&run->task, handle_closed);
    uv_close((uv_handle_t *)&run->timer, on_timer_closed);
}

static void send_result(const struct run *run, enum muster_result result, uint64_t epoch)
{
    struct muster_live_executor *x = run->executor;
    struct muster_input in = {.kind = MUSTER_IN_ACTION, .tag = run->effect.tag};
    in.action.result = result;
    in.action.attempt = run->effect.action.attempt;
    in.action.epoch = epoch;
    x->sink.input(x->sink.host, &in);
}

/* Close the run first: the process may start the next attempt during the call. */
static void report_result(struct run *run, enum muster_result result)
{
    close_run(run);
    send_result(run, result, run->job.report.epoch);
}

/* ---- messages for the log ---- */

/* Start a message: "safe_mode for n2 (intent 12, attempt 1): ". */
static void begin_message(const struct run *run, struct muster_text *t, char room[SAY_MAX])
{
    *t = muster_text_in(room, SAY_MAX);
    muster_live_add_printable(t, run->action, strlen(run->action));
    muster_text_add(t, " for ");
    muster_live_add_printable(t, run->subject, strlen(run->subject));
    muster_text_add(t, " (intent ");
    muster_text_add_u64(t, run->effect.tag);
    muster_text_add(t, ", attempt ");
    muster_text_add_u64(t, run->effect.action.attempt);
    muster_text_add(t, "): ");
}

static void say(const struct run *run, enum muster_live_level level, const char *event,
                const char *text)
{
    const struct muster_live_sink *sink = &run->executor->sink;
    char room[SAY_MAX];
    struct muster_text t;
    begin_message(run, &t, room);
    muster_text_add(&t, text);
    sink->say(sink->host, level, event, room);
}

static void say_end(const struct run *run, enum muster_result result)
{
    const struct muster_live_job *job = &run->job;
    const struct muster_guarded_end *end = &job->command.end;
    char room[SAY_MAX];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_text_add(&t, muster_result_text(result));
    muster_text_add(&t, end->signal != 0 ? ", killed by signal " : ", exit code ");
    muster_text_add_u64(&t, end->signal != 0 ? (uint64_t)end->signal : (uint64_t)end->exit_code);
    if (end->guard_code != 0)
        muster_text_add(&t, ", after " MUSTER_GUARD_NAME " died");
    if (job->output.used > 0)
        muster_text_add(&t, ": ");
    muster_live_add_printable(&t, job->output.at, job->output.used);
    say(run, MUSTER_LIVE_WARNING, "action_not_done", room);
}

static void say_wrong_line(const struct run *run)
{
    const struct muster_live_report *report = &run->job.report;
    char room[SAY_MAX];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_text_add(&t, "not understood on the result pipe: '");
    muster_live_add_printable(&t, report->wrong_line, report->wrong_size);
    muster_text_add(&t, "'; should be epoch=N or result=success|failed|fenced|unknown");
    say(run, MUSTER_LIVE_WARNING, "action_report_wrong", room);
}

static void cannot_start(struct run *run, const char *what, const char *why)
{
    char room[SAY_MAX];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_text_add(&t, what);
    muster_text_add(&t, why);
    say(run, MUSTER_LIVE_ERROR, "action_not_started", room);
    report_result(run, MUSTER_RESULT_FAILED);
}

static void cannot_execute(struct run *run, const char *file, int error)
{
    char what[SAY_MAX];
    struct muster_text t = muster_text_in(what, sizeof what);
    muster_text_add(&t, "cannot start '");
    muster_text_add(&t, file);
    muster_text_add(&t, "': ");
    cannot_start(run, what, uv_strerror(error));
}

/* ---- a running command ---- */

static struct muster_guard_limits stop_at(const struct run *run, muster_time at)
{
    const muster_dur grace = run->executor->config.stop_time / 2;
    return (struct muster_guard_limits){at, muster_time_add(at, grace), grace};
}

/* When the guard stops the command by itself. */
static muster_time limit_of(const struct run *run)
{
    return muster_time_min(run->timeout_at, run->lease_end);
}

static enum muster_result result_at_limit(const struct run *run)
{
    return run->timeout_at <= run->lease_end ? MUSTER_RESULT_TIMED_OUT : MUSTER_RESULT_CANCELLED;
}

static void extend_command(struct run *run, muster_time until)
{
    const muster_time before = limit_of(run);
    if (run->given_up != MUSTER_RESULT_SUCCESS || muster_live_clock() >= before)
        return;
    struct muster_guard_limits limits = stop_at(run, muster_time_min(run->timeout_at, until));
    muster_guarded_limit(&run->job.command, &limits);
    if (muster_live_clock() < before) {
        run->lease_end = until;
        return;
    }
    limits = stop_at(run, before); /* the guard may have sent TERM before it got the new limits */
    muster_guarded_limit(&run->job.command, &limits);
}

static void cancel_command(struct run *run)
{
    const struct muster_guard_limits limits = stop_at(run, muster_live_clock());
    assert(run->state == RUN_RUNNING);
    if (run->given_up != MUSTER_RESULT_SUCCESS || limits.term_at >= limit_of(run))
        return;
    run->given_up = MUSTER_RESULT_CANCELLED;
    muster_guarded_limit(&run->job.command, &limits);
}

/* The result of a command that has exited. Many programs exit with 0 on SIGTERM, with their work
 * unfinished, so after a timeout or cancel only a reported success counts. */
static enum muster_result result_of(const struct run *run)
{
    const struct muster_live_job *job = &run->job;
    const struct muster_guarded_end *end = &job->command.end;
    enum muster_result result = MUSTER_RESULT_FAILED;
    if (job->report.has_result)
        result = job->report.result;
    else if (end->signal == 0 && end->exit_code == 0)
        result = run->given_up;
    else if (end->signal == 0 && end->exit_code == MUSTER_LIVE_EXIT_FENCED)
        result = MUSTER_RESULT_FENCED;
    bool failed = result == MUSTER_RESULT_FAILED;
    return failed && run->given_up != MUSTER_RESULT_SUCCESS ? run->given_up : result;
}

static void end_run(void *owner)
{
    struct run *run = owner;
    struct muster_live_job *job = &run->job;
    const struct muster_guarded_end *end = &job->command.end;
    struct muster_live_executor *x = run->executor;
    assert(run->state == RUN_RUNNING && x->running > 0);
    muster_live_job_end(job);
    x->running--;
    if (x->closing) {
        close_run(run);
        return;
    }
    if (end->how == MUSTER_END_EXITED) /* before any signal */
        run->given_up = MUSTER_RESULT_SUCCESS;
    else if (run->given_up == MUSTER_RESULT_SUCCESS && muster_live_clock() >= limit_of(run))
        run->given_up = result_at_limit(run);
    if (end->start_error == UV_ECANCELED && run->given_up != MUSTER_RESULT_SUCCESS) {
        report_result(run, run->given_up);
        return;
    }
    if (end->start_error != 0) {
        cannot_execute(run, run->program, end->start_error);
        return;
    }
    enum muster_result result = result_of(run);
    muster_live_mask_params(run->params, job->output.at, job->output.used);
    muster_live_mask_params(run->params, job->report.wrong_line, job->report.wrong_size);
    if (job->report.wrong)
        say_wrong_line(run);
    if (result != MUSTER_RESULT_SUCCESS)
        say_end(run, result);
    report_result(run, result);
}

/* ---- a task of the application ---- */

static void on_task_abandoned(void *owner)
{
    struct run *run = owner;
    say(run, MUSTER_LIVE_ERROR, "action_abandoned",
        "the application has not finished it 1 s after its cancellation, so its result is unknown");
    run->state = RUN_ABANDONED;
    send_result(run, MUSTER_RESULT_UNKNOWN, 0);
}

static void on_task_finished(void *owner, enum muster_result result, uint64_t epoch)
{
    struct run *run = owner;
    const bool is_late = run->state == RUN_ABANDONED;
    run->executor->running--;
    if (is_late || result != MUSTER_RESULT_SUCCESS)
        say(run, MUSTER_LIVE_WARNING, is_late ? "action_finished_late" : "action_not_done",
            muster_result_text(result));
    close_run(run);
    if (!is_late)
        send_result(run, result, epoch);
}

/* A task cannot be killed, so only this keeps two attempts apart. */
static bool has_abandoned_twin(const struct run *run)
{
    for (const struct run *other = run->executor->runs; other; other = other->next)
        if (other->state == RUN_ABANDONED && strcmp(other->action, run->action) == 0 &&
            strcmp(other->subject, run->subject) == 0 &&
            !other->effect.action.attempt == !run->effect.action.attempt)
            return true;
    return false;
}

static void start_task(struct run *run)
{
    const struct muster_effect *e = &run->effect;
    const struct muster_task fields = {run->action,   run->subject,    run->reason, run->params,
                                       run->metadata, e->action.epoch, e->tag, e->action.attempt};
    run->task = (struct muster_live_task){run, on_task_finished, on_task_abandoned,
                                          run->executor->tasks};
    run->state = RUN_TASK;
    run->executor->running++;
    muster_live_task_start(&run->task, run->executor->loop, &fields,
                           muster_time_add(muster_live_clock(), e->action.timeout), run->lease_end);
}

/* ---- starting ---- */

void muster_live_executor_on_task(struct muster_live_executor *x,
                                  void (*tell)(void *cookie, struct muster_task *task,
                                               bool cancels),
                                  void *cookie)
{
    x->tasks = (struct muster_task_sink){tell, cookie};
}

void muster_live_executor_on_claim(struct muster_live_executor *x,
                                   bool (*grant)(void *cookie, uint64_t intent), void *cookie)
{
    x->grant = grant;
    x->grant_cookie = cookie;
}

void muster_live_executor_configure(struct muster_live_executor *x,
                                    const struct muster_live_executor_config *config)
{
    assert(config->count <= MUSTER_LIVE_ACTIONS_MAX);
    x->config = *config;
}

const struct muster_live_command *muster_live_command_for(
    const struct muster_live_executor_config *config, const char *action)
{
    const struct muster_live_command *other = NULL;
    for (uint32_t i = 0; i < config->count; i++) {
        const struct muster_live_command *c = &config->command[i];
        if (strcmp(c->name, action) == 0)
            return c;
        if (strcmp(c->name, "default") == 0)
            other = c;
    }
    return other;
}

static char **make_environment(struct run *run)
{
    const struct muster_live_executor_config *config = &run->executor->config;
    const struct muster_effect *e = &run->effect;
    struct muster_live_environment v;
    muster_live_environment_init(&v, &run->memory);
    muster_live_environment_set(&v, "MUSTER_ACTION", run->action);
    muster_live_environment_set(&v, "MUSTER_SUBJECT", run->subject);
    muster_live_environment_set(&v, "MUSTER_REASON", run->reason);
    muster_live_environment_set(&v, "MUSTER_PARAMS", run->params);
    muster_live_environment_set(&v, "MUSTER_METADATA", run->metadata);
    muster_live_environment_set_u64(&v, "MUSTER_EPOCH", e->action.epoch);
    muster_live_environment_set_u64(&v, "MUSTER_INTENT", e->tag);
    muster_live_environment_set_u64(&v, "MUSTER_ATTEMPT", e->action.attempt);
    muster_live_environment_set_u64(&v, "MUSTER_NOT_AFTER", e->action.not_after);
    muster_live_environment_set_u64(&v, "MUSTER_TIMEOUT_MS",
                                    e->action.timeout / MUSTER_MILLISECOND);
    muster_live_environment_set(&v, "MUSTER_NODE", config->node);
    muster_live_environment_set(&v, "MUSTER_CLUSTER", config->cluster);
    muster_live_environment_set_u64(&v, "MUSTER_RESULT_FD", MUSTER_LIVE_RESULT_FD);
    return v.at;
}

static void start_command(struct run *run, char *const *argument)
{
    struct muster_live_executor *x = run->executor;
    run->program = muster_memory_copy(&run->memory, argument[0], strlen(argument[0]));
    run->timeout_at = muster_time_add(muster_live_clock(), run->effect.action.timeout);
    const struct muster_guarded_options options = {
        .guard = x->config.guard ? x->config.guard : x->guard,
        .argument = argument,
        .environment = make_environment(run),
        .limits = stop_at(run, limit_of(run)),
    };
    const int error = muster_live_job_start(&run->job, x->loop, options);
    if (error != 0) {
        cannot_execute(run, options.guard, error);
        return;
    }
    run->state = RUN_RUNNING;
    x->running++;
}

static void on_start(uv_timer_t *timer)
{
    struct run *run = timer->data;
    struct muster_live_executor *x = run->executor;
    assert(run->state == RUN_WAITING);
    if (run->given_up != MUSTER_RESULT_SUCCESS) {
        report_result(run, run->given_up);
        return;
    }
    if (strcmp(run->action, MUSTER_WORK_CLAIM) == 0) {
        const bool granted = x->grant && x->grant(x->grant_cookie, run->effect.tag);
        report_result(run, granted ? MUSTER_RESULT_SUCCESS : MUSTER_RESULT_FAILED);
        return;
    }
    const struct muster_live_command *command = muster_live_command_for(&x->config, run->action);
    if (!command && run->effect.action.attempt == 0) { /* it has no target to seal */
        report_result(run, MUSTER_RESULT_SUCCESS);
        return;
    }
    if (!command) {
        cannot_start(run, "no command under 'actions' for this action", ", and no 'default'");
        return;
    }
    if (x->running == MUSTER_LIVE_RUNNING_MAX) {
        cannot_start(run, "too many commands run already", "");
        return;
    }
    /* The process may have been stalled since it decided to act (R14). */
    if (run->effect.action.epoch != 0 && muster_live_clock() > run->effect.action.not_after) {
        say(run, MUSTER_LIVE_WARNING, "action_late",
            "not started: the lease that it depends on has ended");
        report_result(run, MUSTER_RESULT_FENCED);
        return;
    }
    if (has_abandoned_twin(run)) {
        cannot_start(run, "the application has not finished an earlier attempt", "");
        return;
    }
    char *const *argument = command->argument;
    if (!argument[0]) {
        start_task(run);
        return;
    }
    if (run->effect.action.attempt == 0) /* a seal: never run the command itself */
        argument = muster_live_seal_arguments(&run->memory, argument, run->effect.action.epoch);
    if (argument)
        start_command(run, argument);
    else
        report_result(run, MUSTER_RESULT_FAILED);
}

/* Read the next text of an effect's data; "" if it is missing. */
static char *next_text(struct run *run, struct muster_flat_reader *r)
{
    struct muster_flat_value v;
    if (muster_flat_next(r, &v) != 0 || !muster_flat_is_text(&v))
        v.bytes = (struct muster_bytes){NULL, 0};
    return muster_memory_copy(&run->memory, (const char *)v.bytes.at, v.bytes.size);
}

static struct run *find_run(const struct muster_live_executor *x, uint64_t intent)
{
    struct run *run = x->runs;
    while (run && (run->state >= RUN_ABANDONED || run->effect.tag != intent))
        run = run->next;
    return run;
}

void muster_live_executor_begin(struct muster_live_executor *x, const struct muster_effect *e)
{
    assert(!x->closing);
    assert(!find_run(x, e->tag)); /* the process waits until an attempt has ended */
    struct muster_memory memory = {0};
    struct run *run = muster_memory_take(&memory, sizeof *run);
    run->memory = memory;
    run->executor = x;
    run->state = RUN_WAITING;
    run->effect = *e;
    run->lease_end = muster_action_lease_end(e);
    run->effect.data = (struct muster_bytes){NULL, 0};
    struct muster_flat_value array;
    struct muster_flat_reader r = muster_flat_reader_of(e->data);
    muster_flat_next(&r, &array);
    run->action = next_text(run, &r);
    run->subject = next_text(run, &r);
    run->reason = next_text(run, &r);
    run->params = next_text(run, &r);
    run->metadata = next_text(run, &r);
    muster_live_job_init(&run->job, run, end_run);
    uv_timer_init(x->loop, &run->timer);
    run->timer.data = run;
    run->next = x->runs;
    x->runs = run;
    uv_timer_start(&run->timer, on_start, 0, 0);
}

void muster_live_executor_extend(struct muster_live_executor *x, const struct muster_effect *e)
{
    for (struct run *run = x->runs; run; run = run->next) {
        if (!muster_extension_covers(e, run->effect.tag, run->effect.action.epoch) ||
            e->extend.until <= run->lease_end)
            continue;
        if (run->state == RUN_RUNNING)
            extend_command(run, e->extend.until);
        else if (run->state == RUN_TASK)
            muster_live_task_extend(&run->task, e->extend.until);
        else
            run->lease_end = e->extend.until;
    }
}

void muster_live_executor_cancel(struct muster_live_executor *x, uint64_t intent)
{
    struct run *run = find_run(x, intent);
    if (!run)
        return;
    if (run->state == RUN_WAITING)
        run->given_up = MUSTER_RESULT_CANCELLED; /* on_start reports it, from the loop */
    else if (run->state == RUN_TASK)
        muster_live_task_cancel(&run->task);
    else
        cancel_command(run);
}

void muster_live_executor_close(struct muster_live_executor *x, void (*closed)(void *cookie),
                                void *cookie)
{
    assert(!x->closing);
    x->closing = true;
    x->closed = closed;
    x->cookie = cookie;
    for (struct run *run = x->runs; run; run = run->next) {
        x->running -= run->state == RUN_TASK || run->state == RUN_ABANDONED;
        if (run->state == RUN_RUNNING)
            cancel_command(run); /* end_run closes it */
        else if (run->state != RUN_CLOSING)
            close_run(run);
    }
    close_when_empty(x);
}
