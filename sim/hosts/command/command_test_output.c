/* SPDX-License-Identifier: Apache-2.0 */
/* See command_test_output.h. */
#include "sim/hosts/command/command_test_output.h"

#include "sim/hosts/command/command_excerpt.h"

#include <assert.h>

#define DIGITS        "0123456789"
#define UNITTEST_RULE 70 /* characters */

struct reading {
    struct service_test_output *o;
    struct service_tests *tests;
    char *line, *text; /* with and without its indentation */
};

static char *after(char *text, const char *prefix)
{
    return service_text_after(text, prefix) ? text + strlen(prefix) : NULL;
}

static char *after_either(char *text, const char *one, const char *other)
{
    return after(text, one) ? after(text, one) : after(text, other);
}

/* The message of "FILE:12: MESSAGE", or null. */
static char *after_location(char *text)
{
    char *number = after(text + strcspn(text, ": "), ":");
    return number && strspn(number, DIGITS) ? after(number + strspn(number, DIGITS), ":") : NULL;
}

static struct service_test *current(const struct reading *x)
{
    assert(x->o->current > 0 && x->o->current <= SERVICE_TESTS_MAX + 1);
    return &x->tests->at[x->o->current - 1];
}

/* `test` may be null. */
static void enter(const struct reading *x, enum service_section section,
                  const struct service_test *test)
{
    *x->o = (struct service_test_output){.section = section,
                                         .current = test ? 1 + (uint32_t)(test - x->tests->at) : 0};
}

static struct service_test *failed(const struct reading *x, const char *name)
{
    struct service_test *test = service_tests_get(x->tests, name);
    test->has_failed = true;
    return test;
}

static void set_assertion(const struct reading *x, const char *text)
{
    current(x)->assertion[0] = 0;
    service_test_explain(current(x), text);
}

/* Of chained Python exceptions, the last one has failed the test. */
static bool read_traceback(const struct reading *x)
{
    const bool is_exception = x->o->in_traceback && x->text == x->line;
    if (is_exception)
        set_assertion(x, x->line);
    x->o->in_traceback = after(x->line, "Traceback (most") || (x->o->in_traceback && !is_exception);
    return is_exception;
}

/* ---- pytest ---- */

/* Cut the title out of "=== TITLE ===". Null if the line is something else. */
static char *take_title(char *line, const char *fill)
{
    char *start = line + strspn(line, fill), *end = strrchr(line, ' ');
    if (start == line || *start != ' ' || end == start || !end[1] || end[1 + strspn(end + 1, fill)])
        return NULL;
    *end = 0;
    return start + 1;
}

/* Whether a heading such as "Class.test[1]" is that of a node id, "file.py::Class::test[1]". */
static bool is_heading_of(const char *heading, const char *id)
{
    const char *at = strstr(id, "::");
    for (at = at ? at + 2 : id; *heading && strcmp(heading, "…") != 0; heading++, at++) {
        if (*heading == '.' && service_text_after(at, "::"))
            at++;
        else if (*heading != *at)
            return strcmp(at, "…") == 0;
    }
    return *heading || !*at;
}

/* A test appears under its heading and under its node id, in either order. The id is kept. */
static struct service_test *failed_in_pytest(const struct reading *x, const char *name)
{
    for (struct service_test *t = x->tests->at; t < x->tests->at + x->tests->count; t++) {
        if (t->has_failed && is_heading_of(name, t->name) && !t->assertion[0])
            return t;
        if (t->has_failed && (!t->name[0] || is_heading_of(t->name, name))) {
            t->name[0] = 0;
            service_text_append(t->name, sizeof t->name, name);
            return t;
        }
    }
    return failed(x, name);
}

static bool read_pytest_heading(const struct reading *x)
{
    char *title = after(x->line, "_ _ ") ? NULL : take_title(x->line, "_");
    if (!title)
        return false;
    const char *name = after_either(title, "ERROR at setup of ", "ERROR at teardown of ");
    name = name ? name : after_either(title, "ERROR collecting ", "");
    const struct service_test *test = failed_in_pytest(x, name);
    enter(x, SERVICE_PYTEST_FAILURES, test->assertion[0] ? NULL : test);
    return true;
}

static bool read_pytest_failure(const struct reading *x)
{
    if (read_pytest_heading(x))
        return true;
    if (x->line[0] == '-' && strstr(x->line, "- Captured "))
        enter(x, SERVICE_PYTEST_FAILURES, NULL);
    if (x->tests->count == 0 && after_location(x->line)) { /* --tb=line: the name comes later */
        service_test_explain(failed(x, ""), after_location(x->line));
        return true;
    }
    if (!x->o->current)
        return false;
    const bool is_marked = after(x->line, "E  ") || strcmp(x->line, "E") == 0;
    const bool follows_place = after(current(x)->assertion, "File \"") &&
                               service_names_exception(x->line + strspn(x->line, "E "));
    if (is_marked && (!x->o->in_assertion || follows_place))
        set_assertion(x, x->line + 1); /* a syntax error begins with its place */
    x->o->in_assertion = is_marked;
    return is_marked || read_traceback(x);
}

/* "FAILED ID - MESSAGE", which pytest cuts to the width of the terminal. */
static bool read_pytest_summary(const struct reading *x)
{
    char *id = after_either(x->line, "FAILED ", "ERROR ");
    if (!id || !memchr(id, '.', strcspn(id, ":")))
        return false;
    char *rest = id + strcspn(id, "[ ");
    char *message = strstr(rest, *rest == '[' ? "] - " : " - ");
    if (message) {
        message += *message == ']';
        *message = 0;
    }
    struct service_test *test = failed_in_pytest(x, id);
    if (message && !test->assertion[0])
        service_test_explain(test, message + strlen(" - "));
    return true;
}

/* "ID FAILED [ 50%]" of -v is all that a run prints before it times out. */
static bool read_pytest_progress(const struct reading *x)
{
    char *file = strstr(x->line, ".py::"), *result = file ? strstr(file, " FAILED") : NULL;
    if (!result || strchr(x->line, ' ') < file)
        return false;
    *result = 0;
    (void)failed_in_pytest(x, x->line);
    return true;
}

/* The last line of -q has no frame: "1 failed, 2 passed in 0.05s". */
static bool is_pytest_total(char *line)
{
    return strspn(line, DIGITS) && after_either(line + strspn(line, DIGITS), " failed", " error") &&
           strstr(line, " in ");
}

static bool read_pytest(const struct reading *x)
{
    const bool was_inside = x->o->section == SERVICE_PYTEST_FAILURES ||
                            x->o->section == SERVICE_PYTEST_SUMMARY;
    char *title = take_title(x->line, "=");
    if (title && (strcmp(title, "FAILURES") == 0 || strcmp(title, "ERRORS") == 0))
        enter(x, SERVICE_PYTEST_FAILURES, NULL);
    else if (title && strcmp(title, "short test summary info") == 0)
        enter(x, SERVICE_PYTEST_SUMMARY, NULL);
    else if (was_inside && (title || is_pytest_total(x->line)))
        enter(x, SERVICE_SECTION_NONE, NULL);
    else if (x->o->section == SERVICE_PYTEST_FAILURES)
        return read_pytest_failure(x);
    else
        return was_inside ? read_pytest_summary(x) : read_pytest_progress(x);
    return false;
}

/* ---- unittest ---- */

static bool read_unittest(const struct reading *x)
{
    const char *name = x->o->follows_rule ? after_either(x->line, "FAIL: ", "ERROR: ") : NULL;
    x->o->follows_rule = strspn(x->line, "=") == UNITTEST_RULE && !x->line[UNITTEST_RULE];
    if (name && strstr(name, " (")) {
        enter(x, SERVICE_UNITTEST_FAILURE, failed(x, name));
        return true;
    }
    if (x->o->section != SERVICE_UNITTEST_FAILURE)
        return false;
    if (after(x->line, "Ran ") || after_either(x->line, "Stdout:", "Stderr:"))
        enter(x, SERVICE_SECTION_NONE, NULL);
    return x->o->current && read_traceback(x);
}

/* ---- go test ---- */

static char *take_word(char *text)
{
    text += strspn(text, " ");
    text[strcspn(text, " ")] = 0;
    return text;
}

/* t.Log and t.Error print alike, so a test's last message counts. testify adds labeled lines. */
static bool read_go_message(const struct reading *x)
{
    const char *message = x->text > x->line ? after_location(x->text) : NULL;
    const char *labeled = after_either(x->text, "Error: ", "Messages: ");
    if (after(x->line, "panic: ") || (message && strstr(x->text, ".go:"))) {
        set_assertion(x, x->text);
        x->o->in_assertion = message != NULL;
        current(x)->has_failed |= !message;
        return true;
    }
    if (!after(x->line, "        ") || after(x->text, "Error Trace:") ||
        after_either(x->text, "Test: ", "Diff:"))
        x->o->in_assertion = false;
    else if (labeled)
        x->o->in_assertion = true;
    if (x->o->in_assertion)
        service_test_explain(current(x), labeled ? labeled : x->text);
    return x->o->in_assertion;
}

static bool read_go(const struct reading *x)
{
    char *resumed = after_either(x->line, "=== CONT ", "=== NAME ");
    char *running = resumed ? resumed : after(x->line, "=== RUN ");
    char *result = strstr(x->text, "--- FAIL: "); /* it may follow output without a newline */
    if (running) {
        const struct service_test *test = service_tests_get(x->tests, take_word(running));
        enter(x, SERVICE_GO_TEST, test->has_failed ? NULL : test); /* -count repeats it */
    } else if (result) {
        enter(x, SERVICE_GO_TEST, failed(x, take_word(after(result, "--- FAIL: "))));
    } else if (after(x->line, "panic: test timed out")) {
        enter(x, SERVICE_GO_TIMEOUT, NULL);
    } else if (x->o->section == SERVICE_GO_TIMEOUT && after(x->text, "Test")) {
        enter(x, SERVICE_GO_TIMEOUT, failed(x, take_word(x->text)));
        set_assertion(x, "test timed out");
    } else if (x->o->section != SERVICE_GO_TEST && x->o->section != SERVICE_GO_TIMEOUT) {
        return false;
    } else if (after_either(x->text, "--- PASS: ", "--- SKIP: ") ||
               after_either(x->line, "goroutine ", "FAIL\t") || strcmp(x->line, "FAIL") == 0) {
        enter(x, SERVICE_SECTION_NONE, NULL);
    } else {
        return x->o->current && read_go_message(x);
    }
    return true;
}

/* ---- Jest ---- */

/* The message lies between "● NAME" and the excerpt of the source, or the stack. */
static bool read_jest(const struct reading *x)
{
    const char *name = after(x->line, "  ● ");
    if (after_either(x->line, "FAIL ", " FAIL ") && x->o->section == SERVICE_SECTION_NONE)
        enter(x, SERVICE_JEST_FILE, NULL);
    if (x->o->section != SERVICE_JEST_FILE)
        return false;
    if (after(x->line, "Test Suites: ")) {
        enter(x, SERVICE_SECTION_NONE, NULL);
    } else if (name && strcmp(name, "Console") != 0) {
        const struct service_test *test = failed(x, name);
        enter(x, SERVICE_JEST_FILE, test->assertion[0] ? NULL : test);
    } else if (!after(x->line, "    ") || after(x->text, "at ") ||
               x->text[strspn(x->text, "> " DIGITS)] == '|') {
        enter(x, SERVICE_JEST_FILE, NULL);
    } else if (x->o->current) {
        service_test_explain(current(x), x->text);
    }
    return x->o->current > 0;
}

bool service_test_output_add(struct service_test_output *o, struct service_tests *tests, char *line)
{
    const struct reading x = {o, tests, line, line + strspn(line, " \t")};
    if (!x.text[0]) {
        o->in_assertion &= o->section != SERVICE_PYTEST_FAILURES;
        return false;
    }
    if (o->section == SERVICE_PYTEST_FAILURES) /* which quotes what the tests have printed */
        return read_pytest(&x);
    return read_go(&x) || read_unittest(&x) || read_jest(&x) || read_pytest(&x);
}
