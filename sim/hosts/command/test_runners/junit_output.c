/* SPDX-License-Identifier: Apache-2.0 */
/* The parser for the consoles of JUnit 4 and 5, and Surefire. For XML, see command_junit.h. */
#include "sim/hosts/command/test_runners/test_reading.h"

static const struct summary summaries[] = {
    {"OK ([0-9]* test*)", TOTALS, {" test"}},
    {"Tests run: *Time elapsed*", NOTHING},
    {"Tests run: *Failures: *", TOTALS, {"run: "}, {"Failures: ", "Errors: "}, "Skipped: "},
    {"\\[ * tests successful *]", TOTALS, {" tests"}},
    {"\\[ * tests failed *]", TOTALS, {NULL}, {" tests"}},
    {"\\[ * containers failed *]", TOTALS, {NULL}, {" containers"}},
    {"No tests to run.", TOTALS},
    {"Tests are skipped.", TOTALS},
    {"Crashed tests:", TROUBLE},
    {"The forked VM terminated without*", TROUBLE},
    {"COMPILATION ERROR*", TROUBLE},
    {NULL},
};

/* "No tests to run." is no explanation: another harness of the same build may run them. */
static const char *const explanations[] = {
    "OK (0 tests)",
    "Tests run: *Skipped: [1-9]*",
    "\\[ * 0 tests successful *]",
    NULL,
};

static bool read_line(struct reading *x)
{
    if (after_number(after(x->line, "There was "), " failure:") ||
        after_number(after(x->line, "There were "), " failures:"))
        return emit_section(x, TEST_JUNIT_FAILURES, TEST_IDENTITY);
    const char *name = x->o->section == TEST_JUNIT_FAILURES ? after_number(x->line, ") ") : NULL;
    name = name ? name : after_either(x->text, "JUnit Jupiter:", "JUnit Vintage:");
    return name && emit_test(x, name, NULL, true, TEST_IDENTITY);
}

const struct test_runner test_runner_junit = {read_line, summaries, explanations};
