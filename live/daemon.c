/* SPDX-License-Identifier: Apache-2.0 */
/* Runs an instance as a daemon: see daemon.h. It has one thread, so it takes no lock. */
#include "live/daemon.h"

#include "live/instance/instance_inside.h"
#include "live/lead_result.h"
#include "live/os/notify.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define EXIT_AT_ONCE 1 /* a second signal ended it before it had released the lease */

static const int watched[] = {SIGTERM, SIGINT, SIGHUP, SIGUSR1};
#define WATCHED (sizeof watched / sizeof *watched)

struct daemon {
    uv_loop_t loop;
    uv_poll_t member;
    uv_signal_t signals[WATCHED];
    struct muster_instance *instance;
    struct muster_live_notify *notify; /* null: there is no service manager */
    struct muster_lead_result lead_result;
    char report_path[PATH_MAX]; /* reload_report.h; may be empty */
    muster_time reload_began;
    int signal; /* that asked for the shutdown; 0: none */
    bool stopped;
};

static void say(struct daemon *d, enum muster_live_level level, const char *event, const char *text)
{
    muster_live_log_say(&d->instance->log, level, event, text);
}

static void on_record(void *cookie, const struct muster_record *r)
{
    struct daemon *d = cookie;
    muster_live_notify_record(d->notify, r);
    muster_lead_result_see(&d->lead_result, r);
}

/* ---- reloads ---- */

static void report_reload(struct daemon *d, const struct muster_reload_result *result)
{
    char text[MUSTER_RELOAD_TEXT_MAX];
    if (!d->report_path[0] || muster_reload_report_write(d->report_path, d->reload_began, result))
        return;
    (void)snprintf(text, sizeof text, "cannot write the result of reloads to '%.1000s': %s",
                   d->report_path, strerror(errno));
    say(d, MUSTER_LIVE_WARNING, "config_warning", text);
}

static void on_reload_began(void *cookie)
{
    struct daemon *d = cookie;
    d->reload_began = muster_live_clock();
    muster_live_notify_reloading(d->notify);
}

static void on_reload_ended(void *cookie, const struct muster_reload_result *result)
{
    struct daemon *d = cookie;
    muster_live_notify_reloaded(d->notify, result->is_taken);
    report_reload(d, result);
}

/* ---- the loop ---- */

static void dispatch(struct daemon *d)
{
    d->stopped = !muster_instance_dispatch(d->instance);
    if (d->stopped)
        uv_stop(&d->loop);
}

static void on_member(uv_poll_t *poll, int status, int events)
{
    (void)status, (void)events;
    dispatch(poll->data);
}

static void on_signal(uv_signal_t *handle, int number)
{
    struct daemon *d = handle->data;
    if (d->stopped)
        return;
    if (number == SIGHUP) {
        uv_update_time(&d->instance->loop);
        muster_live_reload_start(d->instance->reload);
    } else if (number == SIGUSR1) {
        muster_instance_reopen_log(d->instance);
    } else if (d->signal != 0) {
        say(d, MUSTER_LIVE_WARNING, "stopping_at_once", strsignal(number));
        uv_stop(&d->loop);
    } else {
        d->signal = number;
        say(d, MUSTER_LIVE_INFO, "stopping", strsignal(number));
        muster_instance_stop(d->instance);
    }
    dispatch(d);
}

static void watch_signals(struct daemon *d)
{
    sigset_t blocked; /* the program may have blocked them until now */
    sigemptyset(&blocked);
    for (size_t i = 0; i < WATCHED; i++) {
        uv_signal_init(&d->loop, &d->signals[i]);
        d->signals[i].data = d;
        uv_signal_start(&d->signals[i], on_signal, watched[i]);
        sigaddset(&blocked, watched[i]);
    }
    pthread_sigmask(SIG_UNBLOCK, &blocked, NULL);
}

static int serve(struct daemon *d, const struct muster_live_config *config)
{
    if (uv_poll_init(&d->loop, &d->member, muster_instance_fd(d->instance)) != 0)
        return MUSTER_DAEMON_INTERNAL;
    d->member.data = d;
    uv_poll_start(&d->member, UV_READABLE, on_member);
    report_reload(d, &(struct muster_reload_result){0});
    watch_signals(d);
    muster_instance_begin(d->instance);
    muster_live_notify_ready(d->notify);
    uv_run(&d->loop, UV_RUN_DEFAULT);
    uv_close((uv_handle_t *)&d->member, NULL);
    for (size_t i = 0; i < WATCHED; i++)
        uv_close((uv_handle_t *)&d->signals[i], NULL);
    if (!d->stopped)
        return EXIT_AT_ONCE;
    return config->lead_program ? muster_lead_result_code(&d->lead_result, d->signal) : 0;
}

void muster_daemon_own_process(void)
{
    signal(SIGPIPE, SIG_IGN);
    signal(SIGXFSZ, SIG_IGN); /* a file that may not grow is a disk that refuses a write */
    /* When memory is short, jansson silently loses parts of texts. So end the program instead. */
    json_set_alloc_funcs(muster_memory_need, free);
}

int muster_daemon_run(const struct muster_live_config *config, int log_fd)
{
    struct daemon d = {0};
    const struct muster_instance_options options = {.log_fd = log_fd, .cookie = &d};
    const struct muster_instance_owner owner = {true, on_record,
                                                {on_reload_began, on_reload_ended, &d}};
    muster_daemon_own_process();
    if (uv_loop_init(&d.loop) != 0)
        return MUSTER_DAEMON_INTERNAL;
    d.notify = muster_live_notify_open(&d.loop);
    const char *path = getenv(MUSTER_RELOAD_VARIABLE);
    (void)snprintf(d.report_path, sizeof d.report_path, "%s", path ? path : "");
    unsetenv(MUSTER_RELOAD_VARIABLE); /* a command may start a daemon of its own */
    d.instance = muster_instance_open(config, &options, &owner, NULL);
    const int code = d.instance ? serve(&d, config) : MUSTER_DAEMON_IO;
    if (d.instance)
        muster_instance_discard(d.instance);
    muster_live_notify_close(d.notify);
    uv_run(&d.loop, UV_RUN_DEFAULT);
    (void)uv_loop_close(&d.loop);
    return code;
}
