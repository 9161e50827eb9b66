/* SPDX-License-Identifier: Apache-2.0 */
/* Follows a client of any protocol in message_format.h: see call_protocol.h. */
#include "sim/fuzz/matrix/call_effects.h"
#include "sim/wire/call_protocol.h"
#include "sim/wire/message_format.h"

/* One direction of the connection. */
struct message_reader {
    uint64_t skipped; /* bytes of the current message that have yet to pass */
    size_t used;      /* of the start of a message that cannot be read yet */
    bool skips_line;  /* it passes up to the next line feed */
    bool is_lost;     /* it has met a malformed message */
    uint8_t start[MESSAGE_START];
};

struct message_stream {
    const struct message_format *format;
    struct message_reader client, server;
    struct message_session session;
    uint32_t latest; /* the key of the latest named call's reply */
};
static_assert(sizeof(struct message_stream) <= CALL_STATE_SIZE);

static void skip(struct message_reader *r, struct muster_bytes *data)
{
    r->skipped -= call_take(data, r->skipped).size;
    if (r->skips_line)
        r->skips_line = !muster_text_split(data, '\n', &(struct muster_bytes){0});
}

/* Takes the data up to the next message that can be read, and returns its start. Empty if the data
 * ends first. The result does not depend on how the bytes are split into calls. */
static struct muster_bytes take_message(const struct message_format *f, struct message_reader *r,
                                        struct muster_bytes *data)
{
    skip(r, data);
    if (r->is_lost || data->size == 0)
        return (struct muster_bytes){0};
    const size_t room = sizeof r->start - r->used, added = data->size < room ? data->size : room;
    memcpy(r->start + r->used, data->at, added);
    struct muster_bytes start = {r->start, r->used + added};
    const uint64_t size = f->size_of(start);
    const bool is_full = start.size == sizeof r->start;
    r->is_lost = size == MESSAGE_MALFORMED || (size == 0 && is_full) || (size && size <= r->used);
    if (r->is_lost || size == 0 || (size > start.size && !is_full)) {
        r->used += call_take(data, added).size;
        return (struct muster_bytes){0};
    }
    r->skips_line = size == MESSAGE_IS_LINE;
    r->skipped = r->skips_line ? 0 : size - r->used;
    r->used = 0;
    skip(r, data);
    return call_take(&start, size);
}

/* A write is named after the first of its calls that do most, because clients put others, such as
 * a subscription to the reply, before it. */
static int rank_of(const struct message *m)
{
    if (!m->name[0])
        return 0;
    const enum call_effect effect = call_effect_of(m->name, false);
    return effect == CALL_MANAGES ? 1 : 2 + (int)effect;
}

static enum call_verdict see_write(const struct call_protocol *self, void *state,
                                   struct call_write *w)
{
    struct message_stream *s = state;
    struct message best = {0};
    if (!s->format && !(w->is_first && self->format->opens(w->data)))
        return CALL_DECLINED;
    s->format = self->format;
    for (struct muster_bytes data = w->data, start;
         (start = take_message(s->format, &s->client, &data)).size > 0;) {
        struct message m = {0};
        s->format->read_client(&m, start, &s->session);
        best = rank_of(&m) > rank_of(&best) ? m : best;
    }
    muster_text_add(&w->name, best.name);
    s->latest = best.name[0] ? best.reply_key : s->latest;
    if (s->client.is_lost)
        return best.name[0] ? CALL_LAST : CALL_DECLINED;
    w->is_partial = s->client.skipped > 0 || s->client.used > 0 || s->client.skips_line ||
                    s->session.owed > 0;
    return CALL_FOLLOWED;
}

/* Whether the data has the reply with this key. */
static bool read_replies(const struct message_format *f, struct message_reader *r, uint32_t key,
                         struct muster_bytes data)
{
    bool has_reply = false;
    for (struct muster_bytes start; (start = take_message(f, r, &data)).size > 0;) {
        struct message m = {0};
        if (key != 0)
            f->read_server(&m, start);
        has_reply |= key != 0 && m.reply_key == key;
    }
    return has_reply || r->is_lost;
}

static const struct call_protocol *see_reply(void *state, struct muster_bytes *data)
{
    struct message_stream *s = state;
    if (s->format->read_server)
        (void)read_replies(s->format, &s->server, 0, *data);
    return NULL;
}

static uint32_t latest(const void *state)
{
    return ((const struct message_stream *)state)->latest;
}

static bool is_reply(const void *state, uint32_t call, struct muster_bytes data)
{
    const struct message_stream *s = state;
    struct message_reader r = s->server;
    return !s->format->read_server || read_replies(s->format, &r, call, data);
}

#define PROTOCOL(format) {see_write, see_reply, latest, is_reply, NULL, &(format), true}
const struct call_protocol amqp_calls = PROTOCOL(amqp_format), mqtt_calls = PROTOCOL(mqtt_format),
                           nats_calls = PROTOCOL(nats_format), kafka_calls = PROTOCOL(kafka_format),
                           mongodb_calls = PROTOCOL(mongodb_format);
