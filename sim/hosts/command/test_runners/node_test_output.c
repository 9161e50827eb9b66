/* SPDX-License-Identifier: Apache-2.0 */
/* The parser for `node --test`, and for TAP. */
#include "sim/hosts/command/test_runners/test_reading.h"

#include "core/base/crc32c.h"

#include <stdio.h>

static const struct summary summaries[] = {
    {"ℹ pass [0-9]*", TOTALS, {"pass "}},
    {"# pass *[0-9]", TOTALS, {"pass "}},
    {"ℹ fail [1-9]*", TOTALS, {NULL}, {"fail "}},
    {"# fail *[0-9]", TOTALS, {NULL}, {"fail "}},
    {"ℹ cancelled [1-9]*", TOTALS, {NULL}, {"cancelled "}},
    {"# cancelled [1-9]*", TOTALS, {NULL}, {"cancelled "}},
    {"Bail out!*", TROUBLE},
    {NULL},
};

static const char *const explanations[] = {
    "ℹ tests 0",
    "ℹ skipped [1-9]*",
    "1..0",
    "1..0 #*",
    "ok * # [Ss][Kk][Ii][Pp]*",
    NULL,
};

/* Keep so many of the open suites. Returns whether there were more. */
static bool close_suites(struct reading *x, size_t depth)
{
    char *at = x->o->node.suites;
    for (; depth > 0 && strchr(at, '\n'); depth--)
        at = strchr(at, '\n') + 1;
    const bool had_more = *at != 0;
    *at = 0;
    return had_more;
}

static void open_suite(struct reading *x, size_t depth, const char *name)
{
    (void)close_suites(x, depth);
    const size_t used = strlen(x->o->node.suites);
    (void)snprintf(x->o->node.suites + used, sizeof x->o->node.suites - used, "%s\n", name);
}

static struct nested_test *find_nested(struct reading *x, uint32_t line_hash)
{
    for (struct nested_test *t = x->o->node.nested; t < x->o->node.nested + TEST_IDENTITY_KEPT; t++)
        if (t->line_hash == line_hash)
            return t;
    return NULL;
}

/* The reporter `spec` prints a tree of all tests, and then the failed ones with their errors. */
static bool read_spec(struct reading *x)
{
    const char *line = x->line, *text = x->text;
    const size_t depth = (size_t)(text - line) / 2;
    const char *suite = after(text, "▶ "), *name = after(text, "✖ ");
    if (suite && !strstr(suite, "ms)"))
        open_suite(x, depth, suite);
    else if (suite || after(text, "✔ "))
        (void)close_suites(x, depth);
    if (!name)
        return false;
    if (strcmp(name, "failing tests:") == 0)
        return emit_section(x, TEST_NODE_FAILURES, TEST_IDENTITY);
    if (strstr(name, "ms) # ")) /* it is marked as unfinished, and may fail */
        return emit_section(x, x->o->section, TEST_IDENTITY);
    const uint32_t hash = muster_crc32c(0, name, strlen(name)) | 1;
    if (x->o->section == TEST_NODE_FAILURES && text == line) {
        struct nested_test *t = find_nested(x, hash);
        if (t)
            t->line_hash = 0;
        return emit_nested_test(x, t ? t->suites : "", name,
                               strstr(name, "ms)") ? strrchr(name, ' ') : NULL);
    }
    struct nested_test *unused = find_nested(x, 0);
    if (close_suites(x, depth)) {
        x->tests->identity.named++; /* a parent, which the totals count and the list omits */
    } else if (unused) {
        *unused = (struct nested_test){.line_hash = hash};
        memcpy(unused->suites, x->o->node.suites,
               strnlen(x->o->node.suites, sizeof unused->suites - 1));
    }
    return false;
}

static bool read_tap(struct reading *x)
{
    const char *line = x->line, *text = x->text;
    const size_t depth = (size_t)(text - line) / 4;
    const char *name = after(text, "# Subtest: ");
    if (name)
        open_suite(x, depth, name);
    struct test_identity *all = &x->tests->identity;
    if (all->current && strcmp(text, "failureType: 'subtestsFailed'") == 0)
        all->at[all->current - 1].has_failed &= all->at[all->current - 1].first[0] != 0;
    name = after_number(after(text, "not ok "), " - ");
    if (!name)
        return false;
    if (strcasestr(name, " # todo") || strcasestr(name, " # skip"))
        return emit_section(x, x->o->section, TEST_IDENTITY);
    (void)close_suites(x, depth);
    return emit_nested_test(x, x->o->node.suites, name, NULL);
}

static void count_tap(struct test_totals *t, const char *line)
{
    const bool has_failed = matches("not ok [0-9]*", line);
    if (matches("1..[0-9]*", line)) { /* only a comment may follow a plan */
        const char *rest = line + 3 + strspn(line + 3, DIGITS);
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

static bool read_line(struct reading *x)
{
    count_tap(&x->tests->totals, x->line);
    return read_spec(x) || read_tap(x);
}

const struct test_runner test_runner_node = {read_line, summaries, explanations};
