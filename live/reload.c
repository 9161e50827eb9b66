/* SPDX-License-Identifier: Apache-2.0 */
/* Reloads the daemon's config: see reload.h. */
#include "live/reload.h"

#include "config/node/daemon_fields.h"
#include "config/node/reload_rules.h"
#include "config/yaml/fields.h"
#include "core/node/node_report.h"
#include "core/node/reconfigure.h"
#include "core/node/status_exchange.h"
#include "live/duty_port.h"
#include "live/health/health_probe.h"
#include "live/os/program_path.h"
#include "live/port_memory.h"
#include "live/redis/login_probe.h"
#include "live/reserve.h"

#include <string.h>
#include <unistd.h>

struct muster_live_reload {
    struct muster_live_reload_parts parts;
    struct muster_live_config *loaded; /* by the last reload; null: there was none */
    /* The config that the member has: the newest, but with the times of a lease that lasts. */
    struct muster_config running;
    uv_check_t lease_watch; /* active while the new times wait for the end of that lease */

    /* The reload in progress. */
    struct muster_live_config *next; /* null: there is none */
    struct muster_sources sources;
    struct muster_diagnostics *diagnostics;
    struct muster_login_probe *probe; /* may be null */
    char login_error[512];            /* of the new settings */

    struct muster_reload_result result; /* of the last one */
};

static const struct muster_mark nowhere;

const struct muster_live_config *muster_live_reload_config(const struct muster_live_reload *r)
{
    return r->loaded ? r->loaded : r->parts.config;
}

static void free_config(struct muster_live_config *c)
{
    if (c)
        muster_live_config_free(c);
    free(c);
}

/* ---- what has changed ---- */

static uint64_t digest_of(const struct muster_live_config *c, const char *key)
{
    for (const struct muster_live_key *k = c->keys; k; k = k->next)
        if (strcmp(k->name, key) == 0)
            return k->digest;
    return 0;
}

static bool has_changed(const struct muster_live_config *a, const struct muster_live_config *b,
                        const char *key)
{
    return digest_of(a, key) != digest_of(b, key);
}

/* Append "changed: lease_ttl, log". */
static void add_changes(struct muster_text *t, const struct muster_live_config *next,
                        const struct muster_live_config *last)
{
    const size_t begin = t->length;
    for (const struct muster_live_key *k = next->keys; k; k = k->next) {
        if (!has_changed(next, last, k->name))
            continue;
        muster_text_add(t, t->length == begin ? "changed: " : ", ");
        muster_text_add(t, k->name);
    }
    for (const struct muster_live_key *k = last->keys; k; k = k->next) {
        if (digest_of(next, k->name) != 0)
            continue;
        muster_text_add(t, t->length == begin ? "changed: " : ", ");
        muster_text_add(t, k->name);
    }
    muster_text_add(t, t->length == begin ? "no key has changed" : "");
}

static bool is_same_core(const struct muster_config *a, const struct muster_config *b)
{
    const size_t size = MUSTER_CORE_CONFIG_TEXT_MAX;
    char *room = live_alloc(2 * size);
    struct muster_text first = muster_text_in(room, size),
                       second = muster_text_in(room + size, size);
    muster_core_config_write(a, &first);
    muster_core_config_write(b, &second);
    const bool same = strcmp(first.at, second.at) == 0;
    free(room);
    return same;
}

/* ---- checks ---- */

static void check_daemon_keys(const struct muster_live_config *next,
                              const struct muster_live_config *last, struct muster_diagnostics *d)
{
    for (const struct muster_field *f = muster_daemon_fields; f->key; f++) {
        const bool is_last_row = !f[1].key || strcmp(f->key, f[1].key) != 0;
        if (is_last_row && muster_reload_effect(f->key) == MUSTER_RELOAD_REFUSES &&
            has_changed(next, last, f->key))
            muster_reload_refuse(d, f->key);
    }
    const enum muster_health_source to = next->health_options.source,
                                    from = last->health_options.source;
    if (!next->health[0] != !last->health[0] ||
        (to != from && !(muster_health_is_probed(to) && muster_health_is_probed(from))))
        muster_reload_refuse(d, "health");
    if (!muster_live_store_is_same_server(&next->store, &last->store))
        muster_refuse(d, nowhere,
                      "the address and the database under 'store' cannot change in a running "
                      "member; restart it, or undo the change");
}

/* A program that was missing before is no reason to refuse a change of something else. */
static void check_programs(const struct muster_live_config *next,
                           const struct muster_live_config *last, struct muster_diagnostics *d)
{
    for (uint32_t i = 0; i < next->actions.count; i++) {
        const struct muster_live_command *command = &next->actions.command[i];
        const struct muster_live_command *old =
            muster_live_command_for(&last->actions, command->name);
        const char *program = command->argument[0];
        const bool is_old =
            program && old && old->argument[0] && strcmp(old->argument[0], program) == 0;
        if (program && !is_old && !muster_live_is_program(program))
            muster_refuse(d, nowhere, "action '%s': '%.150s' is no program that can be started",
                          command->name, program);
    }
    char text[MUSTER_RELOAD_TEXT_MAX];
    if (has_changed(next, last, "health") &&
        !muster_health_probe_can_run(&next->health_options, text, sizeof text))
        muster_refuse(d, nowhere, "%.250s", text);
    if ((has_changed(next, last, "while_leading") || has_changed(next, last, "on_change")) &&
        !muster_live_duty_can_run(&next->duty, text, sizeof text))
        muster_refuse(d, nowhere, "%.250s", text);
}

static void check(const struct muster_live_reload *r, struct muster_live_config *next,
                  struct muster_diagnostics *d)
{
    const struct muster_live_config *last = muster_live_reload_config(r);
    char why[sizeof d->at[0].text];
    check_daemon_keys(next, last, d);
    check_programs(next, last, d);
    if (!muster_live_store_check_files(&next->store, why, sizeof why))
        muster_refuse(d, nowhere, "%s", why);
    if (muster_reload_keep_actions(&next->node, &last->core, d) == 0)
        (void)muster_reload_check(&next->core, &last->core, last->place.count, d);
}

/* ---- the member ---- */

static void adapt_node(void *self, const void *before)
{
    muster_node_adapt(self, before);
}

/* Let the member go on with a config, even with an equal one: it points into the old one's memory.
 * Only a different one begins a new part of the recording. False: the member has the old one. */
static bool reconfigure(struct muster_live_reload *r, const struct muster_config *core)
{
    const bool differs = !is_same_core(core, &r->running);
    if (!muster_live_host_reconfigure(r->parts.host, core, differs ? adapt_node : NULL,
                                      &r->running))
        return false;
    r->running = *core;
    if (r->parts.recorder && differs)
        muster_live_recorder_reconfigure(r->parts.recorder, &r->running);
    muster_live_log_name_things(r->parts.log, &r->running);
    return true;
}

static void configure_ports(const struct muster_live_reload *r)
{
    const struct muster_live_config *c = muster_live_reload_config(r);
    struct muster_live_executor_config actions = c->actions;
    actions.stop_time = r->running.stop_time;
    struct muster_live_duty_config duty = c->duty;
    duty.stop_timeout = r->running.duty.stop_timeout;
    const struct muster_live_host_options ports = {.store = &c->store,
                                                   .health = c->health,
                                                   .health_options = &c->health_options,
                                                   .anomalies =
                                                       muster_config_anomaly_lifetime(&c->core),
                                                   .actions = &actions,
                                                   .duty = &duty};
    muster_live_host_configure_ports(r->parts.host, &ports);
}

static void on_lease_watch(uv_check_t *watch)
{
    struct muster_live_reload *r = watch->data;
    if (muster_node_has_lease(muster_live_host_self(r->parts.host)))
        return;
    uv_check_stop(watch);
    if (!reconfigure(r, &r->loaded->core))
        return;
    configure_ports(r);
    muster_live_log_say(r->parts.log, MUSTER_LIVE_INFO, "reloaded",
                        "the lease has ended, so its new times apply");
    muster_live_host_wake(r->parts.host);
}

/* Say why the new times of the lease do not apply yet. */
static void add_reason_to_wait(struct muster_text *result, const struct muster_node *self)
{
    if (muster_node_has_leadership(self))
        muster_text_add(result, "; this member leads, and keeps the times of its lease until that "
                                "ends, for instance by a switchover");
    else
        muster_text_add(result, "; this member is asking for a lease or releasing one, and takes "
                                "the new times when it has none");
}

/* Take a config that has passed the checks, and own it. log_fd: its log file, or -1. */
static bool take(struct muster_live_reload *r, struct muster_live_config *next, int log_fd,
                 struct muster_text *result)
{
    struct muster_live_config *old = r->loaded;
    struct muster_config core = next->core;
    const bool waits = muster_node_has_lease(muster_live_host_self(r->parts.host)) &&
                       muster_reload_keep_lease_times(&core, &r->running);
    if (!reconfigure(r, &core)) {
        muster_text_add(result, "the member has stopped, or cannot hand its state on");
        return false;
    }
    add_changes(result, next, muster_live_reload_config(r));
    r->loaded = next;
    configure_ports(r);
    free_config(old);
    muster_live_log_use_file(r->parts.log, log_fd);
    r->parts.log->level = next->log_level;
    uv_check_stop(&r->lease_watch);
    if (waits) {
        uv_check_start(&r->lease_watch, on_lease_watch);
        add_reason_to_wait(result, muster_live_host_self(r->parts.host));
    }
    return true;
}

/* ---- the result ---- */

/* Append "n1.yaml:3:12: unknown key 'x'". The line itself is left out: it may have a password. */
static void add_complaint(struct muster_text *t, const struct muster_diagnostic *one)
{
    muster_text_add(t, one->mark.source ? one->mark.source->path : one->place);
    if (one->mark.source && one->mark.line > 0) {
        muster_text_add_number(t, ":", one->mark.line);
        muster_text_add_number(t, ":", one->mark.column);
    }
    muster_text_add(t, one->mark.source || one->place[0] ? ": " : "");
    muster_text_add(t, one->text);
}

static void add_errors(struct muster_text *t, const struct muster_diagnostics *d)
{
    for (uint32_t i = 0; i < d->count; i++) {
        if (d->at[i].severity != MUSTER_SEVERITY_ERROR)
            continue;
        muster_text_add(t, t->length > 0 ? " | " : "");
        add_complaint(t, &d->at[i]);
    }
}

void muster_live_log_warnings(struct muster_live_log *log, const struct muster_diagnostics *d)
{
    char room[MUSTER_RELOAD_TEXT_MAX];
    for (uint32_t i = 0; i < d->count; i++) {
        struct muster_text t = muster_text_in(room, sizeof room);
        add_complaint(&t, &d->at[i]);
        if (d->at[i].severity == MUSTER_SEVERITY_WARNING)
            muster_live_log_say(log, MUSTER_LIVE_WARNING, "config_warning", room);
    }
}

/* Open the log file last, so that a reload that is refused creates nothing. Returns -1 if there is
 * none, or after a complaint. */
static int open_log_file(const struct muster_live_config *c, struct muster_diagnostics *d)
{
    char why[MUSTER_RELOAD_TEXT_MAX];
    if (d->errors > 0 || !c->log_file[0])
        return -1;
    const int fd = muster_live_log_open_file(c->log_file, why, sizeof why);
    if (fd < 0)
        muster_refuse(d, nowhere, "%.250s", why);
    return fd;
}

static void discard_attempt(struct muster_live_reload *r)
{
    if (r->probe)
        muster_login_probe_close(r->probe);
    free_config(r->next);
    free(r->diagnostics);
    muster_sources_free(&r->sources);
    r->probe = NULL;
    r->next = NULL;
    r->diagnostics = NULL;
}

static void finish(struct muster_live_reload *r)
{
    struct muster_diagnostics *d = r->diagnostics;
    struct muster_text text = muster_text_in(r->result.text, sizeof r->result.text);
    const int log_fd = open_log_file(r->next, d);
    add_errors(&text, d);
    r->result.is_taken = d->errors == 0 && take(r, r->next, log_fd, &text);
    if (r->result.is_taken) {
        r->next = NULL;
        muster_live_log_warnings(r->parts.log, d);
        muster_live_log_say(r->parts.log, MUSTER_LIVE_INFO, "reloaded", r->result.text);
        if (d->warnings > 0)
            muster_text_add(&text, "; see config_warning in the log");
        muster_live_host_wake(r->parts.host);
    } else {
        muster_live_log_say(r->parts.log, MUSTER_LIVE_ERROR, "reload_refused", r->result.text);
        if (log_fd >= 0)
            close(log_fd);
    }
    if (r->parts.hooks.ended)
        r->parts.hooks.ended(r->parts.hooks.cookie, &r->result);
    discard_attempt(r);
}

/* ---- the login ---- */

static bool has_new_login(const struct muster_live_reload *r)
{
    const struct muster_live_config *last = muster_live_reload_config(r);
    return has_changed(r->next, last, "store") || has_changed(r->next, last, "redis");
}

static bool reads_login_files(const struct muster_live_store_config *s)
{
    return s->password_file[0] || s->tls.on || s->sentinel.password_file[0] || s->sentinel.tls.on;
}

static bool old_login_works(const struct muster_live_reload *r)
{
    struct muster_node_report *report = live_alloc(sizeof *report);
    muster_node_report(muster_live_host_self(r->parts.host), muster_live_clock(), report);
    const bool works = report->standing.joined && !report->is_stale;
    free(report);
    return works;
}

/* A Redis outage must not prevent a reload, but a working login is never given up on trust. */
static void on_old_login_tried(void *cookie, enum muster_login_result result, const char *)
{
    struct muster_live_reload *r = cookie;
    if (result == MUSTER_LOGIN_NO_ANSWER)
        muster_complain(r->diagnostics, MUSTER_SEVERITY_WARNING, nowhere,
                        "the Redis login could not be tested: %s", r->login_error);
    else
        muster_refuse(r->diagnostics, nowhere, "cannot connect with the new login: %s",
                      r->login_error);
    finish(r);
}

static void on_login_tried(void *cookie, enum muster_login_result result, const char *why)
{
    struct muster_live_reload *r = cookie;
    (void)snprintf(r->login_error, sizeof r->login_error, "%s", why);
    if (result == MUSTER_LOGIN_REJECTED)
        muster_refuse(r->diagnostics, nowhere, "Redis rejects the login: %s", why);
    if (result != MUSTER_LOGIN_NO_ANSWER) {
        finish(r);
    } else if (has_new_login(r) && old_login_works(r)) { /* unless an outage has just begun */
        muster_login_probe_close(r->probe);
        r->probe = muster_login_probe_start(r->lease_watch.loop, muster_live_reload_config(r),
                                            on_old_login_tried, r);
    } else {
        on_old_login_tried(r, result, why);
    }
}

static void load_next(void *reload)
{
    struct muster_live_reload *r = reload;
    if (muster_live_config_load_again(r->next, r->parts.config, &r->sources, r->diagnostics) == 0)
        check(r, r->next, r->diagnostics);
}

void muster_live_reload_start(struct muster_live_reload *r)
{
    discard_attempt(r);
    r->next = live_alloc(sizeof *r->next);
    r->diagnostics = live_alloc(sizeof *r->diagnostics);
    if (r->parts.hooks.began)
        r->parts.hooks.began(r->parts.hooks.cookie);
    if (!live_memory_try(load_next, r))
        return; /* the member is about to stop */
    if (r->diagnostics->errors == 0 && !r->next->core.local &&
        (has_new_login(r) || reads_login_files(&r->next->store)))
        r->probe = muster_login_probe_start(r->lease_watch.loop, r->next, on_login_tried, r);
    else
        finish(r);
}

const struct muster_reload_result *muster_live_reload_result(const struct muster_live_reload *r)
{
    return r->next ? NULL : &r->result;
}

/* ---- life ---- */

struct muster_live_reload *muster_live_reload_new(uv_loop_t *loop,
                                                  const struct muster_live_reload_parts *parts)
{
    struct muster_live_reload *r = live_alloc(sizeof *r);
    r->parts = *parts;
    r->running = parts->config->core;
    uv_check_init(loop, &r->lease_watch);
    r->lease_watch.data = r;
    return r;
}

static void on_closed(uv_handle_t *handle)
{
    struct muster_live_reload *r = handle->data;
    free_config(r->loaded);
    free(r);
}

void muster_live_reload_close(struct muster_live_reload *r)
{
    if (!r)
        return;
    discard_attempt(r);
    uv_close((uv_handle_t *)&r->lease_watch, on_closed);
}
