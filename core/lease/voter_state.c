/* SPDX-License-Identifier: Apache-2.0 */
/* The durable state of a voter: see voter_state.h. */
#include "core/lease/voter_state.h"

#include "core/base/little_endian.h"

#include <assert.h>
#include <string.h>

void muster_voter_state_encode(const struct muster_voter_state *s,
                               uint8_t record[MUSTER_VOTER_STATE_SIZE])
{
    assert(s->known >= s->epoch && s->known >= s->pause.epoch);
    const uint64_t words[] = {s->cluster,     s->disk_high,  s->disk_low, s->electorate,
                              s->epoch,       s->attempt,    s->known,    s->pause.epoch,
                              s->pause.count, s->generation, s->settled,  s->length};
    static_assert(sizeof words == MUSTER_VOTER_STATE_SIZE, "a word each");
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++)
        muster_word_put(record + 8 * i, words[i]);
}

/* False: the bytes are no voter state. */
static bool decode_one(struct muster_voter_state *s, struct muster_bytes record)
{
    if (record.size != MUSTER_VOTER_STATE_SIZE && record.size != MUSTER_VOTER_STATE_SHORT)
        return false;
    s->cluster = muster_word_get(record.at);
    s->disk_high = muster_word_get(record.at + 8);
    s->disk_low = muster_word_get(record.at + 16);
    s->electorate = muster_word_get(record.at + 24);
    s->epoch = muster_word_get(record.at + 32);
    s->attempt = muster_word_get(record.at + 40);
    s->known = muster_word_get(record.at + 48);
    s->pause.epoch = muster_word_get(record.at + 56);
    s->pause.count = muster_word_get(record.at + 64);
    s->generation = muster_word_get(record.at + 72);
    s->settled = muster_word_get(record.at + 80);
    s->length = record.size > MUSTER_VOTER_STATE_SHORT ? muster_word_get(record.at + 88) : 0;
    return s->known >= s->epoch && s->known >= s->pause.epoch;
}

int muster_voter_state_read(struct muster_voter_state *s, const struct muster_durable_view *v)
{
    if (decode_one(s, v->record[0]))
        return 0;
    memset(s, 0, sizeof *s);
    return v->damaged > 0 || v->sequence[0] > 0 ? MUSTER_E_CORRUPT : MUSTER_E_NOTFOUND;
}

int muster_voter_state_decode(struct muster_voter_state *s, struct muster_bytes file)
{
    struct muster_durable_view v;
    muster_durable_parse(&v, file, MUSTER_VOTER_STATE_PLACE);
    return muster_voter_state_read(s, &v);
}

uint64_t muster_voter_state_hash(uint64_t hash, const void *data, size_t size)
{
    const uint8_t *at = data;
    for (size_t i = 0; i < size; i++)
        hash = (hash ^ at[i]) * UINT64_C(0x100000001b3);
    return hash;
}
