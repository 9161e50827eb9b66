/* SPDX-License-Identifier: Apache-2.0 */
/* See call_stream.h. */
#include "sim/wire/call_stream.h"

#include "config/yaml/memory.h"
#include "sim/wire/call_protocol.h"

#include <stddef.h>
#include <stdlib.h>

enum { TLS_CHANGE_CIPHER = 20, TLS_HANDSHAKE = 22, TLS_MAJOR = 3 };

struct call_stream {
    const struct call_protocol *protocol; /* null: it is not known */
    bool has_written;
    bool is_open;       /* the next write may belong to the last request */
    int64_t written_at; /* ns */
    alignas(max_align_t) uint8_t state[CALL_STATE_SIZE];
};

static const struct call_protocol *const protocols[] = {
    &http2_calls, &postgres_calls, &mysql_calls, &redis_calls,   &http1_calls,
    &amqp_calls,  &mqtt_calls,     &nats_calls,  &mongodb_calls, &kafka_calls};

static void change_protocol(struct call_stream *s, const struct call_protocol *next)
{
    if (s->protocol && s->protocol->forget)
        s->protocol->forget(s->state);
    s->protocol = next;
    if (next)
        memset(s->state, 0, sizeof s->state);
}

/* False if the write is not of the connection's protocol. */
static bool follow(struct call_stream *s, struct call_write *w)
{
    const struct call_protocol *p = s->protocol;
    const enum call_verdict verdict = p ? p->write(p, s->state, w) : CALL_DECLINED;
    if (verdict != CALL_DECLINED && p->has_plain_alias) {
        w->is_open = true;
        if (!w->continues)
            call_name_other(&w->alias, w->data);
    }
    if (verdict != CALL_FOLLOWED)
        change_protocol(s, NULL);
    return verdict != CALL_DECLINED;
}

static bool is_tls_handshake(struct muster_bytes data)
{
    return data.size > 2 && (data.at[0] == TLS_HANDSHAKE || data.at[0] == TLS_CHANGE_CIPHER) &&
           data.at[1] == TLS_MAJOR;
}

static void recognize(struct call_stream *s, struct call_write *w)
{
    for (size_t i = 0; i < sizeof protocols / sizeof *protocols; i++) {
        change_protocol(s, protocols[i]);
        if (follow(s, w))
            return;
    }
    w->is_open = !is_tls_handshake(w->data);
    if (w->is_open)
        call_name_other(&w->name, w->data);
    else
        muster_text_add(&w->name, "TLS handshake");
}

static struct muster_supervisor_request see_write(void **state, const void *bytes, size_t size,
                                                  int64_t now)
{
    struct muster_supervisor_request part = {0};
    struct call_write w = {{bytes, size},
                           now,
                           .name = muster_text_in(part.name, sizeof part.name),
                           .alias = muster_text_in(part.alias, sizeof part.alias)};
    static_assert(sizeof part.name == MUSTER_CALL_SIZE, "records hold the same names");
    assert(size > 0);
    if (!state) {
        call_name_other(&w.name, w.data);
        return part;
    }
    if (!*state)
        *state = memset(muster_memory_need(sizeof(struct call_stream)), 0,
                        sizeof(struct call_stream));
    struct call_stream *s = *state;
    w.is_first = !s->has_written;
    w.is_open = w.continues = s->is_open && now - s->written_at < CALL_PAUSE;
    if (!follow(s, &w) && !w.continues)
        recognize(s, &w);
    assert(!muster_text_is_cut(&w.name) && !muster_text_is_cut(&w.alias));
    part.is_partial = w.is_partial;
    s->is_open = w.is_open;
    s->has_written = true;
    s->written_at = now;
    return part;
}

static void see_reply(void *state, const void *bytes, size_t size)
{
    struct call_stream *s = state;
    struct muster_bytes data = {bytes, size};
    s->is_open = false;
    while (s->protocol && s->protocol->receive && data.size > 0) {
        const struct call_protocol *next = s->protocol->receive(s->state, &data);
        if (!next)
            return;
        change_protocol(s, next);
    }
}

static uint32_t latest(const void *state)
{
    const struct call_stream *s = state;
    return s->protocol && s->protocol->latest ? s->protocol->latest(s->state) : 0;
}

static bool is_reply(const void *state, uint32_t request, const void *data, size_t size)
{
    const struct call_stream *s = state;
    return request == 0 || !s->protocol || !s->protocol->is_reply ||
           s->protocol->is_reply(s->state, request, (struct muster_bytes){data, size});
}

static void forget(void *state)
{
    change_protocol(state, NULL);
    free(state);
}

const struct muster_supervisor_request_reader call_stream_reader = {see_write, latest, is_reply,
                                                                    see_reply, forget};
