/* SPDX-License-Identifier: Apache-2.0 */
/* Every time that muster prints can be read again, from a file and from an option. */
#include "config/document.h"
#include "core/base/text.h"
#include "core/random.h"
#include "reports/report.h"
#include "tests/lib/unit_test.h"
#include "tools/muster/cli/options.h"

#define SAMPLES 20000

/* Spread over all magnitudes, up to 146 years. */
static muster_dur sample(struct muster_random *r)
{
    const uint64_t bits = muster_random_next(r);
    return bits >> (2 + muster_random_next(r) % 62);
}

static muster_dur read_back(const char *text)
{
    static struct muster_diagnostics d;
    const struct muster_doc node = {.kind = MUSTER_NODE_SCALAR, .text = text};
    muster_dur from_file = 0, from_option = 0;
    if (muster_doc_duration(&node, 0, MUSTER_NEVER, false, &from_file, &d) != 0 ||
        !muster_options_time(text, &from_option))
        fail_msg("'%s' is not read", text);
    assert_int_equal(from_file, from_option);
    return from_file;
}

TEST(exact_times_are_read_exactly)
{
    struct muster_random r = {1};
    for (int i = 0; i < SAMPLES; i++) {
        const muster_dur time = sample(&r);
        char text[32];
        struct muster_text t = muster_text_in(text, sizeof text);
        muster_text_add_duration(&t, time);
        assert_int_equal(read_back(text), time);
        muster_report_instant(time, text, sizeof text);
        assert_int_equal(read_back(text), time);
    }
}

TEST(rounded_durations_are_read_as_the_least_that_prints_so)
{
    struct muster_random r = {2};
    for (int i = 0; i < SAMPLES; i++) {
        char text[32], other[32];
        muster_report_duration(sample(&r), text, sizeof text);
        const muster_dur read = read_back(text);
        muster_report_duration(read, other, sizeof other);
        assert_string_equal(other, text);
        if (read == 0)
            continue;
        muster_report_duration(read - 1, other, sizeof other);
        assert_string_not_equal(other, text);
    }
}
