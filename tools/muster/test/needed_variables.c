/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the environment variables that a finding of `muster test` needs, by bisection. Most need
 * none, which takes one run. Values may be secrets, so only names are stored. */
#include "tools/muster/test/test_command.h"

#include "sim/shrink/known_finding.h"

#include <string.h>
#include <unistd.h>

#ifndef __linux__
extern char **environ;
#endif

#define SEEDS 3 /* without a variable, a seed may mean another run */

struct bisection {
    const struct test_search *search;
    const struct muster_scenario *finding;
    struct muster_failure_key key;
    char **all, **kept;
    bool *is_dropped;
    struct muster_doc *names;
};

/* Every machine has these, or muster itself reads them. */
static bool is_always_kept(const char *variable)
{
    static const char *const prefixes[] = {"PATH=", "HOME=", "TMPDIR=", "XDG_", "MUSTER_"};
    for (size_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++)
        if (strncmp(variable, prefixes[i], strlen(prefixes[i])) == 0)
            return true;
    return false;
}

static bool still_fails(const struct bisection *b)
{
    const struct muster_scenario *s = b->finding;
    struct muster_run_result result;
    struct muster_failure_key key;
    bool fails = false;
    char **end = b->kept;
    for (size_t i = 0; b->all[i]; i++)
        if (!b->is_dropped[i] || is_always_kept(b->all[i]))
            *end++ = b->all[i];
    *end = NULL;
    environ = b->kept;
    for (uint64_t seed = s->seed_first; !fails && seed < s->seed_first + SEEDS; seed++) {
        fails = muster_interrupted || !test_run(b->search, s->root, seed, NULL, NULL, &result);
        if (!fails)
            muster_failure_key_make(s, MUSTER_FAILURE_OF(&result), &key);
        fails = fails || muster_failure_is(&b->key, &key);
    }
    environ = b->all;
    return fails;
}

static void bisect(struct bisection *b, size_t first, size_t count, struct muster_memory *m)
{
    memset(b->is_dropped + first, true, count);
    if (count == 0 || still_fails(b))
        return;
    memset(b->is_dropped + first, false, count);
    if (count == 1) {
        const char *variable = b->all[first];
        muster_doc_append_text(b->names, NULL,
                               muster_memory_copy(m, variable, strcspn(variable, "=")), m);
        return;
    }
    bisect(b, first, count / 2, m);
    bisect(b, first + count / 2, count - count / 2, m);
}

const struct muster_doc *test_needed_variables(struct test_search *x,
                                               const struct muster_scenario *finding,
                                               const struct muster_run_result *failure)
{
    struct muster_memory *m = &x->memory;
    size_t count = 0;
    while (environ[count])
        count++;
    struct bisection b = {.search = x,
                          .finding = finding,
                          .all = environ,
                          .kept = muster_memory_take(m, (count + 1) * sizeof *b.kept),
                          .is_dropped = muster_memory_take(m, count + 1),
                          .names = muster_doc_collection(MUSTER_NODE_SEQUENCE, m)};
    muster_failure_key_make(finding, MUSTER_FAILURE_OF(failure), &b.key);
    bisect(&b, 0, count, m);
    return b.names;
}
