/* SPDX-License-Identifier: Apache-2.0 */
/* Which messages are one failure, and which are two. */
#include "core/random.h"
#include "sim/shrink/known_finding.h"
#include "tests/lib/unit_test.h"

#include <string.h>

static void compare(bool is_same, const char *property, const char *a, const char *b)
{
    static const struct muster_group groups[] = {{"db", 2, 2}, {"web-app", 4, 1}};
    static const struct muster_scenario s = {
        .names = {"ada", "bob", "db1", "db2", "web-app"}, .groups = groups, .group_count = 2};
    char first[MUSTER_SYMPTOM_SIZE], second[MUSTER_SYMPTOM_SIZE];
    const enum muster_failure_cause cause = muster_stored_cause(&s, property);
    const struct muster_evidence *ea = EVIDENCE(VIOLATED, .quote = a);
    const struct muster_evidence *eb = EVIDENCE(VIOLATED, .quote = b);
    muster_symptom_write(&s, (struct muster_failure){cause, property, NULL, ea}, first);
    muster_symptom_write(&s, (struct muster_failure){cause, property, NULL, eb}, second);
    if ((strcmp(first, second) == 0) != is_same)
        fail_msg("'%s' gives '%s', and '%s' gives '%s'", a, first, b, second);
}

TEST(data_does_not_count)
{
    static const char *const pairs[][2] = {
        {"order 17 is lost", "order deadbeef is lost"},
        {"delta 102 (-3ms)", "delta -114 (+5ms)"},
        {"got [1, -2]", "got [-3]"},
        {"at 0x7f3a", "at 0xffff"},
        {"lost [1, 2, 3]", "lost [4]"},
        {"lost {'a1', 'b2'}", "lost {'c3'}"},
        {"took 1.5s", "took 20 ms"},
        {"no /tmp/tmpab_cdefg/db", "no /tmp/tmp8x2k1q0z/db"},
        {"no tmp.XkqPzrTTab", "no tmp.a8Hq20Lmzz"},
        {"in /tmp/TestPut123/001", "in /tmp/TestPut98765/002"},
        {"key cus_9aB", "key cus_77x"},
        {"id aZbYcXqq", "id 8hG2kk1P"},
        {"db1 and ada", "db2 and bob"},
        {"a\n  b ", "a b"},
        {"plan.yaml:3: oops", "found/x-1.yaml:12: oops"},
    };
    for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++)
        compare(true, "p", pairs[i][0], pairs[i][1]);
}

static bool are_one(const struct muster_evidence *a, const struct muster_evidence *b)
{
    char first[MUSTER_SYMPTOM_SIZE], second[MUSTER_SYMPTOM_SIZE];
    muster_symptom_write(NULL, (struct muster_failure){.property = "p", .evidence = a}, first);
    muster_symptom_write(NULL, (struct muster_failure){.property = "p", .evidence = b}, second);
    return strcmp(first, second) == 0;
}

TEST(evidence_counts_but_not_an_example)
{
    const int exit_1 = 1 << 8, exit_2 = 2 << 8, segv = 11, abrt = 6;
    assert_true(are_one(EVIDENCE(LOST_ITEMS, .subject = "x"), EVIDENCE(LOST_ITEMS)));
    assert_false(are_one(EVIDENCE(EXITED, .status = &exit_1), EVIDENCE(EXITED, .status = &exit_2)));
    assert_false(are_one(EVIDENCE(EXITED, .status = &segv), EVIDENCE(EXITED, .status = &abrt)));
    assert_false(are_one(EVIDENCE(EXITED, .status = &segv), EVIDENCE(EXITED, .status = &exit_1)));
    assert_false(are_one(EVIDENCE(COMMAND_FAILED, .subject = "x"), EVIDENCE(COMMAND_FAILED)));
    assert_false(are_one(EVIDENCE(NOT_READY, .detail = "hook"), EVIDENCE(NOT_READY)));
    assert_false(are_one(EVIDENCE(NOT_READY), EVIDENCE(CRASH_LOOP)));
}

TEST(no_quote_makes_a_failure_excusable)
{
    const int finished = 0, failed = 1 << 8;
    const char *words = "worker exited with status 0";
    assert_true(muster_evidence_is_excusable(EVIDENCE(EXITED, .status = &finished), false));
    assert_false(
        muster_evidence_is_excusable(EVIDENCE(EXITED, .status = &failed, .quote = words), false));
    assert_false(muster_evidence_is_excusable(
        EVIDENCE(CRASH_LOOP, .status = &failed, .quote = words), true));
    assert_true(
        muster_evidence_is_excusable(EVIDENCE(NOT_READY, .quote = " in a crash loop"), true));
}

TEST(tests_errors_and_groups_count)
{
    static const char *const pairs[][2] = {
        {"a.py::test_utf8 failed", "a.py::test_utf16 failed"},
        {"--- FAIL: TestCase1", "--- FAIL: TestCase2"},
        {"KeyError: 1", "ValueError: 1"},
        {"ArrayIndexOutOfBoundsException", "StringIndexOutOfBoundsException"},
        {"assert 1 == 2", "assert 1 < 2"},
        {"order_17 is lost", "invoice_17 is lost"},
        {"db1 exited", "web-app exited"},
        {"adam exited", "bobm exited"},
    };
    for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++)
        compare(false, "p", pairs[i][0], pairs[i][1]);
}

TEST(every_uuid_and_hexadecimal_id_is_data)
{
    struct muster_random r = {1};
    for (uint32_t i = 0; i < 5000; i++) {
        char text[] = "lost xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx of xxxxxx.";
        for (char *x = text; (x = strchr(x, 'x'));)
            *x = "0123456789abcdef"[muster_random_below(&r, 16)];
        compare(true, "p", text, "lost 1 of 2.");
    }
}
