/* SPDX-License-Identifier: Apache-2.0 */
/* The parser for `go test`, which has no totals, but ends each binary with PASS or FAIL. */
#include "sim/hosts/command/test_runners/test_reading.h"

#include <stdio.h>

#define LINE_SIZE 4096

static const char *const explanations[] = {NULL};

/* Without -v, a pass does not tell whether tests were skipped. */
static void end_binary(struct reading *x)
{
    const uint64_t ran = x->o->go.passed + x->tests->totals.untotaled;
    emit_totals(x, ran > 0 ? ran : x->o->go.skipped == 0, x->tests->totals.untotaled);
    x->tests->totals.printed.is_explained |= x->o->go.skipped > 0;
    x->o->go.passed = x->o->go.skipped = x->tests->totals.untotaled = 0;
    x->o->go.has_ended = true;
}

static void read_package(struct reading *x, const char *line)
{
    const bool has_failed = line[0] == 'F';
    /* TestMain may fail after PASS. */
    if (has_failed && (!x->o->go.has_ended || x->o->go.has_passed))
        emit_trouble(x, line);
    else if (!x->o->go.has_ended)
        emit_totals(x, !strstr(line, "[no test"), 0);
    x->tests->totals.printed.is_explained |= strstr(line, "[no test") != NULL;
    x->o->go.has_failed_package |= has_failed;
    x->o->go.has_ended = false;
}

static void read_totals(struct reading *x, const char *line)
{
    const bool is_failure = strcmp(line, "FAIL") == 0;
    if (strstr(line, "--- PASS: ") || strstr(line, " ns/op")) {
        x->o->go.passed++;
    } else if (strstr(line, "--- SKIP: ") || matches("testing: warning: no tests to run", line)) {
        x->o->go.skipped++;
    } else if (strcmp(line, "PASS") == 0 || (is_failure && x->tests->totals.untotaled > 0)) {
        end_binary(x);
        x->o->go.has_passed = !is_failure;
    } else if (is_failure && !x->o->go.has_failed_package) {
        emit_trouble(x, "FAIL without a failed test");
    } else if (after(line, "FAIL\t") || after_either(line, "ok  \t", "?   \t")) {
        read_package(x, line);
    } else if (after_either(line, "panic: ", "fatal error: ")) {
        x->o->go.panic[0] = 0;
        service_text_append(x->o->go.panic, sizeof x->o->go.panic, line);
    } else if (matches("goroutine [0-9]*]:", line)) {
        emit_trouble(x, x->o->go.panic);
    }
}

static void keep_earlier(struct service_test *test)
{
    char all[sizeof test->earlier] = "";
    service_text_append(all, sizeof all, test->assertion);
    service_text_append(all, sizeof all, all[0] && test->earlier[0] ? "; " : "");
    service_text_append(all, sizeof all, test->earlier);
    memcpy(test->earlier, all, sizeof all);
}

/* A test has met an error if it panics, or if its last message has a known one. */
static void read_outcome(struct reading *x)
{
    const struct identified_test *test = current_test(x);
    const char *message = x->text > x->line ? after_location(x->text) : NULL;
    const char *labeled = after_either(x->text, "Error: ", "Messages: ");
    char all[sizeof test->message] = "";
    if (labeled && !x->o->go.is_log)
        test_identity_add_words(&x->tests->identity, labeled);
    if (test && message && strstr(x->text, ".go:")) {
        service_text_append(all, sizeof all, x->text);
        service_text_append(all, sizeof all, test->message[0] ? "; " : "");
        service_text_append(all, sizeof all, test->message);
        emit_outcome(x, test_outcome_of_message(message), all);
    } else if (after(x->line, "panic: ") ||
               (after(x->line, "        ") && test_outcome_of_message(x->line) == TEST_ERROR)) {
        emit_outcome(x, TEST_ERROR, x->text);
    }
}

/* t.Log and t.Error print alike, so a test's last message comes first. testify adds labeled
 * lines. */
static void read_message(struct reading *x)
{
    const char *message = x->text > x->line ? after_location(x->text) : NULL;
    const char *labeled = after_either(x->text, "Error: ", "Messages: ");
    if (after(x->line, "panic: ") || (message && strstr(x->text, ".go:"))) {
        if (message)
            keep_earlier(quoted_test(x));
        emit_assertion(x, x->text, true);
        x->o->in_assertion = message != NULL;
        quoted_test(x)->has_failed |= !message;
        return;
    }
    if (!after(x->line, "        ") || after(x->text, "Error Trace:") ||
        after_either(x->text, "Test: ", "Diff:"))
        x->o->in_assertion = false;
    else if (labeled)
        x->o->in_assertion = true;
    if (x->o->in_assertion)
        emit_assertion(x, labeled ? labeled : x->text, false);
}

/* With -v, a test's messages come before its result, and a panic comes after it. */
static bool read_test(struct reading *x, const char *name, bool has_failed, unsigned readers)
{
    char word[NAME_SIZE];
    name += strspn(name, " ");
    (void)snprintf(word, sizeof word, "%.*s", (int)strcspn(name, " "), name);
    (void)emit_test(x, word, NULL, has_failed, readers);
    if (has_failed)
        emit_quoted(x, service_tests_get(x->tests, word));
    if (has_failed && readers & TEST_IDENTITY && !current_test(x)->message[0])
        emit_outcome(x, TEST_ASSERTION, ""); /* t.Fail prints nothing */
    return true;
}

static bool read_text(struct reading *x)
{
    const char *resumed = after_either(x->line, "=== CONT ", "=== NAME ");
    const char *running = resumed ? resumed : after(x->line, "=== RUN ");
    /* A result may follow output without a newline. */
    const char *failed = after(strstr(x->text, "--- FAIL: "), "--- FAIL: ");
    if (running || failed) {
        x->o->section = TEST_GO_TEST;
        x->tests->totals.untotaled += !running;
        return read_test(x, running ? running : failed, !running, TEST_BOTH);
    }
    read_totals(x, x->line);
    if (after(x->line, "panic: test timed out"))
        return emit_test(x, "timeout", NULL, true, TEST_IDENTITY) &&
               emit_section(x, TEST_GO_TIMEOUT, TEST_BOTH);
    if (x->o->section != TEST_GO_TEST && x->o->section != TEST_GO_TIMEOUT)
        return false;
    if (x->o->section == TEST_GO_TIMEOUT && after(x->text, "Test")) {
        (void)read_test(x, x->text, true, TEST_QUOTE);
        emit_assertion(x, "test timed out", true);
    } else if (after_either(x->text, "--- PASS: ", "--- SKIP: ") ||
               after_either(x->line, "goroutine ", "FAIL\t") || strcmp(x->line, "FAIL") == 0) {
        (void)emit_section(x, TEST_ANYWHERE, TEST_QUOTE);
    } else {
        if (x->o->section == TEST_GO_TEST)
            read_outcome(x);
        if (quoted_test(x))
            read_message(x);
    }
    return false;
}

/* Decode a string of an event. key: with its quotes. Returns false if it is missing. */
static bool read_field(const char *event, const char *key, char *value, size_t size)
{
    const char *at = after(after(strstr(event, key), key), ":\"");
    if (at)
        (void)service_text_unescape(value, size, at, '"');
    return at != NULL;
}

/* An event of `go test -json` has a line of the output of -v. Only the event names its test, if
 * several run at once. */
static bool read_line(struct reading *x)
{
    char line[LINE_SIZE], name[NAME_SIZE];
    if (x->line[0] != '{' || !strstr(x->line, "\"Action\":\"output\"") ||
        !read_field(x->line, "\"Output\"", line, sizeof line))
        return read_text(x);
    const struct identified_test *test = current_test(x);
    const bool is_marked = strstr(x->line, "\"OutputType\":") != NULL;
    const bool is_message = after(line, "    ") && !after(line + strspn(line, " "), "--- ");
    if (is_message && read_field(x->line, "\"Test\"", name, sizeof name) &&
        (!test || strcmp(test->name, name) != 0))
        (void)read_test(x, name, false, TEST_BOTH);
    x->o->go.marks_errors |= is_marked;
    x->o->go.is_log = is_message && x->o->go.marks_errors && !is_marked;
    x->readers |= test_output_read(x->o, x->tests, line);
    x->o->go.is_log = false;
    return true;
}

const struct test_runner test_runner_go = {read_line, NULL, explanations};
