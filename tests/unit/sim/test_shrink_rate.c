/* SPDX-License-Identifier: Apache-2.0 */
/* What a finding claims about its failure rate. */
#include "sim/shrink/failure_rate.h"
#include "tests/lib/unit_test.h"

#include <string.h>

static void check(uint32_t failed, uint32_t runs, uint32_t seeds, const char *words)
{
    char text[MUSTER_RATE_TEXT_SIZE];
    const struct muster_shrink_rate rate = muster_rate_of(failed, runs);
    muster_rate_describe(&rate, text);
    assert_int_equal(rate.seeds, seeds);
    assert_non_null(strstr(text, words));
}

TEST(a_small_sample_gives_no_rate)
{
    check(0, 0, 20, "not measured");
    check(1, 1, 20, "not measured");
    check(5, 5, 20, "not measured");
    check(0, 7, 20, "not measured");
    check(1, 7, 20, "not measured");
}

TEST(a_sufficient_sample_gives_a_rate)
{
    check(6, 6, 4, "6 of 6 fresh seeds fail");
    check(5, 6, 6, "5 of 6 fresh seeds fail");
    check(1, 96, 200, "too rare");
    check(0, 96, 20, "too rare");
}
