/* SPDX-License-Identifier: Apache-2.0 */
/* Polls a node over its own loopback: `ready.port` until it accepts, then `leads.url`. */
#include "sim/hosts/native/native_run.h"

#include <stdlib.h>
#include <string.h>

#define POLL_EVERY  (50 * MUSTER_MILLISECOND)
#define ANSWER_WAIT MUSTER_SECOND /* no answer means no */
#define STATUS_AT   (sizeof "HTTP/1.1 " - 1)

static bool awaits_port(const struct native_node *n)
{
    return n->config->ready.port && !n->now.is_ready;
}

void native_probe_cancel(struct native_node *n)
{
    if (n->now.probe.connection)
        muster_supervisor_disconnect(n->now.probe.connection, false);
    n->now.probe.connection = NULL;
    native_wake_at(n->run, n->now.probe.next);
}

/* A handover between two polls must not look like two leaders. So a new leader counts only once
 * every other has said no, or has said yes again after the new one's first yes. */
static bool is_confirmed(const struct native_node *n)
{
    for (uint32_t p = 0; p < n->run->scenario->members; p++) {
        const struct native_node *other = &n->run->node[p];
        if (other != n && other->now.leads && other->config->leads.url && !other->now.is_waking &&
            other->now.probe.yes_asked < n->now.probe.first_yes)
            return false;
    }
    return true;
}

static void on_closed(void *cookie, int error)
{
    struct native_node *n = cookie;
    struct native_probe *p = &n->now.probe;
    (void)error;
    native_probe_cancel(n);
    if (awaits_port(n))
        return;
    const bool yes = p->used > STATUS_AT && strncmp(p->answer, "HTTP/", strlen("HTTP/")) == 0 &&
                     strtoul(p->answer + STATUS_AT, NULL, 10) == n->config->leads.status;
    if (!yes || p->first_yes == 0)
        p->first_yes = yes ? native_now() : 0;
    if (yes)
        p->yes_asked = p->asked;
    if (!yes || is_confirmed(n))
        native_set_leader(n, yes, 0);
    native_set_awake(n);
}

static void *on_opened(void *cookie, struct muster_supervisor_connection *c, int peer)
{
    struct native_node *n = cookie;
    char request[512];
    (void)peer;
    if (awaits_port(n)) {
        native_probe_cancel(n);
        native_set_ready(n);
        return n;
    }
    (void)snprintf(request, sizeof request,
                   "GET %s HTTP/1.1\r\nHost: 127.0.0.1:%u\r\nConnection: close\r\n\r\n",
                   n->config->leads.url, NATIVE_FIRST_PORT + n->index);
    muster_supervisor_send(c, request, strlen(request));
    return n;
}

static void on_received(void *cookie, const void *data, size_t size)
{
    struct native_probe *p = &((struct native_node *)cookie)->now.probe;
    for (size_t i = 0; i < size && p->used < sizeof p->answer - 1; i++)
        p->answer[p->used++] = ((const char *)data)[i];
    p->answer[p->used] = 0;
}

void native_probe_tick(struct native_node *n)
{
    static const struct muster_supervisor_endpoint client = {on_opened, on_received, on_closed};
    struct native_probe *p = &n->now.probe;
    const muster_time now = native_now();
    if (!awaits_port(n) && !n->config->leads.url)
        return;
    if (p->connection && now >= p->asked + ANSWER_WAIT)
        on_closed(n, 0);
    if (!p->connection && now >= p->next) {
        const uint32_t port = awaits_port(n) ? n->config->ready.port : NATIVE_FIRST_PORT + n->index;
        p->asked = now;
        p->next = now + POLL_EVERY;
        p->used = 0;
        p->connection =
            muster_supervisor_connect((int)n->index, (int)n->index, (uint16_t)port, &client, n);
    }
    native_wake_at(n->run, p->connection ? p->asked + ANSWER_WAIT : p->next);
}
