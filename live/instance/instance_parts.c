/* SPDX-License-Identifier: Apache-2.0 */
/* Connects a member with its ports, log, history, recording and controls. */
#include "live/instance/instance_inside.h"

#include "core/flat.h"
#include "core/health/witness_health.h"
#include "core/node/status_exchange.h"
#include "core/version.h"
#include "live/disk/history_notes.h"
#include "live/health/health_probe.h"
#include "live/log/work_warning.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define TEXT_MAX 512

static void say(void *cookie, enum muster_live_level level, const char *event, const char *text)
{
    struct muster_instance *m = cookie;
    muster_live_log_say(&m->log, level, event, text);
}

/* r: the effect that runs a work item. Its data begin with the action and the item's id. */
static void warn_of_work(struct muster_instance *m, const struct muster_record *r)
{
    char text[TEXT_MAX];
    struct muster_node_report report;
    struct muster_flat_value array, action, id;
    struct muster_flat_reader data = muster_flat_reader_of(r->data);
    if (muster_flat_next(&data, &array) != 0 || muster_flat_next(&data, &action) != 0 ||
        muster_flat_next(&data, &id) != 0)
        return;
    muster_node_report(muster_live_host_self(m->host), muster_live_clock(), &report);
    const char *warning =
        muster_work_warning(&muster_live_reload_config(m->reload)->core, &report, action.bytes);
    if (!warning)
        return;
    (void)snprintf(text, sizeof text, "item %.*s runs %.*s: %s", (int)id.bytes.size, id.bytes.at,
                   (int)action.bytes.size, action.bytes.at, warning);
    say(m, MUSTER_LIVE_WARNING, "work_unrestricted", text);
}

/* An application can keep its member from running. A simulation reads the number. */
static void warn_if_blocked(struct muster_instance *m, muster_dur late)
{
    const struct muster_config *c = &muster_live_reload_config(m->reload)->core;
    char text[TEXT_MAX];
    if (late <= muster_time_since(c->renew_deadline, c->renew_every))
        return;
    (void)snprintf(text, sizeof text,
                   "the member could not run for %" PRIu64 " ms, which can cost a leader its "
                   "lease: a callback or the event loop blocked, or the process was paused",
                   late / MUSTER_MILLISECOND);
    say(m, MUSTER_LIVE_WARNING, "member_blocked", text);
}

static void record(void *cookie, const struct muster_record *r)
{
    struct muster_instance *m = cookie;
    struct muster_live_history_line line;
    muster_live_log_record(&m->log, r);
    if (r->kind == MUSTER_IN_START)
        m->incarnation = r->in_start.low;
    muster_live_log_work(&m->log, muster_live_host_self(m->host), r, m->policy_work);
    if (r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_ACTION && muster_work_is_intent(r->tag))
        warn_of_work(m, r);
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_STALLED && m->config->application)
        warn_if_blocked(m, r->stalled.late);
    if (m->owner.record)
        m->owner.record(m->options.cookie, r);
    muster_admin_record(m->admin, r);
    if (m->recorder)
        muster_live_recorder_add(m->recorder, r);
    const bool has_line =
        muster_live_history_note_line(r, &m->log.words, muster_live_wall(), &line);
    if (has_line)
        muster_live_disk_note(muster_live_host_disk(m->host), &line);
    instance_tell_history(m, r, has_line ? &line : NULL);
}

static void write_state(void *cookie, struct muster_text *t)
{
    struct muster_instance *m = cookie;
    muster_live_host_state(m->host, t);
}

/* The host is still handling an input, so close it after the turn. */
static void on_stopped(void *cookie)
{
    struct muster_instance *m = cookie;
    m->has_stopped = true;
}

/* Open the log file, or open it again after it was renamed. If that fails, the log stays where it
 * is. */
static bool open_log_file(struct muster_instance *m, const char *path, char why[TEXT_MAX])
{
    const int fd = path[0] ? muster_live_log_open_file(path, why, TEXT_MAX) : -1;
    if (fd >= 0)
        muster_live_log_use_file(&m->log, fd);
    return fd >= 0 || !path[0];
}

void muster_instance_reopen_log(struct muster_instance *m)
{
    char why[TEXT_MAX];
    const char *path = muster_live_reload_config(m->reload)->log_file;
    if (!open_log_file(m, path, why))
        say(m, MUSTER_LIVE_ERROR, "log_unusable", why);
    else if (path[0])
        say(m, MUSTER_LIVE_INFO, "log_reopened", path);
}

static void on_operator_command(void *cookie, uint64_t verb, const char *text)
{
    struct muster_instance *m = cookie;
    const bool needs_enhanced = verb == MUSTER_VERB_PHASE || verb == MUSTER_VERB_DRY_RUN ||
                                verb == MUSTER_VERB_ACKNOWLEDGE ||
                                (verb == MUSTER_VERB_ANOMALY && !m->config->core.policy);
    if (needs_enhanced && !m->config->core.enhanced)
        say(m, MUSTER_LIVE_WARNING, "not_understood",
            "this command needs 'orchestrator: enhanced'");
    else if (!m->has_stopped)
        muster_live_host_command(m->host, verb, text);
}

static void on_predecessor_exited(void *cookie, const char *predecessor)
{
    on_operator_command(cookie, MUSTER_VERB_PREDECESSOR, predecessor);
}

/* Without a ledger, the next daemon could not tell whether this one has left an action running. */
static void watch_predecessor(struct muster_instance *m)
{
    const struct muster_config *c = &m->config->core;
    if (c->local)
        return;
    m->exit_evidence = (struct muster_exit_evidence){.tell = on_predecessor_exited, .cookie = m};
    muster_exit_evidence_open(&m->exit_evidence, &m->loop, m->config->state,
                              c->hold_history ? m->incarnation : 0, c->lease_ttl);
}

static void on_host_closed(void *cookie)
{
    struct muster_instance *m = cookie;
    m->host = NULL;
}

static void on_step(void *cookie)
{
    instance_lease_check(cookie);
}

/* An application that has only callbacks needs no muster-guard. */
static bool can_run_programs(const struct muster_live_config *c, char text[TEXT_MAX])
{
    const bool runs_any = !c->application || c->duty.program || c->duty.on_change ||
                          c->health_options.command || muster_live_has_commands(&c->actions);
    return !runs_any || (muster_live_duty_can_run(&c->duty, text, TEXT_MAX) &&
                         muster_health_probe_can_run(&c->health_options, text, TEXT_MAX));
}

static bool open_host(struct muster_instance *m, char text[TEXT_MAX])
{
    const struct muster_live_config *c = m->config;
    const struct muster_live_host_options options = {
        .process = &muster_process_node,
        .config = &c->core,
        .place = c->place,
        .bootstrap = c->bootstrap,
        .store = c->core.local ? NULL : &c->store,
        .state = c->state,
        .health = c->health[0] ? c->health : NULL,
        .health_options = &c->health_options,
        .fixed_health = c->core.witness ? MUSTER_WITNESS_HEALTH : NULL,
        .anomalies = muster_config_anomaly_lifetime(&c->core),
        .actions = &c->actions,
        .duty = &c->duty,
        .record = record,
        .say = say,
        .stopped = on_stopped,
        .stepped = on_step,
        .ask_health = instance_ask_health,
        .tell_task = instance_tell_task,
        .cookie = m};
    m->host = muster_live_host_new(&m->loop, &options, text, TEXT_MAX);
    return m->host != NULL;
}

static bool open_recorder(struct muster_instance *m, char text[TEXT_MAX])
{
    const struct muster_live_config *c = m->config;
    const struct muster_recorder_options recording = {.path = c->recording,
                                                      .max_size = c->recording_max,
                                                      .config = &c->core,
                                                      .place = &c->place,
                                                      .state = write_state,
                                                      .say = say,
                                                      .cookie = m};
    m->recorder = muster_live_recorder_open(&recording, text, TEXT_MAX);
    return m->recorder != NULL;
}

/* Open what an operator controls the member by: the reload and the API. */
static bool open_controls(struct muster_instance *m, char text[MUSTER_ADMIN_WHY_MAX])
{
    const struct muster_live_reload_parts parts = {m->config, m->host, m->recorder, &m->log,
                                                   m->owner.reload};
    m->reload = muster_live_reload_new(&m->loop, &parts);
    const struct muster_admin_parts shown = {m->config, m->host, m->reload, &m->log};
    m->admin = muster_admin_open(&m->loop, &shown, text);
    return m->admin != NULL;
}

/* Returns the event for the log after an error, and otherwise null. */
static const char *open_all(struct muster_instance *m, char text[MUSTER_ADMIN_WHY_MAX])
{
    const struct muster_live_config *c = m->config;
    if (!open_log_file(m, c->log_file, text))
        return "log_unusable";
    if (!muster_live_store_check_files(&c->store, text, TEXT_MAX))
        return "store_secret_unusable";
    if (!can_run_programs(c, text))
        return "program_unusable";
    /* Open the host first: it locks the state folder, so that we never rename the recording of
     * another running daemon. */
    if (!open_host(m, text))
        return "state_unusable";
    if (c->recording[0] && !open_recorder(m, text))
        return "recording_unusable";
    return open_controls(m, text) ? NULL : "api_unusable";
}

bool instance_parts_open(struct muster_instance *m, struct muster_instance_error *error)
{
    const struct muster_live_config *c = m->config;
    char text[MUSTER_ADMIN_WHY_MAX];
    muster_live_log_init(&m->log, m->options.log_fd, c->log_level, &c->place);
    muster_live_log_name_things(&m->log, &c->core);
    muster_live_log_limit_repeats(&m->log, &m->loop);
    const char *event = open_all(m, text);
    if (live_memory_is_short()) {
        event = "out_of_memory";
        (void)snprintf(text, sizeof text, INSTANCE_NO_MEMORY);
    }
    if (event)
        say(m, MUSTER_LIVE_ERROR, event, text);
    return !event || instance_fail(error, "%s", text);
}

void instance_parts_begin(struct muster_instance *m)
{
    const struct muster_live_fifo_sink sink = {on_operator_command, say, m};
    say(m, MUSTER_LIVE_INFO, "starting", "musterd " MUSTER_VERSION);
    muster_live_log_actions(&m->log, m->config);
    muster_live_host_start(m->host);
    watch_predecessor(m);
    m->tell = muster_live_fifo_open(&m->loop, m->config->state, &sink);
}

void instance_parts_close(struct muster_instance *m)
{
    if (m->has_stopped)
        memcpy(&m->last, muster_admin_snapshot(m->admin), sizeof m->last);
    m->is_closed = true;
    instance_lease_publish(m);
    muster_admin_close(m->admin);
    muster_live_fifo_close(m->tell);
    muster_exit_evidence_close(&m->exit_evidence, m->has_stopped);
    muster_live_reload_close(m->reload);
    muster_live_log_stop_limiting(&m->log);
    if (m->host)
        muster_live_host_close(m->host, on_host_closed, m);
    if (m->wake.data)
        uv_close((uv_handle_t *)&m->wake, NULL);
    if (m->timer.data)
        uv_close((uv_handle_t *)&m->timer, NULL);
    uv_run(&m->loop, UV_RUN_DEFAULT);
    if (m->recorder)
        muster_live_recorder_close(m->recorder);
    muster_live_log_close(&m->log);
}
