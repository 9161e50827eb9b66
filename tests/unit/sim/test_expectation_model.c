/* SPDX-License-Identifier: Apache-2.0 */
/* Random expectations get the same verdict as a plain evaluation of the trace.
 *
 * Nodes claim, renew and give up leases at random. Every change has a tick of its own, so the model
 * can sample the state at each tick: node p acts at ticks 8k + 1 + p, its leases expire at
 * 8k + 4 + p, and faults begin and end at 8k + 7. */
#include "sim/world.h"
#include "sim/world/named_random.h"
#include "tests/lib/simulate.h"

#include <stdio.h>
#include <string.h>

#define TICK     MUSTER_SECOND
#define TICKS    120
#define NODES    3
#define NOTE(id) (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)

/* ---- the process; its lease clock is one tick ahead ---- */

struct actor {
    uint32_t index;
    bool claims;
    muster_time next;
};

static uint64_t world_seed;

static size_t size(const void *config, const struct muster_place *place)
{
    (void)config, (void)place;
    return sizeof(struct actor);
}

static void init(void *self, const void *config, const struct muster_place *place)
{
    (void)config;
    *(struct actor *)self = (struct actor){.index = place->index, .next = MUSTER_NEVER};
}

static void handle(void *self, const struct muster_input *in, struct muster_effects *out)
{
    struct actor *a = self;
    const uint64_t tick = in->now / TICK - 1, phase = (tick + 7 - a->index) % 8;
    a->next = in->now + (8 - phase) * TICK;
    struct muster_random r = muster_random_named(world_seed, "act", tick);
    const uint64_t choice = muster_random_below(&r, 4);
    if (phase != 0 || choice > (a->claims ? 2 : 0))
        return;
    const uint64_t arg[4] = {1, 1, in->now + (3 + 8 * muster_random_below(&r, 3)) * TICK};
    const uint16_t note = !a->claims    ? MUSTER_NOTE_LEADER_ELECTED
                          : choice == 0 ? MUSTER_NOTE_LEASE_EXTENDED
                                        : MUSTER_NOTE_LEADER_LOST;
    a->claims = note != MUSTER_NOTE_LEADER_LOST;
    muster_effects_note(out, note, arg, NULL);
}

static muster_time deadline(const void *self)
{
    return ((const struct actor *)self)->next;
}

static int describe(const void *self, char *text, size_t room)
{
    return snprintf(text, room, "claims=%d", ((const struct actor *)self)->claims);
}

static const struct muster_process actor = {.name = "actor",
                                            .summary = "leads at random",
                                            .size = size,
                                            .init = init,
                                            .handle = handle,
                                            .deadline = deadline,
                                            .describe = describe};

/* ---- the model; sets of nodes are bit masks ---- */

struct sample {
    unsigned down, paused, claims, old;
    unsigned crashed, lost; /* at this tick */
    uint64_t expires[NODES];
};

static struct sample trace[TICKS + 1];

static void take_record(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    (void)cookie, (void)w;
    if (r->process == MUSTER_NOBODY)
        return;
    const unsigned node = 1u << r->process;
    trace[r->time / TICK].crashed |= r->kind == MUSTER_EVENT_CRASH ? node : 0;
    trace[r->time / TICK].lost |= r->kind == NOTE(LEADER_LOST) ? node : 0;
    for (struct sample *s = &trace[r->time / TICK]; s <= &trace[TICKS]; s++) {
        if (r->kind == NOTE(LEADER_ELECTED) || r->kind == NOTE(LEASE_EXTENDED)) {
            s->claims |= node;
            s->expires[r->process] = r->arg[2] / TICK - 1;
        }
        s->claims &= r->kind == NOTE(LEADER_LOST) || r->kind == MUSTER_EVENT_CRASH ? ~node : ~0u;
        s->old |= r->kind == MUSTER_EVENT_CRASH ? node : 0;
        s->down ^= r->kind == MUSTER_EVENT_CRASH || r->kind == MUSTER_EVENT_RESTART ? node : 0;
        s->paused ^= r->kind == MUSTER_EVENT_PAUSE || r->kind == MUSTER_EVENT_RESUME ? node : 0;
    }
}

static unsigned leaders_at(unsigned tick)
{
    unsigned valid = 0;
    for (unsigned p = 0; p < NODES; p++)
        valid |= trace[tick].expires[p] > tick ? 1u << p : 0;
    return valid & trace[tick].claims & ~trace[tick].paused;
}

static const char *const forms[] = {
    "leader: any",
    "leader: none",
    "leader: n1",
    "leader: {not: n1}",
    "leader: old",
    "leader: {not: old}",
    "state: {claims: 0}",
    "state: {claims: 0}, of: all",
    "state: {claims: 1}, of: leader",
    "mode: PRIMARY, of: old",
    /* The rest are about a whole window. */
    "event: leader_lost, of: leader, at_most: 1",
    "event: crash, of: old, count: 0",
    "leaderless: {longest: 5s}",
};
enum { CONDITIONS = 10, FORMS = sizeof forms / sizeof *forms };
enum timing { DURING, BY, AT };

static bool holds_at(unsigned form, unsigned tick)
{
    const struct sample *s = &trace[tick];
    const unsigned leaders = leaders_at(tick);
    const bool holds[CONDITIONS] = {
        leaders,
        !leaders,
        leaders == 1,
        leaders && !(leaders & 1),
        leaders && !(leaders & ~s->old),
        leaders && s->old && !(leaders & s->old),
        !s->claims,
        !s->claims && !s->down,
        leaders,
        s->old && !(s->old & s->down),
    };
    return holds[form];
}

static bool model_passes(unsigned form, enum timing timing, unsigned from, unsigned to)
{
    unsigned held = 0, losses = 0, claims = 0, crashes = 0, gap = 0, longest = 0;
    for (unsigned t = from; t <= to; t++) {
        held += form < CONDITIONS && holds_at(form, t);
        losses += trace[t].lost != 0;
        claims |= trace[t].claims | trace[t].lost;
        crashes |= trace[t].crashed;
        gap = leaders_at(t) || t == to ? 0 : gap + 1;
        longest = gap > longest ? gap : longest;
    }
    const bool windows[] = {claims && losses <= 1, trace[to].old && !crashes, longest <= 5};
    if (form >= CONDITIONS)
        return windows[form - CONDITIONS];
    return timing == AT ? holds_at(form, to) : timing == BY ? held > 0 : held == to - from + 1;
}

/* ---- the comparison ---- */

static bool simulator_passes(struct muster_arena *a, const char *expectation,
                             muster_record_sink sink)
{
    static const struct muster_process *const processes[] = {&actor, NULL};
    static const struct muster_registry registry = {processes, NULL};
    const unsigned n = (unsigned)world_seed;
    char text[512];
    snprintf(text, sizeof text,
             "version: 2\nduration: %ds\ncluster: {process: actor, nodes: 3}\ntimeline:\n"
             "  - {at: %us, for: 16s, crash: n%u, as: old}\n  - {at: %us, for: 16s, pause: n3}\n"
             "expect: [%s]\n",
             TICKS, 7 + 16 * (n % 5), 1 + n / 4 % 2, 15 + 16 * (n % 4), expectation);
    struct muster_scenario *s = scenario_from(text, &registry);
    muster_arena_reset(a, 0);
    struct muster_world *w = muster_world_create(a, s, 1);
    assert_non_null(w);
    muster_world_sink(w, sink, NULL);
    for (muster_time until = 0; muster_world_run(w, until); until += (1 + n) * TICK)
        continue; /* the size of the slices must not matter */
    struct muster_verdict v;
    muster_world_finish(w, &v);
    assert_true(v.code == MUSTER_RUN_PASSED || strcmp(v.property, "expect") == 0);
    muster_scenario_free(s);
    return v.code == MUSTER_RUN_PASSED;
}

static bool compare(struct muster_arena *a, unsigned form, struct muster_random *r)
{
    const enum timing timing = (enum timing)muster_random_below(r, form < CONDITIONS ? 3 : 2);
    const unsigned from = muster_random_below(r, 8) ? (unsigned)muster_random_below(r, 100) : 0;
    const unsigned to = from + (unsigned)muster_random_below(r, 21);
    char text[128];
    if (timing == AT)
        snprintf(text, sizeof text, "{at: %us, %s}", to, forms[form]);
    else
        snprintf(text, sizeof text,
                 timing == BY ? "{after: %us, by: %us, %s}" : "{during: [%us, %us], %s}", from, to,
                 forms[form]);
    const bool passes = model_passes(form, timing, from, to);
    if (simulator_passes(a, text, NULL) != passes)
        fail_msg("seed %u: %s should %s", (unsigned)world_seed, text, passes ? "pass" : "fail");
    return passes;
}

TEST(verdicts_equal_those_of_the_model)
{
    struct muster_arena a;
    unsigned seen[FORMS][2] = {0};
    assert_int_equal(muster_arena_map(&a, (size_t)128 << 20, NULL), 0);
    for (world_seed = 0; world_seed < 60; world_seed++) {
        struct muster_random r = muster_random_named(world_seed, "expect", 0);
        memset(trace, 0, sizeof trace);
        assert_true(simulator_passes(&a, "", take_record));
        for (unsigned i = 0; i < 4 * FORMS; i++)
            seen[i % FORMS][compare(&a, i % FORMS, &r)]++;
    }
    for (unsigned form = 0; form < FORMS; form++)
        assert_true(seen[form][false] >= 10 && seen[form][true] >= 10);
    muster_arena_unmap(&a);
}
