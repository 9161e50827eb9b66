/* SPDX-License-Identifier: Apache-2.0 */
/* A search that exchanges members for each other (sim/explore/symmetry.h) has the outcomes and the
 * verdicts of one that keeps their names, and fewer states. */
#include "sim/explore/symmetry.h"
#include "sim/explore/walk.h"
#include "tests/lib/simulate.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MS           MUSTER_MILLISECOND
#define TABLE_SIZE   ((size_t)8 << 20)
#define OUTCOMES_MAX 16384
#define ALL_KINDS    (2 * MUSTER_BOUND_LOSS - 1)

/* ---- voters: each asks all others, and tells the first one who asks about its rival ---- */

enum { ASK, VOTE };

struct voter {
    uint32_t index, count;
    uint8_t voted; /* 1 + the member that has its vote; 0: none */
    uint8_t votes; /* a bit for each member that has voted for it */
    uint8_t rival; /* 1 + the member that it has last been told of; 0: none */
};

static size_t voter_size(const void *config, const struct muster_place *place)
{
    return sizeof(struct voter);
}

static void voter_init(void *self, const void *config, const struct muster_place *place)
{
    *(struct voter *)self = (struct voter){.index = place->index, .count = place->count};
}

static void send_byte(struct muster_effects *out, uint32_t to, uint64_t type, uint8_t byte)
{
    struct muster_effect *e = muster_effects_add(out, MUSTER_OUT_SEND);
    e->send.to = to;
    e->send.type = type;
    out->room[out->used] = byte;
    e->data = (struct muster_bytes){&out->room[out->used++], 1};
}

/* The byte of a message is 1 + a member, or 0. A second asker is told who has the vote. */
static void voter_handle(void *self, const struct muster_input *in, struct muster_effects *out)
{
    struct voter *v = self;
    for (uint32_t to = 0; in->kind == MUSTER_IN_START && to < v->count; to++)
        if (to != v->index)
            send_byte(out, to, ASK, 0);
    if (in->kind != MUSTER_IN_MESSAGE)
        return;
    if (in->message.type == ASK) {
        send_byte(out, (uint32_t)in->message.from, VOTE, v->voted);
        v->voted = v->voted ? v->voted : (uint8_t)(1 + in->message.from);
    } else if (in->data.at[0] != 0) {
        v->rival = in->data.at[0];
    } else {
        v->votes |= (uint8_t)(1 << in->message.from);
        muster_put_note(out, MUSTER_NOTE_CUSTOM, in->message.from, 0);
    }
}

static muster_time voter_deadline(const void *self)
{
    return MUSTER_NEVER;
}

static uint64_t renamed_one(uint8_t one, const uint32_t *renamed)
{
    return one == 0 ? 0 : 1 + renamed[one - 1];
}

static uint64_t renamed_bits(uint8_t bits, const uint32_t *renamed)
{
    uint64_t result = 0;
    for (uint32_t i = 0; bits >> i != 0; i++)
        result |= (uint64_t)(bits >> i & 1) << renamed[i];
    return result;
}

static void voter_digest_renamed(const void *self, const uint32_t *renamed, struct muster_digest *d)
{
    const struct voter *v = self;
    muster_digest_word(d, renamed_one(v->voted, renamed));
    muster_digest_word(d, renamed_bits(v->votes, renamed));
    muster_digest_word(d, renamed_one(v->rival, renamed));
}

static void voter_digest(const void *self, struct muster_digest *d)
{
    voter_digest_renamed(self, (const uint32_t[]){0, 1, 2, 3, 4, 5}, d);
}

static void voter_digest_message(uint64_t type, struct muster_bytes data, const uint32_t *renamed,
                                 struct muster_digest *d)
{
    muster_digest_word(d, renamed_one(data.at[0], renamed));
}

static const struct muster_process voter = {.name = "voter",
                                            .size = voter_size,
                                            .init = voter_init,
                                            .handle = voter_handle,
                                            .deadline = voter_deadline,
                                            .digest = voter_digest,
                                            .digest_renamed = voter_digest_renamed,
                                            .digest_renamed_message = voter_digest_message};

/* ---- properties that remember who has voted ---- */

static void see_vote(void *self, struct muster_world *w, const struct muster_record *r)
{
    uint8_t *voters = self; /* a bit for each member */
    muster_judged(w);
    if (*voters >> r->arg[0] & 1)
        muster_violated(w, "a member has voted twice");
    *voters |= (uint8_t)(1 << r->arg[0]);
}

static void digest_voters(const void *self, const struct muster_world *w, const uint32_t *renamed,
                          struct muster_digest *d)
{
    muster_digest_word(d, renamed_bits(*(const uint8_t *)self, renamed));
}

static size_t one_byte(const struct muster_world *w)
{
    return 1;
}

static const uint16_t vote_notes[] = {MUSTER_EVENT_NOTE + MUSTER_NOTE_CUSTOM, 0};
static const struct muster_property one_vote = {.name = "one_vote",
                                                .kinds = vote_notes,
                                                .size = one_byte,
                                                .see = see_vote,
                                                .digest_renamed = digest_voters};
static const struct muster_property one_vote_by_name = {.name = "one_vote_by_name",
                                                        .kinds = vote_notes,
                                                        .size = one_byte,
                                                        .see = see_vote};

/* ---- a search, and its outcomes but for names ---- */

struct result {
    enum muster_walk_end end;
    struct muster_walk_counts counts;
    size_t count;
    uint64_t outcome[OUTCOMES_MAX];
};

static struct fixture {
    struct muster_arena arena;
    struct muster_registry registry;
    struct muster_scenario *scenario;
    struct muster_trail *trail;
    struct result named, exchanged;
} f;

static int open_fixture(void **state)
{
    static const struct muster_process *const processes[] = {&voter, NULL};
    static const struct muster_property *properties[4 * MUSTER_JUDGED_MAX] = {
        &one_vote, &one_vote_by_name};
    for (size_t i = 0; muster_registry_builtin.properties[i]; i++)
        properties[2 + i] = muster_registry_builtin.properties[i];
    f.registry = (struct muster_registry){processes, properties};
    f.trail = malloc(muster_trail_size(MUSTER_TRAIL_DEPTH_MAX));
    return !f.trail || muster_arena_map(&f.arena, (size_t)64 << 20, NULL) != 0;
}

static int close_fixture(void **state)
{
    muster_scenario_free(f.scenario);
    muster_arena_unmap(&f.arena);
    free(f.trail);
    return 0;
}

TESTS_SHARE(open_fixture, close_fixture)

static void use_voters(const char *cluster, const char *rest)
{
    char text[512];
    snprintf(text, sizeof text, "version: 2\nduration: 1s\ncluster: {process: voter, %s}\n%s\n",
             cluster, rest);
    muster_scenario_free(f.scenario);
    f.scenario = scenario_from(text, &f.registry);
}

/* The states of up to three members as one number, the least of all renamings. It uses nothing of
 * sim/explore. */
static uint64_t outcome_of(const struct muster_world *w)
{
    static const uint32_t renamings[][3] = {{0, 1, 2}, {1, 0, 2}, {0, 2, 1},
                                            {1, 2, 0}, {2, 0, 1}, {2, 1, 0}};
    uint64_t least = UINT64_MAX;
    for (uint32_t i = 0; i < (muster_world_members(w) == 2 ? 2 : 6); i++) {
        const uint32_t *renamed = renamings[i];
        uint64_t all = 0;
        for (uint32_t p = 0; p < muster_world_members(w); p++) {
            const struct voter *v = muster_world_state(w, p);
            if (v)
                all |= (1 | renamed_one(v->voted, renamed) << 1 |
                        renamed_one(v->rival, renamed) << 3 | renamed_bits(v->votes, renamed) << 5)
                       << 8 * renamed[p];
        }
        least = all < least ? all : least;
    }
    return least;
}

static void keep_outcome(void *cookie, struct muster_world *w)
{
    struct result *r = cookie;
    const uint64_t outcome = outcome_of(w);
    size_t i = 0;
    while (i < r->count && r->outcome[i] < outcome)
        i++;
    if (i < r->count && r->outcome[i] == outcome)
        return;
    assert_in_range(r->count, 0, OUTCOMES_MAX - 1);
    memmove(&r->outcome[i + 1], &r->outcome[i], (r->count++ - i) * sizeof outcome);
    r->outcome[i] = outcome;
}

static void search(struct muster_bound bound, uint32_t faults, struct result *ret)
{
    struct muster_memory memory = {0};
    const struct muster_walk_setup setup = {
        .scenario = f.scenario,
        .seed = 1,
        .bound = bound,
        .seen = muster_seen_create(muster_memory_take(&memory, TABLE_SIZE), TABLE_SIZE),
        .counts = &ret->counts,
        .cookie = ret,
        .at_end = keep_outcome};
    memset(ret, 0, sizeof *ret);
    while (setup.seen->size < setup.seen->size_max)
        muster_seen_grow(setup.seen);
    muster_arena_reset(&f.arena, 0);
    *f.trail = (struct muster_trail){.faults = faults};
    ret->end = muster_walk_run(muster_walk_create(&setup, &f.arena, &memory), f.trail);
    muster_memory_free(&memory);
}

/* Search with and without names. Returns the share of the states that remains, in percent. */
static uint64_t compare_searches(uint32_t late, uint32_t kinds, uint32_t faults)
{
    struct muster_bound bound = {
        .until = 8 * MS, .length = {MS}, .length_count = 1, .late = late, .kinds = kinds};
    search(bound, faults, &f.exchanged);
    bound.keeps_names = true;
    search(bound, faults, &f.named);
    assert_int_equal(f.exchanged.end, f.named.end);
    if (f.named.end == MUSTER_WALK_DONE) {
        assert_int_equal(f.exchanged.count, f.named.count);
        assert_memory_equal(f.exchanged.outcome, f.named.outcome, sizeof f.named.outcome);
    }
    print_message("%llu states instead of %llu\n", (unsigned long long)f.exchanged.counts.states,
                  (unsigned long long)f.named.counts.states);
    return 100 * f.exchanged.counts.states / f.named.counts.states;
}

#define NETWORK "network: {latency: 1ms..2ms}\n"

TEST(exchanged_members_have_the_same_outcomes_in_fewer_states)
{
    use_voters("nodes: 3", NETWORK);
    assert_in_range(compare_searches(1, 0, 0), 1, 50);
    assert_true(f.named.count > 2);
}

TEST(faults_are_exchanged_with_their_members)
{
    use_voters("nodes: 3", NETWORK);
    assert_in_range(compare_searches(0, MUSTER_BOUND_CUT, 1), 1, 50);
    use_voters("nodes: 2", NETWORK);
    assert_in_range(compare_searches(1, ALL_KINDS, 2), 1, 70);
}

TEST(property_is_renamed_with_the_members_and_finds_the_same)
{
    use_voters("nodes: 3", NETWORK "always: [one_vote]");
    assert_in_range(compare_searches(0, MUSTER_BOUND_LOSS, 1), 1, 50);
    assert_int_equal(f.exchanged.end, MUSTER_WALK_DONE);
    use_voters("nodes: 2", NETWORK "always: [one_vote]");
    compare_searches(0, MUSTER_BOUND_CRASH, 2); /* one forgets its vote, the other asks again */
    assert_int_equal(f.exchanged.end, MUSTER_WALK_FAILED);
}

TEST(property_that_cannot_be_renamed_keeps_the_names_once_it_remembers)
{
    use_voters("nodes: 3", NETWORK "always: [one_vote]");
    const uint64_t share = compare_searches(0, MUSTER_BOUND_LOSS, 1);
    use_voters("nodes: 3", NETWORK "always: [one_vote_by_name]");
    assert_in_range(compare_searches(0, MUSTER_BOUND_LOSS, 1), share + 1, 99);
}

TEST(scenario_that_tells_members_apart_keeps_their_names)
{
    static const char *const cases[][3] = {
        {"nodes: 6", "", "more than five"},
        {"nodes: 3, voters: 1", "", "not all of them vote"},
        {"nodes: 3", "clocks: {n2: {offset: 5ms}}", "clocks differ"},
        {"nodes: 3", "health: {n1: [{at: 1ms, failed_components: 2}]}", "health"},
        {"nodes: 3", "timeline: [{at: 1ms, crash: n1}]", "timeline"},
        {"nodes: 3", "network: {links: {n1-n2: {latency: 1ms}}}", "links"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        use_voters(cases[i][0], cases[i][1]);
        assert_non_null(strstr(muster_symmetry_obstacle(f.scenario), cases[i][2]));
    }
    assert_int_equal(compare_searches(0, 0, 0), 100);
}

TEST(each_renaming_comes_once_with_its_inverse)
{
    struct muster_renaming r = muster_renaming_first(4);
    uint32_t count = 0, before = 0;
    do {
        uint32_t digits = 0;
        for (uint32_t i = 0; i < r.count; i++) {
            assert_int_equal(r.original[r.renamed[i]], i);
            digits = 10 * digits + r.renamed[i];
        }
        assert_true(digits > before);
        before = digits;
        count++;
    } while (muster_renaming_next(&r));
    assert_int_equal(count, 24);
}
