/* SPDX-License-Identifier: Apache-2.0 */
/* The command of every action in `muster run --real`: see target_server.h. It sends one message,
 * "TARGET NODE INTENT ATTEMPT", and gets its exit code as one byte. */
#include "sim/hosts/real/real.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#define EXIT_NO_RUN 69

int muster_real_target(const char *socket_path, const char *index)
{
    const char *node = getenv("MUSTER_NODE"), *intent = getenv("MUSTER_INTENT"),
               *attempt = getenv("MUSTER_ATTEMPT");
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    unsigned char code;
    (void)snprintf(address.sun_path, sizeof address.sun_path, "%s", socket_path);
    const int fd = node && intent && attempt ? socket(AF_UNIX, SOCK_SEQPACKET, 0) : -1;
    const bool is_told =
        fd >= 0 && connect(fd, (const struct sockaddr *)&address, sizeof address) == 0 &&
        dprintf(fd, "%s %s %s %s", index, node, intent, attempt) > 0 && read(fd, &code, 1) == 1;
    if (fd >= 0)
        close(fd);
    if (!is_told)
        fputs("muster: " MUSTER_REAL_TARGET_OPTION " is for the daemons of a run\n", stderr);
    return is_told ? code : EXIT_NO_RUN;
}
