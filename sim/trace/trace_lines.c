/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the lines of a trace through a buffer: see trace_lines.h. */
#define MUSTER_BANNED_ALLOW_HEAP
#include "core/banned.h"

#include "sim/trace/trace_lines.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define ROOM_LEAST ((size_t)64 << 10)

/* Drop the lines that were read, and make room behind the rest. Returns 0 or an errno. */
static int make_room(struct muster_trace_lines *x)
{
    if (x->next > 0) {
        if (x->digest)
            XXH64_update(x->digest, x->buffer, x->next);
        memmove(x->buffer, x->buffer + x->next, x->filled - x->next);
        x->base += x->next;
        x->filled -= x->next;
        x->next = 0;
    }
    if (x->filled < x->room)
        return 0;
    if (x->filled > MUSTER_LINE_SIZE_MAX)
        return EFBIG;
    const size_t room = x->room > 0 ? 2 * x->room : ROOM_LEAST;
    char *larger = realloc(x->buffer, room + MUSTER_LINE_PADDING);
    if (!larger)
        return ENOMEM;
    x->buffer = larger;
    x->room = room;
    return 0;
}

/* Add bytes to the buffer. Returns 0, ENOENT if there are no more, or another errno. */
static int fill(struct muster_trace_lines *x)
{
    const uint64_t offset = x->base + x->filled;
    if (offset >= x->bytes->size)
        return ENOENT;
    const int error = make_room(x);
    if (error)
        return error;
    const uint64_t left = x->bytes->size - offset;
    const size_t wanted = left < x->room - x->filled ? (size_t)left : x->room - x->filled;
    ssize_t got = (ssize_t)wanted;
    if (x->bytes->fd < 0)
        memcpy(x->buffer + x->filled, x->bytes->text + offset, wanted);
    else
        while ((got = pread(x->bytes->fd, x->buffer + x->filled, wanted, (off_t)offset)) < 0 &&
               errno == EINTR)
            continue;
    if (got < 0)
        return errno;
    x->filled += (size_t)got;
    memset(x->buffer + x->filled, '\n', MUSTER_LINE_PADDING);
    return got > 0 ? 0 : ENOENT;
}

static int next_line(struct muster_trace_lines *x, struct muster_text_line *ret)
{
    const char *end = NULL;
    int error = 0;
    while (!error && !end) {
        end = x->next < x->filled ? memchr(x->buffer + x->next, '\n', x->filled - x->next) : NULL;
        error = end ? 0 : fill(x);
    }
    if (error == ENOENT && x->next == x->filled)
        return ENOENT;
    x->number++;
    if (error && error != ENOENT)
        return error;
    const char *at = x->buffer + x->next;
    *ret = (struct muster_text_line){at, end ? (size_t)(end - at) : x->filled - x->next, !end};
    x->next += ret->size + (end ? 1 : 0);
    return ret->size > MUSTER_LINE_SIZE_MAX ? EFBIG : 0;
}

static bool is_blank(const struct muster_text_line *line)
{
    return line->at[0] != '{' && strspn(line->at, " \t\r") == line->size;
}

int muster_trace_lines_next(struct muster_trace_lines *x, struct muster_text_line *ret)
{
    int error;
    while ((error = next_line(x, ret)) == 0 && is_blank(ret))
        continue;
    return error;
}

uint64_t muster_trace_lines_offset(const struct muster_trace_lines *x)
{
    return x->base + x->next;
}

void muster_trace_lines_seek(struct muster_trace_lines *x, uint64_t offset, uint64_t number)
{
    assert(!x->digest);
    if (offset < x->base || offset > x->base + x->filled) {
        x->base = offset;
        x->filled = 0;
    }
    x->next = (size_t)(offset - x->base);
    x->number = number;
}

uint64_t muster_trace_lines_digest(const struct muster_trace_lines *x, const char *end)
{
    assert(end >= x->buffer && end <= x->buffer + x->filled);
    XXH64_state_t state = *x->digest;
    XXH64_update(&state, x->buffer, (size_t)(end - x->buffer));
    return XXH64_digest(&state);
}

void muster_trace_lines_free(struct muster_trace_lines *x)
{
    free(x->buffer);
}
