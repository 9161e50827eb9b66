/* SPDX-License-Identifier: Apache-2.0 */
/* Changes of luck: another seed decides from an instant on. */
#include "sim/world.h"
#include "tests/lib/unit_test.h"

#include <stdio.h>
#include <string.h>

#define ARENA ((size_t)256 << 20)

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
    snprintf(text, sizeof text, "version: 2\nduration: 40s\nlenient: true\n%s", sections);
    return try_to_load(text);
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
    const char *plain = "", *one = "schedule: [{at: 20s, seed: 1}]",
               *two = "schedule: [{at: 20s, seed: 2}]";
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
    assert_refused("schedule: [{at: 0s, seed: 1}]", "under 'seeds'");
    assert_refused("schedule: [{at: 2s, seed: 1}, {at: 2s, seed: 2}]", "order them by time");
    assert_refused("schedule: [{at: 2s, until: 3s, seed: 1}]", "leave 'until' and 'order' out");
}
