/* SPDX-License-Identifier: Apache-2.0 */
/* The store of a member on the legacy wire, played step by step: it keeps the member's requests and
 * notes, and answers only when the test says so. For one program file each. */
#ifndef MUSTER_TESTS_LIB_ASTRA_FIXTURE_H
#define MUSTER_TESTS_LIB_ASTRA_FIXTURE_H

#include "core/flat.h"
#include "core/legacy_wire/astra_member.h"
#include "tests/lib/unit_test.h"

#include <stdio.h>
#include <string.h>

#define S(count)  ((muster_dur)(count)*MUSTER_SECOND)
#define MS(count) ((muster_dur)(count)*MUSTER_MILLISECOND)

#define START      S(1000)
#define WALL       UINT64_C(1767225600000) /* 2026-01-01T00:00:00 */
#define POLL_EVERY MS(1300)
#define HEARTBEAT  S(5)

#define POLL   MUSTER_ASTRA_ASK_POLL
#define LOCK   MUSTER_ASTRA_ASK_LOCK
#define TIME   MUSTER_ASTRA_ASK_TIME
#define VOTE   MUSTER_ASTRA_ASK_VOTE
#define HEALTH MUSTER_ASTRA_ASK_HEALTH
#define STATE  MUSTER_ASTRA_ASK_STATE

static struct muster_config config;
static struct muster_place place;
static struct muster_effects out;
static muster_time now;

/* The newest request of each kind. */
static struct request {
    uint32_t count; /* requests of this kind so far */
    bool is_open;
    uint64_t tag;
    muster_time at;
    char words[512]; /* separated by '|'; a script is TAKE, RENEW or RELEASE */
} asked[MUSTER_ASTRA_ASKS];

static struct muster_effect notes[64];
static uint32_t note_count;

/* The values of the keys in Redis, as a poll reads them; "": there is no such key. */
static struct {
    const char *lock, *attempt;
    char vote[4][160];
} store;

/* n2 of the voters n1 to n3; n4 has no vote. The times differ from each other. */
static inline void open_store(void)
{
    static const char *const names[] = {"n1", "n2", "n3", "n4"};
    muster_config_defaults(&config);
    config.wire = MUSTER_WIRE_ASTRA;
    config.poll_every = POLL_EVERY;
    config.heartbeat_every = HEARTBEAT;
    config.request_timeout = MS(900);
    config.confirm_timeout = S(7);
    muster_config_finish(&config);
    config.jitter = 0;
    place = (struct muster_place){.index = 1, .count = 4, .voters = 3, .names = names};
    now = START;
    out.count = out.used = note_count = 0;
    memset(asked, 0, sizeof asked);
    memset(&store, 0, sizeof store);
    store.lock = store.attempt = "";
}

/* ---- effects ---- */

static inline struct muster_bytes word_or_script_name(struct muster_bytes word)
{
    static const char *const names[] = {"", "TAKE", "RENEW", "RELEASE"};
    for (int i = MUSTER_ASTRA_TAKE; i <= MUSTER_ASTRA_RELEASE; i++)
        if (muster_text_equal(word, muster_astra_script_text((enum muster_astra_script)i)))
            return muster_text_bytes(names[i]);
    return word;
}

static inline void keep_request(const struct muster_effect *e)
{
    struct muster_flat_value array = {0}, word = {0};
    assert_in_range(e->tag & 0xff, MUSTER_ASTRA_TAG, MUSTER_ASTRA_TAG + MUSTER_ASTRA_ASKS - 1);
    struct request *q = &asked[(e->tag & 0xff) - MUSTER_ASTRA_TAG];
    assert_false(q->is_open); /* at most one of each kind is under way */
    assert_int_equal(e->request.endpoint, MUSTER_ENDPOINT_STORE);
    assert_int_equal(e->request.timeout, config.request_timeout);
    *q = (struct request){q->count + 1, true, e->tag, now, ""};
    struct muster_text t = muster_text_in(q->words, sizeof q->words);
    struct muster_flat_reader r = muster_flat_reader_of(e->data);
    assert_int_equal(muster_flat_next(&r, &array), 0);
    for (uint32_t i = 0; i < array.count; i++) {
        assert_int_equal(muster_flat_next(&r, &word), 0);
        muster_text_add(&t, i > 0 ? "|" : "");
        muster_text_add_bytes(&t, word_or_script_name(word.bytes));
    }
    assert_int_equal(r.left.size, 0);
}

/* Keep the effects of the last input, and empty `out`. */
static inline void keep_effects(void)
{
    for (uint32_t i = 0; i < out.count; i++) {
        if (out.at[i].kind == MUSTER_OUT_REQUEST) {
            keep_request(&out.at[i]);
        } else {
            assert_true(note_count < sizeof notes / sizeof *notes);
            notes[note_count++] = out.at[i];
        }
    }
    out.count = out.used = 0;
}

static inline uint32_t count_notes(enum muster_note note)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < note_count; i++)
        count += notes[i].note == note;
    return count;
}

/* The numbers of the newest note of this kind. */
static inline const uint64_t *numbers_of(enum muster_note note)
{
    uint32_t i = note_count;
    assert_true(count_notes(note) > 0);
    while (i > 1 && notes[i - 1].note != note)
        i--;
    return notes[i - 1].arg;
}

#define NOTED(name, ...)                                                                           \
    assert_memory_equal(numbers_of(MUSTER_NOTE_##name), ((const uint64_t[4]){__VA_ARGS__}),        \
                        4 * sizeof(uint64_t))

/* ---- replies: each is valid until the next one is made ---- */

static inline struct muster_flat_writer begin_reply(void)
{
    static uint8_t room[1024];
    return muster_flat_writer_in(room, sizeof room);
}

static inline struct muster_bytes integer_reply(int64_t value)
{
    struct muster_flat_writer w = begin_reply();
    muster_flat_integer(&w, value);
    return muster_flat_written(&w);
}

static inline struct muster_bytes text_reply(enum muster_flat_type type, const char *text)
{
    struct muster_flat_writer w = begin_reply();
    muster_flat_text(&w, type, text);
    return muster_flat_written(&w);
}

#define NO_REPLY    ((struct muster_bytes){NULL, 0})
#define OK_REPLY    text_reply(MUSTER_FLAT_STATUS, "OK")
#define ERROR_REPLY text_reply(MUSTER_FLAT_ERROR, "READONLY no")

/* time: us since 1970. */
static inline struct muster_bytes time_reply(uint64_t time)
{
    char text[24];
    struct muster_flat_writer w = begin_reply();
    muster_flat_array(&w, 2);
    snprintf(text, sizeof text, "%llu", (unsigned long long)(time / 1000000));
    muster_flat_text(&w, MUSTER_FLAT_BULK, text);
    snprintf(text, sizeof text, "%llu", (unsigned long long)(time % 1000000));
    muster_flat_text(&w, MUSTER_FLAT_BULK, text);
    return muster_flat_written(&w);
}

static inline struct muster_bytes poll_reply(void)
{
    struct muster_flat_writer w = begin_reply();
    muster_flat_array(&w, 2 + place.count);
    for (uint32_t i = 0; i < 2 + place.count; i++) {
        const char *text = i == 0 ? store.lock : i == 1 ? store.attempt : store.vote[i - 2];
        if (text[0])
            muster_flat_text(&w, MUSTER_FLAT_BULK, text);
        else
            muster_flat_nil(&w);
    }
    return muster_flat_written(&w);
}

/* ---- inputs ---- */

/* The attempts of this incarnation. */
#define ATTEMPT(number) "00000000000000770000000000001234." #number

static inline struct muster_input start_input(uint64_t seed)
{
    return (struct muster_input){.kind = MUSTER_IN_START,
                                 .now = now,
                                 .wall = WALL,
                                 .start = {0x77, 0x1234, seed, 0}};
}

/* The end of the request of this kind that is under way. */
static inline struct muster_input reply_input(enum muster_astra_ask ask, enum muster_status status,
                                              struct muster_bytes data)
{
    assert_true(asked[ask].is_open);
    asked[ask].is_open = false;
    return (struct muster_input){.kind = MUSTER_IN_REPLY,
                                 .status = (uint16_t)status,
                                 .now = now,
                                 .wall = WALL + (now - START) / MUSTER_MILLISECOND,
                                 .tag = asked[ask].tag,
                                 .data = data};
}

#endif
