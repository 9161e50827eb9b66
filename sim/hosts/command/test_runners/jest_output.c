/* SPDX-License-Identifier: Apache-2.0 */
/* The parser for Jest and Vitest. */
#include "sim/hosts/command/test_runners/test_reading.h"

static const struct summary summaries[] = {
    {"Tests: * total", TOTALS, {" passed"}, {" failed"}},
    {"Tests  [0-9]* (*)", TOTALS, {" passed", " expected fail"}, {" failed"}},
    {"No test* found, exiting with code *", TOTALS},
    {"Errors  [0-9]* error*", TROUBLE},
    {NULL},
};

static const char *const explanations[] = {
    "Tests:       [1-9]* skipped, *",
    "Tests:       [1-9]* todo, *",
    "Tests  [1-9]* skipped *",
    "Tests  [1-9]* todo *",
    "No test* found, exiting with code *",
    NULL,
};

/* Jest's message lies between "● NAME" and the excerpt of the source, or the stack. */
static bool read_line(struct reading *x)
{
    const char *jest = after(x->line, "  ● "), *vitest = after(x->line, " FAIL  ");
    if (after_either(x->line, "FAIL ", " FAIL ") && x->o->section < TEST_PYTEST_FAILURES)
        (void)emit_section(x, TEST_JEST_FILE, 0);
    const bool is_inside = x->o->section == TEST_JEST_FILE;
    if (jest && strcmp(jest, "Console") != 0)
        return emit_test(x, jest, NULL, true, is_inside ? TEST_BOTH : TEST_IDENTITY);
    if (is_inside && after(x->line, "Test Suites: "))
        (void)emit_section(x, TEST_ANYWHERE, 0);
    else if (is_inside && (!after(x->line, "    ") || after(x->text, "at ") ||
                           x->text[strspn(x->text, "> " DIGITS)] == '|'))
        emit_test_end(x, TEST_QUOTE);
    else if (is_inside)
        emit_assertion(x, x->text, false);
    /* Without these marks, it is Jest's line for a whole file. */
    return vitest && (strstr(vitest, " > ") || strstr(vitest, " [ ")) &&
           emit_test(x, vitest, NULL, true, TEST_IDENTITY);
}

const struct test_runner test_runner_jest = {read_line, summaries, explanations};
