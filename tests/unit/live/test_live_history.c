/* SPDX-License-Identifier: Apache-2.0 */
/* The history in SQLite: what was acknowledged is there, once, whatever happens. */
#include "tests/lib/history_fixture.h"

#include <errno.h>
#include <time.h>

TEST_IN(fresh, a_new_database_has_its_table_version_and_log)
{
    assert_string_equal(query("PRAGMA user_version"), "2");
    assert_string_equal(query("PRAGMA journal_mode"), "wal");
    assert_string_equal(query("SELECT group_concat(name, ' ') FROM pragma_table_info('history')"),
                        "id wall kind intent action subject result epoch attempts began_ns "
                        "ended_ns reason line boot");
    assert_read(4096, "");
    commit(); /* of nothing */
    reopen();
    assert_string_equal(query("SELECT count(*) FROM history"), "0");
}

TEST_IN(fresh, a_line_becomes_a_row_with_all_its_fields)
{
    assert_int_equal(append(line_of(5, "failed")), MUSTER_STATUS_OK);
    assert_string_equal(query("SELECT count(*) FROM history"), "0");
    commit();
    assert_string_equal(query("SELECT wall, kind, intent, action, subject, result, epoch, attempts,"
                              " began_ns, ended_ns, reason FROM history"),
                        "2023-11-14T22:13:20.123Z|ended|5|cache_purge|n2|failed|7|2|10|20|"
                        "51 retry failures in 1h");
    assert_read(4096, line_of(5, "failed"));
}

/* The writer of the lines is the core itself here. */
TEST_IN(fresh, lines_of_the_core_are_understood)
{
    static const char *const names[] = {"n1", "n-2"};
    static struct muster_history core;
    struct muster_history_bounds bounds;
    static struct muster_effects out;
    struct muster_config cfg;
    struct muster_place place = {.count = 2, .voters = 2, .names = names};
    muster_config_defaults(&cfg);
    muster_history_bounds_defaults(&bounds);
    muster_history_init(&core, &bounds);
    out.count = out.used = 0;
    for (uint64_t intent = 1; intent <= 3; intent++) {
        struct muster_history_record r = {.intent = intent,
                                          .ended = MUSTER_NEVER,
                                          .subject = 1,
                                          .result = MUSTER_RESULT_TIMED_OUT,
                                          .cause = MUSTER_CAUSE_MANUAL,
                                          .text = "why not reason=x check=0"};
        muster_history_add(&core, &r);
    }
    muster_history_save(&core, &cfg.recovery, &place, 1, &out);
    assert_int_equal(out.count, 5);
    for (uint32_t i = 0; i < 3; i++)
        assert_int_equal(muster_live_history_append(history, out.at[i].data, WALL),
                         MUSTER_STATUS_OK);
    commit();
    assert_string_equal(query("SELECT intent, subject, result, ended_ns, reason FROM history"
                              " WHERE intent <> 2"),
                        "1|n-2|timed_out|9223372036854775807|manual: why not reason=x check=0 "
                        "3|n-2|timed_out|9223372036854775807|manual: why not reason=x check=0");
}

TEST_IN(fresh, a_repeated_line_replaces_itself)
{
    append(line_of(5, "success"));
    append(line_of(6, "success"));
    commit();
    append(line_of(5, "success"));
    append(line_of(5, "unverified"));
    commit();
    assert_string_equal(query("SELECT id, intent, result FROM history ORDER BY id"),
                        "1|5|unverified 2|6|success");
}

TEST_IN(fresh, end_replaces_the_start_and_keeps_its_time)
{
    add("started", 5, 3);
    add("skipped", 0, 0);
    commit();
    append(line_of(5, "success"));
    commit();
    assert_string_equal(query("SELECT id, kind, intent, action, result, began_ns FROM history"),
                        "2|skipped|-|safe_mode|-|0 3|ended|5|cache_purge|success|3");
    add("started", 5, 99); /* too late: it has ended */
    add("started", 6, 0);
    append(line_of(6, "failed"));
    commit();
    assert_string_equal(query("SELECT kind, intent, began_ns FROM history WHERE id > 2"),
                        "ended|5|3 ended|6|10");
    assert_read(4096, two(line_of(5, "success"), line_of(6, "failed")));
}

TEST_IN(fresh, notes_without_an_intent_never_replace_each_other)
{
    add("started", 0, 1);
    add("started", 0, 2);
    add("leader", 5, 3); /* only what started or ended has one */
    add("mode", 5, 4);
    append(line_of(5, "success"));
    commit();
    assert_string_equal(query("SELECT kind, intent FROM history"),
                        "started|- started|- leader|- mode|- ended|5");
}

TEST_IN(fresh, a_note_may_fill_its_fields_to_the_last_byte)
{
    struct muster_live_history_line line = {.wall = UINT64_MAX, .epoch = UINT64_MAX};
    memset(line.kind, 'k', sizeof line.kind);
    memset(line.reason, 'r', sizeof line.reason);
    assert_int_equal(muster_live_history_add(history, &line), MUSTER_STATUS_OK);
    commit();
    assert_string_equal(query("SELECT wall, kind, length(reason), epoch FROM history"),
                        "9999-12-31T23:59:59.999Z|kkkkkkkkkkkkkkkk|1400|9223372036854775807");
}

/* ---- lines that are none ---- */

TEST_IN(fresh, a_torn_line_is_passed_over_wherever_it_is_torn)
{
    char batch[3 * MUSTER_HISTORY_LINE_MAX];
    char whole[MUSTER_HISTORY_LINE_MAX];
    size_t size = strlen(strcpy(whole, line_of(1, "success")));
    for (size_t at = 0; at < size - 1; at++) {
        (void)snprintf(batch, sizeof batch, "%.*s\n%s", (int)at, whole, line_of(2, "failed"));
        assert_int_equal(append(batch), MUSTER_STATUS_OK);
        (void)snprintf(batch, sizeof batch, "%s%s", at == 0 ? "\n" : whole + at,
                       line_of(3, "failed"));
        assert_int_equal(append(batch), MUSTER_STATUS_OK);
    }
    commit();
    assert_string_equal(query(INTENTS), "2 3");
    (void)snprintf(batch, sizeof batch, "%.*s", (int)size - 1, whole);
    append(batch); /* whole, but for its line break */
    commit();
    assert_string_equal(query(INTENTS), "2 3 1");
}

TEST_IN(fresh, a_line_with_one_wrong_bit_is_passed_over)
{
    char line[MUSTER_HISTORY_LINE_MAX];
    const char *whole = line_of(1, "success");
    for (size_t i = 0; i + 1 < strlen(whole) * 8; i++) {
        memcpy(line, whole, strlen(whole) + 1);
        line[i / 8] = (char)(line[i / 8] ^ 1 << i % 8);
        if (line[i / 8] >= 'A' && line[i / 8] <= 'F')
            continue; /* a digit of the check in the other case */
        assert_int_equal(append(line), MUSTER_STATUS_OK);
    }
    commit();
    assert_string_equal(query("SELECT count(*) FROM history"), "0");
}

TEST_IN(fresh, random_bytes_are_passed_over)
{
    uint8_t bytes[300];
    uint32_t draw = 1;
    for (int round = 0; round < 3000; round++) {
        for (size_t i = 0; i < sizeof bytes; i++) {
            draw = draw * 1664525 + 1013904223;
            bytes[i] = (uint8_t)(draw >> 24);
            if (draw >> 16 & 1)
                bytes[i] = (uint8_t) "\n =\"check"[bytes[i] % 9];
        }
        struct muster_bytes data = {bytes, round % (int)sizeof bytes};
        assert_int_equal(muster_live_history_append(history, data, WALL), MUSTER_STATUS_OK);
    }
    commit();
    assert_string_equal(query("SELECT count(*) FROM history"), "0");
}

TEST_IN(fresh, a_checked_line_is_kept_whatever_its_fields_are)
{
    static const char *const bodies[] = {"", " reason=\"", "intent=x epoch=-1 action reason=\"\"\"",
                                         "intent=99999999999999999999"};
    char line[200];
    for (size_t i = 0; i < sizeof bodies / sizeof bodies[0]; i++) {
        (void)snprintf(line, sizeof line, "%s check=%08x\n", bodies[i], checksum(bodies[i]));
        assert_int_equal(append(line), MUSTER_STATUS_OK);
    }
    commit();
    assert_string_equal(query("SELECT intent, action, reason FROM history"),
                        "-|-|- -|-|- -|-|\" -|-|-");
}

/* ---- reading ---- */

TEST_IN(fresh, the_newest_lines_that_fit_are_read_oldest_first)
{
    for (uint64_t i = 1; i <= 3; i++)
        append(line_of(i, "success"));
    add("skipped", 0, 0);
    size_t size = strlen(line_of(1, "success"));
    assert_read(0, "");
    assert_read(size - 1, "");
    assert_read(size, line_of(3, "success"));
    assert_read(2 * size - 1, line_of(3, "success"));
    assert_read(2 * size, two(line_of(2, "success"), line_of(3, "success")));
    commit();
    reopen();
    assert_read(2 * size, two(line_of(2, "success"), line_of(3, "success")));
}

/* ---- trimming ---- */

TEST_IN(fresh, a_trim_leaves_the_newest_and_what_was_noted_since)
{
    add("leader", 0, 0);
    for (uint64_t i = 1; i <= 5; i++) {
        add("started", 10 * i, 0); /* never ends */
        append(line_of(i, "success"));
    }
    commit();
    assert_int_equal(muster_live_history_trim(history, 5, 20), MUSTER_STATUS_OK);
    commit();
    assert_string_equal(query(INTENTS), "- 10 1 20 2 30 3 40 4 50 5");
    assert_int_equal(muster_live_history_trim(history, 3, 0), MUSTER_STATUS_OK);
    assert_read(2 * strlen(line_of(5, "success")),
                two(line_of(4, "success"), line_of(5, "success")));
    reopen(); /* before the commit */
    assert_string_equal(query("SELECT count(*) FROM history"), "11");
    append(line_of(6, "success"));
    assert_int_equal(muster_live_history_trim(history, 3, 0), MUSTER_STATUS_OK);
    commit();
    assert_string_equal(query(INTENTS), "40 4 50 5 6");
}

/* The table as it was before rows knew their boot, with one row. */
TEST_IN(fresh, an_older_table_is_upgraded_in_place)
{
    append(line_of(1, "success"));
    commit();
    muster_live_history_close(history);
    (void)query("ALTER TABLE history DROP COLUMN boot");
    (void)query("PRAGMA user_version = 1");
    history = open_history();
    assert_string_equal(refusal, "");
    append(line_of(2, "success"));
    commit();
    assert_string_equal(query("PRAGMA user_version"), "2");
    assert_string_equal(query("SELECT intent, boot IS NULL FROM history"), "1|1 2|0");
    reopen(); /* once is enough */
    assert_int_equal(muster_live_history_trim(history, 10, UINT64_MAX), MUSTER_STATUS_OK);
    commit();
    assert_string_equal(query(INTENTS), "");
}

/* As when the folder moves to a machine that has been up for longer. */
TEST_IN(fresh, times_of_another_boot_make_no_row_old)
{
    for (uint64_t i = 1; i <= 4; i++)
        append(line_of(i, "success"));
    commit();
    (void)query("UPDATE history SET boot = CASE intent WHEN 1 THEN NULL ELSE 'another' END");
    assert_int_equal(muster_live_history_trim(history, 10, UINT64_MAX), MUSTER_STATUS_OK);
    commit();
    assert_string_equal(query(INTENTS), "1 2 3 4");
    assert_int_equal(muster_live_history_trim(history, 3, UINT64_MAX), MUSTER_STATUS_OK);
    commit();
    assert_string_equal(query(INTENTS), "2 3 4"); /* their number counts all the same */
    append(line_of(2, "success"));                /* written again, now */
    assert_int_equal(muster_live_history_trim(history, 10, 21), MUSTER_STATUS_OK);
    commit();
    assert_string_equal(query(INTENTS), "3 4");
}

TEST_IN(fresh, a_trim_takes_what_is_too_old_by_the_lease_clock)
{
    for (uint64_t i = 1; i <= 5; i++)
        append(line_of(i, "success"));
    commit();
    /* The first two are of an earlier boot, whose clock had come further. */
    (void)query("UPDATE history SET ended_ns = CASE WHEN intent < 3 THEN 9000 + intent"
                " ELSE 100 * intent END, boot = CASE WHEN intent < 3 THEN 'earlier' ELSE boot END");
    assert_int_equal(muster_live_history_trim(history, 10, 300), MUSTER_STATUS_OK);
    commit();
    assert_string_equal(query(INTENTS), "1 2 3 4 5");
    assert_int_equal(muster_live_history_trim(history, 10, 301), MUSTER_STATUS_OK);
    commit();
    assert_string_equal(query(INTENTS), "4 5");
    assert_int_equal(muster_live_history_trim(history, 10, UINT64_MAX), MUSTER_STATUS_OK);
    commit();
    append(line_of(6, "success"));
    commit();
    assert_string_equal(query(INTENTS), "6");
}

/* ---- many ---- */

TEST_IN(fresh, ten_thousand_lines_take_little_time)
{
    time_t before = time(NULL);
    for (uint64_t intent = 1; intent <= 10000; intent++) {
        assert_int_equal(append(line_of(intent, "success")), MUSTER_STATUS_OK);
        if (intent % MUSTER_HISTORY_BATCH == 0)
            commit();
    }
    assert_in_range(time(NULL) - before, 0, 60);
    assert_string_equal(query("SELECT count(*), min(intent), max(intent) FROM history"),
                        "10000|1|10000");
}

TEST_IN(fresh, long_commands_are_bounded_by_size)
{
    struct muster_live_history_line line = {.kind = "command"};
    const uint64_t commands = MUSTER_LIVE_HISTORY_BYTES / sizeof line.reason;
    memset(line.reason, 'x', sizeof line.reason - 1);
    append(line_of(1, "success"));
    for (line.epoch = 1; line.epoch <= commands; line.epoch++)
        assert_int_equal(muster_live_history_add(history, &line), MUSTER_STATUS_OK);
    commit();
    assert_string_equal(query("SELECT count(*) / 10000, sum(kind = 'ended') FROM history"), "2|1");
    assert_int_equal(strtoull(query("SELECT max(epoch) FROM history"), NULL, 10), commands);
}

TEST_IN(fresh, the_table_is_bounded_and_lesser_rows_go_first)
{
    const uint64_t lesser = 3000, ended = MUSTER_LIVE_HISTORY_ROWS - lesser;
    for (uint64_t i = 1; i <= ended / 2; i++)
        append(line_of(i, "success"));
    for (uint64_t i = 0; i < lesser; i++)
        add("skipped", 0, 0);
    for (uint64_t i = ended / 2 + 1; i <= ended; i++)
        append(line_of(i, "success"));
    commit();
    assert_string_equal(query("SELECT count(*) FROM history"), "100000");
    append(line_of(1, "success")); /* again: still no more of them */
    commit();
    assert_string_equal(query("SELECT count(*) FROM history"), "100000");
    append(line_of(ended + 1, "success"));
    faulty_io.sync_error = EIO; /* what was pruned is there again */
    assert_int_equal(muster_live_history_commit(history), MUSTER_STATUS_IOERROR);
    faulty_io.sync_error = 0;
    assert_string_equal(query("SELECT count(*) FROM history"), "100000");
    append(line_of(ended + 1, "success"));
    commit();
    assert_string_equal(query("SELECT count(*), sum(kind = 'ended'), min(intent) FROM history"),
                        "99000|97001|1");
    for (uint64_t i = ended + 2; i <= ended + 3010; i++) {
        append(line_of(i, "success"));
        if (i % 1000 == 0)
            commit();
    }
    commit();
    reopen();
    for (uint64_t i = ended + 3011; i <= ended + 6000; i++)
        append(line_of(i, "success"));
    commit();
    assert_string_equal(query("SELECT count(*) <= 100000, sum(kind <> 'ended'), max(intent),"
                              " min(intent) > 1 FROM history"),
                        "1|0|103000|1");
}
