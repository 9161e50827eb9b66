/* SPDX-License-Identifier: Apache-2.0 */
/* Changes of luck and branches: a run that goes on from a snapshot is the run of its scenario from
 * the start. */
#include "sim/fuzz/plan.h"
#include "sim/world/branch.h"
#include "tests/lib/unit_test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ARENA    ((size_t)256 << 20)
#define TRUNKS   40
#define BRANCHES 5

static struct muster_diagnostics complaints;

static struct muster_scenario *try_to_load(const char *yaml)
{
    struct muster_sources sources = {.sealed = true};
    memset(&complaints, 0, sizeof complaints);
    muster_source_add(&sources, "x.yaml", yaml, strlen(yaml));
    struct muster_scenario *s =
        muster_scenario_load("x.yaml", &sources, &muster_registry_builtin, &complaints);
    if (!s)
        muster_sources_free(&sources);
    return s;
}

static struct muster_scenario *load_with(const char *sections)
{
    char text[1024];
    snprintf(text, sizeof text, "version: 1\nduration: 40s\nlenient: true\n%s", sections);
    return try_to_load(text);
}

static struct muster_scenario *load_plan(const struct muster_plan *p)
{
    static char text[MUSTER_PLAN_TEXT_MAX];
    muster_plan_write(p, text);
    struct muster_scenario *s = try_to_load(text);
    assert_non_null(s);
    return s;
}

static struct muster_verdict run_on(struct muster_world *w, muster_time until)
{
    struct muster_verdict v;
    muster_world_run(w, until);
    muster_world_finish(w, &v);
    return v;
}

static struct muster_verdict run_from_start(const struct muster_scenario *s, uint64_t seed,
                                            muster_time until)
{
    struct muster_arena a;
    assert_int_equal(muster_arena_map(&a, ARENA, (void *)(uintptr_t)UINT64_C(0x310000000000)), 0);
    const struct muster_verdict v = run_on(muster_world_create(&a, s, seed), until);
    muster_arena_unmap(&a);
    return v;
}

static uint64_t hash_until(const char *sections, uint64_t seed, muster_time until)
{
    struct muster_scenario *s = load_with(sections);
    assert_non_null(s);
    const uint64_t hash = run_from_start(s, seed, until).hash;
    muster_scenario_free(s);
    return hash;
}

TEST(a_change_of_luck_leaves_the_past_and_changes_the_future)
{
    const char *plain = "", *one = "luck: [{at: 20s, seed: 1}]",
               *two = "luck: [{at: 20s, seed: 2}]";
    const muster_time before = 20 * MUSTER_SECOND - 1;
    assert_int_equal(hash_until(plain, 7, before), hash_until(one, 7, before));
    assert_int_not_equal(hash_until(plain, 7, MUSTER_NEVER), hash_until(one, 7, MUSTER_NEVER));
    assert_int_not_equal(hash_until(two, 7, MUSTER_NEVER), hash_until(one, 7, MUSTER_NEVER));
}

static void assert_refused(const char *luck, const char *complaint)
{
    assert_null(load_with(luck));
    assert_non_null(strstr(complaints.at[0].text, complaint));
}

TEST(changes_that_make_no_sense_are_refused)
{
    assert_refused("luck: [{at: 0s, seed: 1}]", "under 'seeds'");
    assert_refused("luck: [{at: 2s, seed: 1}, {at: 2s, seed: 2}]", "order them by time");
    assert_refused("luck: [{at: 2s, until: 3s, seed: 1}]", "leave 'until' and 'order' out");
}

static bool fits(const char *sections)
{
    struct muster_scenario *trunk = load_with(
        "luck: [{at: 20s, seed: 1}]\ntimeline: [{at: 5s, crash: n1}, {at: 20s, pause: n2}]");
    struct muster_scenario *branch = load_with(sections);
    assert_non_null(branch);
    const bool result = muster_branch_fits(trunk, branch);
    muster_scenario_free(trunk);
    muster_scenario_free(branch);
    return result;
}

TEST(a_branch_fits_only_if_all_before_it_is_the_same)
{
#define LUCK  "luck: [{at: 20s, seed: 2}]\n"
#define CRASH "timeline: [{at: 5s, crash: n1}"
    assert_true(fits(LUCK CRASH ", {at: 21s, stop: n3}]"));
    assert_false(fits("luck: [{at: 19s, seed: 2}]\n" CRASH "]"));
    assert_false(fits(LUCK "timeline: [{at: 6s, crash: n1}]"));
    assert_false(fits(LUCK CRASH ", {at: 19s, stop: n3}]"));
    assert_false(fits(LUCK CRASH "]\nstore: {replicas: 1}"));
    assert_false(fits(LUCK CRASH ", {at: 21s, store: restart}]")); /* it needs room */
}

/* Run branches of a plan from the snapshot of a first one. Returns how many fitted. */
static uint32_t compare_branches(const struct muster_plan_frame *f, const struct muster_plan *from,
                                 muster_time at, struct muster_arena *a)
{
    static struct muster_plan plan;
    uint32_t fitted = 0;
    muster_plan_branch(&plan, f, from, at, from->seed * 100);
    struct muster_scenario *trunk = load_plan(&plan);
    muster_arena_reset(a, 0xa5);
    struct muster_world *w = muster_world_create(a, trunk, trunk->seed_first);
    assert_true(muster_world_run(w, muster_branch_point(trunk)));
    void *snapshot = malloc(muster_world_snapshot_size(w));
    assert_non_null(snapshot);
    muster_world_snapshot(w, snapshot);
    for (uint64_t seed = 1; seed <= BRANCHES; seed++) {
        muster_plan_branch(&plan, f, from, at, from->seed * 100 + seed);
        struct muster_scenario *branch = load_plan(&plan);
        if (muster_branch_fits(trunk, branch)) {
            muster_world_restore(w, snapshot);
            assert_true(muster_world_branch(w, branch));
            const struct muster_verdict v = run_on(w, MUSTER_NEVER);
            const struct muster_verdict whole =
                run_from_start(branch, branch->seed_first, MUSTER_NEVER);
            assert_int_equal(v.hash, whole.hash);
            assert_int_equal(v.code, whole.code);
            assert_memory_equal(v.judged, whole.judged, sizeof v.judged);
            fitted++;
        }
        muster_scenario_free(branch);
    }
    free(snapshot);
    muster_scenario_free(trunk);
    return fitted;
}

TEST(each_branch_has_the_hash_of_its_scenario_run_from_the_start)
{
    static struct muster_plan drawn, branched;
    struct muster_plan_frame f;
    struct muster_arena a;
    uint32_t fitted = 0;
    muster_plan_frame_empty(&f, 3);
    assert_int_equal(muster_arena_map(&a, ARENA, NULL), 0);
    for (uint64_t seed = 1; seed <= TRUNKS; seed++) {
        muster_plan_draw(&drawn, &f, seed);
        const muster_time half = drawn.calm / MUSTER_MILLISECOND / 2 * MUSTER_MILLISECOND;
        muster_plan_branch(&branched, &f, &drawn, half, seed + TRUNKS); /* branches of a branch */
        fitted += compare_branches(&f, seed % 2 ? &drawn : &branched, half + MUSTER_SECOND, &a);
    }
    assert_in_range(fitted, TRUNKS * BRANCHES / 2, TRUNKS * BRANCHES);
    muster_arena_unmap(&a);
}
