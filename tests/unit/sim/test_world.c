/* SPDX-License-Identifier: Apache-2.0 */
/* The world as a whole: one block, snapshots, order, determinism. */
#include "sim/world.h"

#include "sim/trace/trace.h"
#include "tests/lib/simulate.h"

#include <stdlib.h>
#include <string.h>

#define ARENA ((size_t)64 << 20)

static const char crash_and_partition[] =
    "version: 2\n"
    "name: t\n"
    "description: R5, a test\n"
    "duration: 90s\n"
    "cluster: {nodes: 3, config: {poll_interval: 5s}}\n"
    "store: {replicas: 1}\n"
    "health: {n2: [{at: 5s, failed_components: 2}, {at: 50s, healthy: true}]}\n"
    "timeline:\n"
    "  - {at: 25s, crash: leader, as: old, disk: torn}\n"
    "  - {after: 25s, when: leader_elected, restart: old}\n"
    "  - {at: 55s, for: 10s, partition: [[leader], [followers, store]]}\n"
    "  - {at: 57s, store: failover, replica: 1, stay: [n1], for: 5s}\n"
    "  - {at: 70s, pause: any, for: 3s}\n";

static struct muster_scenario *load(const char *text)
{
    return scenario_from(text, &muster_registry_builtin);
}

static uint64_t run(struct muster_arena *a, const struct muster_scenario *s, uint64_t seed)
{
    struct muster_verdict v;
    struct muster_world *w = muster_world_create(a, s, seed);
    assert_non_null(w);
    muster_world_run(w, MUSTER_NEVER);
    muster_world_finish(w, &v);
    assert_int_equal(v.code, MUSTER_RUN_PASSED);
    return v.hash;
}

TEST(snapshot_finish_restore_finish_gives_the_same_hash)
{
    struct muster_scenario *s = load(crash_and_partition);
    struct muster_arena a;
    assert_int_equal(muster_arena_map(&a, ARENA, NULL), 0);
    uint64_t whole = run(&a, s, 7);
    static const uint64_t seconds[] = {0, 1, 16, 26, 43, 58, 60, 71, 89};
    for (size_t i = 0; i < sizeof seconds / sizeof seconds[0]; i++) {
        muster_arena_reset(&a, 0xa5);
        struct muster_world *w = muster_world_create(&a, s, 7);
        struct muster_verdict first, second;
        muster_world_run(w, seconds[i] * MUSTER_SECOND + 3 * MUSTER_MILLISECOND);
        size_t size = muster_world_snapshot_size(w);
        void *copy = malloc(size);
        assert_non_null(copy);
        muster_world_snapshot(w, copy);
        muster_world_run(w, MUSTER_NEVER);
        muster_world_finish(w, &first);
        muster_world_restore(w, copy);
        assert_int_equal(muster_world_snapshot_size(w), size);
        muster_world_run(w, MUSTER_NEVER);
        muster_world_finish(w, &second);
        assert_int_equal(first.hash, second.hash);
        assert_int_equal(first.hash, whole);
        assert_int_equal(first.events, second.events);
        free(copy);
    }
    muster_arena_unmap(&a);
    muster_scenario_free(s);
}

TEST(address_and_poison_of_the_arena_do_not_matter)
{
    struct muster_scenario *s = load(crash_and_partition);
    struct muster_arena a, b;
    assert_int_equal(muster_arena_map(&a, ARENA, NULL), 0);
    assert_int_equal(muster_arena_map(&b, ARENA, (void *)(uintptr_t)UINT64_C(0x310000000000)), 0);
    assert_true(a.base != b.base);
    for (uint64_t seed = 1; seed <= 20; seed++) {
        uint64_t hash = run(&a, s, seed);
        muster_arena_reset(&a, (uint8_t)seed);
        assert_int_equal(run(&b, s, seed), hash);
        muster_arena_reset(&b, 0xff);
    }
    muster_arena_unmap(&a);
    muster_arena_unmap(&b);
    muster_scenario_free(s);
}

/* When members started and entries fired. */
struct instants {
    muster_time start[3], fired[4];
};

static void note_instant(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct instants *x = cookie;
    (void)w;
    if (r->kind == MUSTER_EVENT_RESTART)
        x->start[r->process] = r->time;
    else if (r->kind == MUSTER_EVENT_FIRED)
        x->fired[r->arg[0]] = r->time;
}

static struct instants instants_of(const char *text, uint64_t seed)
{
    struct muster_scenario *s = load(text);
    struct muster_arena a;
    struct instants x = {0};
    assert_int_equal(muster_arena_map(&a, ARENA, NULL), 0);
    struct muster_world *w = muster_world_create(&a, s, seed);
    assert_non_null(w);
    muster_world_sink(w, note_instant, &x);
    while (muster_world_run(w, MUSTER_NEVER))
        continue;
    muster_arena_unmap(&a);
    muster_scenario_free(s);
    return x;
}

TEST(a_seed_draws_times_from_their_ranges)
{
    static const char alone[] = "version: 2\nduration: 30s\ncluster: {start: 1s..3s}\ntimeline:\n"
                                "  - {at: 10s..12s, clock: n1, step: 1ms}\n"
                                "  - {at: 10s..12s, clock: n1, step: 1ms}\n";
    static const char with_another[] = "version: 2\nduration: 30s\ncluster: {start: 1s..3s}\n"
                                       "timeline:\n  - {at: 5s..20s, clock: n2, step: 1ms}\n"
                                       "  - {at: 10s..12s, clock: n1, step: 1ms}\n"
                                       "  - {at: 10s..12s, clock: n1, step: 1ms}\n";
    muster_time early = MUSTER_NEVER, late = 0;
    for (uint64_t seed = 1; seed <= 50; seed++) {
        struct instants x = instants_of(alone, seed), y = instants_of(with_another, seed);
        for (int i = 0; i < 3; i++) {
            assert_in_range(x.start[i], 1 * MUSTER_SECOND, 3 * MUSTER_SECOND);
            assert_int_equal(x.start[i], y.start[i]);
        }
        assert_true(x.start[0] != x.start[1] && x.start[1] != x.start[2]);
        assert_true(x.fired[0] != x.fired[1]);
        for (int i = 0; i < 2; i++) {
            assert_in_range(x.fired[i], 10 * MUSTER_SECOND, 12 * MUSTER_SECOND);
            assert_int_equal(x.fired[i], y.fired[i + 1]);
            early = x.fired[i] < early ? x.fired[i] : early;
            late = x.fired[i] > late ? x.fired[i] : late;
        }
    }
    assert_true(early < 10200 * MUSTER_MILLISECOND && late > 11800 * MUSTER_MILLISECOND);
}

static void ignore(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    uint64_t *last = cookie;
    (void)w;
    assert_int_equal(r->number, *last + 1); /* without gaps */
    *last = r->number;
}

TEST(a_sink_does_not_change_the_hash)
{
    struct muster_scenario *s = load(crash_and_partition);
    struct muster_arena a;
    assert_int_equal(muster_arena_map(&a, ARENA, NULL), 0);
    uint64_t bare = run(&a, s, 3), last = 0;
    muster_arena_reset(&a, 0);
    struct muster_world *w = muster_world_create(&a, s, 3);
    struct muster_verdict v;
    muster_world_sink(w, ignore, &last);
    muster_world_run(w, MUSTER_NEVER);
    muster_world_finish(w, &v);
    assert_int_equal(v.hash, bare);
    assert_int_equal(v.records, last);
    muster_arena_unmap(&a);
    muster_scenario_free(s);
}

struct order {
    uint64_t last[3];      /* message of each process that the store has executed last */
    uint64_t subscribe[3]; /* message that subscribes: it has a connection of its own */
    uint64_t executed;
};

static void watch_order(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct order *o = cookie;
    (void)w;
    assert_int_not_equal(r->kind, MUSTER_EVENT_RESET); /* else there are two connections */
    if (r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST && r->out_request.timeout == 0)
        o->subscribe[r->process] = r->message;
    if (r->kind != MUSTER_EVENT_EXECUTED || r->message == o->subscribe[r->process])
        return;
    assert_true(r->message > o->last[r->process]);
    o->last[r->process] = r->message;
    o->executed++;
}

TEST(nothing_overtakes_behind_partitions_that_come_and_go)
{
    char text[4096];
    int n = snprintf(text, sizeof text,
                     "version: 2\nname: t\ndescription: a test\nduration: 10s\n"
                     "cluster: {nodes: 3, config: {heartbeat_every: 100ms}}\n"
                     "network: {latency: 5ms..60ms}\n"
                     "timeline:\n");
    for (unsigned at = 5000; at < 6000; at += 30)
        n += snprintf(text + n, sizeof text - (size_t)n,
                      "  - {at: %ums, for: 20ms, partition: [[n1], [store]]}\n", at);
    struct muster_scenario *s = load(text);
    struct muster_arena a;
    assert_int_equal(muster_arena_map(&a, ARENA, NULL), 0);
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct muster_verdict v;
        struct order o = {0};
        struct muster_world *w = muster_world_create(&a, s, seed);
        muster_world_sink(w, watch_order, &o);
        muster_world_run(w, MUSTER_NEVER);
        muster_world_finish(w, &v);
        assert_true(o.executed > 500);
        muster_arena_reset(&a, 0);
    }
    muster_arena_unmap(&a);
    muster_scenario_free(s);
}

TEST(two_thousand_seeds_have_hashes_of_their_own)
{
    enum { SEEDS = 2000, TABLE = 8192 };
    static uint64_t seen[TABLE];
    struct muster_scenario *s = load("version: 2\nname: t\ndescription: a test\nduration: 20s\n"
                                     "cluster: {nodes: 3}\n");
    struct muster_arena a;
    uint32_t own = 0;
    assert_int_equal(muster_arena_map(&a, ARENA, NULL), 0);
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        uint64_t hash = run(&a, s, seed);
        uint32_t i = (uint32_t)(hash % TABLE);
        while (seen[i] != 0 && seen[i] != hash)
            i = (i + 1) % TABLE;
        own += seen[i] != hash;
        seen[i] = hash;
        muster_arena_reset(&a, 0);
    }
    assert_true(own >= SEEDS * 95 / 100);
    muster_arena_unmap(&a);
    muster_scenario_free(s);
}

TEST(an_arena_too_small_gives_no_world)
{
    struct muster_scenario *s = load(crash_and_partition);
    struct muster_arena a;
    bool fits = false;
    for (size_t size = 4096; !fits; size += size < (size_t)30 << 20 ? size : 12288) {
        assert_true(size < (size_t)64 << 20);
        assert_int_equal(muster_arena_map(&a, size, NULL), 0);
        fits = muster_world_create(&a, s, 1) != NULL;
        muster_arena_unmap(&a);
    }
    muster_scenario_free(s);
}

/* A process of 24 bytes that writes one byte: where its own command says, from its memory's start.
 * */
#define OWN_SIZE 24

static size_t own_size(const void *config, const struct muster_place *place)
{
    (void)config;
    (void)place;
    return OWN_SIZE;
}

static void own_init(void *self, const void *config, const struct muster_place *place)
{
    (void)config;
    (void)place;
    memset(self, 1, OWN_SIZE);
}

static void own_handle(void *self, const struct muster_input *in, struct muster_effects *out)
{
    (void)out;
    if (in->kind == MUSTER_IN_COMMAND)
        ((uint8_t *)self)[in->data.at[0] == '<' ? -1 : OWN_SIZE - (in->data.at[0] == '=')] = 0;
}

static muster_time own_deadline(const void *self)
{
    (void)self;
    return MUSTER_NEVER;
}

TEST(a_write_past_either_end_of_a_process_is_found)
{
    static const struct muster_process own = {.name = "own",
                                              .summary = "writes a byte",
                                              .size = own_size,
                                              .init = own_init,
                                              .handle = own_handle,
                                              .deadline = own_deadline};
    static const struct muster_process *const processes[] = {&own, NULL};
    const struct muster_registry registry = {processes, muster_registry_builtin.properties};
    static const char where[] = "=<>";
    struct muster_arena a;
    assert_int_equal(muster_arena_map(&a, ARENA, NULL), 0);
    for (size_t i = 0; where[i]; i++) {
        char text[256];
        struct muster_verdict v;
        snprintf(text, sizeof text,
                 "version: 2\nduration: 9s\ncluster: {process: own, nodes: 2}\n"
                 "timeline: [{at: 2s, command: '%c', to: n2}]\n",
                 where[i]);
        struct muster_scenario *s = scenario_from(text, &registry);
        struct muster_world *w = muster_world_create(&a, s, 1);
        assert_non_null(w);
        muster_world_run(w, MUSTER_NEVER);
        muster_world_finish(w, &v);
        assert_int_equal(v.code, where[i] == '=' ? MUSTER_RUN_PASSED : MUSTER_RUN_SAFETY);
        if (where[i] != '=')
            assert_string_equal(v.property, "memory_bounded");
        muster_arena_reset(&a, 0);
        muster_scenario_free(s);
    }
    muster_arena_unmap(&a);
}

static size_t one_number(const struct muster_world *w)
{
    return sizeof(uint64_t);
}

static uintptr_t room_at;

static void note_room(void *self, const struct muster_world *w)
{
    room_at = (uintptr_t)muster_room(w);
}

TEST(the_room_of_a_property_is_aligned_behind_states_of_any_size)
{
    static const struct muster_on on[] = {{MUSTER_EVENT_CRASH, muster_forget}, {0}};
    static const struct muster_property odd = {.name = "odd",
                                               .by_default = true,
                                               .shared = 1,
                                               .per_process = 3,
                                               .size = one_number,
                                               .init = note_room,
                                               .on = on};
    static const struct muster_property *const properties[] = {&odd, NULL};
    const struct muster_registry registry = {muster_registry_builtin.processes, properties};
    struct muster_scenario *s =
        scenario_from("version: 2\nduration: 1s\ncluster: {nodes: 3}\n", &registry);
    struct muster_arena a;
    assert_int_equal(muster_arena_map(&a, ARENA, NULL), 0);
    assert_non_null(muster_world_create(&a, s, 1));
    assert_int_not_equal(room_at, 0);
    assert_int_equal(room_at % _Alignof(max_align_t), 0);
    muster_arena_unmap(&a);
    muster_scenario_free(s);
}

static bool has_long_lease(const struct muster_world *w, uint32_t process)
{
    const struct muster_config *c = muster_world_config_of(w, process);
    return c->lease_ttl > 20 * MUSTER_SECOND;
}

static struct {
    muster_time first, last;
} timers[3];

static void note_timer(void *own, struct muster_world *w, const struct muster_record *r)
{
    assert_ptr_equal(own, muster_state_of(w, r->process));
    timers[r->process].first = timers[r->process].first ? timers[r->process].first : r->time;
    timers[r->process].last = r->time;
}

TEST(a_property_sees_a_process_only_while_it_applies_to_its_config)
{
    static const struct muster_on on[] = {{MUSTER_EVENT_INPUT + MUSTER_IN_TIMER, note_timer}, {0}};
    static const struct muster_property choosy = {.name = "choosy",
                                                  .by_default = true,
                                                  .applies = has_long_lease,
                                                  .per_process = 8,
                                                  .on = on};
    static const struct muster_property *const properties[] = {&choosy, NULL};
    const struct muster_registry registry = {muster_registry_builtin.processes, properties};
    struct muster_scenario *s =
        scenario_from("version: 2\nduration: 40s\n"
                      "cluster: {nodes: 3, configs: {longer: {lease_ttl: 30s}}}\n"
                      "timeline:\n"
                      "  - {at: 9s, crash: n2}\n"
                      "  - {at: 10s, restart: n2, config: longer}\n"
                      "  - {at: 20s, crash: n2}\n"
                      "  - {at: 21s, restart: n2, config: first}\n",
                      &registry);
    struct muster_arena a;
    assert_int_equal(muster_arena_map(&a, ARENA, NULL), 0);
    run(&a, s, 1);
    assert_int_equal(timers[0].last + timers[2].last, 0);
    assert_in_range(timers[1].first, 10 * MUSTER_SECOND, 15 * MUSTER_SECOND);
    assert_in_range(timers[1].last, 15 * MUSTER_SECOND, 20 * MUSTER_SECOND);
    muster_arena_unmap(&a);
    muster_scenario_free(s);
}
