/* SPDX-License-Identifier: Apache-2.0 */
/* See command_failed_tests.h. */
#include "sim/hosts/command/output/command_failed_tests.h"

#include "sim/hosts/command/output/command_excerpt.h"

#include <assert.h>

/* Drop a test that has not failed: one without a message, or else the oldest. */
static void make_space(struct service_tests *all)
{
    struct service_test *end = all->at + all->count, *dropped = NULL;
    for (struct service_test *t = all->at; t < end; t++)
        if (!t->has_failed && (!dropped || !t->assertion[0]))
            dropped = t;
    if (!dropped)
        return;
    memmove(dropped, dropped + 1, (size_t)(end - dropped - 1) * sizeof *dropped);
    all->count--;
}

struct service_test *service_tests_get(struct service_tests *all, const char *name)
{
    struct service_test added = {0};
    assert(all->count <= SERVICE_TESTS_MAX);
    service_text_append(added.name, sizeof added.name, name);
    for (struct service_test *t = all->at; t < all->at + all->count; t++)
        if (strcmp(t->name, added.name) == 0)
            return t;
    if (all->count == SERVICE_TESTS_MAX)
        make_space(all);
    if (all->count == SERVICE_TESTS_MAX)
        return &all->at[SERVICE_TESTS_MAX];
    all->at[all->count] = added;
    return &all->at[all->count++];
}

void service_test_explain(struct service_test *test, const char *line)
{
    char text[SERVICE_ASSERTION_SIZE + 2];
    size_t used = 0;
    for (bool is_gap = true; *line && used < SERVICE_ASSERTION_SIZE; line++) {
        const bool is_space = strchr(" \t\r\n", *line) != NULL;
        if (!is_space && is_gap && (used > 0 || test->assertion[0]))
            text[used++] = ' ';
        if (!is_space)
            text[used++] = *line;
        is_gap = is_space;
    }
    text[used] = 0;
    service_text_append(test->assertion, sizeof test->assertion, text);
}

bool service_tests_failed(const struct service_tests *all)
{
    for (uint32_t i = 0; i < all->count; i++)
        if (all->at[i].has_failed)
            return true;
    return false;
}

/* A Go test fails along with its subtest, "NAME/SUBTEST", which says more. Node's do, too. */
static bool has_failed_subtest(const struct service_tests *all, const struct service_test *parent)
{
    for (const struct service_test *t = all->at; t < all->at + all->count; t++) {
        const char *rest = service_text_after(t->name, parent->name);
        if (t->has_failed && rest && (*rest == '/' || service_text_after(rest, " > ")))
            return true;
    }
    return false;
}

void service_tests_describe(const struct service_tests *all, char *buffer, size_t size)
{
    uint32_t named = 0;
    for (const struct service_test *t = all->at; t < all->at + all->count; t++) {
        if (!t->has_failed || has_failed_subtest(all, t))
            continue;
        service_text_append(buffer, size, named == 0 ? "" : named == 1 ? "; also failed: " : ", ");
        service_text_append(buffer, size, t->name);
        if (named++ == 0 && t->assertion[0]) {
            service_text_append(buffer, size, ": ");
            service_text_append(buffer, size, t->assertion);
        }
    }
    if (all->at[SERVICE_TESTS_MAX].has_failed)
        service_text_append(buffer, size, " and more");
}

void service_tests_describe_earlier(const struct service_tests *all, char *buffer, size_t size)
{
    const struct service_test *t = all->at, *end = all->at + all->count;
    while (t < end && (!t->has_failed || has_failed_subtest(all, t)))
        t++;
    if (t == end || !t->earlier[0])
        return;
    service_text_append(buffer, size, "; earlier messages: ");
    service_text_append(buffer, size, t->earlier);
}
