/* SPDX-License-Identifier: Apache-2.0 */
/* The rule for lasting damage, and its comparison of the work of two runs. */
#include "sim/judge/allowed.h"
#include "sim/judge/programs/damage_signs.h"
#include "tests/lib/judge_fixture.h"

enum { POLL = 1, BEAT, OTHER };
static const char *const names[] = {"", "GET /next", "GET /beat", "GET /other"};

static struct census seen, usual;
static struct node_kin kin[2];

/* Add a habit with that period, from the start of the run until `last` seconds. */
static struct census_habit *does(struct census *c, uint32_t node, uint32_t name, double period,
                                 double last)
{
    const uint64_t all = (uint64_t)(last / period);
    const uint64_t recent = muster_time_since(SECONDS(last), c->mark) / SECONDS(period);
    struct census_habit *h = &c->habit[c->habit_count++];
    *h = (struct census_habit){name, node, HABIT_CALL, {SECONDS(last), SECONDS(period)}, all, 0,
                               all, recent, recent, .thread = (int)name,
                               .thread_ran = MUSTER_NEVER};
    strcpy(h->text, names[name]);
    return h;
}

/* Without faults, n1 polls each second. With them, it has stopped after 15 s. */
static int stop_a_poller(void **state)
{
    judge_fixture_reset(state);
    seen = (struct census){SECONDS(60), .mark = SECONDS(20)};
    usual = (struct census){SECONDS(60)};
    does(&seen, 0, POLL, 1, 15);
    does(&usual, 0, POLL, 1, 60);
    for (uint32_t i = 0; i < 2; i++)
        kin[i] = (struct node_kin){.is_active = true, .has_group_config = true};
    fx.programs.census = &seen;
    fx.programs.kin = kin;
    return 0;
}

static enum work_state state_of_poll(enum sign_stage stage)
{
    const struct sign_facts run = {&fx.scenario, &seen, kin, SECONDS(20), stage};
    return work_state_of(&run, &usual, usual.habit);
}

/* ---- work ---- */

TEST_AFTER(stop_a_poller, pause_of_two_usual_gaps_is_no_sign)
{
    seen.habit_count = 0;
    does(&seen, 0, POLL, 1, 58);
    assert_int_equal(state_of_poll(SIGNS_SUSPECTED), WORK_GOES_ON);
    seen.habit[0].pulse.last--;
    assert_int_not_equal(state_of_poll(SIGNS_SUSPECTED), WORK_GOES_ON);
}

TEST_AFTER(stop_a_poller, node_has_stopped_at_a_tenth_of_its_calls)
{
    does(&usual, 0, BEAT, 10, 60);
    struct census_habit *beat = does(&seen, 0, BEAT, 10, 60);
    assert_int_equal(state_of_poll(SIGNS_DECIDED), WORK_HAS_STOPPED);
    beat->recent++;
    assert_int_equal(state_of_poll(SIGNS_DECIDED), WORK_IS_UNCLEAR);
    assert_int_equal(state_of_poll(SIGNS_SUSPECTED), WORK_HAS_STOPPED);
}

TEST_AFTER(stop_a_poller, busy_node_hides_no_thread_that_did_nothing_else)
{
    does(&usual, 0, BEAT, 1, 60);
    struct census_habit *beat = does(&seen, 0, BEAT, 1, 60);
    seen.habit[0].thread_ran = SECONDS(59);
    assert_int_equal(state_of_poll(SIGNS_DECIDED), WORK_IS_UNCLEAR);
    seen.habit[0].thread_ran = SECONDS(15);
    assert_int_equal(state_of_poll(SIGNS_DECIDED), WORK_HAS_STOPPED);
    beat->thread = POLL;
    assert_int_equal(state_of_poll(SIGNS_DECIDED), WORK_IS_UNCLEAR);
}

TEST_AFTER(stop_a_poller, work_may_move_to_another_node_also_under_another_name)
{
    struct census_habit *moved = does(&seen, 1, POLL, 1, 60);
    assert_int_equal(state_of_poll(SIGNS_DECIDED), WORK_GOES_ON);
    moved->name = OTHER;
    assert_int_equal(state_of_poll(SIGNS_DECIDED), WORK_IS_UNCLEAR);
    moved->recent = 4; /* such as an alarm */
    assert_int_equal(state_of_poll(SIGNS_DECIDED), WORK_HAS_STOPPED);
}

TEST_AFTER(stop_a_poller, one_of_two_may_fall_silent_only_if_its_clients_have_moved)
{
    does(&usual, 1, POLL, 1, 60);
    struct census_habit *other = does(&seen, 1, POLL, 0.5, 60);
    assert_int_equal(state_of_poll(SIGNS_DECIDED), WORK_HAS_STOPPED);
    usual.node[0].is_server = true;
    assert_int_equal(state_of_poll(SIGNS_DECIDED), WORK_GOES_ON);
    other->recent /= 2;
    assert_int_equal(state_of_poll(SIGNS_DECIDED), WORK_HAS_STOPPED);
}

TEST_AFTER(stop_a_poller, replica_with_a_heartbeat_has_stopped_unless_another_does_its_share)
{
    does(&usual, 1, POLL, 1, 60);
    does(&usual, 0, BEAT, 20, 60);
    does(&seen, 0, BEAT, 20, 60);
    does(&seen, 0, OTHER, 20, 60)->kind = HABIT_CONTACT;
    struct census_habit *other = does(&seen, 1, POLL, 1, 60);
    assert_int_equal(state_of_poll(SIGNS_DECIDED), WORK_HAS_STOPPED);
    other->recent *= 2;
    assert_int_equal(state_of_poll(SIGNS_DECIDED), WORK_GOES_ON);
}

/* ---- the rule ---- */

static struct sign_watch *answer_with(enum muster_topic topic, const struct census *c)
{
    assert_asks(ROW_LASTING_DAMAGE);
    struct sign_watch *watch = answer(topic, MUSTER_ANSWERED);
    watch->census = *c;
    return watch;
}

TEST_AFTER(stop_a_poller, sign_fails_only_if_it_lasts_and_needs_a_fault)
{
    answer_with(MUSTER_ASK_SIGNS_USUAL, &usual);
    struct sign_watch *longer = answer_with(MUSTER_ASK_SIGNS_LAST, &seen);
    assert_int_equal(longer->outcome[0].deadline, SECONDS(660));
    longer->outcome[0].state = SIGN_CLEARED;
    assert_passes(ROW_LASTING_DAMAGE);
    longer->outcome[0].state = SIGN_LASTED;
    struct sign_watch *control = answer_with(MUSTER_ASK_SIGNS_CONTROL, &usual);
    assert_decides(ROW_LASTING_DAMAGE, JUDGE_FAIL, "640 s after the last fault, n1 no longer");
    control->census = seen;
    assert_passes(ROW_LASTING_DAMAGE);
}

TEST_AFTER(stop_a_poller, baseline_spares_a_control_but_confirms_nothing)
{
    fx.wait.usual = &usual;
    struct sign_watch *longer = answer_with(MUSTER_ASK_SIGNS_LAST, &seen);
    longer->outcome[0].state = SIGN_CLEARED;
    assert_passes(ROW_LASTING_DAMAGE);
    longer->outcome[0].state = SIGN_LASTED;
    answer_with(MUSTER_ASK_SIGNS_USUAL, &seen);
    assert_passes(ROW_LASTING_DAMAGE);
}

TEST_AFTER(stop_a_poller, baseline_that_lacks_a_call_does_not_stand_in)
{
    fx.wait.usual = &usual;
    usual.habit_count = 0;
    seen.habit[0].count_before_faults = 9;
    assert_asks(ROW_LASTING_DAMAGE);
    assert_int_equal(fx.result.question->topic, MUSTER_ASK_SIGNS_USUAL);
}

TEST_AFTER(stop_a_poller, unclear_work_is_named)
{
    does(&usual, 0, BEAT, 1, 60);
    does(&seen, 0, BEAT, 1, 60);
    answer_with(MUSTER_ASK_SIGNS_USUAL, &usual);
    assert_passes(ROW_LASTING_DAMAGE);
    assert_non_null(note_with("recurs: ['^GET /next$']"));
}

TEST_AFTER(stop_a_poller, system_that_lacks_a_node_is_not_compared)
{
    fx.facts.faults.has_recovered = false;
    assert_passes(ROW_LASTING_DAMAGE);
    assert_false(note_with("lasting damage was not judged")->is_reached);
}

TEST_AFTER(stop_a_poller, control_keeps_a_lasting_link_only_for_signs_that_it_may_explain)
{
    fx.facts.faults.is_restored = false;
    fx.entry.verb = MUSTER_DO_LINK;
    assert_asks(ROW_LASTING_DAMAGE);
    assert_int_equal(fx.result.question->scenario.entry_count, 0);
    struct census_habit *trace = does(&seen, 0, OTHER, 1, 59);
    trace->kind = HABIT_TRACE;
    trace->gaps[0] = SECONDS(1);
    assert_asks(ROW_LASTING_DAMAGE);
    assert_int_equal(fx.result.question->scenario.entry_count, 1);
}

TEST_AFTER(stop_a_poller, what_cannot_be_decided_does_not_pass)
{
    assert_asks(ROW_LASTING_DAMAGE);
    answer(MUSTER_ASK_SIGNS_USUAL, MUSTER_UNFINISHED);
    assert_passes(ROW_LASTING_DAMAGE);
    assert_non_null(fx.result.abstention);
    fx.answers[MUSTER_ASK_SIGNS_USUAL] = nullptr;
    answer_with(MUSTER_ASK_SIGNS_USUAL, &usual);
    assert_asks(ROW_LASTING_DAMAGE);
    answer(MUSTER_ASK_SIGNS_LAST, MUSTER_UNFINISHED);
    assert_decides(ROW_LASTING_DAMAGE, JUDGE_NOT_JUDGED, "could not finish: it crashed");
}

TEST_AFTER(stop_a_poller, full_table_leaves_the_run_undecided)
{
    seen.has_forgotten = true;
    answer_with(MUSTER_ASK_SIGNS_USUAL, &seen);
    assert_passes(ROW_LASTING_DAMAGE);
    assert_non_null(strstr(fx.result.abstention, "too many kinds"));
}

TEST_AFTER(stop_a_poller, allow_covers_only_the_call_that_it_names)
{
    struct muster_allowance entry = {allow_words, .about = "/beat"};
    while (strcmp(entry.word->name, "stopped_work") != 0)
        entry.word++;
    fx.scenario.allow = &entry;
    fx.scenario.allow_count = 1;
    answer_with(MUSTER_ASK_SIGNS_USUAL, &usual);
    assert_asks(ROW_LASTING_DAMAGE);
    entry.about = "/next";
    assert_passes(ROW_LASTING_DAMAGE);
}
