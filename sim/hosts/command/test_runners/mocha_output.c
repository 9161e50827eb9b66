/* SPDX-License-Identifier: Apache-2.0 */
/* The parser for Mocha. */
#include "sim/hosts/command/test_runners/test_reading.h"

static const struct summary summaries[] = {
    {"[0-9]* passing ([0-9]*[smh])", TOTALS, {" passing"}},
    {"[1-9]* failing", TOTALS, {NULL}, {" failing"}},
    {NULL},
};

static const char *const explanations[] = {
    "0 passing ([0-9]*",
    NULL,
};

/* A title has a line for each enclosing suite, and ends in a colon. */
static bool read_line(struct reading *x)
{
    const char *line = x->line, *text = x->text;
    const char *start = after_number(after(line, "  "), ") ");
    char name[NAME_SIZE] = "";
    if (after_number(after(line, "  "), " failing"))
        return emit_section(x, TEST_MOCHA_FAILURES, TEST_IDENTITY);
    if (x->o->section != TEST_MOCHA_FAILURES || (!start && !x->o->mocha_title[0]))
        return false;
    service_text_append(name, sizeof name, start ? start : x->o->mocha_title);
    service_text_append(name, sizeof name, start ? "" : text);
    x->o->mocha_title[0] = 0;
    if (text[strlen(text) - 1] == ':')
        return emit_nested_test(x, "", name, strrchr(name, ':'));
    service_text_append(x->o->mocha_title, sizeof x->o->mocha_title, name);
    service_text_append(x->o->mocha_title, sizeof x->o->mocha_title, " ");
    x->readers |= TEST_IDENTITY;
    return true;
}

const struct test_runner test_runner_mocha = {read_line, summaries, explanations};
