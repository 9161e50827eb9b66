/* SPDX-License-Identifier: Apache-2.0 */
/* Plans of the fuzzer: drawn and mutated by the thousand, each is a scenario without a complaint,
 * and reads back as it was written. */
#include "sim/fuzz/plan/plan.h"
#include "tests/lib/unit_test.h"

#include <stdio.h>
#include <string.h>

#define DRAWS 1500

static struct muster_plan plan, other, again;
static char text[MUSTER_PLAN_TEXT_MAX], second[MUSTER_PLAN_TEXT_MAX];

/* A text as a scenario, without errors and warnings, or the test fails and shows it. */
static struct muster_scenario *load(const char *yaml)
{
    static struct muster_diagnostics d;
    struct muster_sources sources = {.sealed = true};
    memset(&d, 0, sizeof d);
    muster_source_add(&sources, "plan.yaml", yaml, strlen(yaml));
    struct muster_scenario *s =
        muster_scenario_load("plan.yaml", &sources, &muster_registry_builtin, &d);
    if (s)
        muster_scenario_lint(s, &d);
    if (!s || d.errors + d.warnings > 0) {
        muster_diagnostics_print(&d, stderr);
        fputs(yaml, stderr);
        fail();
    }
    return s;
}

static void assert_round_trip(const struct muster_plan_frame *f)
{
    muster_plan_write(&plan, text);
    struct muster_scenario *s = load(text);
    assert_true(muster_plan_read(&again, f, s));
    muster_plan_write(&again, second);
    assert_string_equal(text, second);
    assert_int_equal(again.count, plan.count);
    assert_int_equal(again.allowed, plan.allowed);
    assert_int_equal(again.assumptions, plan.assumptions);
    assert_int_equal(again.calm, plan.calm);
    for (uint32_t i = 0; i < plan.count; i++) {
        assert_int_equal(again.entry[i].fault, plan.entry[i].fault);
        assert_int_equal(again.entry[i].given_after, plan.entry[i].given_after);
    }
    muster_scenario_free(s);
}

static void assert_draws(uint32_t nodes)
{
    struct muster_plan_frame f;
    muster_plan_frame_empty(&f, nodes);
    for (uint64_t seed = 0; seed < DRAWS; seed++) {
        muster_plan_draw(&plan, &f, seed);
        assert_round_trip(&f);
    }
}

TEST(what_is_drawn_is_a_scenario_and_reads_back)
{
    assert_draws(3);
    assert_draws(5);
}

TEST(the_smallest_and_the_largest_clusters_are_drawn_too)
{
    assert_draws(1);
    assert_draws(2);
    assert_draws(64);
}

TEST(what_is_mutated_stays_a_scenario)
{
    struct muster_plan_frame f;
    muster_plan_frame_empty(&f, 3);
    muster_plan_draw(&plan, &f, 0);
    for (uint64_t seed = 1; seed < DRAWS; seed++) {
        struct muster_plan from = plan;
        muster_plan_draw(&other, &f, seed * 7);
        muster_plan_mutate(&plan, &f, &from, &other, seed);
        assert_round_trip(&f);
    }
}

TEST(a_plan_reads_back_with_its_changes_of_luck)
{
    struct muster_plan_frame f;
    muster_plan_frame_empty(&f, 3);
    muster_plan_draw(&plan, &f, 42);
    plan.first_seed = 42;
    for (uint64_t n = 1; n <= MUSTER_PLAN_CHANGES_MAX; n++) {
        plan.seed = n;
        plan.change[plan.change_count++] = (struct muster_luck_change){n * MUSTER_SECOND, n};
        assert_round_trip(&f);
        assert_int_equal(again.change_count, n);
        assert_int_equal(muster_plan_first_seed(&again), 42);
    }
}

TEST(the_same_seed_draws_the_same_plan)
{
    struct muster_plan_frame f;
    muster_plan_frame_empty(&f, 3);
    muster_plan_draw(&other, &f, 43);
    muster_plan_write(&other, text);
    muster_plan_draw(&plan, &f, 42);
    muster_plan_write(&plan, second);
    assert_string_not_equal(text, second);
    muster_plan_draw(&other, &f, 42); /* over the leavings of another */
    muster_plan_write(&other, text);
    assert_string_equal(text, second);
}

TEST(neighbouring_seeds_share_no_faults)
{
    struct muster_plan_frame f;
    uint32_t shared = 0;
    muster_plan_frame_empty(&f, 3);
    for (uint64_t seed = 0; seed < DRAWS; seed++) {
        muster_plan_draw(&plan, &f, seed);
        muster_plan_draw(&other, &f, seed + 1);
        for (const struct muster_plan_entry *a = plan.entry; a < plan.entry + plan.count; a++)
            for (const struct muster_plan_entry *b = other.entry; b < other.entry + other.count;
                 b++)
                shared += a->lasts % MUSTER_MILLISECOND != 0 && a->lasts == b->lasts &&
                          entry_same_keys(a, b);
    }
    assert_in_range(shared, 0, 2);
}

TEST(every_kind_of_fault_that_can_be_had_is_drawn)
{
    struct muster_plan_frame f;
    muster_fault_set seen = 0;
    muster_plan_frame_empty(&f, 3);
    for (uint64_t seed = 0; seed < 4000; seed++) {
        muster_plan_draw(&plan, &f, seed);
        for (uint32_t i = 0; i < plan.count; i++)
            seen |= muster_fault_only(plan.entry[i].fault);
    }
    const muster_fault_set never = MUSTER_FAULT_SET(NONE) | MUSTER_FAULT_SET(HEAL) |
                                   MUSTER_FAULT_SET(STORE_RESTART) | MUSTER_FAULT_SET(DISK_GOOD) |
                                   MUSTER_FAULT_SET(COMMAND) | MUSTER_FAULT_SET(EXEC) |
                                   MUSTER_FAULT_SET(DNS) | MUSTER_FAULT_SET(STALL) |
                                   MUSTER_FAULT_SET(ANSWER) | MUSTER_FAULT_SET(SHORT_READS) |
                                   MUSTER_FAULT_SET(NO_REPLY) |
                                   MUSTER_FAULT_SET(REQUEST) | MUSTER_FAULT_SET(TELL) |
                                   MUSTER_FAULT_SET(RELOAD);
    assert_true((seen | never) == MUSTER_FAULT_SET_ALL);
    assert_true((seen & never) == 0);
}

TEST(faults_end_before_it_is_calm)
{
    struct muster_plan_frame f;
    muster_plan_frame_empty(&f, 3);
    for (uint64_t seed = 0; seed < DRAWS; seed++) {
        muster_plan_draw(&plan, &f, seed);
        for (uint32_t i = 0; i < plan.count; i++) {
            const struct muster_plan_entry *e = &plan.entry[i];
            muster_time last = e->when.event ? e->when.until : e->when.at;
            assert_true(last >= 2 * MUSTER_SECOND || e->when.event || e->early);
            assert_true(last + e->when.then + e->lasts <= plan.calm);
        }
    }
}

static const char scenario[] =
    "version: 2\nname: own\nseeds: 1..3\nduration: 90s\n"
    "cluster: {nodes: [a, b, c], config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 6s,"
    " poll_every: 1s}}\n"
    "fuzz: {faults: [pause, store_evict, store_reset], nodes: [b], count: 3..6, length: 1s..2s, "
    "until: 40s}\n"
    "timeline:\n  - {at: 30s, crash: leader, as: old, for: 5s}\n"
    "  - {when: leader_elected, of: b, pause: old, for: 1s, optional: true}\n"
    "  - {at: 31s, every: 2s, until: 39s, crash: follower, for: 1s}\n"
    "  - {at: 32s, every: 2s, count: 3, link: leader-store, latency: 1ms .. 9ms, for: 1s}\n"
    "  - {at: 33s, disk: dump, on: a}\n"
    "expect: [{by: 60s, leader: any}]\n";

TEST(a_scenario_keeps_its_own_entries_and_its_bounds)
{
    struct muster_plan_frame f;
    const char *problem = NULL;
    static struct muster_plan base;
    struct muster_scenario *s = load(scenario);
    assert_true(muster_plan_frame_of(&f, &base, s, &problem));
    assert_int_equal(base.given.count, 5);
    assert_int_equal(base.calm, 40 * MUSTER_SECOND);
    for (uint64_t seed = 1; seed < 300; seed++) {
        if (seed % 2)
            muster_plan_draw(&plan, &f, seed);
        else
            muster_plan_mutate(&plan, &f, &again, &again, seed);
        for (uint32_t i = 0; i < plan.count; i++) {
            const struct muster_plan_entry *e = &plan.entry[i];
            assert_true(e->fault == MUSTER_FAULT_PAUSE || e->fault == MUSTER_FAULT_STORE_EVICT ||
                        e->fault == MUSTER_FAULT_STORE_RESET);
            if (e->fault == MUSTER_FAULT_PAUSE)
                assert_string_equal(entry_value(e, "pause"), "b");
        }
        assert_round_trip(&f); /* which needs all five */
    }
    muster_plan_write(&plan, text);
    assert_non_null(strstr(text, "{at: 30s, crash: leader, as: old, for: 5s}"));
    assert_null(strstr(text, "expect:"));
    muster_plan_frame_free(&f);
    muster_scenario_free(s);
}

/* True if an entry names a member other than bee, or a role. The key `leader` of Redis is none. */
static bool may_hit_another(const struct muster_plan_entry *e)
{
    static const char *const words[] = {"ant",       "cow", "leader", "follower",
                                        "followers", "any", "all"};
    const uint32_t count = sizeof words / sizeof *words;
    return entry_first_name(e, words, count) < count && !entry_value(e, "key");
}

TEST(no_fault_and_no_story_hits_a_member_that_the_scenario_spares)
{
    struct muster_plan_frame f;
    const char *problem = NULL;
    static struct muster_plan base;
    uint32_t restarts = 0;
    struct muster_scenario *s =
        load("version: 2\nname: spares\nduration: 200s\ntargets: {things: {runs: default}}\n"
             "cluster: {nodes: [ant, bee, cow], configs: {longer: {lease_ttl: 20s}},"
             " config: {orchestrator: enhanced, work_items: 8}}\n"
             "fuzz: {surroundings: true, nodes: [bee], often: [restart]}\n");
    assert_true(muster_plan_frame_of(&f, &base, s, &problem));
    for (uint64_t seed = 0; seed < DRAWS; seed++) {
        muster_plan_draw(&plan, &f, seed);
        for (uint32_t i = 0; i < plan.count; i++) {
            if (may_hit_another(&plan.entry[i]))
                fail_msg("entry %u of plan %u", (unsigned)i, (unsigned)seed);
            restarts += entry_says(&plan.entry[i], "restart", "bee") &&
                        entry_says(&plan.entry[i], "config", "longer");
        }
    }
    assert_true(restarts > DRAWS / 4);
    muster_plan_frame_free(&f);
    muster_scenario_free(s);
}

TEST(texts_of_a_scenario_mean_the_same_in_its_plans)
{
    struct muster_plan_frame f;
    const char *problem = NULL;
    static struct muster_plan base;
    struct muster_scenario *s =
        load("version: 2\nname: texts\nduration: 60s\ntimeline:\n"
             "  - at: 20s\n    trigger: safe_mode\n    on:\n    reason: 10 failures, then stop\n"
             "  - {at: 21s, trigger: cache_purge, reason: 'in $${HOME}'}\n");
    assert_true(muster_plan_frame_of(&f, &base, s, &problem));
    muster_plan_draw(&plan, &f, 1);
    assert_round_trip(&f);
    assert_non_null(strstr(text, "on: ~, reason: '10 failures, then stop'}"));
    assert_non_null(strstr(text, "reason: 'in $${HOME}'}"));
    muster_plan_frame_free(&f);
    muster_scenario_free(s);
}

TEST(only_a_named_node_stays_down)
{
    struct muster_plan_frame f;
    uint32_t permanent = 0;
    muster_plan_frame_empty(&f, 3);
    f.bounds.often_kinds = MUSTER_FAULT_SET(CRASH);
    for (uint64_t seed = 0; seed < DRAWS; seed++) {
        muster_plan_draw(&plan, &f, seed);
        for (const struct muster_plan_entry *e = plan.entry; e < plan.entry + plan.count; e++) {
            if (e->fault != MUSTER_FAULT_CRASH || e->lasts > 0)
                continue;
            assert_in_range(entry_first_name(e, f.names, f.members), 0, 2);
            permanent++;
        }
    }
    assert_true(permanent > 0);
}

TEST(crashes_and_restarts_do_not_both_repeat)
{
    struct muster_plan_frame f;
    const char *problem = NULL;
    static struct muster_plan base;
    struct muster_scenario *s = load("version: 2\nname: loops\nduration: 60s\n"
                                     "cluster: {nodes: 3, configs: {longer: {lease_ttl: 20s}}}\n"
                                     "fuzz: {faults: [crash, restart], count: 8..12}\n");
    assert_true(muster_plan_frame_of(&f, &base, s, &problem));
    uint32_t with_crashes = 0, with_restarts = 0;
    for (uint64_t seed = 0; seed < DRAWS; seed++) {
        bool crashes = false, restarts = false;
        muster_plan_draw(&plan, &f, seed);
        for (const struct muster_plan_entry *e = plan.entry; e < plan.entry + plan.count; e++) {
            crashes |= e->when.whenever && e->fault == MUSTER_FAULT_CRASH;
            restarts |= e->when.whenever && e->fault == MUSTER_FAULT_RESTART;
        }
        assert_false(crashes && restarts);
        with_crashes += crashes;
        with_restarts += restarts;
    }
    assert_true(with_crashes > 0 && with_restarts > 0);
    muster_plan_frame_free(&f);
    muster_scenario_free(s);
}

static const char stock[] = "version: 2\nname: stock\nduration: 60s\ncluster: {nodes: 3}\n"
                            "clocks: {n1: {offset: 5s}}\nfuzz: {surroundings: true}\n"
                            "timeline:\n  - {at: 20s, stop: n3}\n  - {at: 21s, restart: n3}\n";

TEST(what_surrounds_a_scenario_is_drawn_where_it_says_so)
{
    struct muster_plan_frame f;
    const char *problem = NULL;
    static struct muster_plan base;
    struct muster_scenario *s = load(stock);
    uint32_t fewer = 0, networks = 0;
    assert_true(muster_plan_frame_of(&f, &base, s, &problem));
    muster_plan_draw(&plan, &f, 0);
    for (uint64_t seed = 1; seed < DRAWS; seed++) {
        struct muster_plan from = plan;
        if (seed % 3 == 0)
            muster_plan_mutate(&plan, &f, &from, &from, seed);
        else
            muster_plan_draw(&plan, &f, seed);
        fewer += plan.assumptions != base.assumptions;
        networks += strcmp(plan.network, from.network) != 0;
        assert_round_trip(&f);
    }
    assert_in_range(fewer, DRAWS / 8, DRAWS / 2);
    assert_in_range(networks, DRAWS / 2, DRAWS);
    muster_plan_write(&plan, text);
    assert_non_null(strstr(text, "name: stock-1499\n"));
    muster_plan_frame_free(&f);
    muster_scenario_free(s);
}

/* Count the plans in which a switchover waits for the preparation of an action. */
static uint32_t count_hurried_switchovers(const char *often)
{
    struct muster_plan_frame f;
    const char *problem = NULL;
    static struct muster_plan base;
    char source[256];
    uint32_t count = 0;
    snprintf(source, sizeof source,
             "version: 2\nname: asks\nduration: 90s\ncluster: {nodes: 3}\n"
             "fuzz: {surroundings: true, often: [%s]}\n",
             often);
    struct muster_scenario *s = load(source);
    assert_true(muster_plan_frame_of(&f, &base, s, &problem));
    for (uint64_t seed = 0; seed < DRAWS; seed++) {
        muster_plan_draw(&plan, &f, seed);
        muster_plan_write(&plan, text);
        count += strstr(text, "when: action_prepared, switchover: follower}") != NULL;
    }
    muster_plan_frame_free(&f);
    muster_scenario_free(s);
    return count;
}

TEST(scenario_gets_a_story_if_it_names_all_its_kinds_as_often)
{
    assert_in_range(count_hurried_switchovers("switchover, trigger"), DRAWS / 4, DRAWS / 2);
    assert_int_equal(count_hurried_switchovers("switchover"), 0);
}

/* A hash of the plans that the first seeds draw. */
static uint64_t hash_plans(const struct muster_plan_frame *f)
{
    uint64_t hash = 0;
    for (uint64_t seed = 0; seed < DRAWS; seed++) {
        muster_plan_draw(&plan, f, seed);
        muster_plan_write(&plan, text);
        for (const char *c = text; *c; c++)
            hash = hash * 31 + (uint8_t)*c;
    }
    return hash;
}

/* Two draws in the arguments of one call pass with one compiler, and fail with another. A change
 * that draws other plans on purpose renews these numbers. */
TEST(every_compiler_draws_the_same_plans)
{
    struct muster_plan_frame f;
    const char *problem = NULL;
    static struct muster_plan base;
    struct muster_scenario *s =
        load("version: 2\nname: all\nduration: 200s\ntargets: {things: {runs: default}}\n"
             "cluster: {nodes: 3, config: {orchestrator: enhanced, blast_radius: {share: 50%},"
             " recovery_policies: {odd: {escalation_chain: [{action: alert_ground}]}}}}\n"
             "assumptions: {durable_voters: false}\n"
             "timeline: [{at: 31s, voter_init: n3, floor: 9}]\nfuzz: {surroundings: true}\n");
    assert_true(muster_plan_frame_of(&f, &base, s, &problem));
    assert_true(base.possible & MUSTER_FAULT_SET(ACKNOWLEDGE)); /* storms have stories */
    assert_int_equal(hash_plans(&f), UINT64_C(0xc8bbd3556ee4e278));
    muster_plan_frame_free(&f);
    muster_plan_frame_empty(&f, 3);
    assert_int_equal(hash_plans(&f), UINT64_C(0xa43811cf669f7874));
    muster_scenario_free(s);
}

TEST(no_fault_begins_before_the_scenario_allows_it)
{
    struct muster_plan_frame f;
    const char *problem = NULL;
    static struct muster_plan base;
    struct muster_scenario *s = load("version: 2\nname: late\nduration: 120s\ncluster: {nodes: 3}\n"
                                     "assumptions: {durable_voters: false}\n"
                                     "timeline: [{at: 31s, voter_init: n3, floor: 9}]\n"
                                     "fuzz: {surroundings: true, from: 30s}\n");
    assert_true(muster_plan_frame_of(&f, &base, s, &problem));
    for (uint64_t seed = 0; seed < DRAWS; seed++) {
        muster_plan_draw(&other, &f, seed);
        plan = other;
        if (seed % 2)
            muster_plan_mutate(&plan, &f, &other, &other, seed);
        for (uint32_t i = 0; i < plan.count; i++)
            assert_true(plan.entry[i].when.at >= 30 * MUSTER_SECOND);
        assert_round_trip(&f);
    }
    muster_plan_frame_free(&f);
    muster_scenario_free(s);
}

TEST(another_cluster_is_not_read_into_a_frame)
{
    struct muster_plan_frame f;
    struct muster_scenario *s = load(scenario);
    muster_plan_frame_empty(&f, 3);
    assert_false(muster_plan_read(&plan, &f, s)); /* three nodes of other names */
    muster_plan_frame_empty(&f, 5);
    assert_false(muster_plan_read(&plan, &f, s));
    muster_scenario_free(s);
}

TEST(no_entry_restarts_a_real_program_thousands_of_times)
{
    static struct muster_plan base;
    struct muster_plan_frame f;
    const char *problem;
    uint32_t loops = 0;
    struct muster_scenario *s =
        load("{version: 2, duration: 70s, fuzz: {faults: [crash, stop]}, always: [service_runs],\n"
             " cluster: {process: command, nodes: 3, "
             "config: {time: real, root: shared, run: [sleep, '99']}}}\n");
    assert_true(muster_plan_frame_of(&f, &base, s, &problem));
    for (uint64_t seed = 0; seed < DRAWS; seed++) {
        muster_plan_draw(&plan, &f, seed);
        for (const struct muster_plan_entry *e = plan.entry; e < plan.entry + plan.count; e++) {
            loops += e->when.whenever;
            assert_true(!e->when.whenever || e->when.until - e->when.at < 300 * e->lasts);
        }
    }
    assert_true(loops > 0);
    muster_plan_frame_free(&f);
    muster_scenario_free(s);
}

TEST(a_long_timeline_stays_whole_and_gets_faults)
{
    static struct muster_plan base;
    struct muster_plan_frame f;
    const char *problem;
    struct muster_text t = muster_text_in(second, sizeof second);
    muster_text_add(&t,
                    "version: 2\nduration: 300s\nfuzz: {faults: [crash], count: 3}\ntimeline:\n");
    for (unsigned i = 200; i > 0; i--)
        muster_text_add(&t, plan_format("  - {at: %us, pause: n1, for: 1ms}\n", i).text);
    struct muster_scenario *s = load(second);
    assert_true(muster_plan_frame_of(&f, &base, s, &problem));
    for (uint64_t seed = 0; seed < 10; seed++) {
        muster_plan_draw(&plan, &f, seed);
        assert_int_equal(plan.count, 3);
        assert_round_trip(&f);
        struct muster_scenario *written = load(text);
        assert_in_range(written->entry_count, 203, 205);
        for (uint32_t i = 1; i < 203; i++)
            assert_true(written->timeline[i - 1].at <= written->timeline[i].at);
        muster_scenario_free(written);
    }
    *strstr(text, "1ms}") = '2'; /* the plan of an older timeline */
    struct muster_scenario *stale = load(text);
    assert_false(muster_plan_read(&again, &f, stale));
    muster_scenario_free(stale);
    muster_plan_frame_free(&f);
    muster_scenario_free(s);
}

TEST(an_entry_matches_whole_names_and_its_own_keys_only)
{
    struct muster_plan_entry e = {0};
    assert_true(ENTRY_SET(&e, WORD("link", "db-1-web"), MAP("tail", LENGTH("max", MUSTER_SECOND)),
                          WORD("loss", NULL), FORMAT("reorder", "%d%%", 5)));
    assert_true(entry_names(&e, "db-1") && entry_names(&e, "web"));
    assert_false(entry_names(&e, "eb") || entry_names(&e, "tail"));
    assert_false(entry_value(&e, "max") || entry_value(&e, "loss"));
    assert_string_equal(entry_value(&e, "reorder"), "5%");
    assert_false(ENTRY_ADD(&e, FORMAT("long", "%0999d", 0)));
    assert_false(ENTRY_ADD(&e, WORD("a", "b")));
}
