/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the plain bytes at the beginning of a text, sixteen at a time. A byte is plain if it is
 * printable ASCII, and neither a quote nor a backslash: a JSON string has it without an escape. */
#ifndef MUSTER_TRACE_PLAIN_BYTES_H
#define MUSTER_TRACE_PLAIN_BYTES_H

#include "core/base/little_endian.h"
#include "core/types.h"

#define MUSTER_PLAIN_BLOCK 16

/* The number of plain bytes that a block begins with. The whole block must be readable. */
static inline size_t muster_plain_in_block(const void *block)
{
    typedef uint8_t bytes __attribute__((vector_size(MUSTER_PLAIN_BLOCK)));
    typedef int8_t signed_bytes __attribute__((vector_size(MUSTER_PLAIN_BLOCK)));
    typedef uint64_t words __attribute__((vector_size(MUSTER_PLAIN_BLOCK)));
    bytes c;
    memcpy(&c, block, sizeof c);
    /* Adding 1 makes 0x7f negative, too. A comparison sets all bits of a byte where it is true. */
    const signed_bytes next = (signed_bytes)(c + 1);
    const words special = (words)((next <= ' ') | (next == '"' + 1) | (next == '\\' + 1));
    if ((special[0] | special[1]) == 0)
        return MUSTER_PLAIN_BLOCK;
    return special[0] ? (unsigned)__builtin_ctzll(muster_word_little(special[0])) / 8
                      : (unsigned)__builtin_ctzll(muster_word_little(special[1])) / 8 + 8;
}

static inline bool muster_plain_is(uint8_t c)
{
    return c >= ' ' && c < 0x7f && c != '"' && c != '\\';
}

/* Copy the plain bytes that a text begins with, and return their number. Overwrites up to text.size
 * bytes. */
static inline size_t muster_plain_copy(char *to, struct muster_bytes text)
{
    size_t done = 0;
    if (text.size < MUSTER_PLAIN_BLOCK) {
        for (; done < text.size && muster_plain_is(text.at[done]); done++)
            to[done] = (char)text.at[done];
        return done;
    }
    const size_t last = text.size - MUSTER_PLAIN_BLOCK; /* this block overlaps the one before */
    for (; done < last; done += MUSTER_PLAIN_BLOCK) {
        const size_t plain = muster_plain_in_block(text.at + done);
        memcpy(to + done, text.at + done, MUSTER_PLAIN_BLOCK);
        if (plain < MUSTER_PLAIN_BLOCK)
            return done + plain;
    }
    const size_t plain = muster_plain_in_block(text.at + last);
    memcpy(to + last, text.at + last, MUSTER_PLAIN_BLOCK);
    return last + plain;
}

#endif
