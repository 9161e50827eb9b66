/* SPDX-License-Identifier: Apache-2.0 */
/* Judges the `invariants` of workload commands: see native_workload.h. */
#include "sim/hosts/native/load/native_workload.h"

#include "sim/document/document_parts.h"
#include "sim/hosts/command/output/command_excerpt.h"
#include "sim/world/observe/goals.h"

#include <ctype.h>
#include <stdlib.h>
#include <sys/wait.h>

#define NAME_SIZE TEST_IDENTITY_NAME_SIZE

static const struct muster_doc *invariants_of(const struct native_run *run, uint32_t command)
{
    return run->scenario->workload->commands[command].invariants;
}

static const struct muster_doc *first_invariant(const struct native_worker *x)
{
    return muster_doc_child(invariants_of(x->run, x->command), 0);
}

static bool is_test_name(const struct muster_doc *item)
{
    return !muster_invariant_is_code(item) && strcmp(item->text, MUSTER_ALL_ASSERTIONS) != 0;
}

static bool counts_assertions(const struct muster_doc *item)
{
    while (item && muster_invariant_is_code(item))
        item = item->next;
    return item;
}

bool native_invariants_count_assertions(const struct native_worker *x)
{
    return counts_assertions(first_invariant(x));
}

/* ---- names ---- */

static bool is_in_word(char c)
{
    return c == '_' || isalnum((unsigned char)c);
}

static bool has_words(const char *text, const char *words)
{
    for (const char *at = text; words[0] && (at = strstr(at, words)); at++)
        if ((at == text || !is_in_word(at[-1])) && !is_in_word(at[strlen(words)]))
            return true;
    return false;
}

/* pytest reports "file.py::Class::test" under the heading "Class.test". */
static const char *heading_of(const char *id, char heading[static NAME_SIZE])
{
    const char *file = strstr(id, ".py::");
    size_t used = 0;
    for (const char *at = file ? file + strlen(".py::") : id; *at && used + 1 < NAME_SIZE; at++) {
        const bool is_separator = service_text_after(at, "::");
        heading[used++] = (char)(is_separator ? '.' : *at);
        at += is_separator;
    }
    heading[used] = 0;
    return heading;
}

static bool names(const struct muster_doc *item, const char *text)
{
    char wanted[NAME_SIZE], heading[NAME_SIZE];
    return has_words(text, item->text) ||
           has_words(heading_of(text, heading), heading_of(item->text, wanted));
}

/* A test's name without the place or the parameters that a runner adds, as a quoted YAML scalar
 * unless it is one word. */
static const char *short_name(const char *name, char text[static 2 * NAME_SIZE + 2])
{
    const char *place = strstr(name, " ("), *cut = strstr(name, "…");
    size_t size = strcspn(name, "[(");
    size = place && (size_t)(place - name) < size ? (size_t)(place - name) : size;
    while (cut && cut > name && is_in_word(cut[-1]))
        cut--;
    size = cut && (size_t)(cut - name) < size ? (size_t)(cut - name) : size;
    size = size > 0 ? size : strlen(name);
    bool is_plain = isalpha((unsigned char)name[0]);
    for (size_t i = 0; i < size; i++)
        is_plain &= is_in_word(name[i]) || strchr("./", name[i]);
    struct muster_text t = muster_text_in(text, 2 * NAME_SIZE + 2);
    muster_text_add(&t, is_plain ? "" : "'");
    for (size_t i = 0; i < size; i++)
        muster_text_add(&t, name[i] == '\'' ? "''" : (const char[]){name[i], 0});
    muster_text_add(&t, is_plain ? "" : "'");
    return text;
}

/* A misspelled name would never count. */
static void declare_names(const struct native_worker *x, const char *seen)
{
    for (const struct muster_doc *item = first_invariant(x); item; item = item->next)
        if (is_test_name(item) && (!seen || names(item, seen)))
            muster_warn_unless(x->run->world, seen != NULL,
                               "workload command %u never printed the test '%.80s' of its "
                               "`invariants`; correct the name, or make the runner list its tests, "
                               "as with -v",
                               x->command + 1, item->text);
}

/* ---- one run of a command ---- */

/* reason: what is missing unless `can_judge`, with its remedy. */
static void demand(const struct native_worker *x, bool can_judge, const char *reason)
{
    if (counts_assertions(first_invariant(x)))
        muster_fail_unless(x->run->world, can_judge,
                           "the `invariants` of workload command %u cannot be checked: %s or write "
                           "a JUnit report, or list only exit codes",
                           x->command + 1, reason);
}

/* Whether the failure of a test counts, or may count. Otherwise an assertion gets a note. */
static bool review(const struct native_worker *x, const struct identified_test *test)
{
    const struct muster_doc *stated = invariants_of(x->run, x->command);
    char name[2 * NAME_SIZE + 2];
    declare_names(x, test->name);
    if (test->outcome == TEST_ERROR)
        return false;
    for (const struct muster_doc *item = first_invariant(x); item; item = item->next)
        if (is_test_name(item) ? names(item, test->name) : !muster_invariant_is_code(item))
            return true;
    if (test->outcome == TEST_ASSERTION && (!stated || stated->first))
        muster_remark(x->run->world, false,
                      "a failed assertion does not count; if no outage excuses it, add to workload "
                      "command %u: `invariants: [%s]`",
                      x->command + 1, short_name(test->name, name));
    return false;
}

static void on_displaced(void *worker, const struct identified_test *test)
{
    struct native_worker *x = worker;
    if (review(x, test) && x->displaced.outcome != TEST_ASSERTION)
        x->displaced = *test;
}

void native_invariants_start(struct native_run *run, struct native_worker *x,
                             struct native_command *c)
{
    x->run = run;
    x->displaced = (struct identified_test){0};
    c->quote.tests.identity.displaces = on_displaced;
    c->quote.tests.identity.reader = x;
}

void native_invariants_printed(const struct native_worker *x, const char *line)
{
    declare_names(x, line);
}

static bool has_declared_code(const struct native_worker *x, const int *status)
{
    for (const struct muster_doc *item = first_invariant(x); item && status; item = item->next)
        if (muster_invariant_is_code(item) && WIFEXITED(*status) &&
            strtol(item->text, NULL, 10) == WEXITSTATUS(*status))
            return true;
    return false;
}

/* Tests that have only met an error vary with the faults, so they are left out. */
static void describe(const struct test_identity *broken, const struct muster_service_config *c,
                     struct broken_invariant *ret)
{
    struct muster_text t = muster_text_in(ret->identity, sizeof ret->identity);
    struct muster_memory m = {0};
    if (!test_identity_write(broken, muster_service_directory(c, &c->run, &m), &t))
        muster_text_add(&t, MUSTER_IDENTITY_PARTIAL);
    muster_memory_free(&m);
    for (uint32_t i = 0; i < broken->count; i++) {
        service_text_append(ret->quote, sizeof ret->quote, i == 0 ? "" : "; also ");
        service_text_append(ret->quote, sizeof ret->quote, broken->at[i].name);
        if (i == 0 && broken->at[i].message[0]) {
            service_text_append(ret->quote, sizeof ret->quote, ": ");
            service_text_append(ret->quote, sizeof ret->quote, broken->at[i].message);
        }
    }
}

bool native_invariants_judge(struct native_worker *x, const struct native_command *c,
                             const int *status, struct broken_invariant *ret)
{
    const struct test_identity *all = &c->quote.tests.identity;
    const struct test_counts counts = test_totals_sum(&c->quote.tests.totals);
    struct test_identity broken = {0};
    if (!all->reader)
        return false; /* it has not started */
    bool is_unclear = counts.failed > 0 && all->named == 0;
    x->has_run_tests |= counts.ran > 0;
    for (uint32_t i = 0; i <= all->count; i++) {
        const struct identified_test *test = i < all->count ? &all->at[i] : &x->displaced;
        if (!test_identity_is_innermost(all, test) || !review(x, test))
            continue;
        is_unclear |= test->outcome == TEST_UNCLEAR;
        if (test->outcome == TEST_ASSERTION && broken.count < TEST_IDENTITY_KEPT)
            broken.at[broken.count++] = *test;
    }
    *ret = (struct broken_invariant){0};
    if (broken.count > 0)
        describe(&broken, x->run->node[x->node].config, ret);
    if (broken.count > 0 || has_declared_code(x, status))
        return true;
    if (is_unclear)
        demand(x, false, "its runner does not say why a test has failed; make it print that");
    return false;
}

/* ---- the end of the run ---- */

void native_invariants_finish(struct native_run *run)
{
    for (const struct native_worker *x = run->workload->workers; x; x = x->next) {
        if (x->role != WORKER_LOAD || !x->has_succeeded)
            continue;
        declare_names(x, NULL);
        demand(x, x->has_run_tests,
               "muster finds no tests in its output; make its runner print its totals");
    }
}
