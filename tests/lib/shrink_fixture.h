/* SPDX-License-Identifier: Apache-2.0 */
/* A search for a smaller scenario in this process, and what is asked of its result. For one
 * program file each, which has the properties. */
#ifndef MUSTER_TESTS_LIB_SHRINK_FIXTURE_H
#define MUSTER_TESTS_LIB_SHRINK_FIXTURE_H

#include "sim/shrink/search.h"
#include "sim/world/observe/private_traits.h"
#include "tests/lib/unit_test.h"

#include <stdio.h>
#include <string.h>

#define ARENA ((size_t)64 << 20)

#define HEAD                                                                                       \
    "version: 2\n"                                                                                 \
    "name: storm\n"                                                                                \
    "tags: [a]\n"                                                                                  \
    "duration: 300s\n"

static const struct muster_process *const processes[] = {&muster_process_node, NULL};
static const struct muster_property *const shrink_properties[8];
static const struct muster_registry registry = {processes, shrink_properties};

struct fixture {
    struct muster_arena arena;
    struct muster_memory memory;
    struct muster_shrink_result result;
    uint64_t runs, most; /* budget */
    uint64_t steps;
    int error;
};

static inline uint32_t run_here(void *cookie, const struct muster_shrink_try *tries, uint32_t count,
                                bool (*wanted)(const void *goal,
                                               const struct muster_shrink_outcome *o),
                                const void *goal, struct muster_shrink_outcome *ret, uint64_t *runs)
{
    struct fixture *f = cookie;
    for (uint32_t i = 0; i < count; i++) {
        f->runs++;
        ++*runs;
        muster_shrink_run(&tries[i], &registry, &f->arena, ret);
        if (wanted(goal, ret))
            return i;
    }
    return count;
}

static inline bool is_over(void *cookie)
{
    const struct fixture *f = cookie;
    return f->runs >= f->most;
}

static inline void count_steps(void *cookie, const struct muster_shrink_stats *stats)
{
    struct fixture *f = cookie;
    f->steps++;
    assert_int_equal(stats->accepted, f->steps);
}

static inline const struct muster_doc *resolve(struct fixture *f, const char *text)
{
    struct muster_sources sources = {.sealed = true};
    struct muster_diagnostics *d = muster_memory_take(&f->memory, sizeof *d);
    muster_source_add(&sources, "storm.yaml", text, strlen(text));
    const struct muster_doc *root = muster_scenario_resolve("storm.yaml", &sources, &f->memory, d);
    muster_diagnostics_print(d, stderr);
    assert_non_null(root);
    muster_sources_free(&sources);
    return root;
}

static inline void shrink_within(struct fixture *f, const char *text, const char *property,
                                 uint64_t most)
{
    *f = (struct fixture){.most = most};
    assert_int_equal(muster_arena_map(&f->arena, ARENA, NULL), 0);
    const struct muster_shrink_ops ops = {f, run_here, is_over, count_steps};
    const struct muster_shrink_request request = {.root = resolve(f, text),
                                                  .path = "storm.yaml",
                                                  .output = "out.yaml",
                                                  .seed = 7,
                                                  .property = property,
                                                  .registry = &registry,
                                                  .ops = &ops};
    f->error = muster_shrink(&request, &f->memory, &f->result);
}

static inline void shrink(struct fixture *f, const char *text)
{
    shrink_within(f, text, NULL, UINT64_MAX);
    if (f->error)
        fail_msg("%s: %s", f->result.outcome.property, f->result.outcome.text);
    assert_true(f->result.stats.complete);
}

static inline void done(struct fixture *f)
{
    muster_arena_unmap(&f->arena);
    muster_memory_free(&f->memory);
}

/* The result, loaded and run anew. */
static inline void assert_fails_as(struct fixture *f, const char *property)
{
    struct muster_shrink_outcome o;
    const struct muster_shrink_try t = {f->result.text, f->result.size, f->result.seed, 0,
                                        MUSTER_SHRINK_ANY};
    muster_shrink_run(&t, &registry, &f->arena, &o);
    assert_true(muster_shrink_fails(&o));
    assert_string_equal(o.property, property);
    assert_string_equal(o.text, f->result.outcome.text);
    assert_string_equal(o.signature, f->result.outcome.signature);
}

static inline void assert_has(const struct fixture *f, const char *line)
{
    if (!strstr(f->result.text, line))
        fail_msg("no '%s' in\n%s", line, f->result.text);
}

static inline void assert_has_not(const struct fixture *f, const char *text)
{
    if (strstr(f->result.text, text))
        fail_msg("'%s' in\n%s", text, f->result.text);
}

#endif
