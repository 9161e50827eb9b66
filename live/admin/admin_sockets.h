/* SPDX-License-Identifier: Apache-2.0 */
/* Makes the sockets on which the API listens. */
#ifndef MUSTER_LIVE_ADMIN_ADMIN_SOCKETS_H
#define MUSTER_LIVE_ADMIN_ADMIN_SOCKETS_H

#include "config/daemon/admin_config.h"

#include <sys/types.h>

/* Both return a listening socket that does not block, or -1 with a sentence in `why`. */

/* mode: who may connect. Replaces a socket that a dead process has left, and nothing else. */
int admin_listen_on_path(const char *path, mode_t mode, char *why, size_t size);
/* Port 0 is any free port: *address then has the one that was taken. */
int admin_listen_on_address(union muster_admin_address *address, char *why, size_t size);

#endif
