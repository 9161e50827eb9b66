/* SPDX-License-Identifier: Apache-2.0 */
/* Who is there: by the advance of a sequence on the observer's own clock, with hysteresis. */
#include <stdio.h>
#include <string.h>

#include "core/coordinator/members.h"
#include "tests/lib/unit_test.h"

#define COUNT    20
#define S(count) ((muster_time)(count)*MUSTER_SECOND)

static struct muster_config config;
static struct muster_member memory[COUNT];
static struct muster_members m;
static struct muster_effects out;

static int set_up(void **state)
{
    muster_config_defaults(&config);
    memset(memory, 0, sizeof memory);
    memset(&out, 0, sizeof out);
    muster_members_init(&m, &config, memory, COUNT);
    return 0;
}

static void see(muster_time now, uint32_t index, unsigned incarnation, unsigned sequence)
{
    char text[MUSTER_RECORD_MAX];
    snprintf(text, sizeof text, "V A %032x %016x %u 0 0 0 0 1 1 5 0 1 1", incarnation, 3, sequence);
    muster_members_read(&m, now, index, muster_text_bytes(text));
}

static void judge(muster_time now)
{
    out.count = out.used = 0;
    muster_members_polled(&m, now, now, 64, &out);
}

/* Readings a heartbeat apart, up to this one. */
static void read_until(muster_time now)
{
    while (now - m.polled > config.heartbeat_every)
        judge(m.polled + config.heartbeat_every);
    judge(now);
}

static void expect_note(uint16_t note, uint32_t index)
{
    assert_int_equal(out.count, 1);
    assert_int_equal(out.at[0].note, note);
    assert_int_equal(out.at[0].arg[0], index);
}

TEST_AFTER(set_up, member_is_live_after_two_advances)
{
    see(S(1), 2, 1, 1);
    judge(S(1));
    assert_int_equal(out.count, 0);
    see(S(5), 2, 1, 2);
    judge(S(5));
    expect_note(MUSTER_NOTE_MEMBER_LIVE, 2);
    judge(S(6));
    assert_int_equal(out.count, 0);
}

TEST_AFTER(set_up, silent_member_is_suspect_then_gone)
{
    see(S(1), 2, 1, 1);
    see(S(5), 2, 1, 2);
    judge(S(5));
    read_until(S(5) + 3 * config.heartbeat_every);
    assert_int_equal(out.count, 0);
    judge(S(5) + 3 * config.heartbeat_every + 1);
    expect_note(MUSTER_NOTE_MEMBER_SUSPECT, 2);
    read_until(S(5) + config.vote_ttl);
    assert_int_equal(out.count, 0);
    judge(S(5) + config.vote_ttl + 1);
    expect_note(MUSTER_NOTE_MEMBER_GONE, 2);
}

TEST_AFTER(set_up, silence_counts_only_while_it_could_be_heard)
{
    see(S(1), 2, 1, 1);
    see(S(5), 2, 1, 2);
    judge(S(5));
    judge(S(5) + 2 * config.vote_ttl); /* the store was away */
    assert_int_equal(out.count, 0);
    read_until(S(5) + 3 * config.vote_ttl + 1);
    expect_note(MUSTER_NOTE_MEMBER_GONE, 2);
}

TEST_AFTER(set_up, one_stray_record_does_not_bring_a_member_back)
{
    silent_member_is_suspect_then_gone(state);
    see(S(50), 2, 1, 3);
    judge(S(50));
    assert_int_equal(out.count, 0);
    judge(S(66)); /* late again, but it was gone before */
    assert_int_equal(out.count, 0);
    see(S(67), 2, 1, 4);
    see(S(70), 2, 1, 5);
    judge(S(70));
    expect_note(MUSTER_NOTE_MEMBER_LIVE, 2);
}

TEST_AFTER(set_up, record_that_stands_still_is_no_advance)
{
    see(S(1), 2, 1, 9);
    see(S(5), 2, 1, 9);
    see(S(6), 2, 1, 8); /* an older dump */
    judge(S(6));
    assert_int_equal(out.count, 0);
    assert_int_equal(memory[2].advanced, S(1));
}

static uint64_t failed_after(uint64_t incarnation, uint64_t sequence, uint64_t failed)
{
    const struct muster_member_record r = {.incarnation = {0, incarnation},
                                           .sequence = sequence,
                                           .failed = failed};
    muster_members_update(&m, S(1), 2, &r);
    return m.at[2].failed;
}

TEST_AFTER(set_up, late_write_does_not_bring_an_old_health_back)
{
    assert_int_equal(failed_after(1, 70, 3), 3);
    assert_int_equal(failed_after(1, 50, 0), 3);
    assert_int_equal(failed_after(1, 51, 0), 3);
    assert_int_equal(failed_after(1, 70, 0), 3);
    assert_int_equal(failed_after(1, 71, 1), 1);
    assert_int_equal(failed_after(2, 1, 0), 0);
    assert_int_equal(failed_after(2, 2, 4), 4);
}

TEST_AFTER(set_up, new_incarnation_is_an_advance)
{
    see(S(1), 2, 1, 9);
    see(S(5), 2, 2, 1);
    judge(S(5));
    expect_note(MUSTER_NOTE_MEMBER_LIVE, 2);
}

TEST_AFTER(set_up, vote_is_fresh_for_three_heartbeats)
{
    assert_false(muster_members_fresh(&m, S(1), 2));
    see(S(1), 2, 1, 1);
    judge(S(1));
    assert_false(muster_members_fresh(&m, S(1), 2)); /* it may be old: seen for the first time */
    see(S(30), 2, 1, 2);
    assert_true(muster_members_fresh(&m, S(1) + 3 * config.heartbeat_every, 2));
    assert_false(muster_members_fresh(&m, S(1) + 3 * config.heartbeat_every + 1, 2));
}

TEST_AFTER(set_up, missing_or_malformed_record_is_absent)
{
    static const char long_text[MUSTER_RECORD_MAX + 8] = "V A ";
    see(S(1), 2, 1, 1);
    muster_members_read(&m, S(2), 2, muster_text_bytes("V A nonsense"));
    assert_false(muster_members_fresh(&m, S(2), 2));
    assert_false(m.present[2]);
    assert_int_equal(memory[2].record.sequence, 1); /* the last valid one is kept */
    see(S(3), 2, 1, 1);
    assert_true(m.present[2]);
    muster_members_read(&m, S(4), 2, (struct muster_bytes){NULL, 0});
    assert_false(m.present[2]);
    muster_members_read(&m, S(5), 2,
                        (struct muster_bytes){(const uint8_t *)long_text, sizeof long_text});
    assert_false(m.present[2]);
}

TEST_AFTER(set_up, broken_tail_behind_a_known_head_is_absent)
{
    char text[MUSTER_RECORD_MAX];
    see(S(1), 2, 1, 1);
    snprintf(text, sizeof text, "V A %032x %016x 2 broken", 1, 3);
    muster_members_read(&m, S(2), 2, muster_text_bytes(text));
    assert_false(m.present[2]);
    assert_int_equal(memory[2].record.sequence, 1);
}

TEST_AFTER(set_up, member_beyond_the_voters_is_seen_but_is_no_voter)
{
    see(S(1), MUSTER_VOTERS_MAX, 1, 1);
    see(S(5), MUSTER_VOTERS_MAX, 1, 2);
    judge(S(5));
    expect_note(MUSTER_NOTE_MEMBER_LIVE, MUSTER_VOTERS_MAX);
}

TEST_AFTER(set_up, notes_of_one_call_are_bounded_and_none_is_lost)
{
    for (uint32_t i = 0; i < COUNT; i++) {
        see(S(1), i, 1, 1);
        see(S(5), i, 1, 2);
    }
    uint32_t seen = 0;
    for (int calls = 0; calls < 3; calls++) {
        out.count = out.used = 0;
        muster_members_polled(&m, S(5), S(5), 8, &out);
        assert_true(out.count <= 8);
        seen += out.count;
    }
    assert_int_equal(seen, COUNT);
}

static void assert_read_as_parsed(const char *fields)
{
    char text[MUSTER_RECORD_MAX], written[MUSTER_RECORD_MAX];
    struct muster_member_record alone;
    struct muster_text t = muster_text_in(written, sizeof written);
    snprintf(text, sizeof text, "V A %032x %016x %s", 1, 3, fields);
    muster_members_read(&m, S(1), 0, muster_text_bytes(text));
    assert_int_equal(memory[0].present,
                     muster_member_record_parse(&alone, muster_text_bytes(text)) == 0);
    muster_member_record_write(&memory[0].record, &t);
    if (memory[0].present)
        assert_string_equal(written, text);
}

TEST_AFTER(set_up, record_does_not_depend_on_earlier_ones)
{
    static const char *const fields[] = {
        "9 2 a 7 3 1 1 5 0 1 1",
        "10 3 bc 80 3 1 1 5 0 1 1", /* the same after the echo */
        "10 4 bc 80 3 1 1 5 0 1 1", /* so is this one, but it promises more than it knows */
        "10 3 bc 08 3 1 1 5 0 1 1",
        "9 2 a 7 3 1 1 5 0 1 0",
        "9 2 a 7 3 1 1 5 0 1 1 2 1",
        "9 2 a 7 1 5 0 1 1 2 1", /* the last seven fields of the one before */
        "9 2 a 7",
    };
    const size_t count = sizeof fields / sizeof fields[0];
    for (size_t i = 0; i < count * count * count; i++) {
        assert_read_as_parsed(fields[i / count / count]);
        assert_read_as_parsed(fields[i / count % count]);
        assert_read_as_parsed(fields[i % count]);
    }
}

TEST_AFTER(set_up, two_records_far_apart_revive_no_member)
{
    see(S(1), 2, 1, 1);
    read_until(S(17));
    see(S(18), 2, 1, 2);
    read_until(S(34));
    see(S(35), 2, 1, 3);
    judge(S(35));
    assert_int_not_equal(memory[2].liveness, MUSTER_MEMBER_LIVE);
    see(S(40), 2, 1, 4);
    judge(S(40));
    assert_int_equal(memory[2].liveness, MUSTER_MEMBER_LIVE);
}

TEST_AFTER(set_up, health_counts_for_two_rare_polls_and_a_heartbeat)
{
    config.poll_every = S(20);
    judge(S(10));
    see(S(30), 2, 1, 1);
    assert_true(muster_members_health_counts(&m, S(55), 2));
    assert_false(muster_members_health_counts(&m, S(55) + 1, 2));
}
