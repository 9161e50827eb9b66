/* SPDX-License-Identifier: Apache-2.0 */
/* The parser for pytest. */
#include "sim/hosts/command/test_runners/test_reading.h"

#include <stdio.h>

static const struct summary summaries[] = {
    {"test session starts =*", START},
    {"no tests ran in [0-9]*s*", END},
    {"INTERNALERROR> *", TROUBLE},
    {"Fatal Python error: *", TROUBLE},
    {"FAIL Required test coverage *", TROUBLE},
    {NULL},
};

static const char *const explanations[] = {
    "no tests ran in [0-9]*",
    "[1-9]* skipped* in [0-9]*",
    "[1-9]* deselected* in [0-9]*",
    NULL,
};

static const struct summary total = {
    NULL, END, {" passed", " xfailed", " xpassed"}, {" failed", " error", " subtests failed"}};

/* "1 failed, 2 passed in 0.05s". A script's own "0 errors in 0.05s" is none. */
static bool is_total(const char *text)
{
    static const char *const kinds[] = {" failed",  " passed",  " skipped", " deselected",
                                        " xfailed", " xpassed", " error"};
    const char *kind = text + strspn(text, DIGITS);
    for (size_t i = 0; kind > text && i < sizeof kinds / sizeof *kinds; i++)
        if (after(kind, kinds[i]))
            return matches("[1-9]* in [0-9]*.[0-9][0-9]s*", text);
    return false;
}

/* Copy the title of "=== TITLE ===". False if the line is something else. */
static bool take_title(const char *line, const char *fill, char title[static NAME_SIZE])
{
    const char *start = line + strspn(line, fill), *end = strrchr(line, ' ');
    if (start == line || *start != ' ' || end == start || !end[1] || end[1 + strspn(end + 1, fill)])
        return false;
    (void)snprintf(title, NAME_SIZE, "%.*s", (int)(end - start - 1), start + 1);
    return true;
}

/* Whether a heading such as "Class.test[1]" is that of a node id, "file.py::Class::test[1]". */
static bool is_heading_of(const char *heading, const char *id)
{
    const char *at = strstr(id, "::");
    for (at = at ? at + 2 : id; *heading && strcmp(heading, "…") != 0; heading++, at++) {
        if (*heading == '.' && after(at, "::"))
            at++;
        else if (*heading != *at)
            return strcmp(at, "…") == 0;
    }
    return *heading || !*at;
}

/* A test appears under its heading and under its node id, in either order. The quote has the id,
 * and the identity the heading. The name ends before `end`, unless that is null. */
static void quote_test(struct reading *x, const char *start, const char *end)
{
    char name[NAME_SIZE];
    (void)snprintf(name, sizeof name, "%.*s", end ? (int)(end - start) : NAME_SIZE - 1, start);
    x->readers |= TEST_QUOTE;
    for (struct service_test *t = x->tests->at; t < x->tests->at + x->tests->count; t++) {
        const bool is_heading = is_heading_of(name, t->name) && !t->assertion[0];
        if (!t->has_failed || (!is_heading && t->name[0] && !is_heading_of(t->name, name)))
            continue;
        if (!is_heading) {
            t->name[0] = 0;
            service_text_append(t->name, sizeof t->name, name);
        }
        emit_quoted(x, t->assertion[0] ? NULL : t);
        return;
    }
    (void)emit_test(x, name, NULL, true, TEST_QUOTE);
}

static bool read_failure(struct reading *x)
{
    char title[NAME_SIZE];
    if (!after(x->line, "_ _") && take_title(x->line, "_", title)) {
        const char *name = after_either(title, "ERROR at setup of ", "ERROR at teardown of ");
        quote_test(x, name ? name : after_either(title, "ERROR collecting ", ""), NULL);
        x->o->has_details = true;
        return emit_test(x, title, NULL, true, TEST_IDENTITY);
    }
    if (x->line[0] == '=' || x->line[0] == '-') /* captured output, or warnings */
        emit_test_end(x, strstr(x->line, "- Captured ") ? TEST_BOTH : TEST_IDENTITY);
    if (x->tests->count == 0 && after_location(x->line)) { /* --tb=line: the name comes later */
        (void)emit_test(x, "", NULL, true, TEST_QUOTE);
        emit_assertion(x, after_location(x->line), false);
        emit_test_end(x, TEST_QUOTE);
    }
    if (!quoted_test(x))
        return false;
    const bool is_marked = after(x->line, "E  ") || strcmp(x->line, "E") == 0;
    const bool follows_place = after(quoted_test(x)->assertion, "File \"") &&
                               service_names_exception(x->line + strspn(x->line, "E "));
    if (is_marked && (!x->o->in_assertion || follows_place))
        emit_assertion(x, x->line + 1, true); /* a syntax error begins with its place */
    x->o->in_assertion = is_marked;
    x->readers |= is_marked ? TEST_QUOTE : 0;
    if (!is_marked)
        emit_traceback(x);
    return false;
}

/* "FAILED ID - MESSAGE", which pytest cuts to the width of the terminal. Only an id's parameters
 * may contain " - ". */
static bool read_summary(struct reading *x)
{
    const char *id = after_either(x->line, "FAILED ", "ERROR ");
    if (!id)
        return false;
    const char *end = strstr(id, " - "), *bracket = strchr(id, '[');
    if (end && bracket && bracket < end && (end = strstr(bracket, "] - ")))
        end++;
    if (memchr(id, '.', strcspn(id, ":"))) {
        quote_test(x, id, end);
        if (end)
            emit_assertion(x, end + strlen(" - "), false);
    }
    if (x->o->has_details)
        return false;
    const char *message = end ? end + strlen(" - ") : "";
    const size_t type_size = strcspn(message, " :");
    const bool is_cut = !end || (!message[type_size] && strstr(message, "..."));
    (void)emit_test(x, id, end, true, TEST_IDENTITY);
    const enum test_outcome outcome = test_outcome_of_exception(message);
    emit_outcome(x, is_cut && outcome == TEST_ERROR ? TEST_UNCLEAR : outcome, message);
    return true;
}

/* "ID FAILED [ 50%]" of -v is all that a run prints before it times out. */
static void read_progress(struct reading *x)
{
    const char *file = strstr(x->line, ".py::"), *result = file ? strstr(file, " FAILED") : NULL;
    if (!result || strchr(x->line, ' ') < file)
        return;
    quote_test(x, x->line, result);
    emit_test_end(x, TEST_QUOTE);
}

static bool read_line(struct reading *x)
{
    const enum test_section section = x->o->section;
    const bool is_inside = section == TEST_PYTEST_FAILURES || section == TEST_PYTEST_SUMMARY;
    const char *bare = x->line + strspn(x->line, "= ");
    char title[NAME_SIZE];
    const bool has_title = take_title(x->line, "=", title), ends = is_total(bare);
    if (ends)
        emit_summary(x, &total, bare);
    /* A test's captured output may have lines that seem to end the failures. */
    x->o->may_resume = (x->o->may_resume || section == TEST_PYTEST_FAILURES) &&
                       !(has_title && (strstr(title, "PASSES") || strstr(title, "XFAILURES")));
    if (x->o->may_resume && section != TEST_PYTEST_FAILURES && after(x->line, "__") &&
        take_title(x->line, "_", title))
        return emit_section(x, TEST_PYTEST_FAILURES, TEST_IDENTITY) && read_failure(x);
    if (has_title && (strcmp(title, "FAILURES") == 0 || strcmp(title, "ERRORS") == 0))
        return emit_section(x, TEST_PYTEST_FAILURES, TEST_IDENTITY);
    if (has_title && strcmp(title, "short test summary info") == 0)
        return emit_section(x, TEST_PYTEST_SUMMARY, TEST_IDENTITY);
    const bool leaves = has_title && (strcmp(title, "PASSES") == 0 || strstr(title, " failed"));
    if (is_inside && (ends || leaves))
        return emit_section(x, TEST_ANYWHERE, section == TEST_PYTEST_FAILURES ? TEST_IDENTITY : 0);
    if (is_inside && has_title)
        emit_test_end(x, TEST_QUOTE);
    if (!is_inside)
        read_progress(x);
    return is_inside && (section == TEST_PYTEST_FAILURES ? read_failure(x) : read_summary(x));
}

const struct test_runner test_runner_pytest = {read_line, summaries, explanations};
