/* SPDX-License-Identifier: Apache-2.0 */
/* Standing orders on a disk that answers late, or has one that nobody can read any more (R16). */
#include "tests/lib/enhanced_fixture.h"

static struct muster_phase_config *const phases = &enhanced.phases;
static uint8_t disk[2 * MUSTER_ORDERS_PLACE];

/* What a former life has said, last: in the place of that sequence. */
static void put(uint64_t sequence, const char *text)
{
    (void)muster_durable_encode(sequence, muster_text_bytes(text),
                                disk + (sequence & 1) * MUSTER_ORDERS_PLACE);
}

/* Carry out what was asked of the file; returns the place of the last write, or 2. */
static uint64_t serve(muster_time now, enum muster_status status)
{
    static struct muster_effects asked;
    uint64_t place_of = 2;
    asked = out;
    out.count = out.used = 0;
    for (uint32_t i = 0; i < asked.count; i++) {
        struct muster_effect f = asked.at[i];
        if (f.kind != MUSTER_OUT_DISK || f.disk.file != MUSTER_ORDERS_FILE)
            continue;
        struct muster_input in = {.kind = MUSTER_IN_DISK,
                                  .now = now,
                                  .tag = f.tag,
                                  .status = (uint16_t)status};
        if (f.disk.operation == MUSTER_DISK_READ && status == MUSTER_STATUS_OK)
            in.data = (struct muster_bytes){disk, sizeof disk};
        if (f.disk.operation == MUSTER_DISK_WRITE)
            place_of = f.disk.offset / MUSTER_ORDERS_PLACE;
        table->disk(e, &in, &out);
    }
    return place_of;
}

/* A new incarnation asks for what is there. */
static void restart(void)
{
    memset(e, 0, table->size(&config, &place));
    table->init(e, &config, &place, BASE);
    advance(LATER);
}

static int clean(void **state)
{
    memset(disk, 0, sizeof disk);
    return set_up(state);
}

TEST_IN(clean, word_of_this_life_is_newer_than_a_disk_that_answers_late)
{
    put(2, "dry_run on 3 phase 1 SAFE_MODE 3");
    put(3, "dry_run on 3 phase 1 SAFE_MODE 3");
    for (uint32_t leads = 0; leads < 2; leads++) {
        const struct muster_authority *a = leads ? &leader : &follower;
        restart();
        (void)serve(LATER, MUSTER_STATUS_IOERROR);
        assert_non_null(note(MUSTER_NOTE_ORDERS_LOST));
        assert_true(says("dry_run=on"));
        event_as(LATER + 1, MUSTER_VERB_DRY_RUN, "off", a);
        event_as(LATER + 1, MUSTER_VERB_PHASE, "DEPLOYMENT", a);
        assert_true(says("phase=DEPLOYMENT dry_run=off"));
        advance(LATER + MUSTER_ORDERS_AGAIN);
        (void)serve(LATER + MUSTER_ORDERS_AGAIN, MUSTER_STATUS_OK);
        assert_true(says("phase=DEPLOYMENT dry_run=off"));
    }
}

TEST_IN(clean, orders_from_a_late_disk_count_unless_newer_ones_came)
{
    put(2, "dry_run off 3 phase 1 SAFE_MODE 3");
    put(3, "dry_run off 3 phase 1 SAFE_MODE 3");
    restart();
    (void)serve(LATER, MUSTER_STATUS_IOERROR);
    event_as(LATER + 1, MUSTER_VERB_DRY_RUN, "off", &follower);
    assert_false(says("phase=SAFE_MODE"));
    advance(LATER + MUSTER_ORDERS_AGAIN);
    (void)serve(LATER + MUSTER_ORDERS_AGAIN, MUSTER_STATUS_OK);
    assert_true(says("phase=SAFE_MODE dry_run=off"));
}

TEST_IN(clean, later_leaders_word_counts_alone_before_a_disk_that_answers_late)
{
    put(2, "dry_run off 3 phase 1 SAFE_MODE 1000000000000003");
    restart();
    (void)serve(LATER, MUSTER_STATUS_IOERROR);
    struct muster_turn t = turn(LATER, &leader);
    table->inherit(e, &t,
                   muster_text_bytes("dry_run - 0 phase 1 DEPLOYMENT 1000000000000004 ended 0 "
                                     "open 0 storm 0 0 limits actions 0 safe_mode 0"),
                   0);
    assert_true(says("phase=DEPLOYMENT"));
    advance(LATER + MUSTER_ORDERS_AGAIN);
    (void)serve(LATER + MUSTER_ORDERS_AGAIN, MUSTER_STATUS_OK);
    assert_true(says("phase=DEPLOYMENT dry_run=on"));
}

TEST_IN(clean, phase_ordered_before_the_disk_answers_gets_a_higher_version_than_the_stored_one)
{
    put(2, "dry_run off 3 phase 1 PAYLOAD_OPS 1000000000000003");
    restart();
    (void)serve(LATER, MUSTER_STATUS_IOERROR);
    event_as(LATER + 1, MUSTER_VERB_PHASE, "SAFE_MODE", &follower);
    advance(LATER + MUSTER_ORDERS_AGAIN);
    (void)serve(LATER + MUSTER_ORDERS_AGAIN, MUSTER_STATUS_OK);
    assert_true(says("phase=SAFE_MODE dry_run="));
    assert_int_equal(e->orders.phase_version, MUSTER_PHASE_VERSION_FIRST + 4);
    assert_int_equal(e->orders.phase_base, MUSTER_PHASE_VERSION_FIRST + 3);
}

/* The config has lost a phase; the older place has the only word that can be read. */
TEST_IN(clean, good_word_is_not_written_over_while_it_is_the_only_one)
{
    put(2, "dry_run off 3 phase 1 DEPLOYMENT 1000000000000003");
    put(3, "dry_run off 3 phase 1 NO_SUCH_PHASE 3");
    assert_true(muster_phase_find(phases, muster_text_bytes("DEPLOYMENT")) < phases->phase_count);
    restart();
    (void)serve(LATER, MUSTER_STATUS_OK);
    assert_true(says("phase=DEPLOYMENT dry_run=off"));
    (void)serve(LATER, MUSTER_STATUS_OK);
    advance(LATER);
    assert_int_equal(serve(LATER, MUSTER_STATUS_OK), 1);
    assert_non_null(note(MUSTER_NOTE_ORDERS_KEPT));
}
