/* SPDX-License-Identifier: Apache-2.0 */
/* A coordinator, or one of its files, without a node around it. The disk is in memory and answers
 * in no time. Requests stay unanswered unless the test ends them. For one program file each. */
#ifndef MUSTER_TESTS_LIB_COORDINATOR_FIXTURE_H
#define MUSTER_TESTS_LIB_COORDINATOR_FIXTURE_H

#include "core/coordinator/redis_state.h"
#include "core/flat.h"
#include "tests/lib/unit_test.h"
#include "tests/lib/voter_state_file.h"

#include <stdlib.h>
#include <string.h>

#define S(seconds)       ((muster_dur)(seconds)*MUSTER_SECOND)
#define INCARNATION_HIGH UINT64_C(0x7700)
#define INCARNATION_LOW  UINT64_C(0x1235)
#define LIST_MAX         64

static const char *const names[] = {"n1", "n2", "n3", "n4"};
static struct muster_config config;
static struct muster_place place;
static muster_time now;
static struct muster_effects out;

static struct played_file {
    uint8_t bytes[MUSTER_DISK_READ_MAX];
    size_t size;
    enum muster_status status; /* of every operation */
    bool hangs;
    uint32_t writes; /* that were begun */
} files[MUSTER_DISK_FILES];
#define voter_file  files[MUSTER_VOTER_STATE_FILE]
#define ledger_file files[MUSTER_LEDGER_FILE]
#define memory_file files[MUSTER_MEMORY_FILE]

static struct muster_effect disk_queue[LIST_MAX], noted[LIST_MAX];
static uint32_t disk_queued, noted_count;
static struct {
    uint32_t count;
    uint64_t tag; /* of the last one */
} requests[MUSTER_ASK_COUNT];

static const struct muster_coordinator_kind *kind;
static void *coordinator;

/* The default config, and an empty disk. The member is n1. */
static inline void set_up_cluster(uint32_t members, uint32_t voters)
{
    muster_config_defaults(&config);
    muster_config_finish(&config);
    place = (struct muster_place){.count = members, .voters = voters, .names = names};
    now = S(1000);
    memset(files, 0, sizeof files);
    out.count = out.used = disk_queued = noted_count = 0;
}

static inline int tear_down(void **state)
{
    free(coordinator);
    coordinator = NULL;
    return 0;
}

/* ---- effects ---- */

static inline void begin_disk_effect(const struct muster_effect *e)
{
    struct played_file *f = &files[e->disk.file];
    assert_true(disk_queued < LIST_MAX);
    disk_queue[disk_queued++] = *e;
    if (e->disk.operation != MUSTER_DISK_WRITE)
        return;
    f->writes++;
    if (f->status != MUSTER_STATUS_OK)
        return;
    memcpy(f->bytes + e->disk.offset, e->data.at, e->data.size);
    if (f->size < e->disk.offset + e->data.size)
        f->size = e->disk.offset + e->data.size;
}

/* Carry out or list the effects in `out`, and empty it. */
static inline void take_effects(void)
{
    for (const struct muster_effect *e = out.at; e < out.at + out.count; e++) {
        if (e->kind == MUSTER_OUT_DISK) {
            begin_disk_effect(e);
        } else if (e->kind == MUSTER_OUT_NOTE) {
            assert_true(noted_count < LIST_MAX);
            noted[noted_count++] = *e;
        } else {
            requests[e->tag & 0xff].count++;
            requests[e->tag & 0xff].tag = e->tag;
        }
    }
    out.count = out.used = 0;
}

/* The end of the oldest disk effect whose file does not hang. False: there is none. */
static inline bool next_disk_end(struct muster_input *in)
{
    uint32_t i = 0;
    take_effects();
    while (i < disk_queued && files[disk_queue[i].disk.file].hangs)
        i++;
    if (i == disk_queued)
        return false;
    const struct muster_effect e = disk_queue[i];
    const struct played_file *f = &files[e.disk.file];
    memmove(disk_queue + i, disk_queue + i + 1, (--disk_queued - i) * sizeof e);
    *in = (struct muster_input){.kind = MUSTER_IN_DISK, .now = now, .tag = e.tag};
    in->status = (uint16_t)f->status;
    in->disk.operation = e.disk.operation;
    in->disk.file = e.disk.file;
    if (e.disk.operation == MUSTER_DISK_READ && f->status == MUSTER_STATUS_OK)
        in->data = (struct muster_bytes){f->bytes, f->size};
    return true;
}

struct expected_note {
    uint16_t note;
    uint64_t arg[4];
};

/* These notes have come since the last check, in this order, and no others. */
static inline void check_notes(const struct expected_note *expected)
{
    uint32_t i = 0;
    take_effects();
    for (; i < noted_count && expected[i].note != MUSTER_NOTE_NONE; i++) {
        assert_int_equal(noted[i].note, expected[i].note);
        for (uint32_t k = 0; k < 4; k++)
            assert_int_equal(noted[i].arg[k], expected[i].arg[k]);
    }
    assert_int_equal(i < noted_count ? noted[i].note : MUSTER_NOTE_NONE, expected[i].note);
    noted_count = 0;
}
#define assert_notes(...) check_notes((const struct expected_note[]){__VA_ARGS__, {0}})
#define assert_no_notes() check_notes((const struct expected_note[]){{0}})

static inline void forget_notes(void)
{
    take_effects();
    noted_count = 0;
}

/* ---- files ---- */

static inline uint64_t cluster_hash(void)
{
    return muster_voter_state_hash(MUSTER_VOTER_STATE_HASH_START, config.cluster,
                                   strlen(config.cluster));
}

/* Replace a file by one that has this record in its first place. */
static inline void put_record(struct played_file *f, struct muster_bytes record)
{
    memset(f->bytes, 0, sizeof f->bytes);
    f->size = muster_durable_encode(2, record, f->bytes);
}

static inline void put_ledger(uint64_t cluster, uint64_t epoch, uint64_t count)
{
    uint8_t record[MUSTER_LEDGER_HEAD + MUSTER_LEDGER_MAX];
    const struct muster_ledger l = {.version = {epoch, count}};
    size_t size = muster_ledger_encode(&l, cluster, record);
    put_record(&ledger_file, (struct muster_bytes){record, size});
}

/* A state of this cluster and its voters that has promised (5, abc) and knows epoch 6. */
static inline struct muster_voter_state former_state(void)
{
    return (struct muster_voter_state){.cluster = cluster_hash(),
                                       .disk_high = 0xd1,
                                       .disk_low = 0xd2,
                                       .electorate =
                                           muster_electorate_digest(&place, MUSTER_ELECTORATE_NOW),
                                       .epoch = 5,
                                       .attempt = 0xabc,
                                       .known = 6};
}

static inline void put_state(struct muster_voter_state s)
{
    put_voter_state(voter_file.bytes, 2, &s);
    voter_file.size = MUSTER_VOTER_STATE_PLACE;
}

/* Write bytes that are no record into a place of a file; the file ends behind them. */
static inline void damage(struct played_file *f, size_t offset)
{
    memset(f->bytes + offset, 0x5a, MUSTER_DURABLE_HEAD);
    f->size = offset + MUSTER_DURABLE_HEAD;
}

static inline struct muster_voter_state state_on_disk(void)
{
    struct muster_voter_state s;
    const struct muster_bytes file = {voter_file.bytes, voter_file.size};
    assert_int_equal(muster_voter_state_decode(&s, file), 0);
    return s;
}

/* ---- the coordinator ---- */

/* End an input as a node does, then answer the disk effects that do not hang. */
static inline void advance(void)
{
    struct muster_input in;
    kind->advance(coordinator, now, &out);
    for (uint32_t turns = 0; next_disk_end(&in); turns++) {
        assert_true(turns < LIST_MAX);
        assert_true(kind->owns(coordinator, in.tag));
        kind->handle(coordinator, &in, &out);
        kind->advance(coordinator, now, &out);
    }
}

static inline void advance_by(muster_dur length)
{
    now += length;
    advance();
}

/* Let a file that hangs answer again. */
static inline void release(struct played_file *f)
{
    f->hangs = false;
    advance();
}

/* A new process with the same disk, before its first input. */
static inline void create(void)
{
    free(coordinator);
    coordinator = calloc(1, kind->size(&place));
    assert_non_null(coordinator);
    kind->init(coordinator, &config, &place);
    out.count = out.used = disk_queued = noted_count = 0;
    memset(requests, 0, sizeof requests);
}

static inline void start_in_boot(uint64_t flags, const char *boot)
{
    struct muster_input in = {.kind = MUSTER_IN_START, .now = now, .data = muster_text_bytes(boot)};
    in.start.incarnation_high = INCARNATION_HIGH;
    in.start.incarnation_low = INCARNATION_LOW;
    in.start.flags = flags;
    create();
    kind->handle(coordinator, &in, &out);
    advance();
}

static inline void start(uint64_t flags)
{
    start_in_boot(flags, "boot");
}

/* An operator's command that the coordinator takes. */
static inline void command(enum muster_verb verb, const char *text)
{
    struct muster_input in = {.kind = MUSTER_IN_COMMAND, .now = now};
    in.command.verb = verb;
    in.data = muster_text_bytes(text);
    assert_true(kind->command(coordinator, &in, &out));
    advance();
}

/* A target reports an epoch. */
static inline void hear(uint64_t epoch)
{
    kind->heard(coordinator, now, epoch, &out);
    advance();
}

static inline struct muster_standing standing(void)
{
    return kind->standing(coordinator, now);
}

static inline void assert_says(const char *text)
{
    char room[256];
    struct muster_text t = muster_text_in(room, sizeof room);
    kind->describe(coordinator, &t);
    if (!strstr(room, text))
        fail_msg("'%s' is not in '%s'", text, room);
}

#endif
