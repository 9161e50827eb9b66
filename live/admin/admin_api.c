/* SPDX-License-Identifier: Apache-2.0 */
/* The admin API on the member's thread: see admin_api.h. */
#include "live/admin/admin_api.h"

#include "config/node/daemon_fields.h"
#include "core/node/node_jobs.h"
#include "core/work/work_record.h"
#include "live/admin/admin_snapshot.h"
#include "live/admin/admin_sockets.h"
#include "live/admin/command_outcome.h"
#include "live/admin/history_query.h"
#include "live/admin/http_server.h"
#include "live/admin/socket_path.h"
#include "live/admin/token_file.h"
#include "live/log/work_warning.h"
#include "live/port_memory.h"
#include "live/worker.h"

#include <poll.h>
#include <stdio.h>
#include <unistd.h>

/* Commands that wait for their outcome. Claims have their own share, so that jobs that wait out an
 * outage cannot lock operators out. */
#define OPERATOR_MAX 32
#define COMMANDS_MAX (OPERATOR_MAX + MUSTER_WORK_ITEMS_MAX)
#define QUERIES_MAX  16 /* of the history that are read in one go */
#define TEXT_MAX     MUSTER_ADMIN_WHY_MAX

struct muster_admin {
    struct muster_admin_parts parts;
    struct admin_server *server;
    char socket[MUSTER_LIVE_PATH_MAX + sizeof "/" MUSTER_ADMIN_SOCKET_NAME]; /* empty: none */
    struct admin_queue inbox;
    uv_async_t wake;
    uv_check_t after_inputs;
    uv_timer_t timer; /* wakes the loop when a command has waited for long enough */
    uint32_t open_handles;
    bool is_closing;

    struct admin_snapshot now; /* as of the last turn of the loop */

    struct admin_request *new_commands; /* the member has not got them yet */
    struct admin_command commands[COMMANDS_MAX];

    struct admin_request *queries;    /* of /history, which wait … */
    struct admin_request *being_read; /* … for these to be read; null: none is */
    struct live_worker reader;
};

static void update(struct muster_admin *a)
{
    const struct muster_node *node = muster_live_host_self(a->parts.host);
    muster_node_report(node, muster_live_clock(), &a->now.report);
    const struct muster_claimed_periods *jobs = muster_node_periods(node, a->now.report.now);
    a->now.knows_jobs = jobs != NULL;
    if (jobs)
        memcpy(&a->now.jobs, jobs,
               offsetof(struct muster_claimed_periods, at) + jobs->count * sizeof *jobs->at);
    admin_count_changes(&a->now.counters, &a->now.report);
    a->now.has_health = muster_live_reload_config(a->parts.reload)->health[0] != 0;
    a->now.log_level = muster_live_log_level(a->parts.log);
}

const struct admin_snapshot *muster_admin_snapshot(struct muster_admin *a)
{
    update(a);
    return &a->now;
}

void muster_admin_submit(struct muster_admin *a, struct admin_request *r)
{
    admin_list_append(&a->new_commands, r);
    (void)uv_async_send(&a->wake);
}

static void give_back(struct muster_admin *a, struct admin_request *r)
{
    if (r->answered)
        r->answered(r);
    else
        admin_server_answer(a->server, r);
}

/* ---- questions ---- */

/* All questions that have waited together share one snapshot. */
static void answer_questions(struct muster_admin *a, struct admin_request *questions)
{
    struct admin_request *r;
    if (!questions)
        return;
    update(a);
    struct admin_snapshot *snapshot = muster_memory_need(sizeof *snapshot);
    memcpy(snapshot, &a->now, sizeof *snapshot);
    atomic_init(&snapshot->references, 1);
    while ((r = admin_list_take(&questions))) {
        (void)atomic_fetch_add(&snapshot->references, 1);
        r->snapshot = snapshot;
        give_back(a, r);
    }
    admin_snapshot_release(snapshot);
}

/* ---- the history ---- */

static void stop_server(struct muster_admin *a);
static void start_query(struct muster_admin *a);

static void run_query(void *owner)
{
    const struct muster_admin *a = owner;
    const struct muster_live_config *c = a->parts.config;
    admin_history_query(a->being_read, c->state, c->place.names[c->place.index]);
}

static void on_query_done(void *owner)
{
    struct muster_admin *a = owner;
    while (a->being_read)
        give_back(a, admin_list_take(&a->being_read));
    if (a->is_closing)
        stop_server(a);
    else
        start_query(a);
}

static void start_query(struct muster_admin *a)
{
    if (a->being_read || !a->queries)
        return;
    for (uint32_t i = 0; i < QUERIES_MAX && a->queries; i++)
        admin_list_append(&a->being_read, admin_list_take(&a->queries));
    const int error = live_worker_start(&a->reader);
    if (error == 0)
        return;
    for (struct admin_request *r = a->being_read; r; r = r->next)
        admin_request_fail(r, 503, "history_unreadable", "cannot start a thread: %s",
                           uv_strerror(error));
    on_query_done(a);
}

/* ---- commands ---- */

static void reload(struct muster_admin *a, struct admin_command *c)
{
    c->awaited = "the reload is testing the Redis login";
    c->deadline = muster_time_add(c->report->now, c->request->wait);
    muster_live_reload_start(a->parts.reload);
}

static void check_reload(const struct muster_admin *a, struct admin_command *c)
{
    const struct muster_reload_result *result = muster_live_reload_result(a->parts.reload);
    if (result)
        admin_command_end(c, result->is_taken ? ADMIN_DONE : ADMIN_REFUSED, "%s", result->text);
}

static void check_forget(const struct muster_admin *a, struct admin_command *c)
{
    const struct muster_node_report *r = c->report;
    if (c->awaited && a->now.knows_jobs && a->now.jobs.removal <= r->standing.ledger_stored)
        admin_command_end(c, ADMIN_DONE, "job %s is removed from the ledger", c->request->subject);
    else if (!c->awaited && r->lease_until == 0)
        admin_command_end(c, ADMIN_REFUSED, "this member does not lead%s%s",
                          r->leader[0] ? "; ask " : "", r->leader);
    else if (!c->awaited)
        admin_command_end(c, ADMIN_REFUSED, "this member knows no job %s", c->request->subject);
}

static void set_log_level(struct muster_admin *a, struct admin_command *c)
{
    char hint[MUSTER_SUGGEST_TEXT_MAX];
    const char *level = c->request->subject;
    if (muster_live_log_set_level(a->parts.log, level))
        admin_command_end(c, ADMIN_DONE, "the log level is %s until the next reload", level);
    else
        admin_request_fail(c->request, 400, "invalid", "unknown level '%s'%s", level,
                           muster_suggest_text(level, muster_log_levels, hint));
}

/* Refuse a claim that this member can never take, so that its caller does not retry. */
static bool check_claim(const struct muster_config *config, struct admin_command *c)
{
    if (config->local)
        admin_command_end(c, ADMIN_REFUSED, "a claim needs Redis, but the coordinator is local");
    else if (config->work_items == 0)
        admin_command_end(c, ADMIN_REFUSED, "a claim needs 'work_items' above 0 on this member");
    else
        return true;
    (void)json_object_set_new(c->request->answer, "misconfigured", json_true());
    return false;
}

/* Tell the caller of a claim to start its job, if it still waits. */
static bool grant_claim(void *cookie, uint64_t intent)
{
    struct muster_admin *a = cookie;
    for (struct admin_command *c = a->commands; c < a->commands + COMMANDS_MAX; c++) {
        const struct admin_request *r = c->request;
        if (!r || r->route != ADMIN_CLAIM || r->status != 0 || c->intent != intent)
            continue;
        if (poll(&(struct pollfd){.fd = r->fd, .events = POLLRDHUP}, 1, 0) > 0)
            return false;
        admin_command_end(c, ADMIN_DONE, "this caller has claimed %s", r->subject);
        (void)uv_async_send(&a->wake);
        return true;
    }
    return false;
}

static void log_command(const struct muster_admin *a, const struct admin_request *r)
{
    char text[TEXT_MAX];
    (void)snprintf(text, sizeof text, "from %s: %s%s%s", r->client, admin_route_names[r->route],
                   r->text[0] ? " " : "", r->text);
    muster_live_log_say(a->parts.log, MUSTER_LIVE_INFO, "api_command", text);
}

static void warn_of_work(const struct muster_admin *a, struct admin_command *c)
{
    struct muster_work_record item = {0};
    if (muster_work_record_submit(&item, muster_text_bytes(c->request->text)) == 0)
        c->warning = muster_work_warning(&muster_live_reload_config(a->parts.reload)->core,
                                         c->report, muster_text_bytes(item.action));
}

static void run_command(struct muster_admin *a, struct admin_request *r)
{
    const bool is_claim = r->route == ADMIN_CLAIM;
    const int limit = is_claim ? MUSTER_WORK_ITEMS_MAX : OPERATOR_MAX;
    struct admin_command *c = a->commands + (is_claim ? OPERATOR_MAX : 0);
    const struct admin_command *end = c + limit;
    while (c < end && c->request)
        c++;
    if (c == end) {
        admin_request_fail(r, 429, "busy", "%d commands wait for their outcome; try again later",
                           limit);
        give_back(a, r);
        return;
    }
    log_command(a, r);
    update(a);
    *c = (struct admin_command){.request = r, .report = &a->now.report};
    if (r->route == ADMIN_RELOAD) {
        reload(a, c);
    } else if (r->route == ADMIN_LOG_LEVEL) {
        set_log_level(a, c);
    } else if (!is_claim || check_claim(&a->parts.config->core, c)) {
        const uint64_t verb = admin_command_begin(c, r, &a->now.report);
        if (r->route == ADMIN_WORK)
            warn_of_work(a, c);
        if (verb != 0)
            muster_live_host_command(a->parts.host, verb, r->text);
    }
}

static void end_command(struct muster_admin *a, struct admin_command *c)
{
    give_back(a, c->request);
    c->request = NULL;
}

static void check_commands(struct muster_admin *a);

static void on_timer(uv_timer_t *timer)
{
    update(timer->data);
    check_commands(timer->data);
}

static void check_commands(struct muster_admin *a)
{
    muster_time next = MUSTER_NEVER;
    for (struct admin_command *c = a->commands; c < a->commands + COMMANDS_MAX; c++) {
        if (!c->request)
            continue;
        if (c->request->route == ADMIN_RELOAD)
            check_reload(a, c);
        if (c->request->route == ADMIN_FORGET)
            check_forget(a, c);
        if (c->request->status == 0)
            admin_command_check(c);
        if (c->request->status != 0)
            end_command(a, c);
        else
            next = muster_time_min(next, c->deadline);
    }
    if (next != MUSTER_NEVER)
        (void)uv_timer_start(&a->timer, on_timer,
                             (next - a->now.report.now) / MUSTER_MILLISECOND + 1, 0);
}

void muster_admin_record(struct muster_admin *a, const struct muster_record *r)
{
    if (!a)
        return;
    const bool had_first_epoch = a->now.counters.has_first_epoch;
    admin_count_record(&a->now.counters, r);
    if (!had_first_epoch && admin_start_warning(&a->now))
        muster_live_log_say(a->parts.log, MUSTER_LIVE_WARNING, "started_from_nothing",
                            admin_start_warning(&a->now));
    for (struct admin_command *c = a->commands; c < a->commands + COMMANDS_MAX; c++)
        if (c->request && c->request->status == 0)
            admin_command_record(c, r);
}

/* ---- the loop ---- */

static void on_wake(uv_async_t *wake)
{
    struct muster_admin *a = wake->data;
    if (a->is_closing)
        return; /* the server takes its requests back when it stops */
    struct admin_request *taken = admin_queue_take(&a->inbox), *questions = NULL, *r;
    while ((r = admin_list_take(&taken))) {
        if (admin_route_is_command(r->route)) {
            admin_list_append(&a->new_commands, r);
        } else if (r->route == ADMIN_HISTORY) {
            admin_list_append(&a->queries, r);
        } else {
            r->next = questions;
            questions = r;
        }
    }
    answer_questions(a, questions);
    start_query(a);
}

/* One command in each turn of the loop, so that the member's timer is never behind many. */
static void on_turn_ended(uv_check_t *check)
{
    struct muster_admin *a = check->data;
    if (a->new_commands)
        run_command(a, admin_list_take(&a->new_commands));
    if (a->new_commands)
        (void)uv_async_send(&a->wake);
    update(a);
    check_commands(a);
}

/* ---- life ---- */

static void release(void *owner)
{
    struct muster_admin *a = owner;
    if (--a->open_handles == 0)
        free(a);
}

static void on_handle_closed(uv_handle_t *handle)
{
    release(handle->data);
}

static void stop_server(struct muster_admin *a)
{
    if (a->server)
        admin_server_stop(a->server);
    live_worker_close(&a->reader, release);
    uv_close((uv_handle_t *)&a->wake, on_handle_closed);
}

static void refuse_waiting_requests(struct muster_admin *a)
{
    struct admin_request *r;
    admin_list_append(&a->queries, a->new_commands);
    a->new_commands = NULL;
    while ((r = admin_list_take(&a->queries))) {
        admin_request_fail_stopping(r);
        give_back(a, r);
    }
}

void muster_admin_close(struct muster_admin *a)
{
    if (!a)
        return;
    a->is_closing = true;
    muster_live_host_on_claim(a->parts.host, NULL, NULL);
    if (a->socket[0])
        (void)unlink(a->socket);
    for (struct admin_command *c = a->commands; c < a->commands + COMMANDS_MAX; c++) {
        if (!c->request)
            continue;
        admin_command_give_up(c);
        end_command(a, c);
    }
    refuse_waiting_requests(a);
    uv_close((uv_handle_t *)&a->after_inputs, on_handle_closed);
    uv_close((uv_handle_t *)&a->timer, on_handle_closed);
    if (!a->being_read)
        stop_server(a);
}

static struct muster_admin *new_admin(uv_loop_t *loop, const struct muster_admin_parts *parts)
{
    struct muster_admin *a = live_alloc(sizeof *a);
    a->parts = *parts;
    a->now.started_at = muster_live_clock();
    a->now.started_wall = muster_live_wall();
    (void)uv_async_init(loop, &a->wake, on_wake);
    (void)uv_check_init(loop, &a->after_inputs);
    (void)uv_timer_init(loop, &a->timer);
    a->wake.data = a->after_inputs.data = a->timer.data = a;
    a->reader = (struct live_worker){run_query, on_query_done, a};
    live_worker_open(&a->reader, loop);
    a->open_handles = 4;
    (void)uv_check_start(&a->after_inputs, on_turn_ended);
    return a;
}

/* A config that does not name the socket must run even where the folder cannot have one. */
static bool listen_on_path(struct muster_admin *a, int *ret_fd, char why[TEXT_MAX])
{
    const struct muster_live_config *c = a->parts.config;
    if (c->api.socket[0])
        (void)snprintf(a->socket, sizeof a->socket, "%s", c->api.socket);
    else
        (void)snprintf(a->socket, sizeof a->socket, "%s/" MUSTER_ADMIN_SOCKET_NAME, c->state);
    /* The default is the owner's alone, like `tell`: its group may be meant only to read. */
    *ret_fd = admin_listen_on_path(a->socket, c->api.socket[0] ? 0660 : 0600, why, TEXT_MAX);
    if (*ret_fd >= 0)
        return true;
    a->socket[0] = 0;
    if (!c->api.socket[0])
        muster_live_log_say(a->parts.log, MUSTER_LIVE_WARNING, "api_unusable", why);
    return !c->api.socket[0];
}

static bool start_server(struct muster_admin *a, char why[TEXT_MAX])
{
    const struct muster_admin_config *c = &a->parts.config->api;
    struct admin_server_options o = {c, -1, -1, &a->inbox, &a->wake};
    union muster_admin_address address = c->listen;
    char url[sizeof "http://" + MUSTER_ADMIN_ADDRESS_ROOM] = "http://";
    struct muster_token token;
    if (c->token_file[0] && !muster_token_read(&token, c->token_file, why, TEXT_MAX))
        return false;
    if (address.any.sa_family != AF_UNSPEC) {
        o.tcp_fd = admin_listen_on_address(&address, why, TEXT_MAX);
        if (o.tcp_fd < 0)
            return false;
        muster_admin_address_text(&address, url + strlen(url));
    }
    if (!listen_on_path(a, &o.unix_fd, why)) {
        if (o.tcp_fd >= 0)
            (void)close(o.tcp_fd);
        return false;
    }
    a->server = admin_server_start(&o);
    if (!a->server) {
        (void)snprintf(why, TEXT_MAX,
                       "cannot start the server: too many threads or open files, or no memory");
        return false;
    }
    if (o.unix_fd >= 0)
        muster_live_log_say(a->parts.log, MUSTER_LIVE_INFO, "api_listening", a->socket);
    if (o.tcp_fd >= 0)
        muster_live_log_say(a->parts.log, MUSTER_LIVE_INFO, "api_listening", url);
    return true;
}

struct muster_admin *muster_admin_open(uv_loop_t *loop, const struct muster_admin_parts *parts,
                                       char why[MUSTER_ADMIN_WHY_MAX])
{
    struct muster_admin *a = new_admin(loop, parts);
    if (parts->config->api.is_enabled && !start_server(a, why)) {
        muster_admin_close(a);
        return NULL;
    }
    muster_live_host_on_claim(parts->host, grant_claim, a);
    return a;
}
