/* SPDX-License-Identifier: Apache-2.0 */
/* What the parser of a test runner gets, and what it emits. One mechanism with test_output.h. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_TEST_RUNNERS_TEST_READING_H
#define MUSTER_SIM_HOSTS_COMMAND_TEST_RUNNERS_TEST_READING_H

#include "sim/hosts/command/output/command_excerpt.h"
#include "sim/hosts/command/output/test_outcome.h"
#include "sim/hosts/command/test_runners/test_output.h"

#include <fnmatch.h>
#include <string.h>

#define DIGITS    "0123456789"
#define NAME_SIZE 1024
#define TEST_BOTH (TEST_IDENTITY | TEST_QUOTE)

struct reading {
    struct test_output *o;
    struct service_tests *tests;
    const char *line, *text; /* with and without its indentation; not empty */
    unsigned readers;        /* that have been told something of this line */
};

enum meaning { TOTALS, START, END /* with totals */, TROUBLE, NOTHING };

/* A line that stands alone. The pattern is a glob, and the labels are those of number_at. */
struct summary {
    const char *pattern;
    enum meaning meaning;
    const char *passed[3], *failed[3], *skipped; /* skipped: if `passed` includes them */
};

struct test_runner {
    /* Returns whether the line is a heading, and so no frame. May be null. */
    bool (*read)(struct reading *x);
    const struct summary *summaries; /* the first match applies; ends with {NULL}; may be null */
    const char *const *explanations; /* globs for why it ran no test; ends with null */
};

extern const struct test_runner test_runner_pytest, test_runner_unittest, test_runner_go,
    test_runner_cargo, test_runner_junit, test_runner_jest, test_runner_mocha, test_runner_node,
    test_runner_google;

/* ---- test_events.c. Those that return a bool return true. ---- */

/* Begin a section, which ends the current test. */
bool emit_section(struct reading *x, enum test_section section, unsigned readers);
/* The lines that follow are about no test. */
void emit_test_end(struct reading *x, unsigned readers);
/* A test, whose name ends before `end` unless that is null. Frames and assertions that follow are
 * its own, but the quote keeps the assertion of a test that is reported again. */
bool emit_test(struct reading *x, const char *name, const char *end, bool has_failed,
               unsigned readers);
/* A failed test within suites, of which each has a line. Its assertion is in the next line. */
bool emit_nested_test(struct reading *x, const char *suites, const char *name, const char *end);
/* Make a test of x->tests the one that assertions belong to; null: none. */
void emit_quoted(struct reading *x, const struct service_test *test);
struct service_test *quoted_test(const struct reading *x); /* null: none */
/* Does nothing unless the text is a stack frame in the user's code. */
void emit_frame(struct reading *x, const char *text);
/* Replace the assertion, or add to it. */
void emit_assertion(struct reading *x, const char *text, bool replaces);
/* Follow a Python traceback, and emit its exception. */
void emit_traceback(struct reading *x);
/* Say why the current test of the identity has failed. */
void emit_outcome(struct reading *x, enum test_outcome outcome, const char *message);
struct identified_test *current_test(const struct reading *x); /* null: none */
void emit_totals(struct reading *x, uint64_t ran, uint64_t failed);
void emit_summary(struct reading *x, const struct summary *s, const char *text);
/* Something has failed outside a test. */
void emit_trouble(struct reading *x, const char *line);

/* The number before a label that begins with a blank, or after any other label; else 0. */
uint64_t number_at(const char *text, const char *label);

/* What follows a prefix, or null. `text` may be null. */
static inline const char *after(const char *text, const char *prefix)
{
    return text ? service_text_after(text, prefix) : NULL;
}

static inline const char *after_either(const char *text, const char *one, const char *other)
{
    return after(text, one) ? after(text, one) : after(text, other);
}

/* What follows a number and `separator`, or null. */
static inline const char *after_number(const char *text, const char *separator)
{
    const size_t digits = text ? strspn(text, DIGITS) : 0;
    return digits > 0 ? after(text + digits, separator) : NULL;
}

/* The message of "FILE:12: MESSAGE", or null. */
static inline const char *after_location(const char *text)
{
    return after_number(after(text + strcspn(text, ": "), ":"), ":");
}

/* Most lines are of servers, and differ from a pattern in their first character. */
static inline bool matches(const char *pattern, const char *text)
{
    return (pattern[0] == text[0] || strchr("[*\\", pattern[0])) && fnmatch(pattern, text, 0) == 0;
}

#endif
