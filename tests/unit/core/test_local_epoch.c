/* SPDX-License-Identifier: Apache-2.0 */
/* The durable epoch of the local coordinator: what it reads at a start, what it writes, and
 * voter-init. */
#include "tests/lib/coordinator_fixture.h"

static int alone(void **state)
{
    set_up_cluster(1, 1);
    kind = &muster_coordinator_local;
    return 0;
}

static muster_time lease_end(void)
{
    return now + config.lease_ttl - config.margin;
}

/* ---- writing ---- */

TEST_IN(alone, first_life_joins_writes_a_state_and_leads_in_this_order)
{
    start(0);
    const uint64_t attempt = state_on_disk().attempt;
    assert_notes({MUSTER_NOTE_JOINED}, {MUSTER_NOTE_BOOTSTRAPPED},
                 {MUSTER_NOTE_PROMISED, {1, attempt}},
                 {MUSTER_NOTE_LEADER_ELECTED, {1, attempt, lease_end()}});
}

TEST_IN(alone, first_state_names_the_cluster_its_only_voter_and_the_disk)
{
    start(0);
    const struct muster_voter_state s = state_on_disk();
    assert_int_equal(s.cluster, cluster_hash());
    assert_int_equal(s.electorate, muster_electorate_digest(&place, MUSTER_ELECTORATE_NOW));
    assert_int_equal(s.disk_high, INCARNATION_HIGH);
    assert_int_equal(s.disk_low, INCARNATION_LOW);
}

/* The former state is one that a single voter with Redis leaves behind. */
TEST_IN(alone, later_state_keeps_the_disk_and_the_generation_of_the_former)
{
    struct muster_voter_state s = former_state();
    s.generation = s.settled = 1;
    put_state(s);
    start(0);
    s = state_on_disk();
    assert_int_equal(s.epoch, 7);
    assert_int_equal(s.disk_high, former_state().disk_high);
    assert_int_equal(s.disk_low, former_state().disk_low);
    assert_int_equal(s.generation, 1);
    assert_int_equal(s.settled, 1);
}

TEST_IN(alone, first_state_is_noted_once_and_only_when_it_is_durable)
{
    voter_file.hangs = true;
    start(0);
    voter_file.hangs = false;
    struct muster_input in;
    while (next_disk_end(&in)) /* the read and its sync */
        kind->handle(coordinator, &in, &out);
    forget_notes();
    voter_file.status = MUSTER_STATUS_NOSPACE;
    advance();
    const uint64_t failed = noted[0].arg[1]; /* attempts are random */
    assert_notes({MUSTER_NOTE_PROMISE_FAILED, {1, failed, MUSTER_STATUS_NOSPACE}});
    voter_file.status = MUSTER_STATUS_OK;
    advance_by(config.renew_every);
    const uint64_t attempt = state_on_disk().attempt;
    assert_notes({MUSTER_NOTE_BOOTSTRAPPED}, {MUSTER_NOTE_PROMISED, {2, attempt}},
                 {MUSTER_NOTE_LEADER_ELECTED, {2, attempt, lease_end()}});
}

TEST_IN(alone, later_state_is_no_first_one_even_after_a_failed_write)
{
    start(0);
    voter_file.status = MUSTER_STATUS_IOERROR;
    hear(10);
    forget_notes();
    voter_file.status = MUSTER_STATUS_OK;
    advance_by(config.renew_every);
    const uint64_t attempt = state_on_disk().attempt;
    assert_notes({MUSTER_NOTE_PROMISED, {12, attempt}},
                 {MUSTER_NOTE_LEADER_ELECTED, {12, attempt, lease_end()}});
}

TEST_IN(alone, epoch_that_is_being_written_is_not_described_as_promised)
{
    start(0);
    voter_file.hangs = true;
    hear(10);
    assert_says("lease=idle epoch=0 promise=1 known=11");
}

TEST_IN(alone, reported_epoch_counts_only_if_there_is_one_above_it)
{
    start(0);
    hear(MUSTER_INTEGER_MAX);
    assert_int_equal(standing().epoch, 1);
    hear(MUSTER_INTEGER_MAX - 1);
    assert_int_equal(standing().epoch, MUSTER_INTEGER_MAX);
}

/* ---- reading ---- */

TEST_IN(alone, next_epoch_is_above_the_state_the_ledger_and_the_targets)
{
    static const struct {
        uint64_t ledger, target, next; /* the state knows epoch 6 */
    } cases[] = {{2, 3, 7}, {8, 3, 9}, {2, 10, 11}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        alone(state);
        put_state(former_state());
        put_ledger(cluster_hash(), cases[i].ledger, 20);
        voter_file.hangs = true;
        start(0);
        hear(cases[i].target);
        release(&voter_file);
        assert_int_equal(standing().epoch, cases[i].next);
    }
}

TEST_IN(alone, nothing_happens_until_both_files_are_read)
{
    struct played_file *slow[] = {&voter_file, &ledger_file};
    for (size_t i = 0; i < 2; i++) {
        alone(state);
        slow[i]->hangs = true;
        start(0);
        assert_no_notes();
        assert_true(standing().forming);
        assert_int_equal(kind->deadline(coordinator), MUSTER_NEVER);
        release(slow[i]);
        assert_true(standing().leads);
    }
}

TEST_IN(alone, file_that_cannot_be_read_is_read_again_after_a_renew_every)
{
    struct played_file *broken[] = {&voter_file, &ledger_file};
    for (size_t i = 0; i < 2; i++) {
        alone(state);
        broken[i]->status = MUSTER_STATUS_IOERROR;
        start(0);
        assert_notes({MUSTER_NOTE_VOTER_UNFIT});
        assert_int_equal(kind->deadline(coordinator), now + config.renew_every);
        broken[i]->status = MUSTER_STATUS_OK;
        advance_by(config.renew_every);
        assert_true(standing().leads);
    }
}

TEST_IN(alone, nothing_is_taken_from_the_state_of_another_cluster)
{
    struct muster_voter_state s = former_state();
    s.cluster++;
    s.pause = (struct muster_pause){5, 1};
    put_state(s);
    start(0);
    assert_says("promise=0 known=0 fit=no store=none");
}

/* ---- the ledger ---- */

TEST_IN(alone, version_of_the_ledger_is_noted_when_the_disk_has_it)
{
    put_state(former_state());
    start(0);
    forget_notes();
    ledger_file.hangs = true;
    assert_int_equal(kind->store_ledger(coordinator, now, muster_text_bytes("a")), 1);
    advance();
    assert_no_notes();
    release(&ledger_file);
    assert_notes({MUSTER_NOTE_LEDGER_DURABLE, {7, 1}});
    assert_int_equal(standing().ledger_stored, 1);
}

TEST_IN(alone, age_of_the_ledger_outlives_a_restart_but_no_boot)
{
    static const struct {
        const char *next_boot;
        muster_dur age;
    } cases[] = {{"boot", S(60)}, {"another", 0}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        alone(state);
        start_in_boot(0, "boot");
        (void)kind->store_ledger(coordinator, now, muster_text_bytes("a"));
        advance();
        now += S(60);
        start_in_boot(0, cases[i].next_boot);
        assert_int_equal(now - kind->ledger(coordinator)->read_at, cases[i].age);
    }
}

/* ---- voter-init ---- */

/* The state is damaged, and the ledger knows epoch 7. */
static int unfit(void **state)
{
    alone(state);
    damage(&voter_file, 0);
    put_ledger(cluster_hash(), 7, 1);
    start(0);
    assert_notes({MUSTER_NOTE_VOTER_UNFIT});
    return 0;
}

TEST_IN(unfit, floor_may_be_the_known_epoch_but_no_lower_one)
{
    command(MUSTER_VERB_VOTER_INIT, "floor=6");
    assert_notes({MUSTER_NOTE_VOTER_INIT_REFUSED, {MUSTER_INIT_FLOOR_LOW, 6, 7}});
    command(MUSTER_VERB_VOTER_INIT, "floor=7");
    const uint64_t attempt = state_on_disk().attempt;
    assert_notes({MUSTER_NOTE_JOINED}, {MUSTER_NOTE_VOTER_INITIALISED, {7}},
                 {MUSTER_NOTE_PROMISED, {8, attempt}},
                 {MUSTER_NOTE_LEADER_ELECTED, {8, attempt, lease_end()}});
}

TEST_IN(unfit, voter_init_is_refused_during_a_shutdown)
{
    kind->drain(coordinator);
    command(MUSTER_VERB_VOTER_INIT, "floor=9");
    assert_notes({MUSTER_NOTE_VOTER_INIT_REFUSED, {MUSTER_INIT_NOT_NOW, 9, 7}});
}

TEST_IN(alone, voter_init_is_refused_with_a_valid_state)
{
    start(0);
    forget_notes();
    command(MUSTER_VERB_VOTER_INIT, "floor=9");
    assert_notes({MUSTER_NOTE_VOTER_INIT_REFUSED, {MUSTER_INIT_NEEDLESS, 9, 1}});
}

TEST_IN(alone, state_of_this_cluster_with_other_voters_tells_its_epoch)
{
    struct muster_voter_state s = former_state(); /* knows epoch 6 */
    s.electorate++;
    put_state(s);
    start(0);
    command(MUSTER_VERB_VOTER_INIT, "floor=0");
    assert_says("known=6 fit=no");
}

TEST_IN(alone, failed_write_is_not_repeated_after_leaving)
{
    start(0);
    voter_file.hangs = true;
    hear(20);
    kind->drain(coordinator);
    kind->leave(coordinator, now, &out);
    voter_file.status = MUSTER_STATUS_IOERROR;
    release(&voter_file);
    assert_true(standing().left);
    voter_file.writes = 0;
    advance_by(config.renew_every);
    assert_int_equal(voter_file.writes, 0);
}

TEST_IN(alone, disk_that_answers_after_leaving_starts_nothing)
{
    voter_file.hangs = true;
    start(0);
    kind->drain(coordinator);
    kind->leave(coordinator, now, &out);
    advance();
    assert_true(standing().left);
    release(&voter_file);
    assert_int_equal(voter_file.writes, 0);
}
