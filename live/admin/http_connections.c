/* SPDX-License-Identifier: Apache-2.0 */
/* The connections of one listener: see http_connections.h. */
#include "live/admin/http_connections.h"

#include "live/os/clock.h"
#include "live/port_memory.h"

#include <sys/socket.h>

static void shut_down(struct admin_connection *c)
{
    (void)shutdown(c->fd, SHUT_RDWR);
    c->deadline = MUSTER_NEVER;
}

void admin_connections_init(struct admin_connections *all, uint32_t limit)
{
    TAILQ_INIT(&all->list);
    all->count = 0;
    all->limit = limit;
}

struct admin_connection *admin_connections_add(struct admin_connections *all, int fd,
                                               muster_dur timeout)
{
    struct admin_connection *c = live_alloc(sizeof *c);
    if (++all->count >= all->limit) {
        struct admin_connection *silent = TAILQ_FIRST(&all->list);
        while (silent && silent->deadline == MUSTER_NEVER)
            silent = TAILQ_NEXT(silent, link);
        if (silent)
            shut_down(silent);
    }
    c->fd = fd;
    c->deadline = muster_time_add(muster_live_clock(), timeout);
    TAILQ_INSERT_TAIL(&all->list, c, link);
    return c;
}

void admin_connections_allow(struct admin_connections *all, struct admin_connection *c,
                             muster_dur timeout)
{
    c->deadline = muster_time_add(muster_live_clock(), timeout);
    TAILQ_REMOVE(&all->list, c, link);
    TAILQ_INSERT_TAIL(&all->list, c, link);
}

void admin_connections_remove(struct admin_connections *all, struct admin_connection *c)
{
    TAILQ_REMOVE(&all->list, c, link);
    all->count--;
    free(c);
}

void admin_connections_expire(struct admin_connections *all)
{
    const muster_time now = muster_live_clock();
    for (struct admin_connection *c = TAILQ_FIRST(&all->list); c; c = TAILQ_NEXT(c, link))
        if (now >= c->deadline)
            shut_down(c);
}
