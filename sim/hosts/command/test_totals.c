/* SPDX-License-Identifier: Apache-2.0 */
/* See test_totals.h. */
#include "sim/hosts/command/test_totals.h"

#include "sim/hosts/command/command_excerpt.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#define COUNT(array) (sizeof(array) / sizeof *(array))
#define LINE_SIZE    512

/* Most lines are of servers, and differ from a pattern in their first character. */
static bool matches(const char *pattern, const char *text)
{
    return (pattern[0] == text[0] || strchr("[*\\", pattern[0])) && fnmatch(pattern, text, 0) == 0;
}

/* The number before a label that begins with a blank, or after any other label; else 0. */
static uint64_t number_at(const char *text, const char *label)
{
    const char *at = label ? strstr(text, label) : NULL;
    if (!at)
        return 0;
    if (label[0] != ' ')
        return (uint32_t)strtoul(at + strlen(label), NULL, 10);
    while (at > text && at[-1] >= '0' && at[-1] <= '9')
        at--;
    return (uint32_t)strtoul(at, NULL, 10);
}

static uint64_t less(uint64_t count, uint64_t part)
{
    return count > part ? count - part : 0;
}

static void add_report(struct test_totals *t, uint64_t ran, uint64_t failed)
{
    t->printed.reports++;
    t->printed.ran += ran;
    t->printed.failed += failed;
}

static void note_trouble(struct test_totals *t, const char *line)
{
    if (!t->trouble[0])
        service_text_append(t->trouble, sizeof t->trouble, line);
}

/* ---- runners whose lines stand alone ---- */

enum meaning { TOTALS, START, END /* with totals */, TROUBLE, NOTHING };

/* The first row that matches applies. Labels are those of number_at. */
static const struct summary {
    const char *pattern;
    enum meaning meaning;
    const char *passed[3], *failed[3], *skipped; /* skipped: if `passed` includes them */
} summaries[] = {
    /* Cargo */
    {"running [0-9]* test", START},
    {"running [0-9]* tests", START},
    {"test result: * passed; * failed; *", END, {" passed", " measured"}, {" failed"}},
    {"error: could not compile *", TROUBLE},
    /* pytest; see also is_pytest_total */
    {"test session starts =*", START},
    {"no tests ran in [0-9]*s*", END},
    {"INTERNALERROR> *", TROUBLE},
    {"Fatal Python error: *", TROUBLE},
    {"FAIL Required test coverage *", TROUBLE},
    /* Jest and Vitest */
    {"Tests: * total", TOTALS, {" passed"}, {" failed"}},
    {"Tests  [0-9]* (*)", TOTALS, {" passed", " expected fail"}, {" failed"}},
    {"No test* found, exiting with code *", TOTALS},
    {"Errors  [0-9]* error*", TROUBLE},
    /* Mocha */
    {"[0-9]* passing ([0-9]*[smh])", TOTALS, {" passing"}},
    {"[1-9]* failing", TOTALS, {NULL}, {" failing"}},
    /* node --test */
    {"ℹ pass [0-9]*", TOTALS, {"pass "}},
    {"# pass *[0-9]", TOTALS, {"pass "}},
    {"ℹ fail [1-9]*", TOTALS, {NULL}, {"fail "}},
    {"# fail *[0-9]", TOTALS, {NULL}, {"fail "}},
    {"ℹ cancelled [1-9]*", TOTALS, {NULL}, {"cancelled "}},
    {"# cancelled [1-9]*", TOTALS, {NULL}, {"cancelled "}},
    {"Bail out!*", TROUBLE},
    /* JUnit and Surefire */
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
    /* GoogleTest and CTest */
    {"\\[  PASSED  ] [0-9]* test*", TOTALS, {" test"}},
    {"\\[  FAILED  ] [0-9]* test*, listed below:", TOTALS, {NULL}, {" test"}},
    {"No tests were found!!!", TOTALS},
    {"[0-9]*% tests passed, * out of *", TOTALS, {"out of "}, {" tests failed"}},
};

static const struct summary pytest_total = {
    NULL, END, {" passed", " xfailed", " xpassed"}, {" failed", " error", " subtests failed"}};

/* "1 failed, 2 passed in 0.05s". A script's own "0 errors in 0.05s" is none. */
static bool is_pytest_total(const char *text)
{
    static const char *const kinds[] = {" failed",  " passed",  " skipped", " deselected",
                                        " xfailed", " xpassed", " error"};
    const char *kind = text + strspn(text, "0123456789");
    for (size_t i = 0; kind > text && i < COUNT(kinds); i++)
        if (service_text_after(kind, kinds[i]))
            return matches("[1-9]* in [0-9]*.[0-9][0-9]s*", text);
    return false;
}

/* Skip indentation, pytest's frame and Maven's log level. */
static const char *skip_decoration(const char *line)
{
    if (service_text_after(line, "[INFO] ") || service_text_after(line, "[WARNING] ") ||
        service_text_after(line, "[ERROR] "))
        return strchr(line, ' ') + 1;
    return line + strspn(line, "= ");
}

static void read_summary(struct test_totals *t, const char *text)
{
    const struct summary *s = is_pytest_total(text) ? &pytest_total : NULL;
    uint64_t passed = 0, failed = 0;
    for (size_t i = 0; !s && i < COUNT(summaries); i++)
        if (matches(summaries[i].pattern, text))
            s = &summaries[i];
    if (!s)
        return;
    for (size_t i = 0; i < COUNT(s->passed); i++) {
        passed += number_at(text, s->passed[i]);
        failed += number_at(text, s->failed[i]);
    }
    if (s->meaning == TOTALS || s->meaning == END)
        add_report(t, less(passed, number_at(text, s->skipped)) + failed, failed);
    if (s->meaning == START)
        t->unfinished++;
    if (s->meaning == END && t->unfinished > 0)
        t->unfinished--;
    if (s->meaning == TROUBLE)
        note_trouble(t, text);
}

/* Why a runner ran no test. Cargo's "0 passed" and Maven's "No tests to run." do not count: both
 * also appear when another harness of the same build runs the tests. */
static const char *const explanations[] = {
    /* Cargo */
    "test result: ok. 0 passed; 0 failed; [1-9]* ignored; *",
    "test result: ok. 0 passed; * measured; [1-9]* filtered out*",
    /* pytest and unittest */
    "no tests ran in [0-9]*",
    "[1-9]* skipped* in [0-9]*",
    "[1-9]* deselected* in [0-9]*",
    "Ran 0 tests in [0-9]*",
    "OK (skipped=[1-9]*",
    "NO TESTS RAN*",
    /* Jest, Vitest and Mocha */
    "Tests:       [1-9]* skipped, *",
    "Tests:       [1-9]* todo, *",
    "Tests  [1-9]* skipped *",
    "Tests  [1-9]* todo *",
    "No test* found, exiting with code *",
    "0 passing ([0-9]*",
    /* node --test and TAP */
    "ℹ tests 0",
    "ℹ skipped [1-9]*",
    "1..0",
    "1..0 #*",
    "ok * # [Ss][Kk][Ii][Pp]*",
    /* JUnit and Surefire */
    "OK (0 tests)",
    "Tests run: *Skipped: [1-9]*",
    "\\[ * 0 tests successful *]",
    /* GoogleTest and CTest */
    "\\[  PASSED  ] 0 tests.",
    "No tests were found!!!",
};

static void read_explanation(struct test_totals *t, const char *text)
{
    for (size_t i = 0; !t->printed.is_explained && i < COUNT(explanations); i++)
        t->printed.is_explained = matches(explanations[i], text);
}

/* ---- unittest ---- */

/* `skipped` also counts classes and subtests, so the marks of progress are evidence, too. */
static void read_unittest(struct test_totals *t, const char *line)
{
    if (line[strspn(line, "s")] == '.' || strstr(line, " ... ok") || strcmp(line, "ok") == 0)
        t->unittest.has_passed_one = true;
    if (matches("Ran [0-9]* test* in [0-9]*s", line)) {
        t->unittest.started = number_at(line, "Ran ");
        t->unittest.awaits_result = true;
    }
    if (!t->unittest.awaits_result ||
        !(matches("OK*", line) || matches("FAILED (*", line) || matches("NO TESTS RAN*", line)))
        return;
    const uint64_t ran = less(t->unittest.started, number_at(line, "skipped="));
    const bool has_passed_one = t->unittest.started > 0 && t->unittest.has_passed_one;
    add_report(t, ran > 0 ? ran : has_passed_one,
               number_at(line, "(failures=") + number_at(line, "errors=") +
                   number_at(line, "unexpected successes="));
    memset(&t->unittest, 0, sizeof t->unittest);
}

/* ---- Go, which has no totals, but ends each binary with PASS or FAIL ---- */

/* Without -v, a pass does not tell whether tests were skipped. */
static void end_go_binary(struct test_totals *t)
{
    const uint64_t ran = t->go.passed + t->go.failed;
    add_report(t, ran > 0 ? ran : t->go.skipped == 0, t->go.failed);
    t->printed.is_explained |= t->go.skipped > 0;
    t->go.passed = t->go.skipped = t->go.failed = 0;
    t->go.has_ended = true;
}

static void read_go_package(struct test_totals *t, const char *line)
{
    const bool has_failed = line[0] == 'F';
    if (has_failed && (!t->go.has_ended || t->go.has_passed)) /* TestMain may fail after PASS */
        note_trouble(t, line);
    else if (!t->go.has_ended)
        add_report(t, !strstr(line, "[no test"), 0);
    t->printed.is_explained |= strstr(line, "[no test") != NULL;
    t->go.has_failed_package |= has_failed;
    t->go.has_ended = false;
}

static void read_go(struct test_totals *t, const char *line)
{
    if (strstr(line, "--- FAIL: ")) {
        t->go.failed++;
    } else if (strstr(line, "--- PASS: ") || strstr(line, " ns/op")) {
        t->go.passed++;
    } else if (strstr(line, "--- SKIP: ") || matches("testing: warning: no tests to run", line)) {
        t->go.skipped++;
    } else if (strcmp(line, "PASS") == 0 || (strcmp(line, "FAIL") == 0 && t->go.failed > 0)) {
        end_go_binary(t);
        t->go.has_passed = line[0] == 'P';
    } else if (strcmp(line, "FAIL") == 0 && !t->go.has_failed_package) {
        note_trouble(t, "FAIL without a failed test");
    } else if (matches("FAIL\t*", line) || matches("ok  \t*", line) || matches("\\?   \t*", line)) {
        read_go_package(t, line);
    } else if (matches("panic: *", line) || matches("fatal error: *", line)) {
        t->go.panic[0] = 0;
        service_text_append(t->go.panic, sizeof t->go.panic, line);
    } else if (matches("goroutine [0-9]*]:", line)) {
        note_trouble(t, t->go.panic);
    }
}

/* An event of `go test -json` has a line of the output of -v. */
static void read_go_event(struct test_totals *t, const char *event)
{
    static const char key[] = "\"Output\":\"";
    char line[LINE_SIZE];
    size_t used = 0;
    const char *at = strstr(event, key);
    if (!at || !strstr(event, "\"Action\":\"output\""))
        return;
    for (at += strlen(key); *at && *at != '"' && used + 1 < sizeof line; at++) {
        const bool is_escaped = at[0] == '\\' && at[1];
        at += is_escaped;
        if (!is_escaped || *at != 'n')
            line[used++] = is_escaped && *at == 't' ? '\t' : *at;
    }
    line[used] = 0;
    read_go(t, line);
}

/* ---- TAP ---- */

static void read_tap(struct test_totals *t, const char *line)
{
    const bool has_failed = matches("not ok [0-9]*", line);
    if (matches("1..[0-9]*", line)) { /* only a comment may follow a plan */
        const char *rest = line + 3 + strspn(line + 3, "0123456789");
        rest += strspn(rest, " \t\r");
        t->tap.reports += !*rest || *rest == '#';
    }
    if ((has_failed || matches("ok", line) || matches("ok [!\t ]*", line)) &&
        !strcasestr(line, " # skip")) {
        t->tap.ran++;
        t->tap.failed += has_failed && !strcasestr(line, " # todo");
    }
    if (matches("# pass *[0-9]", line))
        t->tap = (struct test_counts){0};
}

/* ---- all ---- */

void test_totals_read(struct test_totals *t, const char *line)
{
    if (line[0] == '{') {
        read_go_event(t, line);
        return;
    }
    read_summary(t, skip_decoration(line));
    read_explanation(t, skip_decoration(line));
    read_unittest(t, line);
    read_go(t, line);
    read_tap(t, line);
}

/* A runner may report the same tests in text and in XML. */
struct test_counts test_totals_sum(const struct test_totals *t)
{
    struct test_counts sum = t->printed;
    sum.reports += t->tap.reports + t->xml.reports;
    sum.is_explained |= t->xml.reports > 0;
    if (t->tap.reports > 0) {
        sum.ran += t->tap.ran;
        sum.failed += t->tap.failed;
    }
    sum.ran = t->xml.ran > sum.ran ? t->xml.ran : sum.ran;
    sum.failed = t->xml.failed > sum.failed ? t->xml.failed : sum.failed;
    return sum;
}

const char *test_totals_find_gap(const struct test_totals *t, uint64_t named)
{
    const struct test_counts sum = test_totals_sum(t);
    if (t->trouble[0])
        return t->trouble;
    if (sum.reports == 0 || t->unfinished > 0 || t->go.failed > 0)
        return "a test runner ended without its totals";
    return sum.failed > named ? "the totals have more failures than were named" : NULL;
}
