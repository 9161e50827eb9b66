/* SPDX-License-Identifier: Apache-2.0 */
/* The enhanced orchestrator reports standing orders in notes, and writes them to the ledger. */
#include "tests/lib/anomaly_fixture.h"

static void order_dry_run(const char *text, const struct muster_authority *a)
{
    event_as(T(0), MUSTER_VERB_DRY_RUN, text, a);
}

static void order_phase(const char *name, const struct muster_authority *a)
{
    event_as(T(0), MUSTER_VERB_PHASE, name, a);
}

/* End the disk's effects for the orders, and those that follow from them. A READ finds this text in
 * both places; null: an empty file. Returns the number of writes. */
static uint32_t serve_disk(muster_time now, const char *found, const struct muster_authority *a)
{
    static uint8_t file[2 * MUSTER_ORDERS_PLACE];
    uint32_t writes = 0;
    memset(file, 0, sizeof file);
    for (uint64_t i = 0; i < 2 && found; i++)
        (void)muster_durable_encode(2 + i, muster_text_bytes(found),
                                    file + i * MUSTER_ORDERS_PLACE);
    for (uint32_t i = 0; i < out.count; i++) {
        const struct muster_effect *f = &out.at[i];
        struct muster_input in = {.kind = MUSTER_IN_DISK, .now = now, .tag = f->tag};
        struct muster_turn t = {now, a, &out, MUSTER_TURN_NOTES_MAX};
        if (f->kind != MUSTER_OUT_DISK || f->disk.file != MUSTER_ORDERS_FILE)
            continue;
        if (f->disk.operation == MUSTER_DISK_READ)
            in.data = (struct muster_bytes){file, sizeof file};
        writes += f->disk.operation == MUSTER_DISK_WRITE;
        table->disk(e, &in, &out);
        table->advance(e, &t);
    }
    return writes;
}

static void store_ledger(uint64_t version)
{
    assert_string_not_equal(next_ledger(T(0)), "");
    table->entrusted(e, version);
}

static bool is_noted_as_stored(uint64_t version)
{
    leader.held = version;
    advance(T(0));
    return note(MUSTER_NOTE_ORDERS_HELD) != NULL;
}

/* ---- an operator's orders ---- */

TEST_IN(set_up, phase_is_noted_with_the_one_before_or_refused_with_its_name)
{
    order_phase("SAFE_MODE", &leader);
    order_phase("PAYLOAD_OPS", &leader);
    assert_note(MUSTER_NOTE_PHASE_REFUSED, PAYLOAD_OPS, SAFE_MODE, 0);
    assert_string_equal(text_of(note(MUSTER_NOTE_PHASE_REFUSED)), "PAYLOAD_OPS");
    order_phase("LAUNCH", &leader);
    assert_note(MUSTER_NOTE_PHASE, LAUNCH, SAFE_MODE, 0);
    assert_null(note(MUSTER_NOTE_PHASE_REFUSED));
}

TEST_IN(set_up, first_phase_is_an_order_like_any_other)
{
    start_in(SAFE_MODE);
    order_phase("LAUNCH", &leader);
    assert_int_equal(serve_disk(T(0), NULL, &leader), 2);
    assert_note(MUSTER_NOTE_ORDERS_KEPT, false, LAUNCH, 0);
    assert_string_equal(text_of(note(MUSTER_NOTE_ORDERS_KEPT)), "LAUNCH");
    assert_begins(next_ledger(T(0)), "dry_run - 0 phase 1 LAUNCH 1000000000000000 ");
}

TEST_IN(set_up, dry_run_has_the_epoch_of_its_last_order_but_for_a_repeated_end)
{
    /* The first order goes to the leader of epoch 4, the second to that of epoch 6 or to a
     * follower. */
    static const struct {
        const char *first, *second;
        bool leads;
        const char *ledger;
    } rows[] = {
        {"off", "off", false, "dry_run off 4 "},
        {"off", "off", true, "dry_run off 6 "},
        {"on", "off", false, "dry_run off 0 "},
        {"off", "on", false, "dry_run on 0 "},
    };
    struct muster_authority later = leader;
    later.epoch = 6;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        start();
        order_dry_run(rows[i].first, &leader);
        order_dry_run(rows[i].second, rows[i].leads ? &later : &follower);
        assert_null(note(MUSTER_NOTE_DRY_RUN_REFUSED));
        assert_begins(next_ledger(T(0)), rows[i].ledger);
    }
}

TEST_IN(set_up, leader_writes_its_epoch_into_a_dry_run_but_not_into_its_end)
{
    order_dry_run("on", &follower);
    advance(T(0));
    assert_begins(next_ledger(T(0)), "dry_run on 4 ");
    order_dry_run("off", &follower);
    advance(T(0));
    assert_begins(next_ledger(T(0)), "dry_run off 0 ");
}

TEST_IN(set_up, voter_that_has_lost_its_disk_assumes_a_dry_run_until_it_gets_an_order)
{
    follower.unfit = true;
    event_as(T(0), MUSTER_VERB_TRIGGER, "cache_purge", &follower);
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_DRY_RUN);
    order_dry_run("off", &follower);
    event_as(T(0), MUSTER_VERB_TRIGGER, "cache_purge", &follower);
    assert_int_equal(started(), PURGE);
}

/* ---- the disk ---- */

TEST_IN(set_up, dry_run_of_the_config_shows_before_the_disk_has_answered)
{
    enhanced.dry_run = true;
    start_unread(&place);
    assert_true(says("dry_run=on"));
}

TEST_IN(set_up, early_order_replaces_only_the_same_kind_on_the_disk)
{
    start_unread(&place);
    order_dry_run("off", &follower);
    (void)serve_disk(T(1), "dry_run on 3 phase 1 SAFE_MODE 3", &follower);
    assert_true(says("phase=SAFE_MODE dry_run=off"));
    start_unread(&place);
    order_phase("DEPLOYMENT", &follower);
    (void)serve_disk(T(1), "dry_run on 3 phase 1 SAFE_MODE 3", &follower);
    assert_true(says("phase=DEPLOYMENT dry_run=on"));
}

TEST_IN(set_up, lost_orders_are_a_dry_run_even_after_an_early_end_of_it)
{
    start_unread(&place);
    order_dry_run("off", &follower);
    (void)serve_disk(T(1), "dry_run maybe", &follower);
    assert_note(MUSTER_NOTE_ORDERS_LOST, true, MUSTER_PHASES_MAX, 0);
    assert_true(says("dry_run=on"));
}

TEST_IN(set_up, orders_from_the_disk_go_into_the_ledger)
{
    start_unread(&place);
    advance(T(0));
    (void)serve_disk(T(0), "dry_run off 3 phase 1 SAFE_MODE 2", &leader);
    assert_begins(next_ledger(T(0)), "dry_run off 3 phase 1 SAFE_MODE 1000000000000000 ended ");
    store_ledger(1);
    assert_true(is_noted_as_stored(1));
}

TEST_IN(set_up, ledger_stays_due_when_the_disk_has_no_orders)
{
    start_unread(&place);
    cool_down(POWER, 60);
    struct muster_input read = {.kind = MUSTER_IN_DISK, .now = T(60), .tag = out.at[0].tag};
    advance(T(60));
    table->disk(e, &read, &out);
    assert_begins(next_ledger(T(60)), "ended 1 reduce_power_load 60000 ");
}

/* ---- orders of the last leader ---- */

TEST_IN(set_up, inherited_orders_are_noted_if_they_change_the_phase_or_those_besides)
{
    order_phase("DEPLOYMENT", &follower);
    inherit(T(1), "dry_run - 0 phase 2 DEPLOYMENT LAUNCH 3 " NOTHING_RAN);
    assert_note(MUSTER_NOTE_PHASE, DEPLOYMENT, DEPLOYMENT, 0);
    assert_string_equal(text_of(note(MUSTER_NOTE_PHASE)), "DEPLOYMENT besides=LAUNCH");
    inherit(T(2), "dry_run - 0 phase 1 SAFE_MODE 5 " NOTHING_RAN);
    assert_note(MUSTER_NOTE_PHASE, SAFE_MODE, DEPLOYMENT, 0);
    assert_null(note(MUSTER_NOTE_DRY_RUN));
}

TEST_IN(set_up, inherited_orders_that_equal_the_own_are_neither_noted_nor_written)
{
    order_phase("DEPLOYMENT", &leader);
    (void)serve_disk(T(0), NULL, &leader);
    inherit(T(1), "dry_run - 0 phase 1 DEPLOYMENT 1000000000000000 " NOTHING_RAN);
    assert_int_equal(out.count, 0);
}

/* ---- the ledger ---- */

TEST_IN(set_up, orders_are_noted_as_stored_once)
{
    order_dry_run("on", &leader);
    store_ledger(1);
    assert_true(is_noted_as_stored(1));
    event_as(T(0), MUSTER_VERB_TRIGGER, "alert_ground", &leader);
    table->entrusted(e, 2);
    assert_false(is_noted_as_stored(2));
}

TEST_IN(set_up, newer_order_is_not_noted_as_stored_with_the_version_before_it)
{
    order_dry_run("on", &leader);
    store_ledger(1);
    leader.held = 1;
    order_phase("SAFE_MODE", &leader);
    assert_null(note(MUSTER_NOTE_ORDERS_HELD));
    store_ledger(2);
    assert_true(is_noted_as_stored(2));
}

TEST_IN(set_up, orders_are_noted_as_stored_only_while_the_member_leads)
{
    order_dry_run("on", &leader);
    store_ledger(1);
    follower.held = 1;
    advance_as(T(0), &follower);
    assert_null(note(MUSTER_NOTE_ORDERS_HELD));
    assert_true(is_noted_as_stored(1));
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
