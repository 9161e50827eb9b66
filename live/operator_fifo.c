/* SPDX-License-Identifier: Apache-2.0 */
/* Reads an operator's commands from a FIFO. */
#include "live/operator_fifo.h"

#include "live/forks.h"
#include "live/port_memory.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#define MODE      0600
#define PATH_ROOM (4096 + 8)

struct muster_live_tell {
    struct muster_live_fifo_sink sink;
    uv_poll_t poll;
    int fd;
    bool closed, overlong; /* overlong: skip the rest of the line */
    size_t used;
    char line[MUSTER_TELL_LINE_MAX + 1];
};

uint64_t muster_live_fifo_verb(const char *line, const char **ret_text)
{
    static const struct {
        uint64_t verb;
        const char *word;
    } verbs[] = {
#define X(id, word) {MUSTER_VERB_##id, word},
        MUSTER_TELL_VERBS(X)
#undef X
    };
    size_t size = strcspn(line, " ");
    *ret_text = line + size + strspn(line + size, " ");
    for (size_t i = 0; i < sizeof verbs / sizeof verbs[0]; i++)
        if (strlen(verbs[i].word) == size && memcmp(verbs[i].word, line, size) == 0)
            return verbs[i].verb;
    return 0;
}

static void handle_line(struct muster_live_tell *t)
{
    static const char words[] =
#define X(id, word) " " word
        MUSTER_TELL_VERBS(X)
#undef X
        ;
    char text[2 * MUSTER_TELL_LINE_MAX + 64];
    const char *rest;
    uint64_t verb = muster_live_fifo_verb(t->line, &rest);
    if (verb != 0) {
        t->sink.say(t->sink.cookie, MUSTER_LIVE_INFO, "told", t->line);
        t->sink.told(t->sink.cookie, verb, rest);
    } else if (t->line[0]) {
        (void)snprintf(text, sizeof text, "'%.40s' does not begin with one of:%s", t->line, words);
        t->sink.say(t->sink.cookie, MUSTER_LIVE_WARNING, "not_understood", text);
    }
}

static void end_line(struct muster_live_tell *t)
{
    char text[64];
    t->line[t->used] = 0;
    if (t->overlong) {
        (void)snprintf(text, sizeof text, "a line of more than %d bytes", MUSTER_TELL_LINE_MAX);
        t->sink.say(t->sink.cookie, MUSTER_LIVE_WARNING, "not_understood", text);
    } else if (strlen(t->line) < t->used) {
        t->sink.say(t->sink.cookie, MUSTER_LIVE_WARNING, "not_understood",
                    "a line with a NUL byte");
    } else {
        handle_line(t);
    }
    t->used = 0;
    t->overlong = false;
}

static void add_byte(struct muster_live_tell *t, char byte)
{
    if (byte == '\n') {
        end_line(t);
        return;
    }
    t->overlong = t->overlong || t->used == MUSTER_TELL_LINE_MAX;
    if (!t->overlong)
        t->line[t->used++] = byte;
}

/* True if nothing is left to read. We keep the FIFO open for writing, too, so it never reports that
 * a writer has closed it. */
static bool is_empty(int fd)
{
    int left = 0;
    return ioctl(fd, FIONREAD, &left) == 0 && left == 0;
}

static void on_readable(uv_poll_t *poll, int status, int events)
{
    struct muster_live_tell *t = poll->data;
    char room[4096];
    (void)status, (void)events;
    ssize_t n = read(t->fd, room, sizeof room);
    for (ssize_t i = 0; i < n && !t->closed; i++)
        add_byte(t, room[i]);
    if (n > 0 && !t->closed && is_empty(t->fd))
        end_line(t);
}

/* Create and open the FIFO, for reading and writing: it then does not end when a writer closes it.
 */
static int open_fifo(const char *path)
{
    struct stat s;
    if (mkfifo(path, MODE) != 0 && errno != EEXIST)
        return -1;
    int fd = open(path, O_RDWR | O_NONBLOCK | O_NOFOLLOW | O_CLOEXEC);
    if (fd < 0)
        return -1;
    if (fstat(fd, &s) == 0 && S_ISFIFO(s.st_mode)) {
        (void)fchmod(fd, MODE); /* whoever can write to an older one commands the daemon */
        return live_own(fd);
    }
    (void)close(fd);
    errno = EEXIST;
    return -1;
}

struct muster_live_tell *muster_live_fifo_open(uv_loop_t *loop, const char *folder,
                                               const struct muster_live_fifo_sink *sink)
{
    char path[PATH_ROOM], text[PATH_ROOM + 128];
    (void)snprintf(path, sizeof path, "%s/tell", folder);
    int fd = open_fifo(path);
    if (fd < 0) {
        (void)snprintf(text, sizeof text, "%s: %s; this daemon takes no commands from operators",
                       path, errno == EEXIST ? "not a FIFO" : strerror(errno));
        sink->say(sink->cookie, MUSTER_LIVE_WARNING, "tell_unusable", text);
        return NULL;
    }
    struct muster_live_tell *t = live_alloc(sizeof *t);
    t->sink = *sink;
    t->fd = fd;
    t->poll.data = t;
    (void)uv_poll_init(loop, &t->poll, fd);
    (void)uv_poll_start(&t->poll, UV_READABLE, on_readable);
    return t;
}

static void on_closed(uv_handle_t *handle)
{
    struct muster_live_tell *t = handle->data;
    (void)close(t->fd);
    free(t);
}

void muster_live_fifo_close(struct muster_live_tell *t)
{
    if (!t)
        return;
    t->closed = true;
    uv_close((uv_handle_t *)&t->poll, on_closed);
}
