/* SPDX-License-Identifier: Apache-2.0 */
/* Commands as clients send them: arrays of bulk strings, or words in a line. */
#include "sim/redis/server/resp.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LINE_MAX_BYTES 65536 /* of a head or an inline command without its end */
#define BULK_MAX       (INT64_C(512) << 20)
#define COUNT_MAX      (1 << 20)

void muster_resp_open(struct muster_resp_reader *r)
{
    *r = (struct muster_resp_reader){.bulk = -1};
}

void muster_resp_close(struct muster_resp_reader *r)
{
    free(r->argv);
    free(r->words.at);
    muster_resp_open(r);
}

void muster_resp_shift(struct muster_resp_reader *r, struct muster_buffer *input)
{
    if (r->start == 0)
        return;
    input->used -= r->start;
    if (input->used)
        memmove(input->at, input->at + r->start, input->used);
    r->at -= r->start;
    r->start = 0;
}

static enum muster_resp_result wrong(struct muster_resp_reader *r, const char *why)
{
    (void)snprintf(r->error, sizeof r->error, "ERR Protocol error: %s", why);
    return MUSTER_RESP_WRONG;
}

static void add(struct muster_resp_reader *r, const uint8_t *at, size_t size)
{
    if (r->count == r->argv_size) {
        r->argv_size = r->argv_size ? 2 * r->argv_size : 16;
        r->argv = realloc(r->argv, r->argv_size * sizeof *r->argv);
        if (!r->argv)
            abort();
    }
    r->argv[r->count++] = (struct muster_bytes){at, size};
}

/* The next command begins at `at`. */
static void done(struct muster_resp_reader *r, size_t at)
{
    r->start = r->at = at;
    r->expected = 0;
    r->bulk = -1;
}

/* The number in a line that begins behind r->at, of which the end has come; r->at is then behind
 * the line. False when it has not come, or with *v = INT64_MIN when it is no number. */
static bool read_number(struct muster_resp_reader *r, struct muster_bytes input, int64_t *v)
{
    const uint8_t *from = input.at + r->at + 1;
    size_t left = input.size - r->at - 1;
    const uint8_t *end = memchr(from, '\r', left);
    if (!end || end + 1 == input.at + input.size)
        return false;
    bool negative = *from == '-';
    const uint8_t *digit = from + negative;
    *v = 0;
    for (; digit < end && isdigit(*digit) && *v < INT64_MAX / 100; digit++)
        *v = *v * 10 + (*digit - '0');
    if (digit != end || end == from + negative)
        *v = INT64_MIN;
    else if (negative)
        *v = -*v;
    r->at = (size_t)(end - input.at) + 2;
    return true;
}

static enum muster_resp_result read_array(struct muster_resp_reader *r, struct muster_bytes input)
{
    int64_t v;
    while (r->count < r->expected) {
        if (r->bulk < 0) {
            if (r->at == input.size)
                return MUSTER_RESP_MORE;
            size_t head = r->at;
            if (!read_number(r, input, &v))
                return input.size - head > LINE_MAX_BYTES ? wrong(r, "too big bulk count string")
                                                          : MUSTER_RESP_MORE;
            if (input.at[head] != '$') {
                char text[] = "expected '$', got '?'";
                text[sizeof text - 3] = (char)input.at[head];
                return wrong(r, text);
            }
            if (v < 0 || v > BULK_MAX)
                return wrong(r, "invalid bulk length");
            r->bulk = v;
        }
        if (input.size - r->at < (size_t)r->bulk + 2)
            return MUSTER_RESP_MORE;
        add(r, (const uint8_t *)(uintptr_t)(r->at - r->start), (size_t)r->bulk);
        r->at += (size_t)r->bulk + 2;
        r->bulk = -1;
    }
    for (uint32_t i = 0; i < r->count; i++)
        r->argv[i].at = input.at + r->start + (uintptr_t)r->argv[i].at;
    done(r, r->at);
    return MUSTER_RESP_COMMAND;
}

/* --- inline: words, "with \x01 and \n", 'without' --- */

static int hex(uint8_t c)
{
    return !isxdigit(c) ? -1 : isdigit(c) ? c - '0' : (c | 32) - 'a' + 10;
}

/* What follows a backslash in double quotes; returns how many bytes that are. */
static size_t unescape(const char *at, char *c)
{
    static const char names[] = "nrtba", bytes[] = "\n\r\t\b\a";
    if (at[0] == 'x' && hex((uint8_t)at[1]) >= 0 && hex((uint8_t)at[2]) >= 0) {
        *c = (char)(hex((uint8_t)at[1]) * 16 + hex((uint8_t)at[2]));
        return 3;
    }
    const char *name = strchr(names, at[0]);
    *c = name ? bytes[name - names] : at[0];
    return 1;
}

/* Copy one word without its quotes. Returns where it ends, null when a quote is not closed. */
static const char *read_word(const char *at, struct muster_buffer *to)
{
    char quote = 0;
    for (;; at++) {
        char c = *at;
        if (quote && !c)
            return NULL;
        if (!quote && (!c || strchr(" \n\r\t", c)))
            return at;
        if (!quote && (c == '"' || c == '\'')) {
            quote = c;
            continue;
        }
        if (quote && c == quote)
            return !at[1] || isspace((uint8_t)at[1]) ? at + 1 : NULL;
        if (quote == '"' && c == '\\' && at[1])
            at += unescape(at + 1, &c);
        else if (quote == '\'' && c == '\\' && at[1] == '\'')
            c = *++at;
        muster_buffer_append(to, &c, 1);
    }
}

static enum muster_resp_result read_line(struct muster_resp_reader *r, struct muster_bytes input)
{
    const uint8_t *from = input.at + r->start;
    const uint8_t *end = memchr(from, '\n', input.size - r->start);
    if (!end)
        return input.size - r->start > LINE_MAX_BYTES ? wrong(r, "too big inline request")
                                                      : MUSTER_RESP_MORE;
    size_t size = (size_t)(end - from);
    done(r, r->start + size + 1);
    if (size && from[size - 1] == '\r')
        size--;
    struct muster_buffer line = {0};
    muster_buffer_append(&line, from, size);
    muster_buffer_append(&line, "", 1);
    r->words.used = 0;
    muster_buffer_reserve(&r->words, size + 1);
    const char *at = (const char *)line.at;
    while (at && *(at += strspn(at, " \n\r\t\v\f"))) {
        size_t begins = r->words.used;
        at = read_word(at, &r->words);
        add(r, r->words.at + begins, r->words.used - begins);
    }
    free(line.at);
    if (!at)
        return wrong(r, "unbalanced quotes in request");
    return r->count ? MUSTER_RESP_COMMAND : MUSTER_RESP_EMPTY;
}

enum muster_resp_result muster_resp_read(struct muster_resp_reader *r, struct muster_bytes input)
{
    if (r->expected)
        return read_array(r, input);
    r->count = 0;
    if (r->start == input.size)
        return MUSTER_RESP_MORE;
    if (input.at[r->start] != '*')
        return read_line(r, input);
    int64_t v;
    if (!read_number(r, input, &v))
        return input.size - r->start > LINE_MAX_BYTES ? wrong(r, "too big mbulk count string")
                                                      : MUSTER_RESP_MORE;
    if (v == INT64_MIN || v > COUNT_MAX)
        return wrong(r, "invalid multibulk length");
    if (v <= 0) {
        done(r, r->at);
        return MUSTER_RESP_EMPTY;
    }
    r->expected = (uint32_t)v;
    return read_array(r, input);
}
