/* SPDX-License-Identifier: Apache-2.0 */
/* Any bytes as the output of a test runner, and as a JUnit report. */
#include "sim/hosts/command/output/command_exit_quote.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

static void check(const struct service_exit_quote *q)
{
    char identity[MUSTER_IDENTITY_SIZE];
    service_exit_identity(q, "timed out", NULL, identity);
    assert(!identity[0] || strstr(identity, "; timed out")); /* it is never cut */
    assert(test_totals_find_gap(&q->tests.totals, 0) ||
           test_totals_sum(&q->tests.totals).failed == 0);
    assert(memchr(q->text, 0, sizeof q->text) && !strpbrk(q->text, "\033\r\n"));
    assert(service_tests_failed(&q->tests) == (strstr(q->text, "; failed test: ") == q->text));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct service_exit_quote printed = {0}, written = {0};
    char *text = strndup(size ? (const char *)data : "", size), *rest = text;
    muster_time now = 0;
    assert(text);
    for (const char *line; (line = strsep(&rest, "\n")); now += 100 * MUSTER_MILLISECOND) {
        service_exit_quote_add(&printed, line, now);
        check(&printed);
    }
    service_junit_add(&written.junit, &written.tests, (const char *)data, size);
    service_exit_quote_tests(&written);
    check(&written);
    free(text);
    return 0;
}
