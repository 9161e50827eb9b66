/* SPDX-License-Identifier: Apache-2.0 */
/* Follows a client of HTTP/2, as gRPC uses it: see call_protocol.h. A call is a request, or a later
 * message on its stream. Control frames are neither calls nor replies.
 *
 * nghttp2 decodes the headers; its sessions cannot follow another endpoint. */
#include "config/yaml/memory.h"
#include "sim/redis/server/resp.h"
#include "sim/wire/call_protocol.h"

#include <nghttp2/nghttp2.h>
#include <stdlib.h>
#include <string.h>

#define HEAD_SIZE     9
#define PRIORITY_SIZE 5
#define BLOCK_MAX     (1 << 20) /* bytes of the headers of one request */
#define TABLE_MAX     (1 << 20) /* that the server's settings may allow for the decoder's table */

struct frame {
    uint32_t size, stream;
    uint8_t type, flags;
};

/* One direction of the connection. */
struct frame_reader {
    uint8_t head[HEAD_SIZE], head_size;
    uint32_t left; /* of the current frame's payload */
    struct frame frame;
};

struct stream {
    uint32_t id;
    bool has_message, is_answered; /* since its latest call began */
    int64_t written_at;
    char name[MUSTER_CALL_SIZE];
};

struct http2_calls {
    struct frame_reader requests, replies;
    nghttp2_hd_inflater *decoder; /* null: it has met an error */
    struct muster_buffer block;   /* the headers so far */
    size_t frame_start;           /* in that */
    bool has_preface, block_ends_stream;
    uint32_t latest;
    bool is_partial;
    struct muster_buffer streams; /* struct stream, for those that the client has not ended */
};
static_assert(sizeof(struct http2_calls) <= CALL_STATE_SIZE);

/* ---- frames ---- */

/* Takes the next part of a frame's payload, which may be empty. False if the data ends first. */
static bool take_part(struct frame_reader *r, struct muster_bytes *data, struct muster_bytes *part)
{
    if (r->left == 0) {
        const struct muster_bytes more = call_take(data, HEAD_SIZE - r->head_size);
        const uint8_t *h = r->head;
        memcpy(r->head + r->head_size, more.at, more.size);
        r->head_size = (uint8_t)((r->head_size + more.size) % HEAD_SIZE);
        if (more.size == 0 || r->head_size > 0)
            return false;
        r->frame = (struct frame){h[0] << 16 | h[1] << 8 | h[2],
                                  (h[5] & 0x7f) << 24 | h[6] << 16 | h[7] << 8 | h[8], h[3], h[4]};
        r->left = r->frame.size;
    } else if (data->size == 0) {
        return false;
    }
    *part = call_take(data, r->left);
    r->left -= (uint32_t)part->size;
    return true;
}

/* A server may send its headers before it has done anything. */
static bool is_answer(const struct frame *f)
{
    return f->type == NGHTTP2_DATA || f->type == NGHTTP2_RST_STREAM ||
           (f->type == NGHTTP2_HEADERS && (f->flags & NGHTTP2_FLAG_END_STREAM));
}

/* ---- streams ---- */

/* Null if the client can send no more on it. */
static struct stream *find_stream(const struct http2_calls *x, uint32_t id)
{
    struct stream *all = (void *)x->streams.at;
    for (size_t i = x->streams.used / sizeof *all; i-- > 0;)
        if (all[i].id == id)
            return &all[i];
    return NULL;
}

static void drop_stream(struct http2_calls *x, uint32_t id)
{
    struct stream *s = find_stream(x, id);
    if (!s)
        return;
    x->streams.used -= sizeof *s;
    memmove(s, (const char *)x->streams.at + x->streams.used, sizeof *s);
}

/* Of a client's frame that has been taken. */
static bool ends_stream(const struct http2_calls *x, const struct frame *f)
{
    if (f->type == NGHTTP2_HEADERS || f->type == NGHTTP2_CONTINUATION)
        return (f->flags & NGHTTP2_FLAG_END_HEADERS) && x->block_ends_stream;
    return f->type == NGHTTP2_DATA && (f->flags & NGHTTP2_FLAG_END_STREAM);
}

static void begin_call(struct http2_calls *x, struct stream *s, struct muster_text *name)
{
    s->has_message = s->is_answered = false;
    if (name->length > 0)
        return;
    muster_text_add(name, s->name);
    x->latest = s->id;
    x->is_partial = true;
}

/* ---- headers ---- */

static struct muster_bytes keep(struct muster_memory *m, const uint8_t *value, size_t size)
{
    return (struct muster_bytes){(const uint8_t *)muster_memory_copy(m, (const char *)value, size),
                                 size};
}

/* Every block must be decoded, because later ones refer to it. Trailers get no name. */
static void name_block(struct http2_calls *x, struct muster_text *name)
{
    struct muster_memory m = {0};
    struct call_http_request r = {0};
    struct muster_bytes rest = {(const uint8_t *)x->block.at, x->block.used};
    for (int flags = 0; x->decoder && !(flags & NGHTTP2_HD_INFLATE_FINAL);) {
        nghttp2_nv field;
        const ssize_t used =
            nghttp2_hd_inflate_hd2(x->decoder, &field, &flags, rest.at, rest.size, 1);
        if (used < 0) {
            nghttp2_hd_inflate_del(x->decoder);
            x->decoder = NULL;
        } else if (flags & NGHTTP2_HD_INFLATE_EMIT) {
            call_http_take_field(&r, (struct muster_bytes){field.name, field.namelen},
                                 keep(&m, field.value, field.valuelen));
        }
        call_take(&rest, used < 0 ? 0 : (uint64_t)used);
    }
    if (x->decoder)
        (void)nghttp2_hd_inflate_end_headers(x->decoder);
    if (!x->decoder || !call_name_http(name, &r))
        muster_text_add(name, r.method.size > 0 || !x->decoder ? "HTTP/2 request" : "");
    muster_memory_free(&m);
}

/* Leaves only the frame's fragment of the headers in the block. */
static void trim_fragment(struct http2_calls *x, const struct frame *f)
{
    const size_t size = x->block.used - x->frame_start;
    if (f->type != NGHTTP2_HEADERS || size == 0)
        return;
    uint8_t *at = (uint8_t *)x->block.at + x->frame_start;
    const bool is_padded = f->flags & NGHTTP2_FLAG_PADDED;
    const size_t before = is_padded + ((f->flags & NGHTTP2_FLAG_PRIORITY) ? PRIORITY_SIZE : 0);
    const size_t kept = muster_time_since(size, before + (is_padded ? at[0] : 0));
    memmove(at, at + (kept > 0 ? before : 0), kept);
    x->block.used = x->frame_start + kept;
}

static void take_headers(struct http2_calls *x, struct muster_text *name, struct muster_bytes part,
                         int64_t now)
{
    const struct frame *f = &x->requests.frame;
    if (part.size > 0 && x->block.used < BLOCK_MAX)
        muster_buffer_append(&x->block, part.at, part.size);
    if (x->requests.left > 0)
        return;
    trim_fragment(x, f);
    x->frame_start = x->block.used;
    if (f->type == NGHTTP2_HEADERS)
        x->block_ends_stream = f->flags & NGHTTP2_FLAG_END_STREAM;
    if (!(f->flags & NGHTTP2_FLAG_END_HEADERS))
        return;
    struct stream new = {f->stream, .written_at = now};
    struct muster_text text = muster_text_in(new.name, sizeof new.name);
    if (x->block.used > 0)
        name_block(x, &text);
    x->block.used = x->frame_start = 0;
    if (text.length > 0) {
        drop_stream(x, f->stream);
        begin_call(x, &new, name);
        muster_buffer_append(&x->streams, &new, sizeof new);
    }
    x->is_partial &= !(x->block_ends_stream && f->stream == x->latest);
}

/* ---- messages ---- */

static void take_data(struct http2_calls *x, struct muster_text *name, struct muster_bytes part,
                      int64_t now)
{
    const struct frame *f = &x->requests.frame;
    struct stream *s = find_stream(x, f->stream);
    if (!s || f->stream == 0)
        return;
    const bool is_start = part.size > 0 && part.size + x->requests.left == f->size;
    if (is_start && s->has_message && (s->is_answered || now - s->written_at >= CALL_PAUSE))
        begin_call(x, s, name);
    s->has_message |= part.size > 0;
    s->written_at = now;
    x->is_partial &= f->stream != x->latest || x->requests.left > 0;
}

/* ---- the connection ---- */

static enum call_verdict see_write(const struct call_protocol *, void *state, struct call_write *w)
{
    struct http2_calls *x = state;
    struct muster_bytes data = w->data, part;
    if (!x->has_preface) {
        if (!call_begins_with(data, NGHTTP2_CLIENT_MAGIC))
            return CALL_DECLINED;
        call_take(&data, NGHTTP2_CLIENT_MAGIC_LEN);
        x->has_preface = true;
        if (nghttp2_hd_inflate_new(&x->decoder) != 0 ||
            nghttp2_hd_inflate_change_table_size(x->decoder, TABLE_MAX) != 0)
            muster_memory_short();
    }
    const bool has_preface = data.size < w->data.size;
    while (take_part(&x->requests, &data, &part)) {
        const struct frame *f = &x->requests.frame;
        if (f->type == NGHTTP2_HEADERS || f->type == NGHTTP2_CONTINUATION)
            take_headers(x, &w->name, part, w->now);
        else if (f->type == NGHTTP2_DATA)
            take_data(x, &w->name, part, w->now);
        else if (f->type == NGHTTP2_RST_STREAM && f->stream == x->latest)
            x->is_partial = false;
        if (x->requests.left == 0 && (f->type == NGHTTP2_RST_STREAM || ends_stream(x, f)))
            drop_stream(x, f->stream);
    }
    muster_text_add(&w->name, w->name.length == 0 && has_preface ? "HTTP/2 preface" : "");
    w->is_partial = x->is_partial;
    return CALL_FOLLOWED;
}

static const struct call_protocol *see_reply(void *state, struct muster_bytes *data)
{
    struct http2_calls *x = state;
    for (struct muster_bytes part; take_part(&x->replies, data, &part);) {
        const struct frame *f = &x->replies.frame;
        struct stream *s = find_stream(x, f->stream);
        if (s && f->type == NGHTTP2_RST_STREAM)
            drop_stream(x, f->stream);
        else if (s)
            s->is_answered |= is_answer(f);
    }
    return NULL;
}

static uint32_t latest(const void *state)
{
    return ((const struct http2_calls *)state)->latest;
}

static bool is_reply(const void *state, uint32_t stream, struct muster_bytes data)
{
    struct frame_reader r = ((const struct http2_calls *)state)->replies;
    for (struct muster_bytes part; take_part(&r, &data, &part);)
        if (r.frame.stream == stream && is_answer(&r.frame))
            return true;
    return false;
}

static void forget(void *state)
{
    struct http2_calls *x = state;
    if (x->decoder)
        nghttp2_hd_inflate_del(x->decoder);
    free(x->block.at);
    free(x->streams.at);
}

const struct call_protocol http2_calls = {see_write, see_reply, latest, is_reply, forget};
const struct call_protocol upgraded_http2_calls = {see_write, see_reply, latest,
                                                   is_reply,  forget,    .has_plain_alias = true};
