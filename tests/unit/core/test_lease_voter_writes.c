/* SPDX-License-Identifier: Apache-2.0 */
/* The states that a voter writes: the first, the next, and a new one after a lost disk (R7, R8). */
#include "core/lease/voter_init.h"
#include "tests/lib/lease_steps_fixture.h"

static const struct muster_place second_generation = {.count = 4,
                                                      .voters = 3,
                                                      .names = member_names,
                                                      .generation = 2};
static const struct muster_voter_state former = {.epoch = 4,
                                                 .attempt = 0x99,
                                                 .known = 6,
                                                 .pause = {5, 3}};

static void expect_all_of_former(const struct muster_voter_state *s)
{
    assert_int_equal(s->epoch, 4);
    assert_int_equal(s->attempt, 0x99);
    assert_int_equal(s->known, 6);
    assert_int_equal(s->pause.epoch, 5);
    assert_int_equal(s->pause.count, 3);
}

static void learn_pause(struct muster_pause pause)
{
    member[N2].known = pause.epoch;
    member[N2].pause = pause;
    poll_at(now);
}

/* ---- the start ---- */

TEST(a_new_witness_waits_out_earlier_leases_and_then_stores_no_length)
{
    for (int is_witness = 0; is_witness <= 1; is_witness++) {
        start_blank(&three_voters, MUSTER_AUTHORITY_VOTERS);
        config.witness = is_witness;
        put_others_record(4, ATTEMPT, 1);
        member[N2].promise = member[N3].promise = (struct muster_pair){4, ATTEMPT};
        poll_at(now);
        const struct muster_lease_view v = view();
        assert_false(muster_lease_admit(&l, now + WAIT - 1, &v, TTL));
        assert_true(muster_lease_admit(&l, now + WAIT, &v, TTL));
        assert_int_equal(muster_lease_to_write(&l)->attempt, ATTEMPT);
        assert_int_equal(muster_lease_to_write(&l)->length, is_witness ? 0 : TTL);
    }
}

TEST(a_first_state_has_all_that_the_voter_knows_and_is_published_when_it_is_durable)
{
    start_blank(&second_generation, MUSTER_AUTHORITY_VOTERS);
    learn_pause((struct muster_pause){5, 3});
    l.others.longest = SECONDS(30);
    muster_lease_form(&l, 9);
    const struct muster_voter_state *s = muster_lease_to_write(&l);
    assert_int_equal(s->disk_high, OWN.high);
    assert_int_equal(s->disk_low, OWN.low);
    assert_int_equal(s->settled, 2);
    assert_int_equal(s->length, SECONDS(30));
    assert_int_equal(s->pause.epoch, 5);
    assert_int_equal(s->pause.count, 3);
    l.publish = false;
    muster_lease_formed(&l, true);
    assert_true(l.publish);
}

TEST(a_state_that_is_adopted_keeps_its_promise_its_epoch_and_its_pause)
{
    start_blank(&changing_voters, MUSTER_AUTHORITY_VOTERS);
    muster_lease_adopt(&l, &former);
    expect_all_of_former(muster_lease_to_write(&l));
}

TEST(a_promise_and_a_pause_outlast_a_change_of_the_authority)
{
    start_blank(&three_voters, MUSTER_AUTHORITY_STORE);
    muster_lease_begin(&l, &former);
    tick_at(now);
    expect_all_of_former(muster_lease_to_write(&l));
}

TEST(a_restart_remembers_that_the_change_is_settled)
{
    start_blank(&changing_voters, MUSTER_AUTHORITY_VOTERS);
    muster_lease_restore(&l, &(struct muster_voter_state){.generation = 2, .settled = 2});
    assert_true(l.electorate.settled);
}

TEST(a_state_that_is_read_late_replaces_the_planned_write_but_nothing_newer)
{
    for (int is_current = 0; is_current <= 1; is_current++) {
        start_blank(&three_voters, MUSTER_AUTHORITY_STORE);
        muster_lease_begin(&l, NULL);
        learn_pause((struct muster_pause){8, 2});
        assert_true(muster_lease_writes(&l));
        if (is_current)
            muster_lease_restore(&l, &former);
        else
            muster_lease_begin(&l, &former);
        tick_at(now);
        const struct muster_voter_state written = disk_takes();
        assert_int_equal(written.epoch, 4);
        assert_int_equal(written.known, 8);
        assert_int_equal(written.pause.epoch, 8);
    }
}

/* ---- the next state ---- */

TEST(the_length_of_former_leases_stays_in_the_state_until_the_next_promise)
{
    start_blank(&three_voters, MUSTER_AUTHORITY_VOTERS);
    struct muster_voter_state s = former;
    s.length = SECONDS(30);
    muster_lease_restore(&l, &s);
    muster_lease_write_again(&l);
    tick_at(now);
    assert_int_equal(disk_takes().length, SECONDS(30));
    put_others_record(7, ATTEMPT, 0);
    poll_at(muster_lease_wait_end(&l));
    assert_int_equal(disk_takes().length, 0);
}

TEST_AFTER(under_store, a_new_epoch_is_written_every_renew_every_until_the_disk_takes_it)
{
    put_others_record(4, ATTEMPT, 0);
    poll_at(now);
    for (int round = 0; round < 2; round++) {
        disk_refuses();
        assert_int_equal(muster_lease_deadline(&l), now + RENEW_EVERY);
        tick_at(now + RENEW_EVERY);
    }
    assert_int_equal(disk_takes().known, 4);
    assert_int_equal(muster_lease_deadline(&l), MUSTER_NEVER);
}

TEST(a_state_for_version_0_1_0_has_no_length)
{
    uint8_t record[MUSTER_VOTER_STATE_SIZE];
    struct muster_voter_state s = {.length = SECONDS(30)};
    muster_voter_state_encode(&s, record);
    const struct muster_durable_view file = {.record = {{record, MUSTER_VOTER_STATE_SHORT}}};
    assert_int_equal(muster_voter_state_read(&s, &file), 0);
    assert_int_equal(s.length, 0);
}

/* ---- the electorate of a state ---- */

static const struct muster_place third_joins = {
    .count = 4, .voters = 3, .names = member_names, .generation = 2, .joining = 1 << N3};

TEST(the_digest_stays_when_the_previous_voters_leave_the_config)
{
    const uint64_t digest = muster_electorate_digest(&third_joins, MUSTER_ELECTORATE_NOW);
    assert_int_equal(muster_electorate_digest(&second_generation, MUSTER_ELECTORATE_NOW), digest);
    assert_int_equal(muster_electorate_digest(&second_generation, MUSTER_ELECTORATE_BEFORE),
                     digest);
}

TEST(a_state_whose_generation_contradicts_its_digest_is_foreign)
{
    struct muster_voter_state s = {.electorate = muster_electorate_digest(&third_joins,
                                                                          MUSTER_ELECTORATE_BEFORE),
                                   .generation = 3,
                                   .settled = 3};
    assert_int_equal(muster_electorate_match_state(&third_joins, &s), MUSTER_VOTER_STATE_FOREIGN);
    s.electorate = muster_electorate_digest(&second_generation, MUSTER_ELECTORATE_NOW);
    s.generation = s.settled = 1;
    assert_int_equal(muster_electorate_match_state(&second_generation, &s),
                     MUSTER_VOTER_STATE_FOREIGN);
}

/* ---- voter_init ---- */

static struct muster_voter_init init;

static bool init_forms_a_state(void)
{
    const struct muster_lease_view v = view();
    return muster_voter_init_polled(&init, &l, now, &v, effects());
}

static bool init_forms_a_state_after_heartbeats(void)
{
    for (uint32_t i = 0; i < MEMBERS; i++)
        member[i].sequence += is_there[i];
    return init_forms_a_state();
}

/* The operator has given the command at the start, and the first wait has just ended. */
static void ask_for_init(const struct muster_place *p)
{
    start_blank(p, MUSTER_AUTHORITY_VOTERS);
    muster_voter_init_ask(&init, &l, now, muster_text_bytes("floor=9"), true, effects());
    now += WAIT;
}

/* One more heartbeat of each other voter is missing. */
static int nearly_informed(void **state)
{
    ask_for_init(&three_voters);
    assert_false(init_forms_a_state());
    assert_false(init_forms_a_state_after_heartbeats());
    return 0;
}

TEST_AFTER(nearly_informed, after_two_heartbeats_the_new_state_is_written_and_the_wait_is_told)
{
    assert_true(init_forms_a_state_after_heartbeats());
    muster_lease_formed(&l, true);
    muster_voter_init_written(&init, &l, now, MUSTER_STATUS_OK, effects());
    assert_note(MUSTER_NOTE_VOTER_INITIALISED, 9);
    assert_true(muster_text_equal(out.at[0].data, "votes in 16.16s"));
    muster_voter_init_stop(&init, &l, effects());
    assert_int_equal(out.count, 0);
}

TEST_AFTER(nearly_informed, a_voter_counts_only_when_its_settings_are_read_and_its_record_is_there)
{
    l.others.unread = 1 << N3;
    assert_false(init_forms_a_state_after_heartbeats());
    l.others.unread = 0;
    is_there[N3] = false;
    assert_false(init_forms_a_state());
    is_there[N3] = true;
    assert_true(init_forms_a_state());
}

TEST(a_record_that_comes_back_has_not_advanced_yet)
{
    ask_for_init(&three_voters);
    is_there[N3] = false;
    assert_false(init_forms_a_state());
    is_there[N3] = true;
    assert_false(init_forms_a_state_after_heartbeats());
    assert_false(init_forms_a_state_after_heartbeats());
    assert_true(init_forms_a_state_after_heartbeats());
}

TEST_AFTER(nearly_informed, a_first_state_that_is_written_meanwhile_makes_the_command_needless)
{
    muster_lease_form(&l, 0);
    assert_false(init_forms_a_state_after_heartbeats());
    assert_int_equal(out.count, 0);
    muster_lease_formed(&l, true);
    assert_false(init_forms_a_state_after_heartbeats());
    assert_note(MUSTER_NOTE_VOTER_INIT_REFUSED, MUSTER_INIT_NEEDLESS, 9, 0);
}

TEST(a_voter_that_joins_need_not_hear_the_voters_before)
{
    static const struct muster_place n1_replaces_n4 = {.count = 4,
                                                       .voters = 4,
                                                       .names = member_names,
                                                       .generation = 2,
                                                       .joining = 1 << N1,
                                                       .leaving = 1 << N4};
    ask_for_init(&n1_replaces_n4);
    is_there[N4] = false;
    assert_false(init_forms_a_state());
    assert_false(init_forms_a_state_after_heartbeats());
    assert_true(init_forms_a_state_after_heartbeats());
}

TEST(a_voter_that_has_left_for_good_need_not_hear_the_voters_after_it)
{
    static const struct muster_place n4_replaces_n1 = {.count = 4,
                                                       .voters = 4,
                                                       .names = member_names,
                                                       .generation = 2,
                                                       .joining = 1 << N4,
                                                       .leaving = 1 << N1};
    ask_for_init(&n4_replaces_n1);
    assert_false(init_forms_a_state());
    muster_lease_settle(&l, effects());
    assert_true(init_forms_a_state());
}
