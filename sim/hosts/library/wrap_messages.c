/* SPDX-License-Identifier: Apache-2.0 */
/* The messages of a wrapped member. The simulated network carries up to 64 KiB, so a larger message
 * is cut into pieces and put together again, as IP does it. */
#include "sim/hosts/library/wrapped_member.h"

#include <assert.h>
#include <string.h>

#define DATAGRAM_MAX 65536
#define PIECE_TYPE   UINT32_MAX

/* Precedes the bytes of a piece. */
struct piece {
    uint64_t id, type;
    uint64_t total; /* bytes of the whole message */
    uint64_t number;
};

#define PIECE_BYTES (DATAGRAM_MAX - sizeof(struct piece))
static_assert(MUSTER_WRAP_MESSAGE_MAX / PIECE_BYTES < 63, "a set of pieces is a word");

static void send_datagram(uint32_t to, uint64_t type, const void *data, size_t size)
{
    wrap_enqueue(
        &(struct muster_effect){.kind = MUSTER_OUT_SEND, .send = {to, type}, .data = {data, size}});
}

static void send_pieces(uint32_t to, uint64_t type, const uint8_t *data, size_t size)
{
    struct piece piece = {++wrap_current()->message_id, type, size, 0};
    uint8_t *datagram = muster_wrap_malloc(DATAGRAM_MAX);
    for (size_t at = 0; at < size; at += PIECE_BYTES, piece.number++) {
        const size_t part = size - at < PIECE_BYTES ? size - at : PIECE_BYTES;
        memcpy(datagram, &piece, sizeof piece);
        memcpy(datagram + sizeof piece, data + at, part);
        send_datagram(to, PIECE_TYPE, datagram, sizeof piece + part);
    }
    muster_wrap_free(datagram);
}

void muster_wrap_send(uint32_t to, uint64_t type, const void *data, size_t size)
{
    const uint32_t count = wrap_current()->place.count;
    if (to >= count)
        wrap_abort("a message to member %u; the members are 0 to %u", (unsigned)to,
                   (unsigned)count - 1);
    if (type >= PIECE_TYPE)
        wrap_abort("the type of a message must be below UINT32_MAX");
    if (size > MUSTER_WRAP_MESSAGE_MAX)
        wrap_abort("a message of %zu bytes; one can have %zu", size, MUSTER_WRAP_MESSAGE_MAX);
    if (size > DATAGRAM_MAX)
        send_pieces(to, type, data, size);
    else
        send_datagram(to, type, data, size);
}

/* Find the message that a piece belongs to. A new one takes the place of the oldest. */
static struct wrap_partial *find_partial(struct wrap_member *m, uint64_t from,
                                         const struct piece *piece)
{
    for (struct wrap_partial *p = m->partial; p < m->partial + WRAP_PARTIALS; p++)
        if (p->bytes && p->from == from && p->id == piece->id)
            return p;
    struct wrap_partial *p = &m->partial[m->partial_next++ % WRAP_PARTIALS];
    const uint64_t pieces = (piece->total + PIECE_BYTES - 1) / PIECE_BYTES;
    muster_wrap_free(p->bytes);
    *p = (struct wrap_partial){muster_wrap_malloc(piece->total), from, piece->id,
                               (UINT64_C(1) << pieces) - 1};
    return p;
}

static void on_piece(struct wrap_member *m, const struct muster_input *in)
{
    struct piece piece;
    assert(in->data.size > sizeof piece);
    memcpy(&piece, in->data.at, sizeof piece);
    const size_t size = in->data.size - sizeof piece;
    assert(piece.total <= MUSTER_WRAP_MESSAGE_MAX);
    assert(piece.number * PIECE_BYTES + size <= piece.total);
    struct wrap_partial *p = find_partial(m, in->message.from, &piece);
    memcpy(p->bytes + piece.number * PIECE_BYTES, in->data.at + sizeof piece, size);
    p->missing &= ~(UINT64_C(1) << piece.number);
    if (p->missing != 0)
        return;
    m->config->library->message(m->state, (uint32_t)p->from, piece.type,
                                (struct muster_bytes){p->bytes, piece.total});
    muster_wrap_free(p->bytes);
    p->bytes = NULL;
}

void wrap_message_deliver(struct wrap_member *m, const struct muster_input *in)
{
    if (!m->config->library->message)
        return;
    if (in->message.type == PIECE_TYPE)
        on_piece(m, in);
    else
        m->config->library->message(m->state, (uint32_t)in->message.from, in->message.type,
                                    in->data);
}
