/* SPDX-License-Identifier: Apache-2.0 */
/* The parser for Python's unittest. */
#include "sim/hosts/command/test_runners/test_reading.h"

#define RULE 70 /* characters */

static const char *const explanations[] = {
    "Ran 0 tests in [0-9]*",
    "OK (skipped=[1-9]*",
    "NO TESTS RAN*",
    NULL,
};

/* `skipped` also counts classes and subtests, so the marks of progress are evidence, too. */
static void read_totals(struct reading *x)
{
    struct test_output *o = x->o;
    const char *line = x->line;
    if (line[strspn(line, "s")] == '.' || strstr(line, " ... ok") || strcmp(line, "ok") == 0)
        o->unittest.has_passed_one = true;
    if (matches("Ran [0-9]* test* in [0-9]*s", line)) {
        o->unittest.started = number_at(line, "Ran ");
        o->unittest.awaits_result = true;
    }
    if (!o->unittest.awaits_result ||
        !(matches("OK*", line) || matches("FAILED (*", line) || matches("NO TESTS RAN*", line)))
        return;
    const uint64_t skipped = number_at(line, "skipped=");
    const uint64_t ran = o->unittest.started > skipped ? o->unittest.started - skipped : 0;
    const bool has_passed_one = o->unittest.started > 0 && o->unittest.has_passed_one;
    emit_totals(x, ran > 0 ? ran : has_passed_one,
                number_at(line, "(failures=") + number_at(line, "errors=") +
                    number_at(line, "unexpected successes="));
    memset(&o->unittest, 0, sizeof o->unittest);
}

/* Other output may come between a heading and the rule above it. */
static bool read_line(struct reading *x)
{
    const char *name = after_either(x->line, "FAIL: ", "ERROR: ");
    const bool is_named = after(name, "test") || after_either(name, "setUp", "tear");
    const unsigned readers =
        (is_named ? TEST_IDENTITY : 0) | (x->o->unittest.follows_rule ? TEST_QUOTE : 0);
    read_totals(x);
    x->o->unittest.follows_rule = strspn(x->line, "=") == RULE && !x->line[RULE];
    if (name && readers && strstr(name, " (")) {
        x->o->section = readers & TEST_QUOTE ? TEST_UNITTEST_FAILURE : x->o->section;
        return emit_test(x, name, NULL, true, readers);
    }
    if (x->o->section != TEST_UNITTEST_FAILURE)
        return false;
    if (after(x->line, "Ran ") || after_either(x->line, "Stdout:", "Stderr:"))
        (void)emit_section(x, TEST_ANYWHERE, 0);
    emit_traceback(x);
    return false;
}

const struct test_runner test_runner_unittest = {read_line, NULL, explanations};
