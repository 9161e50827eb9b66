/* SPDX-License-Identifier: Apache-2.0 */
/* Sends requests to members, all at the same time, and reads their JSON. */
#ifndef MUSTER_TOOLS_MUSTERCTL_API_CLIENT_H
#define MUSTER_TOOLS_MUSTERCTL_API_CLIENT_H

#include "tools/musterctl/ctl_arguments.h"

#include <jansson.h>

#define CTL_ADDRESS_ROOM 1100

struct ctl_request {
    const char *path;  /* with its query */
    const char *body;  /* null: a GET; else a POST */
    const char *token; /* empty: none. A Unix socket is sent none */
    long timeout_s;
};

struct ctl_exchange {
    char address[CTL_ADDRESS_ROOM]; /* the path of a socket, or a URL without a path */
    long status;                    /* of HTTP; 0: there is no answer … */
    char trouble[256];              /* … for this reason */
    bool was_sent;                  /* the request may have reached the member */
    json_t *answer;                 /* an object, if there is a status; the caller releases it */
};

/* Fill in all but the address of each exchange. */
void ctl_send(const struct ctl_request *request, struct ctl_exchange *exchanges, size_t count);

/* If an exchange has no answer, or an error for one, print that and return the exit code. Else
 * CTL_OK. */
enum ctl_exit ctl_report_trouble(const struct ctl_exchange *x);

#endif
