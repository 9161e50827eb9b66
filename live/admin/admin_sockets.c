/* SPDX-License-Identifier: Apache-2.0 */
/* Makes the sockets on which the API listens. */
#include "live/admin/admin_sockets.h"

#include "live/admin/socket_path.h"
#include "live/forks.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#define BACKLOG 1024

static int new_socket(int family)
{
    return live_own(socket(family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
}

/* Explain errno, and close fd, which may be -1. Returns -1. */
static int fail(int fd, const char *where, const char *key, char *why, size_t size)
{
    (void)snprintf(why, size, "cannot listen on %s: %s; name another '%s' under 'api'", where,
                   strerror(errno), key);
    if (fd >= 0)
        (void)close(fd);
    return -1;
}

static void remove_if_stale(const char *path, const struct sockaddr_un *address)
{
    struct stat s;
    const int probe = lstat(path, &s) == 0 && S_ISSOCK(s.st_mode) ? new_socket(AF_UNIX) : -1;
    if (probe < 0)
        return;
    if (connect(probe, (const struct sockaddr *)address, sizeof *address) != 0 &&
        errno == ECONNREFUSED)
        (void)unlink(path);
    (void)close(probe);
}

int admin_listen_on_path(const char *path, mode_t mode, char *why, size_t size)
{
    struct muster_socket_path p;
    if (!muster_socket_path_open(&p, path))
        return fail(-1, path, "socket", why, size);
    remove_if_stale(path, &p.address);
    const int fd = new_socket(AF_UNIX);
    /* No client can connect before listen, so the mode is set in time. */
    const bool listens = fd >= 0 &&
                         bind(fd, (const struct sockaddr *)&p.address, sizeof p.address) == 0 &&
                         chmod(path, mode) == 0 && listen(fd, BACKLOG) == 0;
    muster_socket_path_close(&p);
    return listens ? fd : fail(fd, path, "socket", why, size);
}

int admin_listen_on_address(union muster_admin_address *address, char *why, size_t size)
{
    char where[MUSTER_ADMIN_ADDRESS_ROOM];
    const int on = 1;
    socklen_t length = address->any.sa_family == AF_INET ? sizeof address->v4 : sizeof address->v6;
    muster_admin_address_text(address, where);
    const int fd = new_socket(address->any.sa_family);
    const bool listens = fd >= 0 && setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) == 0 &&
                         bind(fd, &address->any, length) == 0 && listen(fd, BACKLOG) == 0 &&
                         getsockname(fd, &address->any, &length) == 0;
    return listens ? fd : fail(fd, where, "listen", why, size);
}
