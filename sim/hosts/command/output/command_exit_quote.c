/* SPDX-License-Identifier: Apache-2.0 */
/* See command_exit_quote.h. */
#include "sim/hosts/command/output/command_exit_quote.h"

#include "sim/hosts/command/output/command_excerpt.h"
#include "sim/hosts/command/output/python_group.h"

#define ERROR_KEPT (500 * MUSTER_MILLISECOND)
#define LINE_SIZE  4096 /* bytes of a line that are searched */

/* Where the error in a line begins; null if there is none. */
static const char *find_error(const char *line)
{
    static const char *const prefixes[] = {
        "panic: ",          "fatal error: ", "Exception in thread ", "Unhandled exception",
        "terminate called", "  what():  ",   "Fatal Python error: ", "SUMMARY: ",
        "ERROR:  "};
    static const char *const markers[] = {"panicked at ", "Assertion `", "Assertion failed",
                                          "FATAL",        "PANIC",       "Fatal error"};
    for (size_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++)
        if (service_text_after(line, prefixes[i]))
            return line + strspn(line, " ");
    if (service_names_exception(line))
        return line;
    if (strstr(line, "\"level\":\"fatal\"") || strstr(line, "\"level\":\"panic\""))
        return strstr(line, "\"msg\":") ? strstr(line, "\"msg\":") : line;
    for (size_t i = 0; line[0] > ' ' && i < sizeof markers / sizeof *markers; i++)
        if (strstr(line, markers[i]))
            return strstr(line, markers[i]);
    return NULL;
}

static void append(struct service_exit_quote *q, const char *label, const char *text)
{
    service_text_append(q->text, sizeof q->text, label);
    service_text_append(q->text, sizeof q->text, text);
    const size_t used = strlen(q->words);
    if (used > 0 && used + 1 < sizeof q->words)
        memcpy(q->words + used, "\n", sizeof "\n");
    service_text_append(q->words, sizeof q->words, text);
}

void service_exit_quote_tests(struct service_exit_quote *q)
{
    if (!service_tests_failed(&q->tests))
        return;
    q->text[0] = q->words[0] = 0;
    append(q, "; failed test: ", "");
    service_tests_describe(&q->tests, q->text, sizeof q->text);
    service_tests_describe(&q->tests, q->words, sizeof q->words);
    service_tests_describe_earlier(&q->tests, q->text, sizeof q->text);
}

/* Whether a runtime prints this line after a stack. */
static bool is_trailer(const char *line)
{
    static const char *const starts[] = {"exit status ", "Node.js v", "note: ", "}", "FAIL"};
    for (size_t i = 0; i < sizeof starts / sizeof *starts; i++)
        if (service_text_after(line, starts[i]))
            return true;
    return false;
}

void service_exit_quote_end(struct service_exit_quote *q, bool runs_tests)
{
    if (!q->later_line[0] || q->has_later_line || (runs_tests && q->tests.identity.named > 0))
        return;
    append(q, "; its last line: ", q->later_line);
    q->has_later_line = true;
}

/* Cleanup after a failed test is not quoted, but a later error is, since it may be the cause of
 * the exit. */
static void quote_line(struct service_exit_quote *q, const char *line, muster_time now)
{
    const bool is_indented = line[0] == ' ' || line[0] == '\t';
    const bool has_test = service_tests_failed(&q->tests);
    const bool begins_traceback = service_text_after(line, "Traceback (most") != NULL;
    q->in_traceback &= !begins_traceback; /* that of a group has no exception */
    const char *error = q->in_traceback && !is_indented ? line : find_error(line);
    if (has_test && now < q->test_until)
        error = NULL;
    if (is_indented || !is_trailer(line))
        q->later_line[0] = 0;
    if (q->is_continued) {
        append(q, " ", line);
    } else if (error || (!has_test && now >= q->error_until)) {
        q->text[0] = q->words[0] = 0;
        service_exit_quote_tests(q);
        append(q, error ? "; its last error: " : "; its last line: ", error ? error : line);
        service_crash_set_error(&q->crash, error,
                                !q->in_traceback                           ? CRASH_BEFORE_FRAMES
                                : q->output.in_group && q->is_later_member ? CRASH_LATER_MEMBER
                                                                           : CRASH_AFTER_FRAMES);
        q->is_later_member = error && q->output.in_group;
        q->later_line[0] = 0;
    } else if (!is_indented && !is_trailer(line)) {
        service_text_append(q->later_line, sizeof q->later_line, line);
    }
    service_crash_read(&q->crash, line);
    if (uncaught_report_read(&q->uncaught, line))
        q->uncaught_at = now;
    if (error)
        q->error_until = now + ERROR_KEPT;
    q->is_continued =
        error && service_text_after(error, "panicked at ") && line[strlen(line) - 1] == ':';
    q->in_traceback = begins_traceback || (q->in_traceback && is_indented);
}

/* A report that follows other output about failed tests would only repeat them. */
static bool read_report(struct service_exit_quote *q, const char *line)
{
    if (q->junit.depth == 0) {
        if (service_tests_failed(&q->tests) || !(line = strstr(line, "<testsuite")))
            return false;
        q->junit = (struct service_junit){0};
    }
    service_junit_add(&q->junit, &q->tests, line, strlen(line));
    service_junit_add(&q->junit, &q->tests, "\n", 1);
    return true;
}

void service_exit_quote_add(struct service_exit_quote *q, const char *line, muster_time now)
{
    char printed[LINE_SIZE];
    printed[0] = 0;
    service_text_append(printed, sizeof printed, line);
    const char *plain = python_group_flatten(&q->output.in_group, printed);
    q->is_later_member &= !strstr(printed, "+ Exception Group");
    if (plain[0])
        quote_line(q, plain, now);
    const unsigned readers = read_report(q, line) ? TEST_IDENTITY | TEST_QUOTE
                                                  : test_output_read(&q->output, &q->tests, plain);
    if (readers)
        q->later_line[0] = 0;
    if (readers & TEST_IDENTITY) {
        q->report_until = now + ERROR_KEPT;
        q->has_later_error = false;
    }
    q->has_later_error |= q->report_until > 0 && now >= q->report_until && find_error(plain);
    if (readers & TEST_QUOTE) {
        q->test_until = now + ERROR_KEPT;
        service_exit_quote_tests(q);
    }
}

void service_exit_identity(const struct service_exit_quote *q, const char *how, const char *sources,
                           char identity[static MUSTER_IDENTITY_SIZE])
{
    struct muster_text t = muster_text_in(identity, MUSTER_IDENTITY_SIZE);
    const bool has_places = test_identity_write(&q->tests.identity, sources, &t);
    if (t.length == 0) {
        muster_text_add(&t, q->crash.identity);
        if (q->has_later_line && t.length > 0 && !strstr(identity, MUSTER_IDENTITY_PARTIAL))
            muster_text_add(&t, MUSTER_IDENTITY_PARTIAL);
        return;
    }
    muster_text_add(&t, "; ");
    muster_text_add(&t, how);
    if (!has_places || q->has_later_error || q->has_later_line)
        muster_text_add(&t, MUSTER_IDENTITY_PARTIAL);
}
