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
    muster_symptom_write(&s, (struct muster_failure){cause, property, NULL, a}, first);
    muster_symptom_write(&s, (struct muster_failure){cause, property, NULL, b}, second);
    if ((strcmp(first, second) == 0) != is_same)
        fail_msg("'%s' gives '%s', and '%s' gives '%s'", a, first, b, second);
}

TEST(data_does_not_count)
{
    static const char *const pairs[][2] = {
        {"order 17 is lost", "order deadbeef is lost"},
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
    compare(true, "no_job_twice", "db1 does job 'a', which", "db2 repeated job 'b', which it");
    compare(true, "no_job_twice", "db1 does job 'alice', which", "db2 does job 'carol', which");
    compare(true, "linearizable", "explains a read", "explains a cas");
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
