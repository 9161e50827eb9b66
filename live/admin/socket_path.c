/* SPDX-License-Identifier: Apache-2.0 */
/* Paths of Unix sockets of any length: see socket_path.h. */
#include "live/admin/socket_path.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

bool muster_socket_path_open(struct muster_socket_path *p, const char *path)
{
    char folder[PATH_MAX];
    const int room = (int)sizeof p->address.sun_path;
    const char *slash = strrchr(path, '/');
    *p = (struct muster_socket_path){.address.sun_family = AF_UNIX, .folder_fd = -1};
    if (snprintf(p->address.sun_path, (size_t)room, "%s", path) < room)
        return true;
    errno = ENAMETOOLONG;
    if (!slash || snprintf(folder, sizeof folder, "%.*s/", (int)(slash - path), path) >= PATH_MAX)
        return false;
    p->folder_fd = open(folder, O_PATH | O_DIRECTORY | O_CLOEXEC);
    if (p->folder_fd < 0)
        return false;
    if (snprintf(p->address.sun_path, (size_t)room, "/proc/self/fd/%d%s", p->folder_fd, slash) <
        room)
        return true;
    muster_socket_path_close(p);
    errno = ENAMETOOLONG;
    return false;
}

void muster_socket_path_close(struct muster_socket_path *p)
{
    const int error = errno;
    if (p->folder_fd >= 0)
        (void)close(p->folder_fd);
    p->folder_fd = -1;
    errno = error;
}
