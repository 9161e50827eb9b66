/* SPDX-License-Identifier: Apache-2.0 */
/* The connections of one listener, and the time that each of them has. libmicrohttpd only knows a
 * timeout that begins anew with each byte, which a slow client never meets. */
#ifndef MUSTER_LIVE_ADMIN_HTTP_CONNECTIONS_H
#define MUSTER_LIVE_ADMIN_HTTP_CONNECTIONS_H

#include "core/types.h"

#include <sys/queue.h>

struct admin_connection {
    TAILQ_ENTRY(admin_connection) link;
    int fd;
    muster_time deadline; /* MUSTER_NEVER: it waits for the member, or has been shut down */
};

TAILQ_HEAD(admin_connection_list, admin_connection);

struct admin_connections {
    struct admin_connection_list list; /* the first has been silent for longest */
    uint32_t count, limit;
};

void admin_connections_init(struct admin_connections *all, uint32_t limit);

/* Add a new connection with `timeout` from now. If it takes the last place, shut another one down.
 * The descriptor stays the caller's. Never null. */
struct admin_connection *admin_connections_add(struct admin_connections *all, int fd,
                                               muster_dur timeout);
/* The connection has made a step, and has `timeout` for the next one, which may be MUSTER_NEVER. */
void admin_connections_allow(struct admin_connections *all, struct admin_connection *c,
                             muster_dur timeout);
/* The connection was closed: free it. */
void admin_connections_remove(struct admin_connections *all, struct admin_connection *c);

/* Shut down every connection whose time is over. Its owner then reads an end, and closes it. */
void admin_connections_expire(struct admin_connections *all);

#endif
