/* SPDX-License-Identifier: Apache-2.0 */
/* Health at its bounds: what a sample may say and still be understood, what an unknown sample does
 * to the fallback mode, and the first wait of a series of retries. */
#include "core/health/fallback.h"
#include "core/health/retry.h"
#include "tests/lib/unit_test.h"

#include "core/base/text.h"

#define HEALTHY "system=HEALTHY failed=0 circuit=CLOSED failures_1h=0"

static const struct muster_recovery_config thresholds = {.retry_failures_1h = 50,
                                                         .failed_components = 2};

static struct muster_health sample(const char *text)
{
    struct muster_health h;
    muster_health_parse(&h, muster_text_bytes(text));
    return h;
}

TEST(only_a_value_that_is_not_understood_makes_the_member_unknown)
{
    static const struct {
        const char *text;
        bool is_unknown;
    } cases[] = {
        {"accuracy_ppm=1000000", false},
        {"accuracy_ppm=1000001", true},
        {"fallback=HEURISTIC", false},
        {"fallback=SOMEHOW", true},
        {"system circuit", false}, /* words without a value */
        {"component.pump=HEALTHY", false},
        {"component.fan=SPINS component.pump=HEALTHY", true},
        {"circuit=AJAR component.pump=HEALTHY", true},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        if (sample(cases[i].text).member_unknown != cases[i].is_unknown)
            fail_msg("%s", cases[i].text);
}

TEST(a_number_beyond_the_last_mode_has_no_name)
{
    assert_string_equal(muster_mode_text(MUSTER_MODE_SAFE), "SAFE");
    assert_string_equal(muster_mode_text(MUSTER_MODE_SAFE + 1), "?");
}

TEST(a_sample_that_confirms_the_mode_gives_no_cause)
{
    const struct muster_health h = sample(HEALTHY);
    enum muster_fallback_cause cause = MUSTER_FALLBACK_NONE;
    assert_int_equal(muster_fallback_judge(&thresholds, &h, MUSTER_MODE_PRIMARY, &cause),
                     MUSTER_MODE_PRIMARY);
    assert_int_equal(cause, MUSTER_FALLBACK_NONE);
}

TEST(an_unknown_sample_does_not_turn_the_agreed_mode_into_the_own_vote)
{
    static struct muster_effects out;
    const struct muster_health healthy = sample(HEALTHY), unknown = sample("");
    struct muster_fallback f;
    muster_fallback_init(&f);
    muster_fallback_observe(&f, &thresholds, 1, &healthy, &out);
    assert_true(muster_fallback_decide(&f, 2, MUSTER_MODE_SAFE, &out));
    muster_fallback_observe(&f, &thresholds, 3, &unknown, &out);
    assert_int_equal(f.local, MUSTER_MODE_PRIMARY);
    assert_int_equal(f.mode, MUSTER_MODE_SAFE);
}

/* An intent does not ask before its first attempt. */
TEST(the_first_decorrelated_wait_is_at_most_three_times_the_base)
{
    const struct muster_retry_config cfg = {3, 100, 100000, MUSTER_JITTER_DECORRELATED};
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct muster_retry retry;
        muster_dur wait;
        muster_retry_init(&retry, &cfg, seed);
        assert_true(muster_retry_wait(&retry, 2, &wait));
        assert_in_range(wait, 100, 300);
    }
}
