/* SPDX-License-Identifier: Apache-2.0 */
/* The admin API of musterd (docs/musterd/musterctl.md): HTTP on a Unix socket, and on TCP if
 * asked for.
 *
 * Clients are served by a thread of their own (http_server.h), which reads and checks a request and
 * writes its answer. The member's thread only copies what the member knows, or gives it one command
 * in each turn of its loop. The two threads share no lock, so no client can make the member wait.
 *
 *   client -> http_server.c -> routes.c -> | queue | -> admin_api.c -> the member
 *          <- status_json.c, metrics.c  <- | queue | <- a snapshot, or command_outcome.c
 *
 * Every function of this header is called on the member's thread. */
#ifndef MUSTER_LIVE_ADMIN_ADMIN_API_H
#define MUSTER_LIVE_ADMIN_ADMIN_API_H

#include "live/host.h"
#include "live/log/log.h"
#include "live/reload.h"

#define MUSTER_ADMIN_WHY_MAX 1400

struct admin_request;
struct admin_snapshot;
struct muster_admin;

/* The parts of a daemon that the API shows and commands. They stay open until it is closed. */
struct muster_admin_parts {
    const struct muster_live_config *config; /* of the start */
    struct muster_live_host *host;           /* it has locked the state folder */
    struct muster_live_reload *reload;
    struct muster_live_log *log;
};

/* Listen, unless the API is off. Start the member before the loop runs. Null, with a sentence in
 * `why`, if an address or the token file that the config names cannot be used. A default socket
 * that cannot be made is only a warning. */
struct muster_admin *muster_admin_open(uv_loop_t *loop, const struct muster_admin_parts *parts,
                                       char why[MUSTER_ADMIN_WHY_MAX]);

/* For an application that embeds the member: what it knows now, valid until the loop goes on … */
const struct admin_snapshot *muster_admin_snapshot(struct muster_admin *a);
/* … and a command that admin_command_read has accepted. It comes back through its `answered`. */
void muster_admin_submit(struct muster_admin *a, struct admin_request *r);

/* Take a record of the member, for the metrics and for commands that wait. a may be null. */
void muster_admin_record(struct muster_admin *a, const struct muster_record *r);

/* Answer the requests that wait, and stop listening. The loop frees it later. a may be null. */
void muster_admin_close(struct muster_admin *a);

#endif
