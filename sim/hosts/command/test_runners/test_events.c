/* SPDX-License-Identifier: Apache-2.0 */
/* Hands what a parser emits to the identity, the quote and the totals. */
#include "sim/hosts/command/test_runners/test_reading.h"

#include <stdio.h>
#include <stdlib.h>

bool emit_section(struct reading *x, enum test_section section, unsigned readers)
{
    x->o->section = section;
    x->readers |= readers;
    emit_test_end(x, readers | TEST_QUOTE);
    return true;
}

void emit_test_end(struct reading *x, unsigned readers)
{
    if (readers & TEST_IDENTITY)
        x->tests->identity.current = 0;
    if (readers & TEST_QUOTE)
        emit_quoted(x, NULL);
}

void emit_quoted(struct reading *x, const struct service_test *test)
{
    x->o->explained = test ? 1 + (uint32_t)(test - x->tests->at) : 0;
    x->o->in_traceback = x->o->in_assertion = x->o->awaits_message = false;
    x->readers |= test ? TEST_QUOTE : 0;
}

struct service_test *quoted_test(const struct reading *x)
{
    return x->o->explained ? &x->tests->at[x->o->explained - 1] : NULL;
}

bool emit_test(struct reading *x, const char *name, const char *end, bool has_failed,
               unsigned readers)
{
    char copy[NAME_SIZE];
    (void)snprintf(copy, sizeof copy, "%.*s", end ? (int)(end - name) : NAME_SIZE - 1, name);
    x->readers |= readers;
    if (readers & TEST_IDENTITY) {
        test_identity_enter(&x->tests->identity, copy, has_failed);
        x->tests->identity.named += has_failed;
    }
    if (readers & TEST_QUOTE) {
        struct service_test *test = service_tests_get(x->tests, copy);
        emit_quoted(x, test->has_failed && (!has_failed || test->assertion[0]) ? NULL : test);
        test->has_failed |= has_failed;
    }
    return true;
}

/* The name is "SUITE > SUITE > TEST". */
bool emit_nested_test(struct reading *x, const char *suites, const char *name, const char *end)
{
    char whole[NAME_SIZE];
    size_t used = 0;
    static_assert(NAME_SIZE > 3 * sizeof x->o->node.suites, "the suites fit");
    for (const char *stop; (stop = strchr(suites, '\n')); suites = stop + 1)
        used += (size_t)snprintf(whole + used, sizeof whole - used, "%.*s > ", (int)(stop - suites),
                                 suites);
    (void)snprintf(whole + used, sizeof whole - used, "%.*s", end ? (int)(end - name) : NAME_SIZE,
                   name);
    test_identity_enter_nested(&x->tests->identity, whole, whole + used);
    x->tests->identity.named++;
    x->readers |= TEST_IDENTITY;
    if (x->o->section >= TEST_PYTEST_FAILURES) /* another runner has left it open */
        x->o->section = TEST_ANYWHERE;
    (void)emit_test(x, whole, NULL, true, TEST_QUOTE);
    x->o->awaits_message = x->o->explained > 0;
    x->o->in_diagnostics = x->o->outcome.has_no_exceptions = after(x->text, "not ok ") != NULL;
    if (x->o->outcome.has_no_exceptions)
        emit_outcome(x, TEST_ASSERTION, "");
    return true;
}

void emit_frame(struct reading *x, const char *text)
{
    if (!x->o->go.is_log && test_identity_add_frame(&x->tests->identity, text))
        x->readers |= TEST_IDENTITY;
}

void emit_assertion(struct reading *x, const char *text, bool replaces)
{
    struct service_test *test = quoted_test(x);
    if (!test)
        return;
    if (replaces)
        test->assertion[0] = 0;
    service_test_explain(test, text);
    x->readers |= TEST_QUOTE;
}

/* Of chained exceptions, the last one has failed the test. */
void emit_traceback(struct reading *x)
{
    const bool begins = after(x->line, "Traceback (most") != NULL;
    const bool is_exception = x->o->in_traceback && x->text == x->line && !begins;
    if (is_exception)
        emit_assertion(x, x->line, true);
    x->o->in_traceback = begins || (x->o->in_traceback && !is_exception);
}

void emit_outcome(struct reading *x, enum test_outcome outcome, const char *message)
{
    test_identity_set_outcome(&x->tests->identity, outcome, message);
}

struct identified_test *current_test(const struct reading *x)
{
    struct test_identity *all = &x->tests->identity;
    return all->current ? &all->at[all->current - 1] : NULL;
}

void emit_totals(struct reading *x, uint64_t ran, uint64_t failed)
{
    struct test_counts *printed = &x->tests->totals.printed;
    printed->reports++;
    printed->ran += ran;
    printed->failed += failed;
}

void emit_trouble(struct reading *x, const char *line)
{
    struct test_totals *t = &x->tests->totals;
    if (!t->trouble[0])
        service_text_append(t->trouble, sizeof t->trouble, line);
}

uint64_t number_at(const char *text, const char *label)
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

void emit_summary(struct reading *x, const struct summary *s, const char *text)
{
    struct test_totals *t = &x->tests->totals;
    const uint64_t skipped = number_at(text, s->skipped);
    uint64_t passed = 0, failed = 0;
    for (size_t i = 0; i < sizeof s->passed / sizeof *s->passed; i++) {
        passed += number_at(text, s->passed[i]);
        failed += number_at(text, s->failed[i]);
    }
    if (s->meaning == TOTALS || s->meaning == END)
        emit_totals(x, (passed > skipped ? passed - skipped : 0) + failed, failed);
    if (s->meaning == START)
        t->unfinished++;
    if (s->meaning == END && t->unfinished > 0)
        t->unfinished--;
    if (s->meaning == TROUBLE)
        emit_trouble(x, text);
}
