/* SPDX-License-Identifier: Apache-2.0 */
/* The command of every action in `muster run --real`: see target_server.h. It sends one message,
 * "TARGET NODE INTENT ATTEMPT", and gets its exit code as one byte. For program_server.h the
 * message is "KEY NODE EPOCH", and one byte follows for each SIGTERM. */
#include "sim/hosts/real/real.h"

#include <ctype.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#define EXIT_NO_RUN 69

static int fd;

static void report_term(int)
{
    (void)!write(fd, "", 1);
}

static bool introduce(const char *index)
{
    const char *node = getenv("MUSTER_NODE"), *intent = getenv("MUSTER_INTENT"),
               *attempt = getenv("MUSTER_ATTEMPT"), *epoch = getenv("MUSTER_EPOCH");
    sigset_t term;
    if (isdigit((unsigned char)index[0]))
        return node && intent && attempt &&
               dprintf(fd, "%s %s %s %s", index, node, intent, attempt) > 0;
    sigemptyset(&term);
    sigaddset(&term, SIGTERM);
    return node && epoch && sigprocmask(SIG_BLOCK, &term, NULL) == 0 &&
           signal(SIGTERM, report_term) != SIG_ERR &&
           dprintf(fd, "%s %s %s", index, node, epoch) > 0 &&
           sigprocmask(SIG_UNBLOCK, &term, NULL) == 0;
}

int muster_real_target(const char *socket_path, const char *index)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    unsigned char code;
    (void)snprintf(address.sun_path, sizeof address.sun_path, "%s", socket_path);
    fd = socket(AF_UNIX, SOCK_SEQPACKET, 0);
    const bool is_told = fd >= 0 &&
                         connect(fd, (const struct sockaddr *)&address, sizeof address) == 0 &&
                         introduce(index) && read(fd, &code, 1) == 1;
    if (fd >= 0)
        close(fd);
    if (!is_told)
        fputs("muster: " MUSTER_REAL_TARGET_OPTION " is for the daemons of a run\n", stderr);
    return is_told ? code : EXIT_NO_RUN;
}
