/* SPDX-License-Identifier: Apache-2.0 */
/* Which lines of a lasting trouble the log writes, and when. */
#include "core/base/text.h"
#include "live/log/log_repeats.h"
#include "tests/lib/unit_test.h"

#include <stdio.h>

#define S(seconds) ((muster_dur)(seconds)*MUSTER_SECOND)

static struct muster_log_repeats repeats;
static char room[4096];
static struct muster_text written;
static muster_time now;

static void keep_line(void *cookie, const char *line, uint64_t count)
{
    muster_text_add(&written, written.length > 0 ? ", " : "");
    muster_text_add(&written, line);
    if (count > 0)
        muster_text_add_number(&written, " x", count);
}

static int set_up(void **state)
{
    repeats = (struct muster_log_repeats){.write = keep_line};
    written = muster_text_in(room, sizeof room);
    now = S(1000);
    return 0;
}

static int tear_down(void **state)
{
    muster_log_repeats_flush(&repeats, MUSTER_NEVER);
    return 0;
}

static void say(const char *event, const char *text)
{
    muster_log_repeats_add(&repeats, now, event, muster_text_bytes(text), event);
}

/* As the log's timer does. */
static void wait_for(muster_dur length)
{
    const muster_time end = now + length;
    while (muster_log_repeats_deadline(&repeats) <= end) {
        now = muster_log_repeats_deadline(&repeats);
        muster_log_repeats_flush(&repeats, now);
    }
    now = end;
}

/* These lines, and no others, were written since the last call. */
#define EXPECT(lines)                                                                              \
    do {                                                                                           \
        assert_string_equal(room, lines);                                                          \
        written = muster_text_in(room, sizeof room);                                               \
    } while (0)

TEST_IN(set_up, a_trouble_of_every_second_is_written_once_a_minute_with_its_count)
{
    for (int i = 0; i < 150; i++) {
        say("stalled", "");
        wait_for(S(1));
    }
    EXPECT("stalled, stalled x59, stalled x60");
    wait_for(S(600));
    EXPECT("stalled x30");
    say("stalled", "");
    EXPECT("stalled");
}

TEST_IN(set_up, other_events_and_other_texts_are_not_held)
{
    say("leader_lost", "");
    say("leader_lost", "");
    say("store_error", "OOM");
    say("store_error", "NOPERM");
    say("store_error", "OOM");
    EXPECT("leader_lost, leader_lost, store_error, store_error");
}

TEST_IN(set_up, runs_of_a_command_that_fail_alike_are_one_trouble)
{
    say("action_not_done", "fan for n1 (intent 1, attempt 1): exit code 1");
    say("action_not_done", "fan for n1 (intent 2, attempt 3): exit code 1");
    EXPECT("action_not_done");
    say("action_not_done", "fan for n1 (intent 3, attempt 1): exit code 2");
    say("action_not_done", "fan for n2 (intent 4, attempt 1): exit code 1");
    EXPECT("action_not_done, action_not_done");
}

TEST_IN(set_up, the_end_of_a_trouble_that_was_told_is_written_at_once)
{
    say("store_connected", "a");
    say("store_refused", "a");
    say("store_refused", "a");
    say("store_connected", "a");
    wait_for(S(600));
    EXPECT("store_connected, store_refused, store_connected");
}

TEST_IN(set_up, of_a_trouble_that_comes_and_goes_the_last_line_is_right_after_a_minute)
{
    for (int i = 0; i < 5; i++) {
        say("store_disconnected", "a");
        say("store_connected", "a");
    }
    EXPECT("store_disconnected, store_connected");
    wait_for(S(60));
    EXPECT("store_disconnected x4, store_connected x1");
    say("store_disconnected", "a");
    say("store_connected", "a");
    say("store_disconnected", "a");
    wait_for(S(60));
    EXPECT("store_disconnected x2");
    say("store_connected", "a");
    EXPECT("store_connected");
}

TEST_IN(set_up, the_end_of_one_error_does_not_hide_that_another_is_back)
{
    say("store_error", "OOM");
    say("store_error_over", "OOM");
    say("store_error", "OOM");
    say("store_error", "NOPERM");
    say("store_error_over", "NOPERM");
    EXPECT("store_error, store_error_over, store_error, store_error_over");
    wait_for(S(60));
    EXPECT("store_error x1");
}

TEST_IN(set_up, campaigns_are_held_until_one_succeeds)
{
    for (int i = 0; i < 3; i++) {
        say("campaign", "");
        say("attempt_released", "");
    }
    say("leader_elected", "");
    say("campaign", "");
    wait_for(S(600));
    EXPECT("campaign, attempt_released, leader_elected, campaign");
}

TEST_IN(set_up, a_held_line_is_written_when_its_place_is_needed_and_at_the_end)
{
    char text[16];
    say("stalled", "");
    say("stalled", "");
    for (int i = 0; i < MUSTER_LOG_REPEATS_MAX; i++) {
        written = muster_text_in(room, sizeof room);
        snprintf(text, sizeof text, "%d", i);
        say("disk_failed", text);
    }
    EXPECT("stalled x1, disk_failed");
    say("disk_failed", text);
    muster_log_repeats_flush(&repeats, MUSTER_NEVER);
    EXPECT("disk_failed x1");
}
