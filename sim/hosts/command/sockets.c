/* SPDX-License-Identifier: Apache-2.0 */
/* Sockets and watched descriptors: see sockets.h. */
#include "sim/hosts/command/sockets.h"

#include "config/yaml/memory.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <unistd.h>

#define BACKLOG         511
#define CONNECT_WAIT_MS 100 /* on loopback only a full backlog takes any time */

/* ---- ports ---- */

static struct sockaddr_in loopback(uint16_t port)
{
    return (struct sockaddr_in){.sin_family = AF_INET,
                                .sin_port = htons(port),
                                .sin_addr = {htonl(INADDR_LOOPBACK)}};
}

static int turn_on(int fd, int level, int option)
{
    const int on = 1;
    if (fd >= 0)
        (void)setsockopt(fd, level, option, &on, sizeof on);
    return fd;
}

static int new_socket(void)
{
    return socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
}

static int give_up(int fd, int error)
{
    close(fd);
    errno = error;
    return -1;
}

static int bind_port(uint16_t port)
{
    const struct sockaddr_in address = loopback(port);
    const int fd = turn_on(new_socket(), SOL_SOCKET, SO_REUSEADDR);
    if (fd >= 0 && bind(fd, (const struct sockaddr *)&address, sizeof address) != 0)
        return give_up(fd, errno);
    return fd;
}

uint16_t port_reserve(void)
{
    struct sockaddr_in address = {0};
    socklen_t size = sizeof address;
    const int fd = bind_port(0);
    if (fd < 0 || getsockname(fd, (struct sockaddr *)&address, &size) != 0)
        return 0;
    return ntohs(address.sin_port);
}

int port_listen(uint16_t port)
{
    const int fd = bind_port(port);
    return fd >= 0 && listen(fd, BACKLOG) != 0 ? give_up(fd, errno) : fd;
}

int port_accept(int listener)
{
    return turn_on(accept4(listener, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC), IPPROTO_TCP,
                   TCP_NODELAY);
}

int port_connect(uint16_t port)
{
    const struct sockaddr_in address = loopback(port);
    const int fd = turn_on(new_socket(), IPPROTO_TCP, TCP_NODELAY);
    if (fd < 0 || connect(fd, (const struct sockaddr *)&address, sizeof address) == 0)
        return fd;
    if (errno != EINPROGRESS)
        return give_up(fd, errno);
    struct pollfd connected = {fd, POLLOUT, 0};
    int ready, error = ETIMEDOUT;
    socklen_t size = sizeof error;
    while ((ready = poll(&connected, 1, CONNECT_WAIT_MS)) < 0 && errno == EINTR)
        continue;
    if (ready == 1)
        (void)getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &size);
    return error ? give_up(fd, error) : fd;
}

void port_reset_on_close(int fd)
{
    const struct linger at_once = {.l_onoff = 1, .l_linger = 0};
    (void)setsockopt(fd, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
}

/* ---- watches ---- */

struct watch {
    uv_poll_t poll;
    int fd, events;
    void (*ready)(void *cookie);
    void *cookie;
};

static void on_event(uv_poll_t *poll, int status, int)
{
    struct watch *w = poll->data;
    if (status < 0)
        w->events = 0; /* libuv has stopped watching; the next read tells the error */
    if (w->ready)
        w->ready(w->cookie);
}

struct watch *watch_open(uv_loop_t *loop, int fd, void (*ready)(void *cookie), void *cookie)
{
    struct watch *w = muster_memory_need(sizeof *w);
    *w = (struct watch){.fd = fd, .ready = ready, .cookie = cookie};
    if (uv_poll_init(loop, &w->poll, fd) != 0)
        muster_memory_short();
    w->poll.data = w;
    watch_for(w, UV_READABLE);
    return w;
}

int watch_fd(const struct watch *w)
{
    return w->fd;
}

void watch_for(struct watch *w, int events)
{
    if (events != w->events)
        (void)uv_poll_start(&w->poll, events, on_event);
    w->events = events;
}

static void on_closed(uv_handle_t *handle)
{
    free(handle->data);
}

void watch_close(struct watch **w)
{
    if (!*w)
        return;
    uv_close((uv_handle_t *)&(*w)->poll, on_closed);
    close((*w)->fd);
    *w = NULL;
}
