/* SPDX-License-Identifier: Apache-2.0 */
/* `leads: {url: …}`: asks each member over HTTP, again and again, whether it leads. */
#include "sim/hosts/real/service_state.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define ANSWER_WAIT MUSTER_SECOND /* real time; no answer means no */
#define STATUS_AT   (sizeof "HTTP/1.1 " - 1)
#define READ_ROOM   4096

/* An answer is older than it looks: two members seem to lead at once even if one has ended before
 * the other began. So a new leader counts only when each other leader has said no, or has said yes
 * to a question that was asked after the new one's first yes. */
static bool is_confirmed(const struct service_member *m)
{
    for (uint32_t p = 0; p < m->service->run->scenario->members; p++) {
        const struct life *other = &m->service->member[p].life;
        if (p != m->index && other->leads && !other->is_waking &&
            other->probe.yes_asked < m->life.probe.first_yes)
            return false;
    }
    return true;
}

static void take_answer(struct service_member *m, bool yes)
{
    struct probe *p = &m->life.probe;
    watch_close(&p->socket);
    if (yes && p->first_yes == 0)
        p->first_yes = run_now(m->service->run);
    if (yes)
        p->yes_asked = p->asked;
    else
        p->first_yes = 0;
    if (!yes || is_confirmed(m))
        service_believes(m, yes);
    service_is_awake(m);
}

static bool says_yes(const struct service_member *m)
{
    const struct probe *p = &m->life.probe;
    return p->used > STATUS_AT && strncmp(p->answer, "HTTP/", strlen("HTTP/")) == 0 &&
           strtoul(p->answer + STATUS_AT, NULL, 10) == m->life.config->leads.status;
}

/* The whole answer is read, for a server may complain of a client that leaves early. */
static void on_answer(void *cookie)
{
    struct service_member *m = cookie;
    struct probe *p = &m->life.probe;
    char bytes[READ_ROOM];
    const ssize_t size = read(watch_fd(p->socket), bytes, sizeof bytes);
    if (size < 0 && (errno == EAGAIN || errno == EINTR))
        return;
    for (ssize_t i = 0; i < size && p->used < sizeof p->answer - 1; i++)
        p->answer[p->used++] = bytes[i];
    p->answer[p->used] = 0;
    if (size <= 0)
        take_answer(m, says_yes(m));
}

static void ask(struct service_member *m, muster_time now)
{
    struct real_run *run = m->service->run;
    struct probe *p = &m->life.probe;
    p->asked = now;
    p->next = now + SERVICE_POLL_EVERY * run->speed;
    p->used = 0;
    const int fd = port_connect(m->port);
    if (fd >= 0)
        p->socket = watch_open(&run->loop, fd, on_answer, m);
    if (fd < 0 || dprintf(fd, "GET %s HTTP/1.1\r\nHost: 127.0.0.1:%u\r\nConnection: close\r\n\r\n",
                          m->life.config->leads.url, m->port) < 0)
        take_answer(m, false);
}

muster_time service_probe_tend(struct service_member *m)
{
    const struct real_run *run = m->service->run;
    struct probe *p = &m->life.probe;
    const muster_time now = run_now(run);
    if (p->socket && now >= p->asked + ANSWER_WAIT * run->speed)
        take_answer(m, says_yes(m));
    if (!p->socket && now >= p->next)
        ask(m, now);
    return p->socket ? p->asked + ANSWER_WAIT * run->speed : p->next;
}
