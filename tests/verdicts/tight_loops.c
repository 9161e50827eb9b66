/* SPDX-License-Identifier: Apache-2.0 */
/* For test_loops.py. Without arguments it is an HTTP server. With a host and a mode it is a client,
 * which asks four times a second. After a failure it does what the mode says, and then retries
 * without a pause. */
#include <errno.h>
#include <netdb.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define REQUEST    "GET / HTTP/1.1\r\nHost: db\r\n\r\n"
#define ANSWER     "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"
#define TIMEOUT_MS 200

static const char *host, *mode;
static volatile long counter;

static int is(const char *name)
{
    return strcmp(mode, name) == 0;
}

static struct addrinfo *look_up(const char *name, const char *port)
{
    const struct addrinfo hint = {.ai_family = AF_INET, .ai_socktype = SOCK_STREAM};
    struct addrinfo *a;
    return getaddrinfo(name, port, &hint, &a) == 0 ? a : NULL;
}

static int serve(void)
{
    const struct addrinfo *a = look_up("0.0.0.0", "8000");
    const int listener = socket(AF_INET, SOCK_STREAM, 0), on = 1;
    char request[256];
    setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    if (bind(listener, a->ai_addr, a->ai_addrlen) != 0 || listen(listener, 8) != 0)
        return 1;
    for (;;) {
        const int peer = accept(listener, NULL, NULL);
        if (read(peer, request, sizeof request) > 0)
            send(peer, ANSWER, strlen(ANSWER), 0);
        close(peer);
    }
}

static int waits_for(int fd, short events)
{
    if (poll(&(struct pollfd){fd, events, 0}, 1, TIMEOUT_MS) == 1)
        return 1;
    puts("timeout");
    return 0;
}

static int ask(const char *port)
{
    struct addrinfo *a = look_up(host, port);
    char answer[256] = "";
    if (!a)
        return 0;
    const int fd = socket(AF_INET, SOCK_STREAM | (is("blocking") ? 0 : SOCK_NONBLOCK), 0);
    if ((connect(fd, a->ai_addr, a->ai_addrlen) == 0 || errno == EINPROGRESS) &&
        waits_for(fd, POLLOUT) && send(fd, REQUEST, strlen(REQUEST), 0) > 0 &&
        waits_for(fd, POLLIN))
        recv(fd, answer, sizeof answer - 1, 0);
    close(fd);
    freeaddrinfo(a);
    return strstr(answer, " 200 ") != NULL;
}

static void use_dead_socket(void)
{
    int ends[2];
    char byte = 0;
    socketpair(AF_UNIX, SOCK_STREAM, 0, ends);
    close(ends[1]);
    if (is("hangs-up"))
        recv(ends[0], &byte, 1, 0);
    while (is("reads") && recv(ends[0], &byte, 1, 0) == 0)
        continue;
    while (is("writes") && send(ends[0], &byte, 1, 0) < 0)
        printf("attempt %ld has failed\n", ++counter);
    close(ends[0]);
}

static void count(void)
{
    counter++;
}

static void handle_failure(void)
{
    use_dead_socket();
    for (int i = 0; is("hangs-up") && i < 3000; i++)
        use_dead_socket();
    while (is("logs"))
        puts("the connection is closed");
    while (is("polls"))
        poll(NULL, 0, 0);
    while (is("wrong-port") && !ask("8001"))
        continue;
    for (int i = 0; is("detour") && i < 1000; i++)
        ask("8001");
    while (is("spins") || (is("computes") && counter < 150000000))
        count();
}

int main(int argc, char **argv)
{
    signal(SIGPIPE, SIG_IGN);
    setvbuf(stdout, NULL, _IOLBF, 0);
    if (argc < 3)
        return serve();
    host = argv[1];
    mode = argv[2];
    if (argc > 3) { /* it needs no failure */
        sleep(3);
        handle_failure();
    }
    for (;; usleep(250000)) {
        long attempts = 1;
        if (ask("8000"))
            continue;
        handle_failure();
        for (; !ask("8000"); attempts++)
            if (is("paced") || is("hangs-up"))
                usleep(10000);
        printf("served after %ld attempts\n", attempts);
    }
}
