/* SPDX-License-Identifier: Apache-2.0 */
/* Finds where each test runner begins and ends its report of a test: see test_identity.h. */
#include "sim/hosts/command/test_identity.h"

#include "core/base/crc32c.h"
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
    x->named += has_failed;
    return true;
}

/* suites: a line for each. The name is "SUITE > SUITE > TEST". Returns true. */
static bool enter_in_suites(struct test_identity *x, const char *suites, const char *name,
                            const char *end)
{
    char whole[NAME_SIZE];
    size_t used = 0;
    _Static_assert(NAME_SIZE > 3 * sizeof x->suites, "the suites fit");
    for (const char *stop; (stop = strchr(suites, '\n')); suites = stop + 1)
        used += (size_t)snprintf(whole + used, sizeof whole - used, "%.*s > ", (int)(stop - suites),
                                 suites);
    (void)snprintf(whole + used, sizeof whole - used, "%.*s", end ? (int)(end - name) : NAME_SIZE,
                   name);
    test_identity_enter_nested(x, whole, whole + used);
    service_text_append(x->reported, sizeof x->reported, whole);
    x->named++;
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

/* Of "ID - MESSAGE"; null without a message. Only an id's parameters may contain " - ". */
static const char *end_of_pytest_id(const char *id)
{
    const char *dash = strstr(id, " - "), *bracket = strchr(id, '[');
    if (!dash || !bracket || bracket > dash)
        return dash;
    const char *end = strstr(bracket, "] - ");
    return end ? end + 1 : NULL;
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
        return enter(x, id, end_of_pytest_id(id), true);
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
        return enter_in_suites(x, "", name, strrchr(name, ':'));
    service_text_append(x->title, sizeof x->title, name);
    service_text_append(x->title, sizeof x->title, " ");
    return true;
}

/* ---- node --test ---- */

/* Keep so many of the open suites. Returns whether there were more. */
static bool close_suites(struct test_identity *x, size_t depth)
{
    char *at = x->suites;
    for (; depth > 0 && strchr(at, '\n'); depth--)
        at = strchr(at, '\n') + 1;
    const bool had_more = *at != 0;
    *at = 0;
    return had_more;
}

static void open_suite(struct test_identity *x, size_t depth, const char *name)
{
    (void)close_suites(x, depth);
    const size_t used = strlen(x->suites);
    (void)snprintf(x->suites + used, sizeof x->suites - used, "%s\n", name);
}

static struct nested_test *find_nested(struct test_identity *x, uint32_t line_hash)
{
    for (struct nested_test *t = x->nested; t < x->nested + TEST_IDENTITY_KEPT; t++)
        if (t->line_hash == line_hash)
            return t;
    return NULL;
}

/* The reporter `spec` prints a tree of all tests, and then the failed ones with their errors. */
static bool read_node_spec(struct test_identity *x, const char *line, const char *text)
{
    const size_t depth = (size_t)(text - line) / 2;
    const char *suite = service_text_after(text, "▶ "), *name = service_text_after(text, "✖ ");
    if (suite && !strstr(suite, "ms)"))
        open_suite(x, depth, suite);
    else if (suite || service_text_after(text, "✔ "))
        (void)close_suites(x, depth);
    if (!name)
        return false;
    if (strcmp(name, "failing tests:") == 0)
        return begin_section(x, NODE_FAILURES);
    if (strstr(name, "ms) # ")) /* it is marked as unfinished, and may fail */
        return begin_section(x, x->section);
    const uint32_t hash = muster_crc32c(0, name, strlen(name)) | 1;
    if (x->section == NODE_FAILURES && text == line) {
        struct nested_test *t = find_nested(x, hash);
        if (t)
            t->line_hash = 0;
        return enter_in_suites(x, t ? t->suites : "", name,
                               strstr(name, "ms)") ? strrchr(name, ' ') : NULL);
    }
    struct nested_test *unused = find_nested(x, 0);
    if (close_suites(x, depth)) {
        x->named++; /* a parent, which the totals count and the list omits */
    } else if (unused) {
        *unused = (struct nested_test){.line_hash = hash};
        memcpy(unused->suites, x->suites, strnlen(x->suites, sizeof unused->suites - 1));
    }
    return false;
}

static bool read_tap(struct test_identity *x, const char *line, const char *text)
{
    const size_t depth = (size_t)(text - line) / 4;
    const char *name = service_text_after(text, "# Subtest: ");
    if (name)
        open_suite(x, depth, name);
    if (x->current && strcmp(text, "failureType: 'subtestsFailed'") == 0)
        x->at[x->current - 1].has_failed &= x->at[x->current - 1].first[0] != 0;
    name = after_number(service_text_after(text, "not ok "), " - ");
    if (!name)
        return false;
    if (strcasestr(name, " # todo") || strcasestr(name, " # skip"))
        return begin_section(x, x->section);
    (void)close_suites(x, depth);
    return enter_in_suites(x, x->suites, name, NULL);
}

/* ---- all ---- */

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
    x->reported[0] = 0;
    if (!text[0])
        return false;
    /* These two quote what the tests have printed. */
    if (x->section == PYTEST_FAILURES)
        return read_pytest(x, line) || test_identity_add_frame(x, line);
    if (x->section == CARGO_FAILURES)
        return read_cargo(x, line);
    if (read_pytest(x, line) || read_unittest(x, line) || read_go(x, line) || read_cargo(x, line) ||
        read_junit(x, line, text) || read_jest_or_vitest(x, line) || read_mocha(x, line, text) ||
        read_node_spec(x, line, text) || read_tap(x, line, text))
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
