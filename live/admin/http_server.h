/* SPDX-License-Identifier: Apache-2.0 */
/* The API's HTTP server: libmicrohttpd on a thread and a loop of its own. It bounds the size and
 * the time of every request, and the number of connections. When they are all taken, a new one
 * replaces the one that has been silent for longest. */
#ifndef MUSTER_LIVE_ADMIN_HTTP_SERVER_H
#define MUSTER_LIVE_ADMIN_HTTP_SERVER_H

#include "config/daemon/admin_config.h"
#include "live/admin/admin_request.h"

struct admin_server;

struct admin_server_options {
    const struct muster_admin_config *config; /* outlives the server */
    int unix_fd, tcp_fd;       /* listening sockets, which the server closes; -1: none */
    struct admin_queue *inbox; /* gets each request that is valid and allowed … */
    uv_async_t *wake;          /* … and then this is sent */
};

/* Start the thread. Null if the system has no thread, descriptor or memory left. The server takes
 * the sockets in either case. */
struct admin_server *admin_server_start(const struct admin_server_options *options);

/* Give a request from the inbox back, with its answer or a snapshot. Never waits. */
void admin_server_answer(struct admin_server *s, struct admin_request *r);

/* Close all connections, end the thread, and free the server. The caller has given back every
 * request that it has taken from the inbox. */
void admin_server_stop(struct admin_server *s);

#endif
