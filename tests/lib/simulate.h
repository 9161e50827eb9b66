/* SPDX-License-Identifier: Apache-2.0 */
/* Load a scenario from a string, and run it. The caller frees scenarios and traces. */
#ifndef MUSTER_TESTS_LIB_SIMULATE_H
#define MUSTER_TESTS_LIB_SIMULATE_H

#include "sim/trace/trace.h"
#include "sim/world.h"
#include "tests/lib/unit_test.h"

#include <string.h>

/* Prints the errors and fails the test if the text does not load. */
static inline struct muster_scenario *scenario_from(const char *text,
                                                    const struct muster_registry *known)
{
    struct muster_sources files = {.sealed = true};
    struct muster_diagnostics errors = {0};
    assert_non_null(muster_source_add(&files, "t.yaml", text, strlen(text)));
    struct muster_scenario *s = muster_scenario_load("t.yaml", &files, known, &errors);
    if (!s)
        muster_diagnostics_print(&errors, stderr);
    assert_non_null(s);
    return s;
}

/* One whole run in an arena of its own. `sink` may be null. */
static inline struct muster_verdict simulate(const struct muster_scenario *s, uint64_t seed,
                                             muster_record_sink sink, void *cookie)
{
    struct muster_arena memory;
    struct muster_verdict result;
    assert_int_equal(muster_arena_map(&memory, (size_t)512 << 20, NULL), 0);
    struct muster_world *w = muster_world_create(&memory, s, seed);
    assert_non_null(w);
    muster_world_sink(w, sink, cookie);
    while (muster_world_run(w, MUSTER_NEVER))
        continue;
    muster_world_finish(w, &result);
    muster_arena_unmap(&memory);
    return result;
}

/* The trace of seed 1, written to `path` and read back. Frees the scenario and removes the file. */
static inline struct muster_trace *simulate_traced(struct muster_scenario *s, const char *path)
{
    struct muster_diagnostics errors = {0};
    struct muster_trace_writer *writer = muster_trace_create(path, s, 1);
    assert_non_null(writer);
    const struct muster_verdict result = simulate(s, 1, muster_trace_record, writer);
    assert_int_equal(muster_trace_close(writer, &result), 0);
    muster_scenario_free(s);
    struct muster_trace *t = muster_trace_read(path, &errors);
    assert_non_null(t);
    assert_int_equal(remove(path), 0);
    return t;
}

#endif
