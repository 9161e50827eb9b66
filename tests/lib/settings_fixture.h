/* SPDX-License-Identifier: Apache-2.0 */
/* The Redis coordinator `c` of n1, for tests that call its parts one by one: the exchange of
 * settings, and the parts that rely on it. The test plays the store, the disk and the other
 * members. For one program file each. */
#ifndef MUSTER_TESTS_LIB_SETTINGS_FIXTURE_H
#define MUSTER_TESTS_LIB_SETTINGS_FIXTURE_H

#include <stdio.h>
#include <stdlib.h>

#include "core/coordinator/settings_exchange.h"
#include "core/coordinator/store_commands.h"
#include "core/flat.h"
#include "core/records/work_mark.h"
#include "tests/lib/unit_test.h"

#define S(seconds)  ((muster_dur)(seconds)*MUSTER_SECOND)
#define MS(ms)      ((muster_dur)(ms)*MUSTER_MILLISECOND)
#define COUNT(rows) (sizeof(rows) / sizeof *(rows))
#define ROUND_TRIP  MS(2)
#define MEMBERS_MAX 40

enum { N1, N2, N3, N4, N5 };

/* A member as the store shows it. */
struct member {
    bool is_up;        /* it has a record … */
    bool is_silent;    /* … which does not advance */
    bool has_settings; /* else its key is missing */
    struct muster_member_record record;
    struct muster_member_settings settings;
};

/* The requests of one call of settings_advance. */
struct requests {
    bool writes_key, reads_keys;
};

static struct muster_config config;
static struct muster_place place;
static struct muster_redis_coordinator *c;
static struct member member[MEMBERS_MAX];
static struct muster_effects out; /* all notes since forget_notes */
static muster_time now;

/* ---- notes ---- */

static inline void forget_notes(void)
{
    out.count = out.used = 0;
}

static inline uint32_t notes(enum muster_note kind)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < out.count; i++)
        count += out.at[i].kind == MUSTER_OUT_NOTE && out.at[i].note == kind;
    return count;
}

/* A note of this kind, which must exist. skip: so many earlier ones. */
static inline const struct muster_effect *note(enum muster_note kind, uint32_t skip)
{
    assert_true(skip < notes(kind));
    const struct muster_effect *e = out.at;
    while (e->kind != MUSTER_OUT_NOTE || e->note != kind || skip-- > 0)
        e++;
    return e;
}

static inline const char *text_of(const struct muster_effect *e)
{
    static char room[512];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_text_add_bytes(&t, e->data);
    return room;
}

/* ---- the start ---- */

static inline int tear_down(void **state)
{
    free(c);
    c = NULL;
    return 0;
}

/* The config of so many voters and one more member. All its times differ: lease_ttl 15 s,
 * renew_deadline 10 s, heartbeat_every 5 s, renew_every 3 s, poll_every 1.5 s, vote_ttl 30 s. */
static inline void configure(uint32_t voters)
{
    static char name[MEMBERS_MAX][8];
    static const char *names[MEMBERS_MAX];
    for (uint32_t i = 0; i < MEMBERS_MAX; i++) {
        snprintf(name[i], sizeof name[i], "n%u", (unsigned)i + 1);
        names[i] = name[i];
    }
    muster_config_defaults(&config);
    config.authority = MUSTER_AUTHORITY_VOTERS;
    config.seal_targets = false;
    muster_config_finish(&config);
    place = (struct muster_place){.count = voters + 1, .voters = voters, .names = names};
    now = S(1000);
}

/* Start with `config` and `place`. All members are up. The other voters have the same settings;
 * n2 has disk 72, n3 has disk 73, and so on. */
static inline void start(void)
{
    const struct muster_coordinator_kind *kind = &muster_coordinator_redis;
    struct muster_input in = {.kind = MUSTER_IN_START, .now = now};
    in.start.incarnation_high = 500;
    in.start.incarnation_low = 100 * (place.index + 1);
    free(c);
    c = calloc(1, kind->size(&place));
    assert_non_null(c);
    kind->init(c, &config, &place);
    forget_notes();
    kind->handle(c, &in, &out);
    forget_notes();
    for (uint32_t i = 0; i < place.count; i++) {
        const struct muster_incarnation life = muster_work_marked(500, 100 * (i + 1), &config);
        member[i] = (struct member){
            .is_up = true,
            .has_settings = i < place.voters && i != place.index,
            .record = {MUSTER_MEMBER_ACTIVE, life, .electorate = c->lease.electorate.digest},
            .settings = {life, config.lease_ttl, config.lease_ttl, c->lease.trusts_store,
                         config.hold_history, .memory = {.disk = 71 + i},
                         .uses = MUSTER_USES_STATED},
        };
    }
}

static inline int three_voters(void **state)
{
    configure(3);
    start();
    return 0;
}

/* The files are read and durable. The arguments are those of settings_restore. */
static inline void load_disk(uint64_t upgraded_disk, bool is_new)
{
    c->voter_file.step = c->replication.file.step = MUSTER_DURABLE_READY;
    c->settings.memory.file.step = MUSTER_DURABLE_READY;
    c->replication.file.owed_since = 0;
    settings_restore(c, upgraded_disk, is_new);
}

static inline void write_memory(void)
{
    c->settings.memory.disk = c->settings.memory.known;
}

static inline void become_fit(void)
{
    muster_lease_restore(&c->lease, &(struct muster_voter_state){.generation = 1});
}

/* ---- the store ---- */

/* A poll is sent now, and answered a round trip later. leader: null if there is no record. */
static inline void poll_with(const struct muster_leader_record *leader)
{
    static struct muster_effects liveness;
    c->poll_sent = now;
    now += ROUND_TRIP;
    for (uint32_t i = 0; i < place.count; i++) {
        member[i].record.sequence += !member[i].is_silent;
        muster_members_update(&c->members, now, i, member[i].is_up ? &member[i].record : NULL);
    }
    liveness.count = liveness.used = 0;
    muster_members_polled(&c->members, now, c->poll_sent, MEMBERS_MAX, &liveness);
    if (leader)
        c->leader = *leader;
    settings_polled(c, now, &out);
}

static inline void poll_store(void)
{
    poll_with(NULL);
}

/* Answer the request that is under way. */
static inline void reply_to(enum muster_request_kind kind, const struct muster_flat_writer *w)
{
    assert_true(send_busy(c, kind));
    const struct muster_input in = {.kind = MUSTER_IN_REPLY,
                                    .status = MUSTER_STATUS_OK,
                                    .now = now,
                                    .tag = c->tag[kind],
                                    .data = muster_flat_written(w)};
    muster_coordinator_redis.handle(c, &in, &out);
}

/* A word of a request, counted from 0. */
static inline struct muster_bytes word_of(const struct muster_effect *request, uint32_t index)
{
    struct muster_flat_reader r = muster_flat_reader_of(request->data);
    struct muster_flat_value v = {0};
    for (uint32_t i = 0; i < index + 2; i++)
        assert_int_equal(muster_flat_next(&r, &v), 0);
    return v.bytes;
}

/* Send the requests that are due. The store executes a write at once; reads stay under way. */
static inline struct requests advance(void)
{
    static struct muster_effects sent;
    struct requests r = {false};
    struct member *own = &member[place.index];
    sent.count = sent.used = 0;
    settings_advance(c, now, &sent);
    for (const struct muster_effect *e = sent.at; e < sent.at + sent.count; e++) {
        r.reads_keys |= muster_text_equal(word_of(e, 0), "MGET");
        if (!muster_text_equal(word_of(e, 0), "SET"))
            continue;
        uint8_t room[16];
        struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
        r.writes_key = own->has_settings = true;
        assert_int_equal(muster_member_settings_parse(&own->settings, &place, word_of(e, 2)), 0);
        muster_flat_text(&w, MUSTER_FLAT_STATUS, "OK");
        reply_to(MUSTER_ASK_SETTINGS_SET, &w);
    }
    return r;
}

static inline void put_settings(struct muster_flat_writer *w, uint32_t voter)
{
    char room[MUSTER_SETTINGS_MAX];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_member_settings_write(&member[voter].settings, &place, &t);
    if (member[voter].has_settings)
        muster_flat_text(w, MUSTER_FLAT_BULK, room);
    else
        muster_flat_nil(w);
}

static inline void answer_read(void)
{
    static uint8_t room[MUSTER_VOTERS_MAX * MUSTER_SETTINGS_MAX];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&w, place.voters);
    for (uint32_t i = 0; i < place.voters; i++)
        put_settings(&w, i);
    reply_to(MUSTER_ASK_SETTINGS_GET, &w);
}

/* Wait until the next read of the keys is due, and send it. */
static inline void begin_read(void)
{
    now = muster_time_max(now + 1, settings_deadline(c));
    assert_true(advance().reads_keys);
}

static inline void read_keys(void)
{
    begin_read();
    answer_read();
}

/* n1 sees the records, reads the keys, and compares both at the next poll. */
static inline void exchange(void)
{
    poll_store();
    read_keys();
    poll_store();
}

/* ---- the other members ---- */

/* A voter restarts. It has written its settings; its record is still of the former incarnation. */
static inline void begin_restart(uint32_t voter)
{
    member[voter].settings.incarnation.low++;
}

static inline void end_restart(uint32_t voter)
{
    member[voter].record.incarnation = member[voter].settings.incarnation;
}

/* A voter restarts, and Redis loses its new settings. Its former ones stay in the store. */
static inline void restart_without_settings(uint32_t voter)
{
    member[voter].record.incarnation.low += 50;
}

#endif
