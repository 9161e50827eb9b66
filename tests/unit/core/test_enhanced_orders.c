/* SPDX-License-Identifier: Apache-2.0 */
/* The enhanced orchestrator gives and obeys orders, notes them, and writes them to the ledger. */
#include "tests/lib/anomaly_fixture.h"

static void order_dry_run(const char *text, const struct muster_authority *a)
{
    event_as(T(0), MUSTER_VERB_DRY_RUN, text, a);
}

static void order_phase(const char *name, const struct muster_authority *a)
{
    event_as(T(0), MUSTER_VERB_PHASE, name, a);
}

static void hear(enum muster_order_kind kind, uint64_t version, const char *values)
{
    muster_orders_join(&orders, kind, MUSTER_ORDER_FIRST + version, muster_text_bytes(values));
    advance(T(0));
}

static void take_ledger(const char *ledger)
{
    struct muster_turn t = turn(T(0), &leader);
    table->inherit(e, &t, muster_text_bytes(ledger), 0);
}

static void store_ledger(uint64_t version)
{
    assert_string_not_equal(next_ledger(T(0)), "");
    table->entrusted(e, version);
}

#define REST " storm 0 0 limits "

static void assert_text(uint16_t which, const char *text)
{
    assert_non_null(note(which));
    assert_true(muster_text_equal(note(which)->data, text));
}

/* ---- phases ---- */

TEST_IN(set_up, phase_is_noted_with_the_one_before_or_refused_with_its_name)
{
    order_phase("DEPLOYMENT", &follower);
    assert_text(MUSTER_NOTE_PHASE, "DEPLOYMENT");
    assert_int_equal(note(MUSTER_NOTE_PHASE)->arg[1], 0);
    order_phase("PAYLOAD_OPS", &follower);
    assert_text(MUSTER_NOTE_PHASE_REFUSED, "PAYLOAD_OPS");
    order_phase("ECLIPSE", &follower);
    assert_int_equal(note(MUSTER_NOTE_PHASE_REFUSED)->arg[0], MUSTER_PHASES_MAX);
    assert_string_equal(orders.of[MUSTER_ORDER_PHASE].values, " DEPLOYMENT");
}

TEST_IN(set_up, present_phase_is_refused_and_still_ordered)
{
    order_phase("LAUNCH", &follower);
    assert_text(MUSTER_NOTE_PHASE_REFUSED, "LAUNCH");
    assert_null(note(MUSTER_NOTE_PHASE));
    assert_true(muster_orders_is_open(&orders, MUSTER_ORDER_PHASE));
}

TEST_IN(set_up, of_several_phases_safe_mode_leads_and_else_the_last_in_the_config)
{
    hear(MUSTER_ORDER_PHASE, 1, "NOMINAL_OPS DEPLOYMENT");
    assert_text(MUSTER_NOTE_PHASE, "NOMINAL_OPS besides=DEPLOYMENT");
    hear(MUSTER_ORDER_PHASE, 1, "SAFE_MODE");
    assert_true(says("phase=SAFE_MODE besides=DEPLOYMENT besides=NOMINAL_OPS dry_run=off"));
    order_phase("PAYLOAD_OPS", &follower); /* it may follow one of them */
    assert_true(says("phase=PAYLOAD_OPS dry_run=off"));
}

TEST_IN(set_up, command_is_noted_once_as_kept_and_once_as_confirmed)
{
    order_phase("SAFE_MODE", &leader);
    assert_null(note(MUSTER_NOTE_ORDERS_KEPT));
    muster_orders_kept(&orders);
    advance(T(0));
    assert_text(MUSTER_NOTE_ORDERS_KEPT, "SAFE_MODE");
    muster_orders_agree(&orders, MUSTER_ORDER_PHASE, T(0), 0);
    muster_orders_agree(&orders, MUSTER_ORDER_PHASE, T(0), 0);
    muster_orders_kept(&orders);
    advance(T(0));
    assert_null(note(MUSTER_NOTE_ORDERS_KEPT));
    assert_int_equal(note(MUSTER_NOTE_ORDERS_HELD)->arg[3], MUSTER_VERB_PHASE);
    advance(T(0));
    assert_null(note(MUSTER_NOTE_ORDERS_HELD));
}

/* ---- the reasons for a dry run ---- */

TEST_IN(set_up, dry_run_for_a_phase_that_the_config_lacks_ends_with_that_phase)
{
    hear(MUSTER_ORDER_PHASE, 1, "ECLIPSE");
    assert_non_null(note(MUSTER_NOTE_ORDERS_LOST));
    assert_text(MUSTER_NOTE_PHASE, "ECLIPSE");
    order_dry_run("off", &leader);
    assert_true(says("dry_run=on"));
    assert_begins(next_ledger(T(0)), "dry_run off 1000000000000000 phase 0 0 ended");
    hear(MUSTER_ORDER_PHASE, 2, "NOMINAL_OPS");
    assert_true(says("phase=NOMINAL_OPS dry_run=off"));
}

TEST_IN(set_up, dry_run_for_lost_orders_ends_when_they_are_found_or_overruled)
{
    orders.is_lost = true;
    advance(T(0));
    assert_true(says("dry_run=on"));
    muster_orders_found(&orders);
    advance(T(0));
    assert_true(says("dry_run=off"));
    orders.is_lost = true;
    order_dry_run("off", &leader);
    assert_true(says("dry_run=off"));
}

TEST_IN(set_up, dry_run_of_the_config_ends_only_with_a_command_to_this_member)
{
    enhanced.dry_run = true;
    start();
    hear(MUSTER_ORDER_DRY_RUN, 1, "off");
    assert_true(says("dry_run=on"));
    order_dry_run("maybe", &follower);
    assert_text(MUSTER_NOTE_DRY_RUN_REFUSED, "maybe");
    order_dry_run("off", &follower);
    assert_true(says("dry_run=off"));
}

TEST_IN(set_up, voter_that_has_lost_its_disk_assumes_a_dry_run_until_it_gets_a_command)
{
    follower.unfit = true;
    hear(MUSTER_ORDER_DRY_RUN, 1, "off");
    event_as(T(0), MUSTER_VERB_TRIGGER, "log_detailed_state", &follower);
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_DRY_RUN);
    order_dry_run("off", &follower);
    event_as(T(0), MUSTER_VERB_TRIGGER, "log_detailed_state", &follower);
    assert_int_equal(started(), LOG);
}

/* ---- the ledger ---- */

TEST_IN(set_up, ledger_has_safe_mode_while_the_action_runs)
{
    leader.holds = true;
    event_as(T(0), MUSTER_VERB_TRIGGER, "enter_safe_mode", &leader);
    assert_begins(next_ledger(T(0)), "dry_run - 0 phase 2 LAUNCH SAFE_MODE 1000000000000000 ended");
}

TEST_IN(set_up, successor_of_an_open_enter_safe_mode_orders_it_besides_a_higher_version)
{
    hear(MUSTER_ORDER_PHASE, 5, "PAYLOAD_OPS");
    take_ledger("dry_run - 0 phase 2 LAUNCH SAFE_MODE 1000000000000000 ended 0 open 1 "
            "enter_safe_mode 7" REST);
    assert_true(says("phase=SAFE_MODE besides=PAYLOAD_OPS"));
    assert_true(muster_orders_is_open(&orders, MUSTER_ORDER_PHASE));
}

TEST_IN(set_up, dry_run_in_the_ledger_of_an_earlier_release_counts_until_the_next_command)
{
    take_ledger("dry_run on 3 phase 1 NOMINAL_OPS 1000000000000004 ended 0 open 0" REST);
    assert_true(says("phase=NOMINAL_OPS dry_run=on"));
    assert_begins(next_ledger(T(0)), "dry_run on 3 phase 1 NOMINAL_OPS 1000000000000004 ended");
    hear(MUSTER_ORDER_DRY_RUN, 0, "off");
    assert_true(says("dry_run=off"));
}

TEST_IN(set_up, ledger_stays_due_when_the_leadership_ends)
{
    event_as(T(0), MUSTER_VERB_TRIGGER, "alert_ground", &leader);
    succeeds(T(1), ALERT);
    struct muster_turn t = turn(T(1), &follower);
    table->lost(e, &t);
    assert_begins(next_ledger(T(1)), "ended 1 alert_ground 0 ");
}

TEST_IN(set_up, end_of_a_cooldown_is_a_deadline_and_a_new_ledger)
{
    cool_down(POWER, 60);
    assert_int_equal(table->deadline(e), T(60));
    assert_string_equal(next_ledger(T(0)), "");
    advance(T(60));
    assert_string_not_equal(next_ledger(T(60)), "");
}

/* ---- actions that wait for the ledger ---- */

static int with_a_prepared_action(void **state)
{
    set_up(state);
    leader.holds = true;
    event_as(T(0), MUSTER_VERB_TRIGGER, "alert_ground", &leader);
    assert_non_null(note(MUSTER_NOTE_ACTION_PREPARED));
    store_ledger(1);
    return 0;
}

TEST_IN(with_a_prepared_action, former_leader_withdraws_it_in_a_ledger_with_the_orders)
{
    char room[MUSTER_LEDGER_MAX + 1];
    struct muster_text text = muster_text_in(room, sizeof room);
    order_phase("SAFE_MODE", &leader);
    struct muster_turn t = turn(T(1), &follower);
    table->lost(e, &t);
    table->advance(e, &t);
    assert_true(table->withdraw(e, T(1), &text));
    assert_begins(room, "dry_run - 0 phase 1 SAFE_MODE 1000000000000000 ended 0 open 0 ");
}

TEST_IN(with_a_prepared_action, it_ends_at_once_if_a_rule_stops_it_when_the_ledger_is_stored)
{
    order_dry_run("on", &leader);
    leader.held = 1;
    advance(T(1));
    assert_note(MUSTER_NOTE_ACTION_ENDED, BASE, 4, MUSTER_RESULT_CANCELLED);
}

TEST_IN(with_a_prepared_action, waiting_step_starts_at_the_moment_when_it_is_given_up)
{
    report(T(14), "type=noise severity_ppm=900000");
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_CONCURRENCY);
    advance(T(15)); /* 10 s times 1.5 */
    assert_int_equal(started(), LOG);
}
