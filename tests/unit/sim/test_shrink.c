/* SPDX-License-Identifier: Apache-2.0 */
/* Shrinking: what is left of a failing scenario, and that it fails in the same way. The failures
 * are made by properties of our own, which say exactly what it takes. */
#include "tests/lib/shrink_fixture.h"

#include <stdlib.h>

/* ---- properties that fail on demand ---- */

struct seen {
    uint64_t crashes, pauses;
};

static size_t seen_size(const struct muster_world *w)
{
    return sizeof(struct seen);
}

/* It takes a crash, and after it a pause of somebody else. */
static void see_both(void *self, struct muster_world *w, const struct muster_record *r)
{
    struct seen *s = self;
    muster_judged(w);
    if (r->kind == MUSTER_EVENT_CRASH)
        s->crashes |= UINT64_C(1) << r->process;
    else if (s->crashes & ~(UINT64_C(1) << r->process))
        muster_violated(w, "%s stands still", muster_world_name(w, r->process));
}

static void see_drift(void *self, struct muster_world *w, const struct muster_record *r)
{
    muster_judged(w);
    if ((int32_t)r->arg[2] > 3000)
        muster_violated(w, "a clock drifts by %u ppm", (unsigned)r->arg[2]);
}

/* It takes two that stand still. */
static void see_pauses(void *self, struct muster_world *w, const struct muster_record *r)
{
    struct seen *s = self;
    muster_judged(w);
    s->pauses |= UINT64_C(1) << r->process;
    if ((s->pauses & (s->pauses - 1)) != 0)
        muster_violated(w, "two stand still");
}

static const uint16_t pause_kinds[] = {MUSTER_EVENT_PAUSE, 0};
static const uint16_t both_kinds[] = {MUSTER_EVENT_CRASH, MUSTER_EVENT_PAUSE, 0};
static const uint16_t clock_kinds[] = {MUSTER_EVENT_CLOCK, 0};
static const struct muster_property not_both = {
    .name = "not_both",
    .rule = "nobody stands still after somebody else has crashed",
    .class = MUSTER_SAFETY,
    .traits = MUSTER_HOLDS_IN_ANY_CLUSTER,
    .by_default = true,
    .kinds = both_kinds,
    .size = seen_size,
    .see = see_both,
};
static const struct muster_property not_two = {
    .name = "not_two",
    .rule = "no two stand still",
    .class = MUSTER_SAFETY,
    .traits = MUSTER_HOLDS_IN_ANY_CLUSTER,
    .kinds = pause_kinds,
    .size = seen_size,
    .see = see_pauses,
};
static const struct muster_property clocks_run = {
    .name = "clocks_run",
    .rule = "clocks drift by at most 3000 ppm",
    .class = MUSTER_SAFETY,
    .traits = MUSTER_HOLDS_IN_ANY_CLUSTER,
    .kinds = clock_kinds,
    .size = seen_size,
    .see = see_drift,
};
static void end_never(void *self, struct muster_world *w)
{
    muster_judged(w);
    muster_violated(w, "it never\x01 holds\x1b[1m, \xc2\x85 \xff or \xc3\xa9");
}

static const struct muster_property never = {
    .name = "never",
    .rule = "nothing is good enough",
    .class = MUSTER_LIVENESS,
    .traits = MUSTER_HOLDS_IN_ANY_CLUSTER,
    .end = end_never,
};
static const struct muster_property *const shrink_properties[8] = {
    &not_both, &not_two, &clocks_run, &never, NULL};

static const char storm[] =
    HEAD "env: {PLACE: n5}\n"
         "cluster: {nodes: 7, config: {heartbeat_every: 4s}}\n"
         "network: {latency: 1ms..9ms, links: {n1-store: {latency: 40ms}, n2-n5: {latency: 1ms}}}\n"
         "clocks: {n2: {drift: +100ppm}, n6: {offset: 3h}}\n"
         "health: {n3: [{at: 50s, failures_1h: 12}], n5: [{at: 60s, healthy: true}]}\n"
         "targets: {safety: {runs: safe_mode, heals: n4}}\n"
         "timeline:\n"
         "  - {at: 21s, clock: n4, which: wall, step: +1h}\n"
         "  - {at: 25s, for: 3s, slow: n3, by: 30ms}\n"
         "  - {at: 30s, crash: leader, as: old}\n"
         "  - {at: 40s, restart: old}\n"
         "  - {at: 45s, for: 9s, partition: [[n5, n6], [n7, store]]}\n"
         "  - {at: 50s, for: 9s, partition: [[n1], [n2, n3, store]]}\n"
         "  - {at: 61300ms, crash: '${PLACE}', disk: torn}\n"
         "  - {at: 70s, store: flushall}\n"
         "  - {at: 81234567us, for: 17s, pause: n7}\n"
         "  - {at: 120s, restart: n5}\n"
         "  - {at: 130s, reset: all}\n"
         "  - {at: 140s, crash: [n1, n2], optional: true}\n"
         "expect: [{by: 299s, leader: any}, {at: 20s, leader: {not: n3}, after: 1s}]\n"
         "eventually: []\n";

/* ---- what is left ---- */

TEST(of_a_storm_the_two_entries_are_left_that_it_takes)
{
    struct fixture f;
    char *text = strdup(storm);
    char *at = strstr(text, "expect:");
    *at = 0; /* its expectations fail before */
    shrink(&f, text);
    free(text);
    assert_int_equal(f.result.stats.entries_before, 12);
    assert_int_equal(f.result.stats.nodes_before, 7);
    assert_int_equal(f.result.stats.entries, 2);
    assert_int_equal(f.result.stats.nodes, 3); /* fewer would trust the store */
    assert_fails_as(&f, "not_both");
    assert_has(&f, "cluster: {nodes: 3}\n");
    assert_has_not(&f, "always"); /* it is judged anyway */
    assert_has(&f, "\nseeds: ");
    assert_has_not(&f, "n7");
    assert_has_not(&f, "network");
    assert_has_not(&f, "disk");
    assert_has_not(&f, "4567us");
    assert_has_not(&f, "for: 17s");
    assert_has_not(&f, "${");
    done(&f);
}

TEST(the_result_says_what_fails_and_how_to_see_it)
{
    struct fixture f;
    shrink(&f, HEAD "timeline:\n"
                    "  - {at: 30s, crash: leader}\n"
                    "  - {at: 40s, pause: n1, optional: true}\n"
                    "  - {at: 40s, pause: n2, optional: true}\n");
    assert_memory_equal(f.result.text,
                        "# Fails: not_both. Rule: nobody stands still after somebody else", 60);
    assert_has(&f, "\n# Why: n");
    assert_has(&f, " stands still (at ");
    assert_has(&f, "# From storm.yaml, seed 7: nodes 3 -> 3, entries 3 -> 2.\n");
    assert_has(&f, "# Again: muster run out.yaml --seed ");
    assert_has(&f, "\nname: storm-shrunk\n");
    assert_has(&f,
               "\ndescription: not_both, nobody stands still after somebody else has crashed\n");
    assert_has(&f, "crash: leader}  # hits n");
    done(&f);
}

TEST(all_that_an_entry_hit_are_named)
{
    struct fixture f;
    shrink(&f, HEAD "timeline: [{at: 30s, pause: followers}]\n"
                    "always: [not_two]\n");
    assert_has(&f, "pause: followers}  # hits n");
    const char *hits = strstr(f.result.text, "# hits n");
    assert_true(hits[8] < hits[12]);
    assert_memory_equal(hits + 9, ", n", 3);
    assert_int_equal(hits[13], '\n');
    done(&f);
}

TEST(an_event_becomes_the_time_at_which_it_came)
{
    struct fixture f;
    shrink(&f, HEAD "timeline:\n"
                    "  - {when: leader_elected, then: 3s, crash: leader}\n"
                    "  - {when: crash, then: 10s, pause: [n1, n2, n3], optional: true}\n");
    assert_has_not(&f, "when:");
    assert_has_not(&f, "then:");
    assert_fails_as(&f, "not_both");
    done(&f);
}

TEST(what_is_repeated_happens_as_often_as_it_takes)
{
    struct fixture f;
    shrink(&f, HEAD "timeline:\n"
                    "  - {at: 50s, every: 20s, until: 250s, crash: leader, optional: true}\n"
                    "  - {at: 60s, every: 30s, count: 6, pause: follower, for: 10s}\n"
                    "  - {at: 70s, every: 10s, count: 9, link: leader-store, latency: 9ms .. 10ms,"
                    " optional: true}\n"
                    "  - {at: 40s, name: leader, as: old}\n");
    assert_int_equal(f.result.stats.entries, 2);
    assert_fails_as(&f, "not_both");
    assert_has_not(&f, "every:");
    assert_has_not(&f, "count:");
    assert_has_not(&f, "until:");
    done(&f);
}

TEST(who_spoke_of_what_is_gone_is_gone_too)
{
    struct fixture f;
    shrink(&f, HEAD "timeline:\n"
                    "  - {at: 30s, pause: leader, as: x, for: 5s}\n"
                    "  - {at: 50s, crash: x}\n"
                    "  - {at: 55s, restart: x}\n"
                    "  - {at: 60s, crash: n1, optional: true}\n"
                    "  - {at: 70s, pause: followers}\n");
    assert_int_equal(f.result.stats.entries, 2);
    assert_has_not(&f, "as:");
    assert_has_not(&f, " x");
    done(&f);
}

TEST(named_nodes_keep_their_names)
{
    struct fixture f;
    shrink(&f, HEAD "cluster: {nodes: [ada, bob, cyd, dan, eve]}\n"
                    "timeline:\n"
                    "  - {at: 30s, crash: eve}\n"
                    "  - {at: 40s, partition: [[ada, cyd], [bob, dan]]}\n"
                    "  - {at: 50s, pause: dan}\n");
    assert_int_equal(f.result.stats.nodes, 3);
    assert_has(&f, "nodes: [ada, dan, eve]");
    assert_has(&f, "crash: eve");
    done(&f);
}

TEST(under_the_stores_authority_two_nodes_do)
{
    struct fixture f;
    shrink(&f, HEAD "cluster: {nodes: 4, config: {authority: store}}\n"
                    "timeline: [{at: 30s, crash: n3}, {at: 40s, pause: n4}]\n");
    assert_int_equal(f.result.stats.nodes, 2);
    assert_fails_as(&f, "not_both");
    done(&f);
}

TEST(a_clock_stays_within_what_is_assumed)
{
    struct fixture f;
    shrink(&f, HEAD "cluster: {nodes: 3, config: {max_clock_drift_ppm: 5000, poll_interval: 9s}}\n"
                    "timeline: [{at: 30s, clock: n1, drift: +4000ppm}]\n"
                    "always: [clocks_run]\n");
    assert_has(&f, "max_clock_drift_ppm: 5000");
    assert_has(&f, "always: [clocks_run]\n");
    assert_has_not(&f, "poll_interval");
    assert_fails_as(&f, "clocks_run");
    done(&f);
}

TEST(of_expectations_the_one_that_failed_is_kept)
{
    struct fixture f;
    shrink(&f, HEAD "timeline: [{at: 100s, reset: n2}, {at: 120s, store: flushall}]\n"
                    "expect:\n"
                    "  - {by: 60s, leader: any}\n"
                    "  - {by: 200s, event: crash, at_least: 1}\n"
                    "  - {by: 250s, leader: none}\n");
    assert_has(&f, "expect:\n  - {by: 200s, event: crash, at_least: 1}\n");
    assert_has_not(&f, "leader");
    assert_has(&f, "entries 2 -> 2"); /* either may be meant to cause the crash */
    assert_fails_as(&f, "expect");
    done(&f);
}

TEST(an_expectation_does_not_fail_for_want_of_a_restart)
{
    struct fixture f;
    /* n1 alone is down when it fails: the others must be up. */
    shrink(&f, HEAD "timeline:\n"
                    "  - {at: 50s, crash: all}\n"
                    "  - {at: 60s, restart: [n2, n3]}\n"
                    "expect: [{by: 150s, after: 149s, leader: n1}]\n");
    assert_true(f.result.outcome.down <= 1);
    assert_fails_as(&f, "expect");
    done(&f);
}

TEST(where_liveness_fails_a_change_of_voters_goes_on)
{
    struct fixture f;
    shrink(&f, HEAD "cluster: {nodes: 4, voters: 3, next: [n1, n2, n4]}\n"
                    "timeline:\n"
                    "  - {at: 40s, reset: n3}\n"
                    "  - {at: 45s, crash: [n1, n4]}\n"
                    "  - {at: 50s, restart: n4, electorate: next}\n"
                    "  - {at: 60s, restart: n1, electorate: next}\n"
                    "  - {when: duplicate_id, voter_init: n1, floor: 5, optional: true}\n"
                    "eventually: [never]\n");
    assert_has(&f, "restart: n3, electorate: next"); /* it was n4 */
    assert_has(&f, "restart: n1, electorate: next");
    assert_has_not(&f, "voter_init"); /* it never fired */
    assert_has(&f, "eventually: [never]\n");
    assert_has_not(&f, "reset");
    done(&f);
}

TEST(entries_after_the_failure_may_all_go_at_once)
{
    struct fixture f;
    shrink(&f, HEAD "timeline: [{at: 200s, reset: n1}, {at: 210s, reset: n2}]\n"
                    "eventually: [never]\n");
    assert_has_not(&f, "reset");
    assert_has(&f, "# Why: it never? holds?[1m, ?? ? or \xc3\xa9 (at "); /* else it does not load */
    assert_fails_as(&f, "never");
    done(&f);
}

/* ---- what cannot be shrunk ---- */

TEST(what_passes_cannot_be_shrunk)
{
    struct fixture f;
    shrink_within(&f, HEAD, NULL, UINT64_MAX);
    assert_int_equal(f.error, MUSTER_E_INVALID);
    assert_true(f.result.outcome.loaded);
    assert_int_equal(f.result.outcome.code, 0);
    assert_null(f.result.text);
    assert_int_equal(f.result.stats.runs, 1);
    done(&f);
}

TEST(another_failure_than_was_meant_is_none)
{
    struct fixture f;
    shrink_within(&f, HEAD "timeline: [{at: 30s, crash: n1}, {at: 40s, pause: n2}]\n", "clocks_run",
                  UINT64_MAX);
    assert_int_equal(f.error, MUSTER_E_INVALID);
    assert_string_equal(f.result.outcome.property, "not_both");
    done(&f);
}

TEST(what_was_never_judged_has_not_failed)
{
    struct fixture f;
    shrink_within(&f, HEAD "always: [clocks_run]\n", NULL, UINT64_MAX);
    assert_int_equal(f.error, MUSTER_E_INVALID);
    assert_true(f.result.outcome.never_judged);
    done(&f);
    shrink_within(&f, HEAD "timeline: [{when: code_crashed, crash: n1}]\n", NULL, UINT64_MAX);
    assert_int_equal(f.error, MUSTER_E_INVALID);
    assert_string_equal(f.result.outcome.property, "timeline");
    done(&f);
}

TEST(a_file_that_does_not_load_says_so)
{
    struct fixture f;
    shrink_within(&f, "version: 2\n", NULL, UINT64_MAX);
    assert_int_equal(f.error, MUSTER_E_INVALID);
    assert_false(f.result.outcome.loaded);
    done(&f);
}

/* ---- budget and order ---- */

TEST(a_spent_budget_gives_the_best_so_far)
{
    char *text = strdup(storm);
    *strstr(text, "expect:") = 0;
    for (uint64_t most = 1; most < 60; most += 7) {
        struct fixture f;
        shrink_within(&f, text, NULL, most);
        assert_int_equal(f.error, 0);
        assert_false(f.result.stats.complete);
        assert_true(f.runs <= most + MUSTER_SHRINK_BATCH_MAX + 2);
        assert_fails_as(&f, "not_both");
        done(&f);
    }
    free(text);
}

TEST(the_same_search_gives_the_same_bytes)
{
    struct fixture f, g;
    char *text = strdup(storm);
    *strstr(text, "expect:") = 0;
    shrink(&f, text);
    shrink(&g, text);
    assert_string_equal(f.result.text, g.result.text);
    assert_int_equal(f.result.stats.runs, g.result.stats.runs);
    free(text);
    done(&f);
    done(&g);
}

TEST(what_was_shrunk_is_as_small_as_it_gets)
{
    struct fixture f, again;
    char *text = strdup(storm);
    *strstr(text, "expect:") = 0;
    shrink(&f, text);
    shrink_within(&again, f.result.text, NULL, UINT64_MAX);
    assert_int_equal(again.result.stats.entries, f.result.stats.entries);
    assert_int_equal(again.result.stats.nodes, f.result.stats.nodes);
    free(text);
    done(&f);
    done(&again);
}

TEST(what_needs_no_entry_at_all_ends)
{
    struct fixture f;
    shrink(&f, HEAD "cluster: {nodes: 3}\n"
                    "timeline: [{at: 80s, pause: n1, for: 2s}]\n"
                    "eventually: [never]\n");
    assert_has_not(&f, "pause");
    assert_fails_as(&f, "never");
    done(&f);
}

TEST(nothing_is_left_that_the_linter_warns_of)
{
    struct fixture f;
    shrink(&f, HEAD "cluster: {nodes: 3}\n"
                    "timeline:\n"
                    "  - {at: 30s, pause: n1}\n"
                    "  - {at: 40s, resume: n1}\n"
                    "  - {at: 50s, crash: n2}\n"
                    "  - {at: 60s, pause: n3}\n");
    assert_int_equal(f.result.outcome.warnings, 0);
    assert_has(&f, "nodes: 3"); /* two would be warned of */
    assert_fails_as(&f, "not_both");
    done(&f);
}
