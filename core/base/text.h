/* SPDX-License-Identifier: Apache-2.0 */
/* Small texts without the C library's formatting: bounded appenders, exact parsers, tokens.
 *
 * These functions use no locale and no heap, and write the same bytes everywhere. A text that does
 * not fit is cut; that is no error. `length` goes on counting, as with snprintf, so that the caller
 * can notice. */
#ifndef MUSTER_CORE_BASE_TEXT_H
#define MUSTER_CORE_BASE_TEXT_H

#include "core/types.h"

#include <assert.h>
#include <string.h>

#ifdef __cplusplus
extern "C" {
#endif

struct muster_text {
    char *at;    /* memory of the caller; ends with a 0, unless size is 0 */
    size_t size; /* of the memory, with the final 0 */
    /* The length of the whole text, without the final 0; more than size - 1: the text was cut. */
    size_t length;
};

/* The bytes of a C string. Inline, so that the length of a literal costs nothing. */
static inline struct muster_bytes muster_text_bytes(const char *text)
{
    return (struct muster_bytes){(const uint8_t *)text, strlen(text)};
}

/* Begin an empty text in the caller's memory. room may be null if size is 0. */
static inline struct muster_text muster_text_in(char *room, size_t size)
{
    assert(room || size == 0);
    if (size > 0)
        room[0] = 0;
    return (struct muster_text){room, size, 0};
}

/* Append bytes that may not fit; called by muster_text_add_bytes. */
void muster_text_add_cut(struct muster_text *t, struct muster_bytes bytes);

static inline void muster_text_add_bytes(struct muster_text *t, struct muster_bytes bytes)
{
    if (t->length >= t->size || bytes.size >= t->size - t->length || bytes.size == 0) {
        muster_text_add_cut(t, bytes);
        return;
    }
    memcpy(t->at + t->length, bytes.at, bytes.size);
    t->length += bytes.size;
    t->at[t->length] = 0;
}

static inline void muster_text_add(struct muster_text *t, const char *text)
{
    muster_text_add_bytes(t, muster_text_bytes(text));
}
/* Decimal, without leading zeros. */
void muster_text_add_u64(struct muster_text *t, uint64_t value);
/* "<key>12", as in "epoch=12"; with the key " " the next word of a line. */
void muster_text_add_number(struct muster_text *t, const char *key, uint64_t value);
/* Lower-case hexadecimal with leading zeros up to `digits` (0..16); longer numbers get all their
 * digits. */
void muster_text_add_hex(struct muster_text *t, uint64_t value, uint32_t digits);
/* A length of time, exactly, in the largest fitting unit of s, ms, us, ns: "15s", "687.473684ms";
 * "never". */
void muster_text_add_duration(struct muster_text *t, muster_dur duration);
/* "<key>1500": a length of time in milliseconds, rounded up. */
void muster_text_add_milliseconds(struct muster_text *t, const char *key, muster_dur duration);
/* A ratio in parts per million, as people write it: "0.85", "1". */
void muster_text_add_share(struct muster_text *t, uint64_t ppm);

/* True if the text was cut. */
static inline bool muster_text_is_cut(const struct muster_text *t)
{
    return t->length >= t->size;
}

/* The text so far. */
struct muster_bytes muster_text_written(const struct muster_text *t);

/* Parse an unsigned number that fills the whole span: decimal, or hexadecimal of at most 16 digits
 * in either case. No sign, blanks or prefix.
 * Errors: MUSTER_E_INVALID, also above 64 bits; *value is then unchanged. */
int muster_text_parse_u64(struct muster_bytes text, uint64_t *value);
int muster_text_parse_hex(struct muster_bytes text, uint64_t *value);
/* Parse a number of milliseconds. False: it is malformed or above 104 days; *ret_duration is then
 * unchanged. */
bool muster_text_parse_milliseconds(struct muster_bytes text, muster_dur *ret_duration);

static inline bool muster_text_equal(struct muster_bytes bytes, const char *text)
{
    const size_t length = strlen(text);
    return bytes.size == length && (length == 0 || memcmp(bytes.at, text, length) == 0);
}

/* Take the next word off *rest. Words are separated by spaces, tabs, CR and LF. Empty: there is
 * none. */
struct muster_bytes muster_text_token(struct muster_bytes *rest);
/* Take the next word off *rest and parse it as a decimal number up to `most`. False: it is none,
 * and *ret_value may have changed. */
bool muster_text_take_u64(struct muster_bytes *rest, uint64_t most, uint64_t *ret_value);
/* Take the text up to the separator off *rest, and the separator. False: there is no separator, and
 * *ret_head is the whole text. */
bool muster_text_split(struct muster_bytes *rest, char separator, struct muster_bytes *ret_head);

#ifdef __cplusplus
}
#endif

#endif
