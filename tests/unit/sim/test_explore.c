/* SPDX-License-Identifier: Apache-2.0 */
/* The search of sim/explore: it reaches every outcome, whatever it merges and skips, and each of
 * its runs can be repeated from a scenario. */
#include "config/yaml/document_write.h"
#include "sim/explore/counterexample.h"
#include "sim/explore/state_digest.h"
#include "sim/world/world_inside.h"
#include "tests/lib/simulate.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MS           MUSTER_MILLISECOND
#define TABLE_SIZE   ((size_t)8 << 20)
#define OUTCOMES_MAX 65536
#define ALL_KINDS    (2 * MUSTER_BOUND_LOSS - 1)

/* ---- greeters: each greets all others, and keeps the order of their greetings ---- */

struct greeter {
    struct muster_place place;
    uint64_t heard; /* a decimal digit for each greeting: 1 + its sender */
};

static size_t greeter_size(const void *config, const struct muster_place *place)
{
    return sizeof(struct greeter);
}

static void greeter_init(void *self, const void *config, const struct muster_place *place)
{
    ((struct greeter *)self)->place = *place;
}

static void greeter_handle(void *self, const struct muster_input *in, struct muster_effects *out)
{
    struct greeter *g = self;
    for (uint32_t to = 0; in->kind == MUSTER_IN_START && to < g->place.count; to++)
        if (to != g->place.index)
            muster_effects_add(out, MUSTER_OUT_SEND)->send.to = to;
    if (in->kind == MUSTER_IN_MESSAGE)
        g->heard = 10 * g->heard + in->message.from + 1;
}

/* The same, but it tells the properties of each greeting. */
static void talker_handle(void *self, const struct muster_input *in, struct muster_effects *out)
{
    greeter_handle(self, in, out);
    if (in->kind == MUSTER_IN_MESSAGE)
        muster_put_note(out, MUSTER_NOTE_CUSTOM, in->message.from, 0);
}

static muster_time greeter_deadline(const void *self)
{
    return MUSTER_NEVER;
}

static void greeter_digest(const void *self, struct muster_digest *d)
{
    muster_digest_word(d, ((const struct greeter *)self)->heard);
}

static void greeter_write(void *self, struct muster_text *t)
{
    muster_text_add_u64(t, ((const struct greeter *)self)->heard);
}

#define GREETER(name_, handle_)                                                                    \
    {                                                                                              \
        .name = (name_), .size = greeter_size, .init = greeter_init, .handle = (handle_),          \
        .deadline = greeter_deadline, .digest = greeter_digest, .write_state = greeter_write       \
    }
static const struct muster_process greeter = GREETER("greeter", greeter_handle);
static const struct muster_process talker = GREETER("talker", talker_handle);

/* ---- players: two return a ball for ever ---- */

static void player_handle(void *self, const struct muster_input *in, struct muster_effects *out)
{
    const struct greeter *g = self;
    if (in->kind == MUSTER_IN_MESSAGE || (in->kind == MUSTER_IN_START && g->place.index == 0))
        muster_effects_add(out, MUSTER_OUT_SEND)->send.to = 1 - g->place.index;
}

static const struct muster_process player = GREETER("player", player_handle);

/* ---- properties that remember ---- */

static void see_note(void *self, struct muster_world *w, const struct muster_record *r)
{
    uint64_t *order = self; /* a decimal digit for each note: 1 + its process */
    *order = 10 * *order + r->process + 1;
    muster_judged(w);
    if (*order == 332211)
        muster_violated(w, "the notes came backwards");
}

static void see_ball(void *self, struct muster_world *w, const struct muster_record *r)
{
    muster_time *first = self;
    *first = *first ? *first : r->time;
    muster_judged(w);
    if (r->time - *first > 40 * MS)
        muster_violated(w, "the game is too long");
}

static size_t one_word(const struct muster_world *w)
{
    return sizeof(uint64_t);
}

static const struct muster_property never_backwards = {
    .name = "never_backwards",
    .kinds = (const uint16_t[]){MUSTER_EVENT_NOTE + MUSTER_NOTE_CUSTOM, 0},
    .size = one_word,
    .see = see_note};
static const struct muster_property short_game = {
    .name = "short_game",
    .kinds = (const uint16_t[]){MUSTER_EVENT_INPUT + MUSTER_IN_MESSAGE, 0},
    .size = one_word,
    .see = see_ball};

/* ---- a search, and the outcomes of its runs ---- */

struct outcomes {
    size_t count;
    uint64_t at[OUTCOMES_MAX];
};

static struct fixture {
    struct muster_arena arena, second;
    struct muster_memory memory;
    struct muster_registry registry;
    struct muster_scenario *scenario;
    struct muster_walk_setup setup;
    struct muster_walk_counts counts;
    struct muster_walk *walk;
    struct muster_trail *trail;
    struct muster_order_found *order;
    struct outcomes outcomes;
    uint32_t repeats_every; /* of the runs, so many-th one is repeated from a text; 0: none */
    uint32_t turns;
} f;

static int open_fixture(void **state)
{
    static const struct muster_process *const processes[] = {&muster_process_node, &greeter,
                                                             &talker, &player, NULL};
    static const struct muster_property *properties[4 * MUSTER_JUDGED_MAX] = {
        &never_backwards, &short_game};
    for (size_t i = 0; muster_registry_builtin.properties[i]; i++)
        properties[2 + i] = muster_registry_builtin.properties[i];
    f.registry = (struct muster_registry){processes, properties};
    f.trail = malloc(muster_trail_size(MUSTER_TRAIL_DEPTH_MAX));
    f.order = malloc(muster_order_size(MUSTER_TRAIL_DEPTH_MAX));
    return !f.trail || !f.order || muster_arena_map(&f.arena, (size_t)64 << 20, NULL) != 0 ||
           muster_arena_map(&f.second, (size_t)64 << 20, NULL) != 0;
}

static int close_fixture(void **state)
{
    muster_scenario_free(f.scenario);
    muster_memory_free(&f.memory);
    muster_arena_unmap(&f.arena);
    muster_arena_unmap(&f.second);
    free(f.trail);
    free(f.order);
    return 0;
}

TESTS_SHARE(open_fixture, close_fixture)

static struct muster_scenario *load(const char *text)
{
    return scenario_from(text, &f.registry);
}

static void use_scenario(const char *rest)
{
    char text[1024];
    snprintf(text, sizeof text, "version: 2\nduration: 10s\n%s\n", rest);
    muster_scenario_free(f.scenario);
    f.scenario = load(text);
    f.repeats_every = 0;
}

static void add_key(void *cookie, const struct muster_world_key *key)
{
    struct muster_digest one = {0};
    muster_digest_bytes(&one, key->key.at, key->key.size);
    muster_digest_bytes(&one, key->value.at, key->value.size);
    *(uint64_t *)cookie += one.hash;
}

/* The members' own texts of their states, and the keys of Redis: not the digest that is tested. */
static uint64_t outcome_of(const struct muster_world *w)
{
    static char room[65536];
    struct muster_digest d = {0};
    muster_world_keys(w, add_key, &d.hash);
    for (uint32_t p = 0; p < muster_world_members(w); p++) {
        struct muster_text t = muster_text_in(room, sizeof room);
        if (muster_world_running(w, p) && w->process[p].begun)
            f.scenario->process->write_state((void *)(uintptr_t)muster_world_state(w, p), &t);
        assert_in_range(t.length, 0, sizeof room - 1);
        muster_digest_bytes(&d, room, t.length);
    }
    return d.hash;
}

/* Write the run as a scenario, load that, and run it in two parts. It is not lenient, so every step
 * has to fit. */
static void repeat_from_text(const struct muster_world *found)
{
    struct muster_memory memory = {0};
    size_t size;
    muster_order_of_trail(f.trail, f.order);
    struct muster_scenario *s =
        load(muster_document_write(muster_order_scenario(&f.setup, f.order, &memory),
                                   &(struct muster_document_style){0}, &memory, &size));
    muster_arena_reset(&f.second, 0);
    struct muster_world *w = muster_world_create(&f.second, s, f.setup.seed);
    assert_true(muster_world_run(w, (f.setup.bound.from + f.setup.bound.until) / 2));
    assert_true(muster_world_run(w, f.setup.bound.until));
    assert_int_equal(muster_world_hash(w), muster_world_hash(found));
    muster_scenario_free(s);
    muster_memory_free(&memory);
}

static void keep_outcome(void *cookie, struct muster_world *w)
{
    const uint64_t outcome = outcome_of(w);
    size_t i = 0;
    if (f.repeats_every > 0 && f.counts.runs % f.repeats_every == 0)
        repeat_from_text(w);
    while (i < f.outcomes.count && f.outcomes.at[i] < outcome)
        i++;
    if (i < f.outcomes.count && f.outcomes.at[i] == outcome)
        return;
    assert_in_range(f.outcomes.count, 0, OUTCOMES_MAX - 1);
    memmove(&f.outcomes.at[i + 1], &f.outcomes.at[i], (f.outcomes.count++ - i) * sizeof outcome);
    f.outcomes.at[i] = outcome;
}

enum { MERGES = 1, SKIPS = 2 };

static void prepare(struct muster_bound bound, uint32_t faults, int how, bool (*goes_on)(void *))
{
    muster_memory_free(&f.memory);
    muster_arena_reset(&f.arena, 0);
    bound.all_orders = !(how & SKIPS);
    f.counts = (struct muster_walk_counts){0};
    f.outcomes.count = 0;
    f.setup = (struct muster_walk_setup){.scenario = f.scenario,
                                         .seed = 1,
                                         .bound = bound,
                                         .counts = &f.counts,
                                         .goes_on = goes_on,
                                         .at_end = keep_outcome};
    if (how & MERGES)
        f.setup.seen = muster_seen_create(muster_memory_take(&f.memory, TABLE_SIZE), TABLE_SIZE);
    f.walk = muster_walk_create(&f.setup, &f.arena, &f.memory);
    assert_non_null(f.walk);
    *f.trail = (struct muster_trail){.faults = faults};
}

static enum muster_walk_end search(struct muster_bound bound, uint32_t faults, int how)
{
    prepare(bound, faults, how, NULL);
    return muster_walk_run(f.walk, f.trail);
}

static void assert_same_outcomes(const struct outcomes *expected)
{
    assert_int_equal(f.outcomes.count, expected->count);
    assert_memory_equal(f.outcomes.at, expected->at, expected->count * sizeof *expected->at);
}

/* Compare the full search with those that merge, skip, and do both. Returns how many outcomes there
 * are. */
static size_t compare_with_full_search(struct muster_bound bound, uint32_t faults)
{
    static struct outcomes full;
    assert_int_equal(search(bound, faults, 0), MUSTER_WALK_DONE);
    const uint64_t states = f.counts.states;
    full = f.outcomes;
    for (int how = MERGES; how <= (MERGES | SKIPS); how++) {
        assert_int_equal(search(bound, faults, how), MUSTER_WALK_DONE);
        assert_same_outcomes(&full);
    }
    assert_in_range(f.counts.states, 1, states - 1);
    return full.count;
}

static struct muster_bound span(muster_time from, muster_time until, uint32_t late, uint32_t kinds)
{
    return (struct muster_bound){.from = from,
                                 .until = until,
                                 .length = {2 * MS},
                                 .length_count = 1,
                                 .late = late,
                                 .kinds = kinds};
}

#define GREETERS(nodes, latency)                                                                   \
    "cluster: {process: greeter, nodes: " #nodes "}\nnetwork: {latency: " latency "}"

/* ---- every order ---- */

TEST(full_search_has_a_run_for_each_order)
{
    use_scenario(GREETERS(3, "1ms"));
    assert_int_equal(search(span(0, 5 * MS, MUSTER_LATE_ANY, 0), 0, 0), MUSTER_WALK_DONE);
    assert_int_equal(f.counts.runs, 6 * 720); /* 3! orders of starts, 6! of greetings */
    assert_int_equal(f.outcomes.count, 2 * 2 * 2);
}

TEST(orders_between_members_are_skipped)
{
    use_scenario(GREETERS(4, "1ms"));
    assert_int_equal(search(span(0, 5 * MS, MUSTER_LATE_ANY, 0), 0, SKIPS), MUSTER_WALK_DONE);
    assert_int_equal(f.counts.runs, 6 * 6 * 6 * 6); /* 3! orders at each member */
    assert_int_equal(f.outcomes.count, f.counts.runs);
}

TEST(each_latency_takes_both_values_as_far_as_allowed)
{
    /* Two greetings that come at once have two orders. */
    static const uint64_t runs[] = {2, 2 + 2, 2 + 2 + 2};
    use_scenario(GREETERS(2, "1ms..3ms"));
    for (uint32_t late = 0; late <= 2; late++) {
        assert_int_equal(search(span(0, 5 * MS, late, 0), 0, 0), MUSTER_WALK_DONE);
        assert_int_equal(f.counts.runs, 2 * runs[late]); /* 2 orders of starts */
    }
}

TEST(each_message_can_be_lost)
{
    use_scenario(GREETERS(3, "1ms"));
    const struct muster_bound bound = span(0, 5 * MS, 0, MUSTER_BOUND_LOSS);
    assert_int_equal(search(bound, 1, MERGES | SKIPS), MUSTER_WALK_DONE);
    assert_int_equal(f.outcomes.count, 8 + 6 * 4); /* the two others still have two orders each */
}

/* ---- merging and skipping lose nothing ---- */

TEST(greeters_have_the_outcomes_of_the_full_search)
{
    use_scenario(GREETERS(3, "1ms..2ms"));
    assert_int_equal(compare_with_full_search(span(0, 3 * MS, 1, 0), 0), 8);
    use_scenario(GREETERS(2, "1ms..2ms"));
    assert_true(compare_with_full_search(span(0, 6 * MS, MUSTER_LATE_ANY, ALL_KINDS), 2) > 8);
}

#define MEMBERS                                                                                    \
    "cluster: {nodes: 3, start: 0s..100ms, config: {lease_ttl: 1s, heartbeat_every: 500ms}}\n"     \
    "network: {latency: 1ms..2ms}\n"

static void note_first_campaign(void *cookie, const struct muster_world *w,
                                const struct muster_record *r)
{
    muster_time *at = cookie;
    if (*at == 0 && r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_CAMPAIGN)
        *at = r->time;
}

static void note_first_push(void *cookie, const struct muster_world *w,
                            const struct muster_record *r)
{
    muster_time *at = cookie;
    if (*at == 0 && r->time > 3000 * MS && r->kind == MUSTER_EVENT_INPUT + MUSTER_IN_PUSH)
        *at = r->time;
}

static muster_time time_of(muster_record_sink note)
{
    muster_time at = 0;
    muster_arena_reset(&f.second, 0);
    struct muster_world *w = muster_world_create(&f.second, f.scenario, 1);
    muster_world_sink(w, note, &at);
    muster_world_run(w, 5000 * MS);
    assert_true(at > 0);
    return at;
}

TEST(members_at_a_heartbeat_have_the_outcomes_of_the_full_search)
{
    use_scenario(MEMBERS);
    const muster_time push = time_of(note_first_push);
    assert_true(compare_with_full_search(span(push - 4 * MS, push, 1, 0), 0) > 1);
}

TEST(members_with_faults_have_the_outcomes_of_the_full_search)
{
    use_scenario(MEMBERS);
    const muster_time campaign = time_of(note_first_campaign);
    const struct muster_bound bound = span(campaign, campaign + 5 * MS, 1, ALL_KINDS);
    assert_true(compare_with_full_search(bound, 1) > 10);
}

/* A campaign sends its first packet after 1 ms: the short cuts can end before that. */
static void compare_cuts_at(muster_time campaign, uint32_t kinds, uint32_t faults)
{
    struct muster_bound bound = span(campaign, campaign + 4 * MS, 0, MUSTER_BOUND_CUT | kinds);
    bound.length[bound.length_count++] = MS / 2;
    assert_in_range(compare_with_full_search(bound, faults), 3, OUTCOMES_MAX);
    assert_true(f.counts.skipped > 0);
}

TEST(cuts_that_stop_nothing_are_skipped_and_no_outcome_with_them)
{
    char text[512];
    use_scenario(MEMBERS);
    const muster_time campaign = time_of(note_first_campaign);
    compare_cuts_at(campaign, MUSTER_BOUND_CRASH, 2);
    snprintf(text, sizeof text, /* it ends while the packet is held back */
             MEMBERS "timeline: [{at: %" PRIu64 "ns, partition: [[n1, n2, n3], [store]], "
                     "for: 1200us}]",
             campaign);
    use_scenario(text);
    compare_cuts_at(campaign, 0, 1);
}

TEST(order_that_only_a_property_sees_is_neither_skipped_nor_merged)
{
    use_scenario("cluster: {process: talker, nodes: 3}\nnetwork: {latency: 1ms}\n"
                 "always: [never_backwards]\nlenient: true");
    assert_int_equal(search(span(0, 5 * MS, 0, 0), 0, MERGES | SKIPS), MUSTER_WALK_FAILED);
}

#define PLAYERS "cluster: {process: player, nodes: 2}\nnetwork: {latency: 1ms..2ms}\n"

TEST(states_that_differ_only_in_time_count_once)
{
    use_scenario(PLAYERS);
    assert_int_equal(search(span(0, 100 * MS, MUSTER_LATE_ANY, 0), 0, MERGES), MUSTER_WALK_DONE);
    const uint64_t states = f.counts.states;
    assert_int_equal(search(span(0, 9000 * MS, MUSTER_LATE_ANY, 0), 0, MERGES), MUSTER_WALK_DONE);
    assert_int_equal(f.counts.states, states);
    assert_in_range(states, 4, 12);
}

TEST(time_counts_where_a_property_remembers_one)
{
    use_scenario(PLAYERS "always: [short_game]");
    assert_int_equal(search(span(0, 40 * MS, MUSTER_LATE_ANY, 0), 0, MERGES), MUSTER_WALK_DONE);
    assert_int_equal(search(span(0, 42 * MS, MUSTER_LATE_ANY, 0), 0, MERGES), MUSTER_WALK_FAILED);
}

/* ---- runs as scenarios ---- */

TEST(each_run_is_repeated_bit_for_bit_by_its_scenario)
{
    use_scenario(GREETERS(2, "1ms..2ms"));
    f.repeats_every = 3;
    assert_int_equal(search(span(0, 6 * MS, 1, ALL_KINDS), 2, MERGES | SKIPS), MUSTER_WALK_DONE);
    assert_true(f.counts.runs > 30);
    use_scenario(MEMBERS);
    const muster_time campaign = time_of(note_first_campaign);
    f.repeats_every = 20;
    assert_int_equal(search(span(campaign, campaign + 6 * MS, 1, ALL_KINDS), 2, MERGES | SKIPS),
                     MUSTER_WALK_DONE);
    assert_true(f.counts.runs > 200);
}

TEST(shortened_order_still_fails_and_has_no_step_to_spare)
{
    struct muster_memory memory = {0};
    use_scenario("cluster: {process: talker, nodes: 3}\nnetwork: {latency: 1ms..2ms}\n"
                 "always: [never_backwards]\nlenient: true");
    assert_int_equal(search(span(0, 5 * MS, 2, 0), 0, MERGES | SKIPS), MUSTER_WALK_FAILED);
    muster_order_of_trail(f.trail, f.order);
    memmove(f.order->step + 1, f.order->step, f.order->count++ * sizeof *f.order->step);
    f.order->step[0] = (struct muster_luck_step){.kind = MUSTER_STEP_INPUT}; /* of no use */
    const uint32_t before = f.order->count;
    muster_order_shorten(&f.setup, f.order, "never_backwards", &f.second);
    assert_in_range(f.order->count, 1, before - 1);
    assert_false(muster_world_run(muster_order_run(&f.setup, f.order, &f.second, &memory), 0));
    f.order->count--;
    assert_true(muster_world_run(muster_order_run(&f.setup, f.order, &f.second, &memory), 0));
    muster_memory_free(&memory);
}

/* ---- trails ---- */

static bool pauses_often(void *cookie)
{
    return ++f.turns % 5 != 0;
}

/* Finish a trail; at each pause, finish a half of it first. */
static void run_in_halves(const struct muster_trail *t)
{
    struct muster_trail *rest = malloc(muster_trail_size(64)),
                        *half = malloc(muster_trail_size(64));
    assert_true(rest && half);
    memcpy(f.trail, t, muster_trail_size(t->depth));
    while (muster_walk_run(f.walk, f.trail) == MUSTER_WALK_PAUSED) {
        assert_in_range(f.trail->depth, 1, 64);
        if (!muster_trail_split(f.trail, half))
            continue;
        memcpy(rest, f.trail, muster_trail_size(f.trail->depth));
        run_in_halves(half);
        memcpy(f.trail, rest, muster_trail_size(rest->depth));
    }
    free(rest);
    free(half);
}

TEST(split_trails_make_each_run_once)
{
    static struct outcomes whole;
    const struct muster_bound bound = span(0, 6 * MS, 1, ALL_KINDS);
    use_scenario(GREETERS(2, "1ms..2ms"));
    assert_int_equal(search(bound, 2, SKIPS), MUSTER_WALK_DONE);
    const struct muster_walk_counts counts = f.counts;
    whole = f.outcomes;
    prepare(bound, 2, SKIPS, pauses_often);
    run_in_halves(&(struct muster_trail){.faults = 2});
    assert_same_outcomes(&whole);
    assert_memory_equal(&f.counts, &counts, sizeof counts);
}

static bool breaks_off_often(void *cookie)
{
    return f.counts.states % 5 == 0;
}

/* Some runs go on in their own world, and some in a new one, as in another worker. */
TEST(runs_that_break_off_are_each_made_once)
{
    static struct outcomes whole;
    const struct muster_bound bound = span(0, 6 * MS, 1, ALL_KINDS);
    use_scenario(GREETERS(2, "1ms..2ms"));
    for (int how = SKIPS; how <= (MERGES | SKIPS); how++) {
        assert_int_equal(search(bound, 2, how), MUSTER_WALK_DONE);
        const struct muster_walk_counts counts = f.counts;
        whole = f.outcomes;
        prepare(bound, 2, how, NULL);
        f.setup.breaks_off = breaks_off_often;
        struct muster_memory memory = {0};
        uint64_t breaks = 0;
        for (;; breaks++) {
            if (breaks % 3 == 0) {
                muster_memory_free(&memory);
                muster_arena_reset(&f.arena, 0);
                f.walk = muster_walk_create(&f.setup, &f.arena, &memory);
            }
            if (muster_walk_run(f.walk, f.trail) != MUSTER_WALK_PAUSED)
                break;
        }
        muster_memory_free(&memory);
        assert_same_outcomes(&whole);
        assert_int_equal(f.counts.states, counts.states);
        assert_int_equal(f.counts.runs, counts.runs);
        assert_int_equal(breaks, counts.states / 5);
    }
}
