/* SPDX-License-Identifier: Apache-2.0 */
/* A server with one worker, and a client (`ask`) that retries at once. After a backlog, the server
 * only works on requests whose clients have given up. The fix skips those. */
#include <netdb.h>
#include <poll.h>
#include <unistd.h>

#define WORK_MS    200
#define TIMEOUT_MS 900
#define ATTEMPTS   12

int FIXED = 0;

static int serve(const struct addrinfo *a)
{
    const int listener = socket(AF_INET, SOCK_STREAM, 0), on = 1;
    setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    if (bind(listener, a->ai_addr, a->ai_addrlen) != 0 || listen(listener, 32) != 0)
        return 1;
    for (;;) {
        struct pollfd peer = {accept(listener, NULL, NULL), POLLIN, 0};
        const int has_hung_up = poll(&peer, 1, 0) > 0;
        if (!FIXED || !has_hung_up) {
            usleep(WORK_MS * 1000);
            send(peer.fd, "k", 1, MSG_NOSIGNAL);
        }
        close(peer.fd);
    }
}

static int ask(const struct addrinfo *a)
{
    const struct timeval limit = {1, 0};
    for (int i = 0; i < ATTEMPTS; i++) {
        struct pollfd peer = {socket(AF_INET, SOCK_STREAM, 0), POLLIN, 0};
        char reply;
        setsockopt(peer.fd, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit);
        if (connect(peer.fd, a->ai_addr, a->ai_addrlen) == 0 && poll(&peer, 1, TIMEOUT_MS) > 0 &&
            read(peer.fd, &reply, 1) == 1)
            return 0;
        close(peer.fd);
    }
    return 1;
}

int main(int count, char **words)
{
    const struct addrinfo hint = {.ai_family = AF_INET, .ai_socktype = SOCK_STREAM};
    struct addrinfo *a;
    (void)words;
    if (getaddrinfo(count > 1 ? "app" : "0.0.0.0", "8000", &hint, &a) != 0)
        return 1;
    return count > 1 ? ask(a) : serve(a);
}
