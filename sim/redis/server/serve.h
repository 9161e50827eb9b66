/* SPDX-License-Identifier: Apache-2.0 */
/* The fake Redis as a server for any client on this machine: `muster redis`. */
#ifndef MUSTER_SERVE_SERVE_H
#define MUSTER_SERVE_SERVE_H

#include "sim/process.h"

#include <stdint.h>

struct muster_serve_options {
    uint16_t port;        /* of loopback; 0: any free one */
    const char *socket;   /* path of a Unix socket to listen on, too; may be null */
    const char *scenario; /* file whose faults of the store happen to it; may be null */
    const struct muster_registry *registry; /* for the scenario's process */
};

/* Serve until SIGINT or SIGTERM, or until a client says SHUTDOWN. Says on standard output where it
 * listens. Returns 0, or -1 after a line on standard error. */
int muster_serve(const struct muster_serve_options *options);

#endif
