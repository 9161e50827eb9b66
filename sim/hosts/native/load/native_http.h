/* SPDX-License-Identifier: Apache-2.0 */
/* The HTTP client of probes and of the workload: one request on one connection, without a process.
 * native_http.h, native_http_commands.c and native_run.h are one mechanism. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_LOAD_NATIVE_HTTP_H
#define MUSTER_SIM_HOSTS_NATIVE_LOAD_NATIVE_HTTP_H

#include "config/document.h"
#include "sim/supervisor/supervisor.h"
#include "sim/wire/http_response.h"

struct native_node;

/* Idle when zeroed. It must not move while it has a connection. */
struct native_http {
    struct native_node *node;
    struct muster_supervisor_connection *connection;
    const char *request; /* sent once the connection is open; null: the owner sends, if at all */
    char room[512];      /* for that of a probe */
    struct http_response response;
    bool is_open, is_closed;
    int error; /* an errno, once it is closed */
    void (*on_change)(struct native_http *x);                /* after any of these has changed */
    void (*on_body)(void *x, const char *data, size_t size); /* may be null */
};

/* ---- native_http.c ---- */

extern const struct muster_supervisor_endpoint native_http_endpoint; /* its cookie is the struct */

/* Ask a node's own port for a path, or without one only connect. No fault applies to a probe.
 * host: for the header; the connection goes to localhost if `is_loopback`. */
void native_http_probe(struct native_http *x, struct native_node *n, const char *host,
                       uint16_t port, const char *path, bool is_loopback,
                       void (*on_change)(struct native_http *x));
void native_http_close(struct native_http *x); /* keeps the response */

/* ---- native_http_commands.c: a request in the place of a command. It has a number like a program,
 * prints the body of its response or an error, and then exits ---- */

/* Complain of an invalid `reply`. command: of any kind, or null. */
void native_http_validate(const struct muster_doc *command, struct muster_diagnostics *d);
/* request: a mapping with `url`. env: more variables, or null; without an ID there or in the node's
 * `env`, it gets a new one. Returns its number. */
int native_http_start(struct native_node *n, const struct muster_doc *request,
                      const struct muster_doc *env);
void native_http_tick(struct native_node *n);
/* Close their connections, which on a shared machine would outlive the node. */
void native_http_cancel(struct native_node *n);
/* Free those that are left once the supervisor has closed their connections. */
void native_http_forget(struct native_node *n);
/* Add a clue that quotes the replies to the write of a missing item, if that was a request. */
void native_http_explain_loss(struct native_node *n, const char *id);
/* These take a request or a program. The first has no event for the end. The second returns words
 * such as "exited with status 1", which may live in `room` of CHILD_END_ROOM bytes. */
void native_command_kill(struct native_node *n, int program);
const char *native_command_end(int program, int status, char *room);

#endif
