/* SPDX-License-Identifier: Apache-2.0 */
/* The duty by itself: the effects and notes for `while_leading` and `on_change` (R17). */
#include "core/duty/duty.h"
#include "core/notes.h"
#include "tests/lib/unit_test.h"

#include <string.h>

#define S(seconds) ((muster_dur)(seconds)*MUSTER_SECOND)
#define EPOCH      7

static struct muster_duty_config cfg;
static struct muster_duty duty;
static struct muster_duty_view view;
static struct muster_effects out;
static uint64_t run_tag, call_tag; /* of the last start of the program, and of `on_change` */

static void advance(void)
{
    out.count = out.used = 0;
    muster_duty_advance(&duty, &view, &out);
    for (uint32_t i = 0; i < out.count; i++) {
        const struct muster_effect *e = &out.at[i];
        if (e->kind == MUSTER_OUT_PROGRAM && e->program.operation == MUSTER_PROGRAM_START)
            run_tag = e->tag;
        if (e->kind == MUSTER_OUT_PROGRAM && e->program.operation >= MUSTER_PROGRAM_TELL_LEADER)
            call_tag = e->tag;
    }
}

static void end_program(uint64_t tag, enum muster_program_end how, uint64_t code)
{
    const struct muster_input in = {.kind = MUSTER_IN_PROGRAM,
                                    .now = view.now,
                                    .tag = tag,
                                    .program = {how, code}};
    out.count = out.used = 0;
    (void)muster_duty_ended(&duty, &in, &out);
}

static void assert_note(uint32_t index, enum muster_note note, const uint64_t arg[4])
{
    assert_true(index < out.count);
    assert_int_equal(out.at[index].note, note);
    assert_memory_equal(out.at[index].arg, arg, sizeof out.at[index].arg);
}

#define ASSERT_NOTE(index, note, ...)                                                              \
    assert_note(index, MUSTER_NOTE_##note, (const uint64_t[4]){__VA_ARGS__})

static void assert_order(uint32_t index, enum muster_program_operation operation, uint64_t epoch)
{
    assert_true(index < out.count);
    assert_int_equal(out.at[index].kind, MUSTER_OUT_PROGRAM);
    assert_int_equal(out.at[index].program.operation, operation);
    assert_int_equal(out.at[index].program.epoch, epoch);
}

/* The next call sees this member with a new lease. */
static void lead(uint64_t epoch)
{
    view = (struct muster_duty_view){.now = view.now,
                                     .epoch = epoch,
                                     .leader = "n1",
                                     .is_own = true,
                                     .until = view.now + S(14),
                                     .may_start = true};
}

static void follow(uint64_t epoch, const char *leader)
{
    view = (struct muster_duty_view){.now = view.now, .epoch = epoch, .leader = leader};
}

static int with_program(void **state)
{
    cfg = (struct muster_duty_config){.has_program = true,
                                      .stop_timeout = S(5),
                                      .on_change_timeout = S(8),
                                      .max_restarts = 9,
                                      .restart_pause = S(2),
                                      .reset_after = S(6)};
    memset(&duty, 0, sizeof duty);
    muster_duty_init(&duty, &cfg);
    view.now = S(100);
    follow(0, "");
    return 0;
}

static int running(void **state)
{
    with_program(state);
    lead(EPOCH);
    advance();
    return 0;
}

/* ---- while_leading ---- */

TEST_AFTER(running, start_stop_and_end_are_noted_with_the_epoch_of_the_run)
{
    ASSERT_NOTE(0, PROGRAM_STARTED, EPOCH, 1);
    assert_order(1, MUSTER_PROGRAM_START, EPOCH);
    view.yielding = true;
    advance();
    ASSERT_NOTE(0, PROGRAM_STOPPING, EPOCH, MUSTER_STOP_HANDOVER);
    assert_order(1, MUSTER_PROGRAM_STOP, EPOCH);
    end_program(run_tag, MUSTER_END_KILLED, 137);
    ASSERT_NOTE(0, PROGRAM_ENDED, EPOCH, MUSTER_END_KILLED, 137);
}

TEST_AFTER(running, a_second_end_of_the_same_run_is_ignored)
{
    end_program(run_tag, MUSTER_END_EXITED, 1);
    end_program(run_tag, MUSTER_END_EXITED, 1);
    assert_int_equal(out.count, 0);
}

TEST_AFTER(running, the_guard_gets_new_limits_only_when_the_lease_has_grown)
{
    advance();
    assert_int_equal(out.count, 0);
    view.until++;
    advance();
    assert_order(0, MUSTER_PROGRAM_EXTEND, EPOCH);
}

TEST_AFTER(running, the_program_of_a_former_epoch_ends_before_that_of_the_next_starts)
{
    lead(EPOCH + 1);
    advance();
    ASSERT_NOTE(0, PROGRAM_STOPPING, EPOCH, MUSTER_STOP_LEADER_LOST);
    advance();
    assert_int_equal(out.count, 0);
    end_program(run_tag, MUSTER_END_STOPPED, 143);
    advance();
    ASSERT_NOTE(0, PROGRAM_STARTED, EPOCH + 1, 2);
}

TEST_AFTER(running, the_program_stops_when_its_epoch_is_still_known_but_not_the_own)
{
    follow(EPOCH, "n1");
    advance();
    ASSERT_NOTE(0, PROGRAM_STOPPING, EPOCH, MUSTER_STOP_LEADER_LOST);
}

TEST_AFTER(with_program, no_program_starts_after_a_stall_in_a_shutdown_or_at_the_time_for_term)
{
    lead(EPOCH);
    view.may_start = false;
    advance();
    lead(EPOCH);
    view.draining = true;
    advance();
    lead(EPOCH);
    view.until = view.now + cfg.stop_timeout;
    advance();
    assert_false(muster_duty_may_run(&duty));
    view.until++;
    advance();
    assert_true(muster_duty_may_run(&duty));
}

/* Start the program when its pause is over; it fails after this time. */
static void fail_after(muster_dur length)
{
    if (muster_duty_deadline(&duty) != MUSTER_NEVER)
        view.now = muster_duty_deadline(&duty);
    lead(EPOCH);
    advance();
    view.now += length;
    end_program(run_tag, MUSTER_END_EXITED, 1);
}

TEST_AFTER(with_program, only_a_run_of_reset_after_ends_a_row_of_failures)
{
    fail_after(0);
    ASSERT_NOTE(1, PROGRAM_FAILED, EPOCH, 1, S(2));
    fail_after(cfg.reset_after - 1);
    ASSERT_NOTE(1, PROGRAM_FAILED, EPOCH, 2, S(4));
    fail_after(cfg.reset_after);
    ASSERT_NOTE(1, PROGRAM_FAILED, EPOCH, 1, S(2));
}

TEST_AFTER(with_program, a_first_pause_above_the_limit_of_doubling_does_not_shrink)
{
    cfg.restart_pause = MUSTER_RESTART_PAUSE_MAX + 1;
    fail_after(0);
    fail_after(0);
    ASSERT_NOTE(1, PROGRAM_FAILED, EPOCH, 2, cfg.restart_pause);
}

/* ---- on_change ---- */

static void end_call(void)
{
    end_program(call_tag, MUSTER_END_EXITED, 0);
}

/* The first call, which says "follower", has ended. */
static int with_on_change(void **state)
{
    with_program(state);
    cfg.has_program = false;
    cfg.has_on_change = true;
    advance();
    end_call();
    return 0;
}

TEST_AFTER(with_on_change, a_new_leader_is_told_at_once_with_its_name)
{
    follow(EPOCH, "n2");
    advance();
    assert_order(1, MUSTER_PROGRAM_TELL_FOLLOWER, EPOCH);
    assert_true(muster_text_equal(out.at[1].data, "n2,role,PRIMARY,"));
}

TEST_AFTER(with_on_change, a_call_has_the_mode_and_phase_of_its_time_and_repeats_the_role)
{
    follow(EPOCH, "n2");
    advance();
    view.mode = MUSTER_MODE_HEURISTIC;
    view.phase = "LAUNCH";
    advance();
    assert_int_equal(out.count, 0);
    view.phase = "SAFE_MODE";
    end_call();
    advance();
    assert_order(0, MUSTER_PROGRAM_TELL_FOLLOWER, EPOCH);
    assert_true(muster_text_equal(out.at[0].data, "n2,phase,HEURISTIC,SAFE_MODE"));
    end_call();
    view.mode = MUSTER_MODE_SAFE;
    advance();
    assert_true(muster_text_equal(out.at[0].data, "n2,mode,SAFE,SAFE_MODE"));
    end_call();
    view.mode = MUSTER_MODE_PRIMARY;
    view.draining = true;
    advance();
    assert_int_equal(out.count, 0);
}

TEST_AFTER(with_on_change, a_member_that_shuts_down_is_told_of_no_new_leader)
{
    follow(EPOCH, "n2");
    view.draining = true;
    advance();
    assert_int_equal(out.count, 0);
}

TEST_AFTER(with_on_change, the_end_of_each_own_leadership_is_a_change)
{
    lead(EPOCH);
    advance();
    lead(EPOCH + 1);
    advance();
    ASSERT_NOTE(0, ROLE_CHANGED, false, EPOCH);
    ASSERT_NOTE(1, ROLE_CHANGED, true, EPOCH + 1);
    follow(EPOCH + 1, "n1");
    advance();
    ASSERT_NOTE(0, ROLE_CHANGED, false, EPOCH + 1);
}

TEST_AFTER(with_on_change, a_call_ends_once_and_only_with_its_own_tag)
{
    const uint64_t former = call_tag;
    end_program(former, MUSTER_END_KILLED, 137);
    assert_int_equal(out.count, 0);
    lead(EPOCH);
    advance();
    end_program(former, MUSTER_END_EXITED, 0);
    assert_false(muster_duty_has_told_all(&duty));
    end_call();
    assert_true(muster_duty_has_told_all(&duty));
}

TEST_AFTER(with_on_change, a_call_has_failed_unless_it_exits_by_itself_with_0)
{
    lead(EPOCH);
    advance();
    end_program(call_tag, MUSTER_END_EXITED, 3);
    ASSERT_NOTE(0, ON_CHANGE_FAILED, MUSTER_END_EXITED, 3);
    follow(0, "");
    advance();
    end_program(call_tag, MUSTER_END_STOPPED, 0);
    ASSERT_NOTE(0, ON_CHANGE_FAILED, MUSTER_END_STOPPED, 0);
}

TEST_AFTER(with_on_change, the_guard_is_told_to_stop_the_program_before_on_change_is_called)
{
    cfg.has_program = true;
    lead(EPOCH);
    advance();
    end_call();
    follow(0, "");
    advance();
    assert_order(1, MUSTER_PROGRAM_STOP, EPOCH);
    assert_order(3, MUSTER_PROGRAM_TELL_FOLLOWER, EPOCH);
}
