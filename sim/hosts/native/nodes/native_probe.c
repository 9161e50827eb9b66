/* SPDX-License-Identifier: Apache-2.0 */
/* Polls a node for `leads.url`. */
#include "sim/hosts/native/native_run.h"

#define POLL_EVERY  (50 * MUSTER_MILLISECOND)
#define ANSWER_WAIT MUSTER_SECOND /* no answer means no */

void native_probe_cancel(struct native_node *n)
{
    native_http_close(&n->now.probe.http);
    native_wake_at(n->run, n->now.probe.next);
}

static void conclude(struct native_node *n)
{
    const struct native_probe *p = &n->now.probe;
    native_probe_cancel(n);
    leader_take_answer(&n->run->leaders, n->index, p->http.response.status_line, p->asked);
}

static void on_change(struct native_http *x)
{
    if (x->is_closed)
        conclude(x->node);
}

void native_probe_tick(struct native_node *n)
{
    struct native_probe *p = &n->now.probe;
    const muster_time now = native_now();
    if (!n->config->leads.url || (n->config->ready.port && !n->now.is_ready))
        return;
    if (p->http.connection && now >= p->asked + ANSWER_WAIT)
        conclude(n);
    if (!p->http.connection && now >= p->next) {
        p->asked = now;
        p->next = now + POLL_EVERY;
        native_http_probe(&p->http, n, "127.0.0.1", native_port(n), n->config->leads.url, false,
                          on_change);
    }
    native_wake_at(n->run, p->http.connection ? p->asked + ANSWER_WAIT : p->next);
}
