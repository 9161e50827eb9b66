/* SPDX-License-Identifier: Apache-2.0 */
/* The numbers of a run, of which every value was computed by hand. */
#include "sim/world.h"
#include "tests/lib/simulate.h"

#include <string.h>

#define MS        MUSTER_MILLISECOND
#define VALUE(id) (v.numbers.value[MUSTER_NUMBER_##id])

/* ---- a process with leases, which says and does what its script lists ---- */

/* At `at` of its lease clock, which begins at 1 s, the member puts out a note. */
struct step {
    uint32_t member;
    muster_time at;
    uint16_t note;
    uint64_t arg[4];
};

static const struct step *steps; /* of the present test; ends with a note of 0 */

struct actor {
    uint32_t member;
    muster_time now;
};

static size_t size(const void *config, const struct muster_place *place)
{
    (void)config, (void)place;
    return sizeof(struct actor);
}

static void init(void *self, const void *config, const struct muster_place *place)
{
    struct actor *a = self;
    (void)config;
    a->member = place->index;
}

static void handle(void *self, const struct muster_input *in, struct muster_effects *out)
{
    struct actor *a = self;
    for (const struct step *s = steps; s->note; s++)
        if (s->member == a->member && s->at > a->now && s->at <= in->now)
            muster_effects_note(out, s->note, s->arg, NULL);
    a->now = in->now;
}

static muster_time deadline(const void *self)
{
    const struct actor *a = self;
    muster_time next = MUSTER_NEVER;
    for (const struct step *s = steps; s->note; s++)
        if (s->member == a->member && s->at > a->now && s->at < next)
            next = s->at;
    return next;
}

static const char *const counters[] = {"cats", "dogs", NULL};
static const struct muster_process actor_process = {.name = "actor",
                                                    .summary = "does what the test says",
                                                    .size = size,
                                                    .init = init,
                                                    .handle = handle,
                                                    .deadline = deadline,
                                                    .counter_names = counters};
static const struct muster_process *const processes[] = {&actor_process, &muster_process_node,
                                                         NULL};

/* Run a scenario of 30 s with two members. more: further lines. */
static struct muster_verdict play(const struct step *list, const char *more)
{
    static const struct muster_registry registry = {processes, NULL};
    char text[2048];
    steps = list;
    snprintf(text, sizeof text,
             "version: 2\nduration: 30s\ncluster: {process: actor, nodes: 2}\n%s", more);
    struct muster_scenario *s = scenario_from(text, &registry);
    const struct muster_verdict v = simulate(s, 1, NULL, NULL);
    muster_scenario_free(s);
    return v;
}

#define ELECTED  MUSTER_NOTE_LEADER_ELECTED
#define EXTENDED MUSTER_NOTE_LEASE_EXTENDED
#define LOST     MUSTER_NOTE_LEADER_LOST
#define S(n)     ((n)*MUSTER_SECOND)
#define CLOCK(n) S((n) + 1) /* the lease clock at true time n */

TEST(time_without_a_leader_is_that_in_which_no_lease_is_valid)
{
    static const struct step list[] = {
        {0, CLOCK(2), ELECTED, {1, 1, CLOCK(5)}},
        {0, CLOCK(4), EXTENDED, {1, 1, CLOCK(7)}},
        {1, CLOCK(6), ELECTED, {2, 1, CLOCK(9)}}, /* beside the first */
        {0, CLOCK(8), LOST, {1, 1, 0}},           /* its lease had ended */
        {0, CLOCK(12), ELECTED, {3, 1, CLOCK(29)}},
        {0, CLOCK(20), LOST, {3, 1, 0}},
        {1, CLOCK(21), ELECTED, {4, 1, CLOCK(28)}},
        {0, 0, 0, {0}},
    };
    struct muster_verdict v = play(list, "");
    assert_int_equal(VALUE(FIRST_LEADER), S(2));
    assert_int_equal(VALUE(LEADERLESS), S(3 + 1 + 2)); /* 9..12, 20..21, 28..30 */
    assert_int_equal(VALUE(LEADERLESS_LONGEST), S(3));
    assert_int_equal(VALUE(ELECTIONS), 4);
}

TEST(a_paused_leader_does_not_lead)
{
    static const struct step list[] = {{0, CLOCK(1), ELECTED, {1, 1, CLOCK(20)}}, {0, 0, 0, {0}}};
    struct muster_verdict v = play(list, "timeline: [{at: 5s, for: 4s, pause: n1}]\n");
    assert_int_equal(VALUE(LEADERLESS), S(4 + 10));
    assert_int_equal(VALUE(LEADERLESS_LONGEST), S(10));
    v = play(list, "timeline: [{at: 15s, for: 7s, pause: n1}]\n"); /* its lease ends meanwhile */
    assert_int_equal(VALUE(LEADERLESS), S(15));
    assert_int_equal(VALUE(LEADERLESS_LONGEST), S(15));
}

TEST(a_crashed_leader_does_not_lead)
{
    static const struct step list[] = {{0, CLOCK(1), ELECTED, {1, 1, CLOCK(29)}},
                                       {1, CLOCK(25), ELECTED, {2, 1, CLOCK(29)}},
                                       {0, 0, 0, {0}}};
    struct muster_verdict v = play(list, "timeline: [{at: 5s, crash: n1}]\n");
    assert_int_equal(VALUE(LEADERLESS), S(20 + 1));
    assert_int_equal(VALUE(LEADERLESS_LONGEST), S(20));
}

TEST(a_lease_goes_by_the_clock_of_its_member)
{
    static const struct step list[] = {{0, CLOCK(1), ELECTED, {1, 1, CLOCK(21)}}, {0, 0, 0, {0}}};
    struct muster_verdict v = play(list, "timeline: [{at: 11s, clock: n1, step: +4s}]\n"
                                         "assumptions: {drift: false}\n");
    assert_int_equal(VALUE(LEADERLESS), S(30 - 17));
    v = play(list, "clocks: {n1: {drift: 100000ppm}}\nassumptions: {drift: false}\n");
    /* The clock reads 2 s after 1/1.1 s, and 22 s after 21/1.1 s. */
    assert_int_equal(VALUE(FIRST_LEADER), 909090910);
    assert_int_equal(VALUE(LEADERLESS), S(30) - UINT64_C(19090909091));
}

TEST(without_any_leader_the_whole_run_counts)
{
    static const struct step none[] = {{0, 0, 0, {0}}};
    struct muster_verdict v = play(none, "");
    assert_int_equal(VALUE(FIRST_LEADER), S(30));
    assert_int_equal(VALUE(LEADERLESS), S(30));
    assert_int_equal(VALUE(LEADERLESS_LONGEST), S(30));
    assert_int_equal(VALUE(ELECTIONS), 0);
}

TEST(a_leader_without_lease_leads_until_it_says_otherwise)
{
    static const struct step list[] = {{0, CLOCK(3), ELECTED, {0, 0, 0}},
                                       {0, CLOCK(4), ELECTED, {0, 0, 0}}, /* only repeated */
                                       {0, CLOCK(10), LOST, {0, 0, 0}},
                                       {0, CLOCK(11), ELECTED, {0, 0, 0}},
                                       {0, 0, 0, {0}}};
    struct muster_verdict v = play(list, "");
    assert_int_equal(VALUE(LEADERLESS), S(1));
    assert_int_equal(VALUE(ELECTIONS), 2);
}

TEST(a_fault_lasts_until_the_member_is_healthy)
{
    static const struct step none[] = {{0, 0, 0, {0}}};
    struct muster_verdict v =
        play(none, "health:\n  n1: [{at: 5s, circuit_breaker: OPEN}, {at: 7s, retry: 30},\n"
                   "       {at: 9s, healthy: true}, {at: 11s, failed_components: 1},\n"
                   "       {at: 12s, healthy: true}]\n");
    assert_int_equal(VALUE(RECOVERY_LONGEST), S(4));
    v = play(none, "health: {n1: [{at: 5s, circuit_breaker: OPEN}], n2: [{at: 8s, retry: 30}]}\n");
    assert_int_equal(VALUE(RECOVERY_LONGEST), S(25)); /* until the end */
    assert_int_equal(play(none, "").numbers.value[MUSTER_NUMBER_RECOVERY_LONGEST], 0);
}

TEST(an_action_that_succeeds_ends_the_fault_of_its_member)
{
    static const struct step list[] = {
        {0, CLOCK(6), MUSTER_NOTE_ACTION_STARTED, {7, 1, 0, 1}}, /* intent 7, for n2 */
        {0, CLOCK(8), MUSTER_NOTE_ACTION_ENDED, {7, 1, MUSTER_RESULT_FAILED, 0}},
        {0, CLOCK(9), MUSTER_NOTE_ACTION_STARTED, {8, 1, 0, 1}},
        {0, CLOCK(10), MUSTER_NOTE_ACTION_ENDED, {8, 1, MUSTER_RESULT_SUCCESS, 0}},
        {0, 0, 0, {0}}};
    struct muster_verdict v = play(list, "health: {n2: [{at: 3s, circuit_breaker: OPEN}]}\n");
    assert_int_equal(VALUE(RECOVERY_LONGEST), S(7));
    assert_int_equal(VALUE(RECOVERIES), 2);
}

TEST(rules_and_own_counters_are_counted_apart)
{
    static const struct step list[] = {
        {0, CLOCK(1), MUSTER_NOTE_ACTION_SKIPPED, {MUSTER_RESULT_SKIPPED_COOLDOWN, 0, 0, 0}},
        {1, CLOCK(2), MUSTER_NOTE_ACTION_SKIPPED, {MUSTER_RESULT_SKIPPED_COOLDOWN, 0, 0, 0}},
        {0, CLOCK(3), MUSTER_NOTE_ACTION_SKIPPED, {MUSTER_RESULT_SKIPPED_PAUSED, 0, 0, 0}},
        {0, CLOCK(3), MUSTER_NOTE_ACTION_SKIPPED, {MUSTER_RESULT_SUCCESS, 0, 0, 0}}, /* none */
        {0, CLOCK(4), MUSTER_NOTE_HANDOVER, {1, 0, 1, 0}},
        {0, CLOCK(5), MUSTER_NOTE_COUNTED, {1, 40, 0, 0}},
        {1, CLOCK(6), MUSTER_NOTE_COUNTED, {1, 2, 0, 0}},
        {0, 0, 0, {0}}};
    struct muster_verdict v = play(list, "");
    const uint32_t paused = MUSTER_RESULT_SKIPPED_PAUSED - MUSTER_RESULT_SKIPPED_COOLDOWN;
    assert_int_equal(VALUE(HELD_BACK), 3);
    assert_int_equal(VALUE(RULES), 2);
    assert_int_equal(v.numbers.value[MUSTER_NUMBER_RULES + paused], 1);
    assert_int_equal(VALUE(HANDOVERS), 1);
    assert_int_equal(VALUE(OWN), 0);
    assert_int_equal(v.numbers.value[MUSTER_NUMBER_OWN + 1], 42);
}

TEST(a_counter_without_a_name_fails_the_run)
{
    static const struct step list[] = {{1, CLOCK(5), MUSTER_NOTE_COUNTED, {2, 1, 0, 0}},
                                       {0, 0, 0, {0}}};
    struct muster_verdict v = play(list, "");
    assert_int_equal(v.code, MUSTER_RUN_SAFETY);
    assert_string_equal(v.text, "n2 counts with counter 2, which counter_names does not name");
}
