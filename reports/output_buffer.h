/* SPDX-License-Identifier: Apache-2.0 */
/* Gathers small pieces of output, and hands them to a stream in large ones. A call of the C library
 * for each piece would take most of the time of a long export. Errors show in the stream. */
#ifndef MUSTER_REPORTS_OUTPUT_BUFFER_H
#define MUSTER_REPORTS_OUTPUT_BUFFER_H

#include "trace/line.h"

#include <assert.h>
#include <stdio.h>

#define MUSTER_OUTPUT_SIZE ((size_t)64 << 10)

struct muster_output {
    FILE *stream;
    size_t used;
    char at[MUSTER_OUTPUT_SIZE];
};

static inline void muster_output_begin(struct muster_output *o, FILE *stream)
{
    o->stream = stream;
    o->used = 0;
}

/* Hand all to the stream. Call it at the end, and before the stream is used directly. */
static inline void muster_output_flush(struct muster_output *o)
{
    fwrite(o->at, 1, o->used, o->stream);
    o->used = 0;
}

/* Room for so many bytes. Those that were written there count after muster_output_keep. */
static inline char *muster_output_room(struct muster_output *o, size_t size)
{
    assert(size <= MUSTER_OUTPUT_SIZE);
    if (o->used > MUSTER_OUTPUT_SIZE - size)
        muster_output_flush(o);
    return o->at + o->used;
}

static inline void muster_output_keep(struct muster_output *o, const char *end)
{
    o->used = (size_t)(end - o->at);
}

/* Add at most MUSTER_OUTPUT_SIZE bytes. */
static inline void muster_output_bytes(struct muster_output *o, const void *bytes, size_t size)
{
    memcpy(muster_output_room(o, size), bytes, size);
    o->used += size;
}

static inline void muster_output_text(struct muster_output *o, const char *text)
{
    muster_output_bytes(o, text, strlen(text));
}

static inline void muster_output_decimal(struct muster_output *o, uint64_t value)
{
    muster_output_keep(o, muster_line_decimal(muster_output_room(o, MUSTER_LINE_NUMBER), value));
}

#endif
