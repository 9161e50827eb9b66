/* SPDX-License-Identifier: Apache-2.0 */
/* Finds where each test runner begins and ends its report of a test: see test_identity.h. */
#include "sim/hosts/command/test_identity.h"

#include "sim/hosts/command/command_excerpt.h"

#include <stdio.h>

#define DIGITS    "0123456789"
#define NAME_SIZE 1024

#define RUST_FAILED_CODE  101
#define SHELL_ERROR_CODES 126 /* and above */

/* Where a line means something that it would not mean elsewhere. */
enum section {
    ANYWHERE,
    PYTEST_FAILURES,
    PYTEST_SUMMARY,
    CARGO_FAILURES,
    NUMBERED_FAILURES, /* of JUnit 4 */
    MOCHA_FAILURES,
    NODE_FAILURES,
};

/* A name ends before `end`, if that is not null. Returns true. */
static bool enter(struct test_identity *x, const char *name, const char *end, bool has_failed)
{
    char copy[NAME_SIZE];
    (void)snprintf(copy, sizeof copy, "%.*s", end ? (int)(end - name) : NAME_SIZE - 1, name);
    test_identity_enter(x, copy, has_failed);
    return true;
}

static bool begin_section(struct test_identity *x, enum section section)
{
    x->section = (uint8_t)section;
    x->current = 0;
    return true;
}

/* What follows a number and `separator`, or null. */
static const char *after_number(const char *text, const char *separator)
{
    const size_t digits = text ? strspn(text, DIGITS) : 0;
    return digits > 0 ? service_text_after(text + digits, separator) : NULL;
}

static bool read_pytest(struct test_identity *x, const char *line)
{
    const char *title = line + strspn(line, "=_"), *id;
    if (line[0] == '=' && (strstr(line, "= FAILURES =") || strstr(line, "= ERRORS =")))
        return begin_section(x, PYTEST_FAILURES);
    if (line[0] == '=' && strstr(line, "= short test summary info ="))
        return begin_section(x, x->has_details ? ANYWHERE : PYTEST_SUMMARY);
    if (x->section == PYTEST_SUMMARY &&
        ((id = service_text_after(line, "FAILED ")) || (id = service_text_after(line, "ERROR "))))
        return enter(x, id, strstr(id + strcspn(id, strchr(id, '[') ? "]" : " "), " - "), true);
    if (x->section != PYTEST_FAILURES)
        return false;
    if (line[0] == '=' && (strstr(line, "= PASSES =") || strstr(line, " failed")))
        return begin_section(x, ANYWHERE);
    if (line[0] == '=' || line[0] == '-') /* captured output, or warnings */
        x->current = 0;
    if (line[0] != '_' || *title != ' ' || service_text_after(line, "_ _") ||
        line[strlen(line) - 1] != '_' || strrchr(line, ' ') == title)
        return false;
    x->has_details = true;
    return enter(x, title + 1, strrchr(line, ' '), true);
}

static bool read_unittest(struct test_identity *x, const char *line)
{
    return (service_text_after(line, "FAIL: test") || service_text_after(line, "ERROR: test") ||
            service_text_after(line, "ERROR: setUp") || service_text_after(line, "ERROR: tear")) &&
           strstr(line, " (") && enter(x, strchr(line, ' ') + 1, NULL, true);
}

/* With -v, a test's messages come before its result. */
static bool read_go(struct test_identity *x, const char *line)
{
    const char *name = strstr(line, "--- FAIL: ");
    if (name) {
        name += strlen("--- FAIL: ");
        return enter(x, name, strchr(name, ' '), true);
    }
    if (service_text_after(line, "=== RUN ") || service_text_after(line, "=== CONT ") ||
        service_text_after(line, "=== NAME "))
        return enter(x, strrchr(line, ' ') + 1, NULL, false);
    return service_text_after(line, "panic: test timed out") && enter(x, "timeout", NULL, true) &&
           begin_section(x, ANYWHERE);
}

/* Only panics count as frames, because RUST_BACKTRACE decides whether there are others. */
static bool read_cargo(struct test_identity *x, const char *line)
{
    const char *name = service_text_after(line, "thread '");
    const char *place = name ? strstr(name, " panicked at ") : NULL;
    if (place) {
        const bool is_captured = x->section == CARGO_FAILURES;
        if (!is_captured) /* the thread has the name of its test, which may expect the panic */
            enter(x, name, strchr(name, '\''), false);
        (void)test_identity_add_frame(x, place + strlen(" panicked "));
        x->current = is_captured ? x->current : 0;
        return true;
    }
    if (strcmp(line, "failures:") == 0)
        return begin_section(x, CARGO_FAILURES);
    if (x->section != CARGO_FAILURES)
        return false;
    if (service_text_after(line, "test result: "))
        return begin_section(x, ANYWHERE);
    if ((name = service_text_after(line, "---- ")) && strstr(name, " stdout ----")) {
        x->has_details = true;
        return enter(x, name, strstr(name, " stdout ----"), true);
    }
    return !x->has_details && (name = service_text_after(line, "    ")) &&
           enter(x, name, NULL, true);
}

/* The consoles of JUnit 4 and 5. Maven and Gradle write XML: see command_junit.h. */
static bool read_junit(struct test_identity *x, const char *line, const char *text)
{
    const char *name;
    if (after_number(service_text_after(line, "There was "), " failure:") ||
        after_number(service_text_after(line, "There were "), " failures:"))
        return begin_section(x, NUMBERED_FAILURES);
    return ((x->section == NUMBERED_FAILURES && (name = after_number(line, ") "))) ||
            (name = service_text_after(text, "JUnit Jupiter:")) ||
            (name = service_text_after(text, "JUnit Vintage:"))) &&
           enter(x, name, NULL, true);
}

static bool read_jest_or_vitest(struct test_identity *x, const char *line)
{
    const char *name = service_text_after(line, "  ● ");
    if (!name && (name = service_text_after(line, " FAIL  ")) && !strstr(name, " > ") &&
        !strstr(name, " [ "))
        return false; /* Jest's line for a whole file */
    return name && strcmp(name, "Console") != 0 && enter(x, name, NULL, true);
}

/* A title has a line for each enclosing suite, and ends in a colon. */
static bool read_mocha(struct test_identity *x, const char *line, const char *text)
{
    const char *start = after_number(service_text_after(line, "  "), ") ");
    char name[NAME_SIZE] = "";
    if (after_number(service_text_after(line, "  "), " failing"))
        return begin_section(x, MOCHA_FAILURES);
    if (x->section != MOCHA_FAILURES || (!start && !x->title[0]))
        return false;
    service_text_append(name, sizeof name, start ? start : x->title);
    service_text_append(name, sizeof name, start ? "" : text);
    x->title[0] = 0;
    if (text[strlen(text) - 1] == ':')
        return enter(x, name, strrchr(name, ':'), true);
    service_text_append(x->title, sizeof x->title, name);
    service_text_append(x->title, sizeof x->title, " ");
    return true;
}

/* The reporters `spec` and `tap`. */
static bool read_node(struct test_identity *x, const char *line, const char *text)
{
    const char *name = service_text_after(line, "✖ ");
    if (name && strcmp(name, "failing tests:") == 0)
        return begin_section(x, NODE_FAILURES);
    if (name && x->section == NODE_FAILURES)
        return enter(x, name, strstr(name, "ms)") ? strrchr(name, ' ') : NULL, true);
    if (x->current && strcmp(text, "failureType: 'subtestsFailed'") == 0)
        x->at[x->current - 1].has_failed = x->at[x->current - 1].first[0] != 0;
    name = after_number(service_text_after(text, "not ok "), " - ");
    return name && enter(x, name, NULL, true);
}

static bool ends_report(const char *text)
{
    static const char *const ends[] = {"--- PASS: ", "--- SKIP: ",   "FAIL\t",      "FAIL ",
                                       "PASS ",      "Test Suites:", "Test Files ", "● Console",
                                       "console.",   "Tests run: ",  "Ran ",        "Stdout:",
                                       "Stderr:",    "# Subtest: ",  "# tests "};
    for (size_t i = 0; i < sizeof ends / sizeof *ends; i++)
        if (service_text_after(text, ends[i]))
            return true;
    return false;
}

bool test_identity_read(struct test_identity *x, const char *line)
{
    const char *text = line + strspn(line, " \t");
    if (!text[0])
        return false;
    /* These two quote what the tests have printed. */
    if (x->section == PYTEST_FAILURES)
        return read_pytest(x, line) || test_identity_add_frame(x, line);
    if (x->section == CARGO_FAILURES)
        return read_cargo(x, line);
    if (read_pytest(x, line) || read_unittest(x, line) || read_go(x, line) || read_cargo(x, line) ||
        read_junit(x, line, text) || read_jest_or_vitest(x, line) || read_mocha(x, line, text) ||
        read_node(x, line, text))
        return true;
    if (x->current && ends_report(text))
        x->current = 0;
    return test_identity_add_frame(x, line);
}

/* Mocha exits with the number of failures. */
bool test_identity_explains_exit(const struct test_identity *x, int code)
{
    return code == 1 || code == RUST_FAILED_CODE ||
           (x->section == MOCHA_FAILURES && code < SHELL_ERROR_CODES);
}
