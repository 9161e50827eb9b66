/* SPDX-License-Identifier: Apache-2.0 */
/* When a fuzzing campaign with a time limit ends. */
#include "sim/campaign/fuzz.h"
#include "tests/lib/unit_test.h"

static struct muster_fuzz x;
static struct muster_plan_frame frame;

/* A campaign of real programs whose default time is up. */
static int start(void **state)
{
    (void)state;
    x.request = (struct muster_fuzz_request){.time = MUSTER_SECOND, .is_default_time = true};
    x.frames = &frame;
    x.frame_count = 1;
    x.draws = frame.real_programs = true;
    x.started = muster_runner_now() - MUSTER_SECOND;
    x.runs = 99;
    x.finding_count = 0;
    assert_false(muster_fuzz_is_over(&x));
    return 0;
}

TEST_AFTER(start, enough_runs_end_the_extension)
{
    x.runs++;
    assert_true(muster_fuzz_is_over(&x));
}

TEST_AFTER(start, a_finding_ends_the_extension)
{
    x.finding_count++;
    assert_true(muster_fuzz_is_over(&x));
}

TEST_AFTER(start, ten_minutes_end_the_extension)
{
    x.started -= 600 * MUSTER_SECOND;
    assert_true(muster_fuzz_is_over(&x));
}

TEST_AFTER(start, an_explicit_limit_is_not_extended)
{
    x.request.is_default_time = false;
    assert_true(muster_fuzz_is_over(&x));
}

TEST_AFTER(start, a_model_gets_no_extension)
{
    frame.real_programs = false;
    assert_true(muster_fuzz_is_over(&x));
}
