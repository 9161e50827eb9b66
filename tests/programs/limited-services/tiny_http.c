/* SPDX-License-Identifier: Apache-2.0 */
/* See tiny_http.h. */
#include "tests/programs/limited-services/tiny_http.h"

#include <fcntl.h>
#include <netdb.h>
#include <pthread.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define END_OF_HEADER "\r\n\r\n"

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static http_handler *handle;
static void (*background_step)(void);

void http_init(void)
{
    signal(SIGPIPE, SIG_IGN);
    setlinebuf(stdout);
    pthread_mutex_lock(&lock);
}

void sleep_unlocked(int milliseconds)
{
    pthread_mutex_unlock(&lock);
    usleep((useconds_t)milliseconds * 1000);
    pthread_mutex_lock(&lock);
}

static void set_timeouts(int peer)
{
    const struct timeval limit = {2, 0};
    setsockopt(peer, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
    setsockopt(peer, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit);
}

/* ---- client ---- */

/* Stores as much of the reply as arrives. */
static void exchange(const char *host, const char *verb, const char *argument, char *reply)
{
    const struct addrinfo hint = {.ai_family = AF_INET, .ai_socktype = SOCK_STREAM};
    struct addrinfo *address;
    ssize_t used = 0, got;
    if (getaddrinfo(host, "8000", &hint, &address) == 0) {
        const int peer = socket(AF_INET, SOCK_STREAM, 0);
        set_timeouts(peer);
        if (connect(peer, address->ai_addr, address->ai_addrlen) == 0 &&
            dprintf(peer, "GET /%s/%s HTTP/1.0" END_OF_HEADER, verb, argument) > 0)
            while ((got = read(peer, reply + used, (size_t)(TEXT_SIZE - 1 - used))) > 0)
                used += got;
        close(peer);
        freeaddrinfo(address);
    }
    reply[used] = '\0';
}

int http_call(const char *host, const char *verb, const char *argument, char *body)
{
    char reply[TEXT_SIZE];
    int status;
    size_t length;
    pthread_mutex_unlock(&lock);
    exchange(host, verb, argument, reply);
    pthread_mutex_lock(&lock);
    const char *text = strstr(reply, END_OF_HEADER);
    if (!text || sscanf(reply, "HTTP/1.0 %d X\r\nContent-Length: %zu", &status, &length) != 2)
        return 0;
    text += strlen(END_OF_HEADER);
    if (strlen(text) != length)
        return 0;
    if (body)
        strcpy(body, text);
    return status;
}

/* ---- server ---- */

static void *answer(void *connection)
{
    const int peer = (int)(intptr_t)connection;
    char request[512] = "", verb[64] = "", argument[256] = "", body[TEXT_SIZE];
    ssize_t used = 0, got;
    body[0] = '\0';
    set_timeouts(peer);
    while (!strstr(request, END_OF_HEADER) &&
           (got = read(peer, request + used, sizeof request - 1 - (size_t)used)) > 0)
        used += got;
    if (strstr(request, END_OF_HEADER) &&
        sscanf(request, "GET /%63[^/ ]/%255[^ ]", verb, argument) > 0) {
        pthread_mutex_lock(&lock);
        const int status = handle(verb, argument, body);
        pthread_mutex_unlock(&lock);
        dprintf(peer, "HTTP/1.0 %d X\r\nContent-Length: %zu" END_OF_HEADER "%s", status,
                strlen(body), body);
    }
    close(peer);
    return NULL;
}

static void *repeat_background_step(void *unused)
{
    pthread_mutex_lock(&lock);
    for (;;)
        background_step();
    return unused;
}

static void start_thread(void *(*function)(void *), void *argument)
{
    pthread_t thread;
    if (pthread_create(&thread, NULL, function, argument) == 0)
        pthread_detach(thread);
}

void http_serve(http_handler *handler, void (*background)(void))
{
    const struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(8000)};
    const int listener = socket(AF_INET, SOCK_STREAM, 0), on = 1;
    setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    if (bind(listener, (const struct sockaddr *)&address, sizeof address) != 0 ||
        listen(listener, 128) != 0)
        exit(1);
    handle = handler;
    background_step = background;
    pthread_mutex_unlock(&lock);
    if (background)
        start_thread(repeat_background_step, NULL);
    for (;;) {
        const intptr_t peer = accept(listener, NULL, NULL);
        if (peer < 0)
            usleep(500000);
        else
            start_thread(answer, (void *)peer);
    }
}

/* ---- files ---- */

static bool try_save(const char *path, const char *text)
{
    const int file = open("draft", O_WRONLY | O_CREAT | O_TRUNC, 0644);
    const int directory = open(".", O_RDONLY);
    const bool is_saved = write(file, text, strlen(text)) == (ssize_t)strlen(text) &&
                          fsync(file) == 0 && rename("draft", path) == 0 && fsync(directory) == 0;
    close(file);
    close(directory);
    return is_saved;
}

void file_save(const char *path, const char *text)
{
    while (!try_save(path, text))
        sleep(1);
}

bool file_load(const char *path, char *text)
{
    while (access(path, F_OK) == 0) {
        const int file = open(path, O_RDONLY);
        const ssize_t size = read(file, text, TEXT_SIZE - 1);
        close(file);
        if (size >= 0) {
            text[size] = '\0';
            return true;
        }
        sleep(1);
    }
    return false;
}
