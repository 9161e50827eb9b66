/* SPDX-License-Identifier: Apache-2.0 */
/* Decides what a request asks for, and whether its client may ask that. Runs on the server's
 * thread. A function that finds fault with a request fails it (admin_request_fail). */
#ifndef MUSTER_LIVE_ADMIN_ROUTES_H
#define MUSTER_LIVE_ADMIN_ROUTES_H

#include "live/admin/admin_request.h"
#include "live/admin/token_file.h"

/* Who may use a listener. */
struct admin_access {
    bool is_tcp;            /* false: the permissions of the socket's file decide */
    const char *token_file; /* null: none */
    struct muster_token token;
    muster_time read_at; /* the file is read again when a request comes a second later */
};

/* The head of a request. A header that is missing is null. */
struct admin_request_head {
    const char *method, *path;
    const char *host, *origin, *authorization;
};

/* Set the route of a new request, and its defaults. */
void admin_route_request(struct admin_request *r, const struct admin_request_head *head,
                         struct admin_access *access);

/* Take one parameter of the query. value may be null. */
void admin_route_parameter(struct admin_request *r, const char *key, const char *value);

/* The methods of a route, for the header Allow. */
const char *admin_route_methods(enum admin_route route);

#endif
