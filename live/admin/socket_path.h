/* SPDX-License-Identifier: Apache-2.0 */
/* Paths of Unix sockets of any length, for musterd and musterctl. */
#ifndef MUSTER_LIVE_ADMIN_SOCKET_PATH_H
#define MUSTER_LIVE_ADMIN_SOCKET_PATH_H

#include <sys/un.h>

#define MUSTER_ADMIN_SOCKET_NAME "api.sock" /* in the state folder */

struct muster_socket_path {
    struct sockaddr_un address;
    int folder_fd; /* -1: the path itself fits into the address */
};

/* Make an address for a path. An address has room for 107 bytes; a longer path is reached through a
 * descriptor of its folder, which stays open until muster_socket_path_close. False, with errno set
 * and nothing to close, if that fails. */
bool muster_socket_path_open(struct muster_socket_path *p, const char *path);
/* Keeps errno. */
void muster_socket_path_close(struct muster_socket_path *p);

#endif
