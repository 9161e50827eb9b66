/* SPDX-License-Identifier: Apache-2.0 */
/* Sequences of calls on sockets. They address only ports that the sequence holds. Loopback packets
 * arrive before the call returns, and no buffer fills. */
#include "tests/programs/kernel/sequences.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/un.h>

struct address {
    union {
        struct sockaddr any;
        struct sockaddr_in in;
        struct sockaddr_un un;
    };
    socklen_t size;
};

static struct address address_of(int fd)
{
    struct address a = {.size = sizeof a.un};
    getsockname(fd, &a.any, &a.size);
    return a;
}

static int loopback_socket(int type)
{
    const struct address a = {.in = {AF_INET, 0, {htonl(INADDR_LOOPBACK)}}};
    const int fd = socket(AF_INET, type | SOCK_NONBLOCK, 0);
    if (bind(fd, &a.any, sizeof a.in) != 0)
        abort();
    if (type == SOCK_STREAM) /* or data would wait for a delayed acknowledgment */
        setsockopt(fd, SOL_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
    return fd;
}

static void receive(int fd)
{
    char data[16] = "";
    struct address from;
    struct iovec piece = {data, ONE_OF(2, 16)};
    struct msghdr m = {&from.any, sizeof from.un, &piece, 1};
    if (CALL(recvmsg, fd, &m, ONE_OF(0, 0, MSG_PEEK, MSG_TRUNC, MSG_WAITALL)) <= 0)
        return;
    printf("flags %#x, name of %u bytes, ", m.msg_flags, m.msg_namelen);
    print_data(data, sizeof data);
}

/* clang-format off */
static void socket_step(int fd)
{
    struct address a = {.size = sizeof a.un};
    int value = 0;
    switch (below(14)) {
    case 0: case 1: CALL(send, fd, "hello", ONE_OF(0, 1, 5, 5), 0); break;
    case 2: case 3: receive(fd); break;
    case 4: /* for unconnected TCP sockets, see docs/reference/limits.md */
        if (address_of(fd).any.sa_family == AF_UNIX || getpeername(fd, &a.any, &a.size) == 0)
            CALL(shutdown, fd, ONE_OF(SHUT_RD, SHUT_WR, SHUT_WR, SHUT_RDWR, 9));
        break;
    case 5: CALL(getpeername, fd, &a.any, &a.size); report("size", a.size); break;
    case 6:
        CALL(getsockopt, fd, SOL_SOCKET,
             ONE_OF(SO_ERROR, SO_ERROR, SO_TYPE, SO_ACCEPTCONN, SO_BROADCAST), &value, &a.size);
        report("value", value);
        break;
    case 7:
        CALL(setsockopt, fd, SOL_SOCKET, ONE_OF(SO_LINGER, SO_BROADCAST),
             (int[2]){ONE_OF(0, 5)}, ONE_OF(1, 4, 8, 8));
        break;
    default: descriptor_step(fd);
    }
}

void tcp_sequence(const char *top)
{
    const int listener = loopback_socket(SOCK_STREAM), deaf = loopback_socket(SOCK_STREAM);
    const struct address targets[] = {address_of(listener), address_of(deaf)};
    (void)top;
    listen(listener, STEPS);
    for (int i = 0; i < STEPS; i++) {
        const unsigned step = i < 2 ? (unsigned)i : below(20);
        const int fd = step == 0 ? loopback_socket(SOCK_STREAM) : any_descriptor();
        switch (step) {
        case 0:
            keep(fd);
            printf("fd %d ", fd);
            if (below(8))
                CALL(connect, fd, &targets[ONE_OF(0, 0, 0, 0, 1)].any, targets->size);
            break;
        case 1: keep(CALL(accept4, below(8) ? listener : fd, NULL, NULL, SOCK_NONBLOCK)); break;
        case 2: CALL(connect, fd, &targets->any, targets->size); break;
        case 3: CALL(dup2, any_descriptor(), fd); break;
        default: socket_step(fd);
        }
    }
    for (int i = 0; i < SLOTS; i++) /* leave no port in TIME_WAIT */
        setsockopt(slots[i], SOL_SOCKET, SO_LINGER, &(struct linger){1, 0}, sizeof(struct linger));
    close(listener);
    close(deaf);
}

void udp_sequence(const char *top)
{
    struct address targets[3];
    (void)top;
    for (size_t i = 0; i < COUNT(targets); i++) {
        slots[i] = loopback_socket(SOCK_DGRAM);
        targets[i] = address_of(slots[i]);
    }
    for (int i = 0; i < STEPS; i++) {
        const int fd = any_descriptor();
        const struct address *to = &targets[ONE_OF(0, 1, 2)];
        switch (below(16)) {
        case 0: case 1: CALL(connect, fd, &to->any, to->size); break;
        case 2: case 3: case 4: CALL(sendto, fd, "abc", ONE_OF(0, 3), 0, &to->any, to->size); break;
        case 5: CALL(listen, fd, 1); CALL(accept, fd, NULL, NULL); break;
        default: socket_step(fd);
        }
    }
}

void unix_sequence(const char *top)
{
    const int type = SOCK_NONBLOCK | ONE_OF(SOCK_STREAM, SOCK_STREAM, SOCK_DGRAM, SOCK_SEQPACKET);
    const int server = socket(AF_UNIX, type, 0);
    struct address a = {.un.sun_family = AF_UNIX, .size = sizeof a.un};
    snprintf(a.un.sun_path, sizeof a.un.sun_path, "%s", top);
    CALL(bind, server, &a.any, a.size);
    CALL(listen, server, 1);
    CALL(socketpair, AF_UNIX, type, 0, slots);
    keep(server);
    for (int i = 0; i < STEPS; i++) {
        const int fd = any_descriptor();
        switch (i ? below(16) : 0) {
        case 0: keep(CALL(socket, AF_UNIX, type, 0)); break;
        case 1: case 2: CALL(connect, fd, &a.any, a.size); break;
        case 3: case 4: keep(CALL(accept4, fd, NULL, NULL, SOCK_NONBLOCK)); break;
        case 5: CALL(sendto, fd, "abc", 3, 0, &a.any, a.size); break;
        default: socket_step(fd);
        }
    }
    unlink(top);
}
/* clang-format on */
