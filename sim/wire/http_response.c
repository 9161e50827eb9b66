/* SPDX-License-Identifier: Apache-2.0 */
/* See http_response.h. */
#include "sim/wire/http_response.h"

#include "sim/supervisor/http_status.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { SWITCHING_PROTOCOLS = 101, NO_CONTENT = 204, NOT_MODIFIED = 304 };

static enum http_stage malformed(struct http_response *r, const char *flaw)
{
    r->flaw = flaw;
    return RESPONSE_MALFORMED;
}

static enum http_stage after_status_line(struct http_response *r)
{
    r->status = http_status_of(r->line, strlen(r->line));
    return r->status ? RESPONSE_HEADERS : RESPONSE_MALFORMED;
}

/* Null unless the line is this header. */
static const char *value_of(const char *line, const char *name)
{
    if (strncasecmp(line, name, strlen(name)) != 0)
        return NULL;
    return line + strlen(name) + strspn(line + strlen(name), " \t");
}

static void take_location(struct http_response *r, const char *value)
{
    int size = (int)strlen(value);
    while (size > 0 && (value[size - 1] == ' ' || value[size - 1] == '\t'))
        size--;
    (void)snprintf(r->location, sizeof r->location, "%.*s", size, value);
    r->is_location_cut = r->used + 1 == sizeof r->line;
}

static enum http_stage after_header(struct http_response *r)
{
    const char *value;
    if ((value = value_of(r->line, "Content-Length:"))) {
        r->has_length = true;
        r->left = strtoull(value, NULL, 10);
        if (!isdigit((unsigned char)value[0]))
            return malformed(r, "its Content-Length is no number");
    }
    if ((value = value_of(r->line, "Transfer-Encoding:")))
        r->is_chunked = strcasestr(value, "chunked");
    else if ((value = value_of(r->line, "Location:")) && !r->location[0])
        take_location(r, value);
    if (r->line[0])
        return RESPONSE_HEADERS;
    if (r->status < 200 && r->status != SWITCHING_PROTOCOLS) {
        *r = (struct http_response){.is_of_head = r->is_of_head};
        return RESPONSE_STATUS_LINE;
    }
    if (r->is_of_head || r->status == NO_CONTENT || r->status == NOT_MODIFIED)
        return RESPONSE_COMPLETE;
    if (r->is_chunked)
        return RESPONSE_CHUNK_SIZE;
    return r->has_length && r->left == 0 ? RESPONSE_COMPLETE : RESPONSE_BODY;
}

static enum http_stage after_line(struct http_response *r)
{
    if (r->stage == RESPONSE_STATUS_LINE)
        return after_status_line(r);
    if (r->stage == RESPONSE_HEADERS)
        return after_header(r);
    if (r->stage == RESPONSE_TRAILERS)
        return r->line[0] ? RESPONSE_TRAILERS : RESPONSE_COMPLETE;
    if (r->stage == RESPONSE_CHUNK_END)
        return r->line[0] ? malformed(r, "a chunk lacks its line end") : RESPONSE_CHUNK_SIZE;
    r->left = strtoull(r->line, NULL, 16);
    if (!isxdigit((unsigned char)r->line[0]))
        return malformed(r, "a chunk lacks its size");
    return r->left > 0 ? RESPONSE_CHUNK : RESPONSE_TRAILERS;
}

static void read_byte(struct http_response *r, char c)
{
    if (c != '\r' && c != '\n' && r->used + 1 < sizeof r->line) {
        if (r->stage == RESPONSE_STATUS_LINE && r->used + 1 < sizeof r->status_line)
            r->status_line[r->used] = c;
        r->line[r->used++] = c;
    }
    if (c != '\n')
        return;
    r->line[r->used] = 0;
    r->stage = after_line(r);
    r->used = 0;
}

void http_response_read(struct http_response *r, const char *data, size_t size,
                        void (*on_body)(void *cookie, const char *data, size_t size), void *cookie)
{
    for (const char *end = data + size; data < end && r->stage < RESPONSE_COMPLETE;) {
        if (r->stage != RESPONSE_BODY && r->stage != RESPONSE_CHUNK) {
            read_byte(r, *data++);
            continue;
        }
        const bool is_limited = r->stage == RESPONSE_CHUNK || r->has_length;
        const size_t rest = (size_t)(end - data);
        const size_t part = is_limited && r->left < rest ? (size_t)r->left : rest;
        if (on_body)
            on_body(cookie, data, part);
        data += part;
        if (is_limited && (r->left -= part) == 0)
            r->stage = r->stage == RESPONSE_CHUNK ? RESPONSE_CHUNK_END : RESPONSE_COMPLETE;
    }
}

void http_response_end(struct http_response *r)
{
    if (r->stage == RESPONSE_STATUS_LINE && r->used > 0)
        read_byte(r, '\n');
    if (r->stage == RESPONSE_BODY && !r->has_length)
        r->stage = RESPONSE_COMPLETE;
}
