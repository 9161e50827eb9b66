/* SPDX-License-Identifier: Apache-2.0 */
/* The daemon: hosts one member, writes its log, history and recording, and handles signals. */
#include "live/daemon.h"

#include "core/health/witness_health.h"
#include "core/anomalies/enhanced_state.h"
#include "core/base/effect_ids.h"
#include "core/flat.h"
#include "core/node/status_exchange.h"
#include "live/admin/admin_api.h"
#include "live/duty_port.h"
#include "live/exit_evidence.h"
#include "live/health/health_probe.h"
#include "live/history_notes.h"
#include "live/host.h"
#include "live/lead_result.h"
#include "live/log.h"
#include "live/notify.h"
#include "live/operator_fifo.h"
#include "live/recorder.h"
#include "live/recovery_log.h"
#include "live/reload.h"
#include "live/work_warning.h"

#include <assert.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>

#define TEXT_MAX     512
#define EXIT_AT_ONCE 1 /* a second signal ended it before it had released the lease */

struct daemon {
    const struct muster_live_config *config; /* of the start; `reload` has the newest */
    uv_loop_t loop;
    uv_signal_t term, interrupt, hangup, reopen;
    struct muster_live_host *host;
    struct muster_live_tell *tell; /* null: the FIFO cannot be used */
    struct muster_live_log log;
    struct muster_live_recorder *recorder; /* null: not recording */
    struct muster_live_notify *notify;     /* null: there is no service manager */
    struct muster_live_reload *reload;     /* null: the member has not started */
    struct muster_admin *admin;            /* null: there is no API */
    struct muster_lead_result lead_result;
    struct muster_exit_evidence exit_evidence;
    uint64_t incarnation; /* its lower half */
    char policy_work[MUSTER_LIVE_WORK_ROOM]; /* as it was last logged */
    int signal; /* that asked for the shutdown; 0: none */
    bool asked, stopped;
};

static void say(void *cookie, enum muster_live_level level, const char *event, const char *text)
{
    struct daemon *d = cookie;
    muster_live_log_say(&d->log, level, event, text);
}

/* r: the effect that runs a work item. Its data begin with the action and the item's id. */
static void warn_of_work(struct daemon *d, const struct muster_record *r)
{
    char text[TEXT_MAX];
    struct muster_node_report report;
    struct muster_flat_value array, action, id;
    struct muster_flat_reader data = muster_flat_reader_of(r->data);
    if (muster_flat_next(&data, &array) != 0 || muster_flat_next(&data, &action) != 0 ||
        muster_flat_next(&data, &id) != 0)
        return;
    muster_node_report(muster_live_host_self(d->host), muster_live_clock(), &report);
    const char *warning =
        muster_work_warning(&muster_live_reload_config(d->reload)->core, &report, action.bytes);
    if (!warning)
        return;
    (void)snprintf(text, sizeof text, "item %.*s runs %.*s: %s", (int)id.bytes.size, id.bytes.at,
                   (int)action.bytes.size, action.bytes.at, warning);
    say(d, MUSTER_LIVE_WARNING, "work_unrestricted", text);
}

static void record(void *cookie, const struct muster_record *r)
{
    struct daemon *d = cookie;
    struct muster_live_history_line line;
    muster_live_log_record(&d->log, r);
    if (r->kind == MUSTER_IN_START)
        d->incarnation = r->in_start.low;
    muster_live_log_work(&d->log, muster_live_host_self(d->host), r, d->policy_work);
    if (r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_ACTION && muster_work_is_intent(r->tag))
        warn_of_work(d, r);
    muster_live_notify_record(d->notify, r);
    muster_lead_result_see(&d->lead_result, r);
    muster_admin_record(d->admin, r);
    if (d->recorder)
        muster_live_recorder_add(d->recorder, r);
    if (muster_live_history_note_line(r, &d->log.words, muster_live_wall(), &line))
        muster_live_disk_note(muster_live_host_disk(d->host), &line);
}

static void write_state(void *cookie, struct muster_text *t)
{
    struct daemon *d = cookie;
    muster_live_host_state(d->host, t);
}

/* The host is still handling an input, so close it later, outside of the loop. */
static void on_stopped(void *cookie)
{
    struct daemon *d = cookie;
    d->stopped = true;
    uv_stop(&d->loop);
}

static void on_signal(uv_signal_t *handle, int number)
{
    struct daemon *d = handle->data;
    if (d->asked) {
        say(d, MUSTER_LIVE_WARNING, "stopping_at_once", strsignal(number));
        uv_stop(&d->loop);
        return;
    }
    d->asked = true;
    d->signal = number;
    say(d, MUSTER_LIVE_INFO, "stopping", strsignal(number));
    muster_live_host_command(d->host, MUSTER_VERB_SHUTDOWN, "");
}

static void on_hangup(uv_signal_t *handle, int number)
{
    struct daemon *d = handle->data;
    (void)number;
    muster_live_reload_start(d->reload);
}

/* Open the log file, or open it again after it was renamed. If that fails, the log stays where it
 * is, and says so. */
static bool open_log_file(struct daemon *d, const char *path)
{
    char why[TEXT_MAX];
    const int fd = path[0] ? muster_live_log_open_file(path, why, sizeof why) : -1;
    if (fd >= 0)
        muster_live_log_use_file(&d->log, fd);
    else if (path[0])
        say(d, MUSTER_LIVE_ERROR, "log_unusable", why);
    return fd >= 0 || !path[0];
}

static void on_reopen(uv_signal_t *handle, int number)
{
    struct daemon *d = handle->data;
    const char *path = muster_live_reload_config(d->reload)->log_file;
    (void)number;
    if (path[0] && open_log_file(d, path))
        say(d, MUSTER_LIVE_INFO, "log_reopened", path);
}

static void on_operator_command(void *cookie, uint64_t verb, const char *text)
{
    struct daemon *d = cookie;
    const bool needs_enhanced = verb == MUSTER_VERB_PHASE || verb == MUSTER_VERB_DRY_RUN ||
                                verb == MUSTER_VERB_ACKNOWLEDGE ||
                                (verb == MUSTER_VERB_ANOMALY && !d->config->core.policy);
    if (needs_enhanced && !d->config->core.enhanced)
        say(d, MUSTER_LIVE_WARNING, "not_understood",
            "this command needs 'orchestrator: enhanced'");
    else if (!d->stopped)
        muster_live_host_command(d->host, verb, text);
}

static void on_predecessor_exited(void *cookie, const char *predecessor)
{
    on_operator_command(cookie, MUSTER_VERB_PREDECESSOR, predecessor);
}

/* Without a ledger, the next daemon could not tell whether this one has left an action running. */
static void watch_predecessor(struct daemon *d)
{
    const struct muster_config *c = &d->config->core;
    if (c->local)
        return;
    d->exit_evidence = (struct muster_exit_evidence){.tell = on_predecessor_exited, .cookie = d};
    muster_exit_evidence_open(&d->exit_evidence, &d->loop, d->config->state,
                              c->hold_history ? d->incarnation : 0, c->lease_ttl);
}

static void on_host_closed(void *cookie)
{
    struct daemon *d = cookie;
    d->host = NULL;
}

static void init_daemon(struct daemon *d, const struct muster_live_config *c, int log_fd)
{
    memset(d, 0, sizeof *d);
    d->config = c;
    muster_live_log_init(&d->log, log_fd, c->log_level, &c->place);
    muster_live_log_name_things(&d->log, &c->core);
    int error = uv_loop_init(&d->loop);
    assert(error == 0);
    (void)error;
    muster_live_log_limit_repeats(&d->log, &d->loop);
    d->notify = muster_live_notify_open(&d->loop);
    signal(SIGPIPE, SIG_IGN);
    signal(SIGXFSZ, SIG_IGN); /* a file that may not grow is a disk that refuses a write */
}

static bool open_all(struct daemon *d)
{
    const struct muster_live_config *c = d->config;
    char text[TEXT_MAX];
    struct muster_live_host_options options = {.process = &muster_process_node,
                                               .config = &c->core,
                                               .place = c->place,
                                               .bootstrap = c->bootstrap,
                                               .store = c->core.local ? NULL : &c->store,
                                               .state = c->state,
                                               .health = c->health[0] ? c->health : NULL,
                                               .health_options = &c->health_options,
                                               .fixed_health =
                                                   c->core.witness ? MUSTER_WITNESS_HEALTH : NULL,
                                               .anomalies =
                                                   muster_config_anomaly_lifetime(&c->core),
                                               .actions = &c->actions,
                                               .duty = &c->duty,
                                               .record = record,
                                               .say = say,
                                               .stopped = on_stopped,
                                               .cookie = d};
    if (!muster_live_store_check_files(&c->store, text, sizeof text)) {
        say(d, MUSTER_LIVE_ERROR, "store_secret_unusable", text);
        return false;
    }
    if (!muster_live_duty_can_run(&c->duty, text, sizeof text) ||
        !muster_health_probe_can_run(&c->health_options, text, sizeof text)) {
        say(d, MUSTER_LIVE_ERROR, "program_unusable", text);
        return false;
    }
    /* Open the host first: it locks the state folder, so that we never rename the recording of
     * another running daemon. */
    d->host = muster_live_host_new(&d->loop, &options, text, sizeof text);
    if (!d->host) {
        say(d, MUSTER_LIVE_ERROR, "state_unusable", text);
        return false;
    }
    if (!c->recording[0])
        return true;
    const struct muster_recorder_options recording = {.path = c->recording,
                                                      .max_size = c->recording_max,
                                                      .config = &c->core,
                                                      .place = &c->place,
                                                      .state = write_state,
                                                      .say = say,
                                                      .cookie = d};
    d->recorder = muster_live_recorder_open(&recording, text, sizeof text);
    if (!d->recorder)
        say(d, MUSTER_LIVE_ERROR, "recording_unusable", text);
    return d->recorder != NULL;
}

/* Open what an operator controls the member by: the reload and the API. */
static bool open_controls(struct daemon *d)
{
    const struct muster_live_reload_parts parts = {d->config, d->host, d->recorder, &d->log,
                                                   d->notify};
    d->reload = muster_live_reload_new(&d->loop, &parts);
    const struct muster_admin_parts shown = {d->config, d->host, d->reload, &d->log};
    return muster_admin_open(&d->loop, &shown, &d->admin);
}

static void watch_signal(struct daemon *d, uv_signal_t *handle, uv_signal_cb seen, int number)
{
    uv_signal_init(&d->loop, handle);
    handle->data = d;
    uv_signal_start(handle, seen, number);
    sigset_t one; /* the program may have blocked it until now */
    sigemptyset(&one);
    sigaddset(&one, number);
    pthread_sigmask(SIG_UNBLOCK, &one, NULL);
}

static void close_all(struct daemon *d)
{
    muster_admin_close(d->admin);
    muster_live_fifo_close(d->tell);
    muster_exit_evidence_close(&d->exit_evidence, d->stopped);
    muster_live_reload_close(d->reload);
    muster_live_notify_close(d->notify);
    muster_live_log_stop_limiting(&d->log);
    if (d->host)
        muster_live_host_close(d->host, on_host_closed, d);
    if (d->term.data) {
        uv_close((uv_handle_t *)&d->term, NULL);
        uv_close((uv_handle_t *)&d->interrupt, NULL);
        uv_close((uv_handle_t *)&d->hangup, NULL);
        uv_close((uv_handle_t *)&d->reopen, NULL);
    }
    uv_run(&d->loop, UV_RUN_DEFAULT);
    int error = uv_loop_close(&d->loop);
    assert(error == 0); /* else we have leaked a handle */
    (void)error;
    if (d->recorder)
        muster_live_recorder_close(d->recorder);
    muster_live_log_use_file(&d->log, -1);
}

int muster_daemon_run(const struct muster_live_config *config, int log_fd)
{
    struct daemon d;
    init_daemon(&d, config, log_fd);
    int code = MUSTER_DAEMON_IO;
    if (open_log_file(&d, config->log_file) && open_all(&d) && open_controls(&d)) {
        watch_signal(&d, &d.term, on_signal, SIGTERM);
        watch_signal(&d, &d.interrupt, on_signal, SIGINT);
        watch_signal(&d, &d.hangup, on_hangup, SIGHUP);
        watch_signal(&d, &d.reopen, on_reopen, SIGUSR1);
        say(&d, MUSTER_LIVE_INFO, "starting", "musterd " MUSTER_VERSION);
        muster_live_log_actions(&d.log, config);
        muster_live_host_start(d.host);
        watch_predecessor(&d);
        const struct muster_live_fifo_sink sink = {on_operator_command, say, &d};
        d.tell = muster_live_fifo_open(&d.loop, config->state, &sink);
        muster_live_notify_ready(d.notify);
        uv_run(&d.loop, UV_RUN_DEFAULT);
        code = d.stopped ? 0 : EXIT_AT_ONCE;
        if (d.stopped && config->lead_program)
            code = muster_lead_result_code(&d.lead_result, d.signal);
    }
    close_all(&d);
    return code;
}
