/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the lines of a trace through a buffer, from any offset on. Private to sim/trace. */
#ifndef MUSTER_SIM_TRACE_TRACE_LINES_H
#define MUSTER_SIM_TRACE_TRACE_LINES_H

#include "core/types.h"
#include "trace/inline_xxhash.h"

#define MUSTER_LINE_SIZE_MAX ((size_t)32 << 20)
/* Behind every line stands a newline, and so many bytes can be read from there on. So a parser
 * needs no check for the end, and can load whole words. */
#define MUSTER_LINE_PADDING 64

/* The bytes of a trace. A file that grows while it is read keeps the size that it had. */
struct muster_trace_bytes {
    int fd;           /* -1: they are in `text` */
    const char *text; /* not owned */
    uint64_t size;
};

struct muster_text_line {
    const char *at; /* valid until the next call for the same lines */
    size_t size;    /* without the newline */
    bool is_cut;    /* the bytes end within the line */
};

/* At the first line when all but `bytes` is zeroed. */
struct muster_trace_lines {
    const struct muster_trace_bytes *bytes;
    XXH64_state_t *digest; /* takes every byte that leaves the buffer; may be null */
    uint64_t number;       /* of the last line that was read, starting at 1 */
    uint64_t base;         /* offset of the buffer's first byte */
    char *buffer;
    size_t room, filled, next; /* next: where the next line begins */
};

/* Read the next line that is not blank. Returns 0; ENOENT at the end; EFBIG if the line is longer
 * than MUSTER_LINE_SIZE_MAX; ENOMEM; or the errno of a read. */
int muster_trace_lines_next(struct muster_trace_lines *x, struct muster_text_line *ret);
/* The offset of the next line. */
uint64_t muster_trace_lines_offset(const struct muster_trace_lines *x);
/* Go on at an offset, behind the line with this number. Not for lines with a digest. */
void muster_trace_lines_seek(struct muster_trace_lines *x, uint64_t offset, uint64_t number);
/* The digest of all bytes before `end`, which points into the last line that was read. */
uint64_t muster_trace_lines_digest(const struct muster_trace_lines *x, const char *end);
void muster_trace_lines_free(struct muster_trace_lines *x);

#endif
