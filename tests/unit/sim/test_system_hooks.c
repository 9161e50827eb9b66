/* SPDX-License-Identifier: Apache-2.0 */
/* The hooks of sim/system.h, on a system other than musterd: the example Raft. */
#include "examples/raft/raft.h"
#include "sim/explore/state_digest.h"
#include "sim/fuzz/plan/plan.h"
#include "sim/shrink/search.h"
#include "tests/lib/unit_test.h"

#include <string.h>

#define HEAD  "version: 2\nduration: 30s\n"
#define THREE HEAD "cluster: {process: hooked, nodes: 3}\n"

static struct muster_process hooked;
static const struct muster_process *const processes[] = {&hooked, NULL};

static void violate(void *self, struct muster_world *w)
{
    (void)self;
    muster_violated(w, "as always");
}

static const struct muster_property broken = {.name = "broken", .end = violate};
static const struct muster_property *const properties[] = {&broken, NULL};
static const struct muster_registry registry = {processes, properties};
static struct muster_diagnostics diagnostics;

static void check_config(const struct muster_scenario *s, const struct muster_doc *mapping,
                         struct muster_diagnostics *d)
{
    if (mapping && s->members == 1)
        muster_complain(d, MUSTER_SEVERITY_ERROR, mapping->mark, "one node needs no timeouts");
}

static void lint(const struct muster_scenario *s, struct muster_diagnostics *d)
{
    if (s->members % 2 == 0)
        muster_complain(d, MUSTER_SEVERITY_WARNING, s->root->mark, "an even number of nodes");
}

static uint32_t max_drift_ppm(const void *config)
{
    (void)config;
    return 100;
}

static const char *action_name(const void *config, uint32_t index)
{
    (void)config;
    return index == 0 ? "compact" : NULL;
}

static void explain_no_leader(const void *config, muster_time now, struct muster_text *t)
{
    if (now < ((const struct raft_config *)config)->election)
        muster_text_add(t, "no election timer has fired");
}

static void fuzz_profile(const struct muster_scenario *s, struct muster_fuzz_profile *profile)
{
    profile->pace = ((const struct raft_config *)s->config)->election;
    profile->kinds = s->members > 1 ? MUSTER_FAULT_SET(PAUSE) : 0;
}

static void add_faults(struct muster_plan *p, muster_time from, muster_time until,
                       struct muster_random *r)
{
    const muster_time at = muster_random_between(r, from, until);
    assert_true(muster_plan_add_fault(p, MUSTER_FAULT_PAUSE, at, MUSTER_SECOND, "pause: [n3, n1]"));
    assert_false(muster_plan_add_fault(p, MUSTER_FAULT_CRASH, at, MUSTER_SECOND, "crash: n1"));
}

static struct muster_shrink_constraints shrink_constraints(const struct muster_scenario *s)
{
    return (struct muster_shrink_constraints){.never_add = s->members < 3};
}

static void mark_state(void *self, uint8_t *mask, size_t size)
{
    const struct raft *node = self;
    assert_int_equal(size, sizeof *node);
    memset(mask + offsetof(struct raft, term), UINT8_MAX, sizeof node->term);
}

static const char *why_off(const struct muster_scenario *s, const struct muster_property *p)
{
    return p == &broken && s->members == 3 ? "there are three nodes" : NULL;
}

static const struct muster_system hooks = {
    .process = &hooked,
    .config_includes = true,
    .check_config = check_config,
    .lint = lint,
    .max_drift_ppm = max_drift_ppm,
    .action_name = action_name,
    .explain_no_leader = explain_no_leader,
    .fuzz_profile = fuzz_profile,
    .add_faults = add_faults,
    .shrink_constraints = shrink_constraints,
    .mark_state = mark_state,
    .why_off = why_off,
};

static void register_hooks(void)
{
    if (hooked.name)
        return;
    hooked = raft_process;
    hooked.name = "hooked";
    hooked.digest = NULL;
    assert_false(muster_digester_knows(&hooked));
    assert_true(muster_system_register(&hooks));
}

static struct muster_scenario *load(const char *text)
{
    static const char fragment[] = "election: 700ms\n";
    struct muster_sources sources = {.sealed = true};
    register_hooks();
    memset(&diagnostics, 0, sizeof diagnostics);
    muster_source_add(&sources, "a.yaml", text, strlen(text));
    muster_source_add(&sources, "slow.inc.yaml", fragment, strlen(fragment));
    struct muster_scenario *s = muster_scenario_load("a.yaml", &sources, &registry, &diagnostics);
    muster_sources_free(&sources);
    return s;
}

TEST(a_process_has_one_set_of_hooks)
{
    register_hooks();
    assert_false(muster_system_register(&hooks));
    assert_false(muster_system_register(&(struct muster_system){0}));
    assert_ptr_equal(muster_system_named("hooked"), &hooks);
    assert_null(muster_system_named("raft")->process);
}

TEST(a_property_that_the_system_turns_off_fails_no_run_even_if_named)
{
    for (int is_off = 0; is_off < 2; is_off++) {
        struct muster_scenario *s =
            load(is_off ? THREE "always: [broken]\n"
                        : HEAD "cluster: {process: hooked, nodes: 5}\nalways: [broken]\n");
        struct muster_arena arena;
        struct muster_verdict v;
        assert_int_equal(muster_arena_map(&arena, (size_t)256 << 20, NULL), 0);
        struct muster_world *w = muster_world_create(&arena, s, 1);
        assert_false(muster_world_run(w, MUSTER_NEVER));
        muster_world_finish(w, &v);
        assert_int_equal(v.code, is_off ? MUSTER_RUN_PASSED : MUSTER_RUN_SAFETY);
        muster_arena_unmap(&arena);
        muster_scenario_free(s);
    }
}

TEST(the_loader_asks_the_system)
{
    assert_null(load(HEAD "cluster: {process: hooked, nodes: 1, config: {election: 1s}}\n"));
    assert_string_equal(diagnostics.at[0].text, "one node needs no timeouts");
    assert_null(load(THREE "timeline: [{at: 1s, trigger: compcat}]\n"));
    assert_non_null(strstr(diagnostics.at[0].text, "did you mean 'compact'"));
    struct muster_scenario *s =
        load(HEAD "cluster: {process: hooked, nodes: 4, config: {include: slow.inc.yaml}}\n"
                  "clocks: {n1: {drift: 101ppm}}\n");
    assert_non_null(s);
    assert_int_equal(((const struct raft_config *)s->config)->election, 700 * MUSTER_MILLISECOND);
    assert_int_equal(muster_scenario_breaks(s), MUSTER_ASSUME_DRIFT);
    muster_scenario_lint(s, &diagnostics);
    assert_string_equal(diagnostics.at[0].text, "an even number of nodes");
    muster_scenario_free(s);
}

TEST(the_fuzzer_uses_the_profile_and_the_fault_patterns)
{
    static struct muster_plan base, plan;
    static char text[MUSTER_PLAN_TEXT_MAX];
    struct muster_plan_frame frame;
    const char *problem;
    struct muster_scenario *s = load(HEAD "cluster: {process: hooked, config: {election: 2s}}\n");
    assert_true(muster_plan_frame_of(&frame, &base, s, &problem));
    assert_int_equal(base.pace, 2 * MUSTER_SECOND);
    for (uint64_t seed = 1; seed <= 20; seed++) {
        muster_plan_draw(&plan, &frame, seed);
        for (uint32_t i = 0; i < plan.count; i++)
            assert_int_equal(plan.entry[i].fault, MUSTER_FAULT_PAUSE);
        muster_plan_write(&plan, text);
        assert_non_null(strstr(text, "pause: [n3, n1]"));
    }
    muster_plan_frame_free(&frame);
    muster_scenario_free(s);
    s = load(HEAD "cluster: {process: hooked, nodes: 1}\n");
    assert_false(muster_plan_frame_of(&frame, &base, s, &problem));
    assert_non_null(strstr(problem, "fuzz_profile hook"));
    muster_scenario_free(s);
}

static const struct muster_shrink_outcome *try_scenario(const char *text)
{
    static struct muster_shrink_outcome outcome;
    const struct muster_shrink_try attempt = {.text = text, .size = strlen(text), .seed = 1};
    struct muster_arena arena;
    register_hooks();
    assert_int_equal(muster_arena_map(&arena, (size_t)64 << 20, NULL), 0);
    muster_shrink_run(&attempt, &registry, &arena, &outcome);
    muster_arena_unmap(&arena);
    return &outcome;
}

TEST(the_shrinker_adds_no_constrained_feature)
{
    assert_true(try_scenario(THREE)->events > 0);
    assert_int_equal(try_scenario(HEAD "cluster: {process: hooked, nodes: 2}\n")->events, 0);
}

TEST(a_missing_leader_is_explained)
{
    assert_non_null(strstr(try_scenario(THREE "timeline: [{at: 1ms, crash: leader}]\n")->text,
                           "nobody leads at 1ms yet: no election timer has fired"));
}

TEST(only_marked_bytes_enter_the_state_hash)
{
    struct muster_scenario *s = load(THREE);
    struct muster_memory memory = {0};
    struct muster_arena arena;
    assert_int_equal(muster_arena_map(&arena, (size_t)64 << 20, NULL), 0);
    struct muster_world *w = muster_world_create(&arena, s, 1);
    struct muster_digester *g = muster_digester_create(w, false, &memory);
    assert_true(muster_world_run(w, MUSTER_SECOND));
    struct raft *node = (struct raft *)(uintptr_t)muster_world_state(w, 0);
    const uint64_t before = muster_digester_digest(g);
    node->vote++;
    muster_digester_on_step(g, 0);
    assert_int_equal(muster_digester_digest(g), before);
    node->term++;
    muster_digester_on_step(g, 0);
    assert_int_not_equal(muster_digester_digest(g), before);
    muster_arena_unmap(&arena);
    muster_memory_free(&memory);
    muster_scenario_free(s);
}
