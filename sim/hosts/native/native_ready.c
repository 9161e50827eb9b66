/* SPDX-License-Identifier: Apache-2.0 */
/* Polls a node until it is ready: `ready.port`, `ready.url` and `ready.command`. A probe comes from
 * the node itself, so no network fault applies to it. */
#include "sim/hosts/native/native_lifecycle.h"

#include "sim/hosts/command/child.h"
#include "sim/hosts/command/command_recovery.h"
#include "sim/hosts/images/image.h"
#include "sim/supervisor/listeners.h"
#include "sim/world/calm.h"
#include "sim/world/overtime.h"
#include "sim/world/world_inside.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#define STATUS_AT (sizeof "HTTP/1.1 " - 1)

#define LISTENER_POLL (50 * MUSTER_MILLISECOND)
#define LISTENER_WAIT (5 * MUSTER_SECOND) /* after which an exposed port may be unused */

static uint16_t port_of(const struct native_node *n)
{
    return n->config->ready.port ? (uint16_t)n->config->ready.port : native_port(n);
}

static void pass(struct native_node *n)
{
    n->passed_at = native_now();
    native_set_ready(n);
}

void native_ready_cancel(struct native_node *n)
{
    if (n->now.readiness.connection)
        muster_supervisor_disconnect(n->now.readiness.connection, false);
    n->now.readiness.connection = NULL;
}

/* End the probe in progress. problem: what it did instead of succeeding, or null. */
static void conclude(struct native_node *n, const char *problem, const char *detail)
{
    struct native_readiness *r = &n->now.readiness;
    assert(r->connection || r->program);
    native_ready_cancel(n);
    if (r->program)
        muster_supervisor_kill_program((int)n->index, r->program);
    r->program = 0;
    native_wake_at(n->run, r->next);
    if (!problem)
        n->probe_time = muster_time_max(n->probe_time, native_now() - r->asked);
    if (problem)
        (void)snprintf(r->problem, sizeof r->problem, "; the last probe %.50s%s%.119s", problem,
                       detail[0] ? ": " : "", detail);
    else
        pass(n);
}

/* ---- ports and URLs ---- */

static void *on_opened(void *cookie, struct muster_supervisor_connection *c, int peer)
{
    struct native_node *n = cookie;
    char request[512];
    (void)peer;
    if (!n->config->ready.path) {
        conclude(n, NULL, "");
        return n;
    }
    (void)snprintf(request, sizeof request,
                   "GET %s HTTP/1.1\r\nHost: %s:%u\r\nConnection: close\r\n\r\n",
                   n->config->ready.path, n->config->ready.is_loopback ? "localhost" : n->name,
                   port_of(n));
    muster_supervisor_send(c, request, strlen(request));
    return n;
}

static void on_received(void *cookie, const void *data, size_t size)
{
    struct native_readiness *r = &((struct native_node *)cookie)->now.readiness;
    size_t used = strlen(r->answer);
    for (const char *at = data, *end = at + size; at < end; at++) {
        if (used < sizeof r->answer - 1)
            r->answer[used++] = *at;
        if (*at == '\n' && r->column == 0 && used > STATUS_AT && r->answer[STATUS_AT] == '1')
            used = 0; /* an interim response, such as 103 Early Hints, has ended */
        r->column = *at == '\n' ? 0 : r->column + (*at != '\r');
    }
    r->answer[used] = 0;
}

/* The status counts only when the server has closed or the time is up. Hanging up earlier would
 * give the server a broken pipe. */
static void check_response(struct native_node *n)
{
    char *line = n->now.readiness.answer;
    line[strcspn(line, "\r\n")] = 0;
    const bool is_http = strlen(line) > STATUS_AT && strncmp(line, "HTTP/", strlen("HTTP/")) == 0;
    const unsigned long status = is_http ? strtoul(line + STATUS_AT, NULL, 10) : 0;
    conclude(n, status >= 200 && status < 400 ? NULL : "got the answer", line);
}

static bool listens_on_loopback(const struct native_node *n)
{
    struct muster_listener l;
    for (size_t i = 0; muster_supervisor_listener((int)n->index, i, &l); i++)
        if (l.is_loopback && l.port == port_of(n))
            return true;
    return false;
}

static void on_closed(void *cookie, int error)
{
    struct native_node *n = cookie;
    if (n->now.readiness.answer[0])
        check_response(n);
    else if (error == ECONNREFUSED && !n->config->ready.is_loopback && listens_on_loopback(n))
        conclude(n, "was refused", "the program listens only on localhost; make it listen on "
                                   "0.0.0.0, or see `muster docs durability`");
    else
        conclude(n, "got no answer", error ? strerror(error) : "");
}

/* ---- commands ---- */

bool native_ready_printed(struct native_node *n, int program, const char *line)
{
    struct native_readiness *r = &n->now.readiness;
    if (program == r->program && line[0])
        (void)snprintf(r->answer, sizeof r->answer, "%s", line);
    return program == r->program;
}

void native_ready_ended(struct native_node *n, int program, int status)
{
    char how[CHILD_END_ROOM];
    if (program != n->now.readiness.program)
        return;
    n->lacks_probe = status == SERVICE_NOT_EXECUTED;
    conclude(n, status == 0 ? NULL : child_end(status, how), n->now.readiness.answer);
}

/* ---- polling ---- */

static void start_probe(struct native_node *n)
{
    static const struct muster_supervisor_endpoint client = {on_opened, on_received, on_closed};
    struct native_readiness *r = &n->now.readiness;
    const int to = n->config->ready.is_loopback ? MUSTER_SUPERVISOR_LOOPBACK : (int)n->index;
    r->asked = native_now();
    r->next = r->asked + n->config->ready.every;
    r->answer[0] = 0;
    if (n->config->ready.command.word[0])
        r->program = native_launch(n, &n->config->ready.command);
    else
        r->connection = muster_supervisor_connect((int)n->index, to, port_of(n), &client, n);
}

static bool has_probe(const struct muster_service_config *c)
{
    return c->ready.port || c->ready.path || c->ready.command.word[0] || c->ready.listens;
}

static muster_time final_probes_begin(const struct native_node *n)
{
    const struct muster_world *w = n->run->world;
    const muster_dur slowness = n->probe_time / MUSTER_SECOND * MUSTER_SECOND;
    const muster_dur duration = muster_time_min(w->end, w->scenario->duration);
    if (!w->overtime->is_demanded)
        return muster_time_max(muster_time_since(duration, SERVICE_FINAL_PROBES + slowness),
                               w->now >= duration ? muster_world_calm_since(w) : 0);
    return overtime_has_begun(w) && !world_is_disturbed(w)
               ? muster_time_max(w->scenario->duration, muster_world_calm_since(w))
               : MUSTER_NEVER;
}

bool native_owes_probe(const struct native_node *n)
{
    return has_probe(n->config) && !native_is_job(n) && n->passed_at < final_probes_begin(n) &&
           (n->run->world->overtime->is_demanded || service_checks_recovery(n->run->scenario));
}

/* Health checks wait for an exposed port too, because database images initialize with a temporary
 * server that would pass them. Another command than the image's may never listen. */
static bool awaits_listener(struct native_node *n)
{
    const struct muster_service_config *c = n->config;
    if (!n->image || !n->image->exposes_port || !(c->ready.listens || c->ready.command.word[0]))
        return false;
    if (muster_supervisor_is_listening((int)n->index)) {
        n->has_listened = true;
        return false;
    }
    return muster_time_since(native_now(), n->incarnations.started) < LISTENER_WAIT ||
           (c->ready.listens && (n->has_listened || !c->image.has_own_command));
}

static void poll_node(struct native_node *n)
{
    struct native_readiness *r = &n->now.readiness;
    r->next = native_now() + LISTENER_POLL;
    if (awaits_listener(n))
        (void)snprintf(r->problem, sizeof r->problem,
                       "; its image exposes a port, but nothing listens at its address");
    else if (n->config->ready.listens)
        pass(n);
    else
        start_probe(n);
}

void native_ready_tick(struct native_node *n)
{
    const struct muster_service_config *c = n->config;
    const struct native_readiness *r = &n->now.readiness;
    const bool is_late = native_now() >= r->asked + c->ready.timeout;
    if (is_late && r->connection && r->answer[0])
        check_response(n);
    else if (is_late && (r->connection || r->program))
        conclude(n, "exceeded `ready.timeout`", r->answer);
    if (n->now.is_ready ? !native_owes_probe(n) : !has_probe(c))
        return;
    if (n->now.is_ready && native_now() < final_probes_begin(n)) {
        n->now.readiness.problem[0] = 0;
        native_wake_at(n->run, final_probes_begin(n));
        return;
    }
    if (!r->connection && !r->program && native_now() >= r->next)
        poll_node(n);
    native_wake_at(n->run, r->connection || r->program ? r->asked + c->ready.timeout : r->next);
}
