/* SPDX-License-Identifier: Apache-2.0 */
/* Polls a node until it is ready: `ready.port`, `ready.url` and `ready.command`. A probe comes from
 * the node itself, so no network fault applies to it. */
#include "sim/hosts/native/nodes/native_lifecycle.h"

#include "sim/hosts/command/child.h"
#include "sim/hosts/command/command_recovery.h"
#include "sim/hosts/command/output/command_excerpt.h"
#include "sim/hosts/images/image.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/supervisor/listeners.h"
#include "sim/world/timeline/faults_end.h"
#include "sim/world/world_inside.h"

#include <errno.h>
#include <string.h>

#define LISTENER_POLL (50 * MUSTER_MILLISECOND)
#define LISTENER_WAIT (5 * MUSTER_SECOND) /* after which an exposed port may be unused */
/* Thousands of probes would make the wait for a node that hangs cost minutes of real time. */
#define LATE_AFTER (10 * MUSTER_SECOND) /* since `duration` and the node's start */
#define LATE_POLL  (2 * MUSTER_SECOND)

static uint16_t port_of(const struct native_node *n)
{
    return n->config->ready.port ? (uint16_t)n->config->ready.port : native_port(n);
}

static void pass(struct native_node *n)
{
    n->passed_at = native_now();
    native_set_ready(n);
}

/* End the probe in progress. problem: what it did instead of succeeding, or null. failure: a
 * word for that. */
static void conclude(struct native_node *n, const char *problem, const char *failure,
                     const char *detail)
{
    struct native_readiness *r = &n->now.readiness;
    assert(r->http.connection || r->program);
    native_http_close(&r->http);
    if (r->program)
        muster_supervisor_kill_program((int)n->index, r->program);
    r->program = 0;
    native_wake_at(n->run, r->next);
    if (!problem)
        n->probe_time = muster_time_max(n->probe_time, native_now() - r->asked);
    if (problem) {
        r->failure = failure;
        r->words[0] = 0;
        service_text_append(r->words, sizeof r->words, detail);
        (void)snprintf(r->problem, sizeof r->problem, "; the last probe %.50s%s%s", problem,
                       detail[0] ? ": " : "", r->words);
    } else {
        pass(n);
    }
}

/* ---- ports and URLs ---- */

/* The status counts only when the server has closed or the time is up. Hanging up earlier would
 * give the server a broken pipe. */
static void check_response(struct native_node *n)
{
    struct http_response *r = &n->now.readiness.http.response;
    http_response_end(r);
    conclude(n, r->status >= 200 && r->status < 400 ? NULL : "got the answer", "refusal",
             r->status_line);
}

static bool listens_on_loopback(const struct native_node *n)
{
    struct muster_listener l;
    for (size_t i = 0; muster_supervisor_listener((int)n->index, i, &l); i++)
        if (l.is_loopback && l.port == port_of(n))
            return true;
    return false;
}

static void on_change(struct native_http *x)
{
    struct native_node *n = x->node;
    const int error = x->error;
    if (x->is_open && !x->request)
        conclude(n, NULL, NULL, "");
    else if (!x->is_closed)
        return;
    else if (x->response.status_line[0])
        check_response(n);
    else if (error == ECONNREFUSED && !n->config->ready.is_loopback && listens_on_loopback(n))
        conclude(n, "was refused", "localhost",
                 "the program listens only on localhost; make it listen on "
                 "0.0.0.0, or see `muster docs muster-new`");
    else
        conclude(n, "got no answer", "no_answer", error ? strerror(error) : "");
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
    conclude(n, status == 0 ? NULL : child_end(status, how), "probe", n->now.readiness.answer);
}

/* ---- polling ---- */

static void start_probe(struct native_node *n)
{
    struct native_readiness *r = &n->now.readiness;
    const bool is_loopback = n->config->ready.is_loopback;
    r->asked = native_now();
    const muster_time since = muster_time_max(n->run->scenario->duration, n->incarnations.started);
    const bool is_late = muster_time_since(r->asked, since) > LATE_AFTER;
    r->next = r->asked + muster_time_max(n->config->ready.every, is_late ? LATE_POLL : 0);
    r->answer[0] = 0;
    if (n->config->ready.command.word[0])
        r->program = native_launch(n, &n->config->ready.command);
    else
        native_http_probe(&r->http, n, is_loopback ? "localhost" : n->name, port_of(n),
                          n->config->ready.path, is_loopback, on_change);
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
    if (!w->recovery->is_demanded)
        return muster_time_max(muster_time_since(duration, SERVICE_FINAL_PROBES + slowness),
                               w->now >= duration ? muster_world_calm_since(w) : 0);
    return world_is_prolonged(w) && !world_is_disturbed(w)
               ? muster_time_max(w->scenario->duration, muster_world_calm_since(w))
               : MUSTER_NEVER;
}

bool native_owes_probe(const struct native_node *n)
{
    return has_probe(n->config) && !native_is_job(n) && n->passed_at < final_probes_begin(n) &&
           (n->run->world->recovery->is_demanded || service_checks_recovery(n->run->scenario));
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
    if (is_late && r->http.connection && r->http.response.status_line[0])
        check_response(n);
    else if (is_late && (r->http.connection || r->program))
        conclude(n, "exceeded `ready.timeout`", "timeout", r->answer);
    if (n->now.is_ready ? !native_owes_probe(n) : !has_probe(c))
        return;
    if (n->now.is_ready && native_now() < final_probes_begin(n)) {
        n->now.readiness.problem[0] = 0;
        native_wake_at(n->run, final_probes_begin(n));
        return;
    }
    if (!r->http.connection && !r->program && native_now() >= r->next)
        poll_node(n);
    native_wake_at(n->run,
                   r->http.connection || r->program ? r->asked + c->ready.timeout : r->next);
}
