/* SPDX-License-Identifier: Apache-2.0 */
/* Shows each line to the parsers: see test_output.h. */
#include "sim/hosts/command/test_runners/test_reading.h"

#define RUST_FAILED_CODE  101
#define SHELL_ERROR_CODES 126 /* and above */

static const struct test_runner *const runners[] = {
    &test_runner_pytest, &test_runner_unittest, &test_runner_go,
    &test_runner_cargo,  &test_runner_junit,    &test_runner_jest,
    &test_runner_mocha,  &test_runner_node,     &test_runner_google,
};
#define RUNNERS (sizeof runners / sizeof runners[0])

/* Skip indentation, pytest's frame and Maven's log level. */
static const char *skip_decoration(const char *line)
{
    if (after(line, "[INFO] ") || after(line, "[WARNING] ") || after(line, "[ERROR] "))
        return strchr(line, ' ') + 1;
    return line + strspn(line, "= ");
}

static void read_summary(struct reading *x, const struct test_runner *runner, const char *text)
{
    bool *is_explained = &x->tests->totals.printed.is_explained;
    const struct summary *s = runner->summaries;
    while (s && s->pattern && !matches(s->pattern, text))
        s++;
    if (s && s->pattern)
        emit_summary(x, s, text);
    for (const char *const *one = runner->explanations; *one && !*is_explained; one++)
        *is_explained = matches(*one, text);
}

static bool ends_report(const char *text)
{
    static const char *const ends[] = {"--- PASS: ", "--- SKIP: ",   "FAIL\t",      "FAIL ",
                                       "PASS ",      "Test Suites:", "Test Files ", "● Console",
                                       "console.",   "Tests run: ",  "Ran ",        "Stdout:",
                                       "Stderr:",    "# Subtest: ",  "# tests "};
    for (size_t i = 0; i < sizeof ends / sizeof *ends; i++)
        if (after(text, ends[i]))
            return true;
    return false;
}

/* The first line of the error of a test that emit_nested_test has reported. */
static void read_message(struct reading *x)
{
    const char *text = x->o->in_diagnostics ? after(x->text, "error: ") : x->text;
    x->o->in_diagnostics = !text;
    if (!text || (text != x->text && text[0] == '|'))
        return;
    emit_assertion(x, text, false);
    emit_quoted(x, NULL);
}

/* Python's reports also quote the source. Of chained exceptions, the last one counts, and in a
 * group any failed assertion. */
static void read_python_outcome(struct reading *x)
{
    const char *marked = after(x->line, "E  ");
    const char *text = marked ? marked + strspn(marked, " ") : x->line;
    const bool begins = after(x->line, "Traceback (most") != NULL;
    const bool is_exception = x->o->outcome.in_traceback && x->text == x->line && !begins;
    const struct identified_test *test = current_test(x);
    const bool is_decided = x->o->in_group && test && test->outcome == TEST_ASSERTION;
    if (is_exception && x->o->in_group)
        test_identity_end_failure(&x->tests->identity);
    if (!is_decided && (is_exception || (marked && !x->o->outcome.is_marked)))
        emit_outcome(x, test_outcome_of_exception(text), text);
    x->o->outcome.is_marked = marked || strcmp(x->line, "E") == 0;
    x->o->outcome.in_traceback = begins || (x->o->outcome.in_traceback && !is_exception);
}

/* The quote may have more than the line that names the exception. */
static const char *quoted_message(const struct reading *x, const struct identified_test *test,
                                  const char *line)
{
    for (const struct service_test *t = x->tests->at; t < x->tests->at + x->tests->count; t++)
        if (t->assertion[0] && strstr(t->name, test->name))
            return t->assertion;
    return line;
}

/* The runners of Java and JavaScript print the exception among the first lines of a test. */
static void read_outcome(struct reading *x)
{
    const char *labeled = after_either(x->text, "=> ", "name: '");
    const char *text = labeled ? labeled : x->text;
    const struct identified_test *test = current_test(x);
    const enum test_section section = x->o->section;
    if (section == TEST_PYTEST_FAILURES || section == TEST_UNITTEST_FAILURE) {
        read_python_outcome(x);
    } else if (!test || section == TEST_GO_TEST || section == TEST_CARGO_FAILURES) {
        return;
    } else if (x->o->outcome.has_no_exceptions) {
        x->o->outcome.has_no_exceptions = !after(text, "failureType: ") && !after(text, "ok ");
        if (after(text, "failureType: ") || test_outcome_of_message(text) == TEST_ERROR)
            emit_outcome(x, TEST_ERROR, "");
    } else if ((labeled || !test->first[0]) && test->outcome != TEST_ASSERTION &&
               test_outcome_of_exception(text) == TEST_ASSERTION) {
        emit_outcome(x, TEST_ASSERTION, quoted_message(x, test, text));
    }
}

unsigned test_output_read(struct test_output *o, struct service_tests *tests, const char *line)
{
    struct reading x = {o, tests, line, line + strspn(line, " \t"), 0};
    /* These two quote what the tests have printed. */
    const struct test_runner *only = o->section == TEST_PYTEST_FAILURES  ? &test_runner_pytest
                                     : o->section == TEST_CARGO_FAILURES ? &test_runner_cargo
                                                                         : NULL;
    bool is_heading = false;
    if (!x.text[0]) {
        o->in_assertion &= o->section != TEST_PYTEST_FAILURES;
        o->outcome.is_marked = false;
        return 0;
    }
    const char *bare = skip_decoration(line);
    for (size_t i = 0; i < RUNNERS; i++) {
        read_summary(&x, runners[i], bare);
        if (!is_heading && runners[i]->read && (!only || only == runners[i]))
            is_heading = runners[i]->read(&x);
    }
    if (o->awaits_message && !(x.readers & TEST_QUOTE))
        read_message(&x);
    if (!is_heading && !only && tests->identity.current && ends_report(x.text))
        emit_test_end(&x, TEST_IDENTITY);
    if (!is_heading)
        read_outcome(&x);
    if (!is_heading && only != &test_runner_cargo)
        emit_frame(&x, line);
    return x.readers;
}

/* Mocha exits with the number of failures. */
bool test_output_explains_exit(const struct test_output *o, int code)
{
    return code == 1 || code == RUST_FAILED_CODE ||
           (o->section == TEST_MOCHA_FAILURES && code < SHELL_ERROR_CODES);
}
