/* SPDX-License-Identifier: Apache-2.0 */
/* The table of events, built from the X-macros, and the run hash. */
#include "trace/record.h"
#include "core/base/little_endian.h"
#include "trace/inline_xxhash.h"
#include "trace/wide_hash.h"

#include <assert.h>
#include <string.h>

/* The data of the world's own records: bytes for the content of a disk, else text. */
#define WORLD_FORM(id)                                                                             \
    (MUSTER_EVENT_##id == MUSTER_EVENT_DURABLE ? MUSTER_DATA_BYTES : MUSTER_DATA_TEXT)

#define ROW(kind, name, integers, what, form)                                                      \
    [kind] = {name, {MUSTER_FOUR_TEXTS integers}, what, form},

static const struct muster_event_type types[MUSTER_EVENT_NOTE + MUSTER_NOTE_COUNT] = {
#define X(id, name, member, integers, form, what)                                                  \
    ROW(MUSTER_EVENT_INPUT + MUSTER_IN_##id, name, integers, what, form)
    MUSTER_INPUT_TABLE(X, MUSTER_HEX_TEXT, )
#undef X
#define X(id, name, member, integers, form, what)                                                  \
    ROW(MUSTER_EVENT_EFFECT + MUSTER_OUT_##id, name, integers, what, form)
        MUSTER_EFFECT_TABLE(X, MUSTER_HEX_TEXT, )
#undef X
#define X(id, name, member, integers, what)                                                        \
    ROW(MUSTER_EVENT_##id, name, integers, what, WORLD_FORM(id))
            MUSTER_WORLD_TABLE(X, MUSTER_HEX_TEXT, )
#undef X
#define X(id, name, integers, what)                                                                \
    ROW(MUSTER_EVENT_NOTE + MUSTER_NOTE_##id, #name, integers, what, MUSTER_DATA_TEXT)
                MUSTER_NOTE_TABLE(X, MUSTER_HEX_TEXT, )
#undef X
};

static const struct muster_event_type custom_note = {"note",
                                                     {"arg1", "arg2", "arg3", "arg4"},
                                                     "a note of a process that is not ours",
                                                     MUSTER_DATA_TEXT};

static const char *const names[] = {
#define X(id, name, ...) name,
    MUSTER_INPUT_TABLE(X, , ) MUSTER_EFFECT_TABLE(X, , ) MUSTER_WORLD_TABLE(X, , )
#undef X
#define X(id, name, ...) #name,
        MUSTER_NOTE_TABLE(X, , )
#undef X
            NULL,
};

static_assert(MUSTER_EVENT_WORLD_END <= MUSTER_EVENT_NOTE, "world events run into the notes");

const struct muster_event_type *muster_event_type(uint16_t kind)
{
    if (kind >= MUSTER_EVENT_NOTE + MUSTER_NOTE_CUSTOM)
        return kind < MUSTER_EVENT_KINDS ? &custom_note : NULL;
    if (kind >= MUSTER_EVENT_NOTE + MUSTER_NOTE_COUNT || !types[kind].name)
        return NULL;
    return &types[kind];
}

uint16_t muster_event_by_name(const char *name)
{
    for (uint32_t kind = 1; kind < MUSTER_EVENT_NOTE + MUSTER_NOTE_COUNT; kind++)
        if (types[kind].name && strcmp(types[kind].name, name) == 0)
            return (uint16_t)kind;
    return 0;
}

const char *const *muster_event_names(void)
{
    return names;
}

/* Not inline: a record without data needs none of its registers. */
__attribute__((noinline)) static uint64_t hash_data(uint64_t hash, struct muster_bytes data)
{
#ifdef MUSTER_HAS_WIDE_HASH
    if (data.size > XXH3_MIDSIZE_MAX && __builtin_cpu_supports("avx2"))
        return muster_wide_hash(data.at, data.size, hash);
#endif
    return XXH3_64bits_withSeed(data.at, data.size, hash);
}

uint64_t muster_record_hash(uint64_t hash, const struct muster_record *r)
{
    const uint64_t word[] = {
        muster_word_little(r->number),
        muster_word_little(r->time),
        muster_word_little(r->clock),
        muster_word_little(r->wall),
        muster_word_little(r->message),
        muster_word_little(r->cause),
        muster_word_little(r->tag),
        muster_word_little(r->arg[0]),
        muster_word_little(r->arg[1]),
        muster_word_little(r->arg[2]),
        muster_word_little(r->arg[3]),
        muster_word_little(r->kind | (uint64_t)r->process << 16 | (uint64_t)r->status << 32),
    };
    hash = XXH3_64bits_withSeed(word, sizeof word, hash);
    return r->data.size > 0 && !muster_event_is_net(r->kind) ? hash_data(hash, r->data) : hash;
}
