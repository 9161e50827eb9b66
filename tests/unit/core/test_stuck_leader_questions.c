/* SPDX-License-Identifier: Apache-2.0 */
/* A leader that cannot act: when it asks its targets and the voters, how a voter answers, and who
 * becomes the successor (R12). */
#include "core/coordinator/stuck_leader.h"
#include "tests/lib/settings_fixture.h"

#define EPOCH  7
#define STUCK  MUSTER_NOTE_STUCK
#define NOBODY UINT32_MAX

/* Time passes. A leader's lease is renewed. */
static void wait_for(muster_dur pause)
{
    now += pause;
    c->lease.leader.echoed = now;
    c->lease.leader.until = now + S(14);
    stuck_leader_advance(c, now, &out);
}

/* n1 has joined and has a vote. It knows epoch EPOCH, which all others have promised. */
static void join(void)
{
    start();
    load_disk(0, false);
    become_fit();
    c->life = MUSTER_LIFE_ACTIVE;
    muster_lease_heard(&c->lease, now, EPOCH, &out);
    for (uint32_t i = 0; i < place.count; i++)
        member[i].record.promise = (struct muster_pair){EPOCH, 0xbeef};
    exchange();
}

static void lead(void)
{
    c->lease.state = MUSTER_LEASE_LEADING;
    c->lease.pair = (struct muster_pair){EPOCH, 0xbeef};
    wait_for(0);
}

static int following(void **state)
{
    configure(3);
    join();
    return 0;
}

static int leading(void **state)
{
    following(state);
    lead();
    return 0;
}

static int leading_five(void **state)
{
    configure(5);
    join();
    lead();
    return 0;
}

/* The question that the node is to put to its targets. */
static struct muster_question question(void)
{
    return muster_coordinator_redis.standing(c, now).question;
}

static void assert_question(struct muster_question q, uint64_t epoch, uint64_t number)
{
    assert_int_equal(q.epoch, epoch);
    assert_int_equal(q.number, number);
}

/* The own settings in the store, after the writes that are due. */
static const struct muster_member_settings *published(void)
{
    (void)advance();
    return &member[N1].settings;
}

static void action_has_no_answer(void)
{
    c->self.unanswered++;
    wait_for(0);
}

/* The node has asked its targets. unreached: a bit for each that did not answer. */
static void targets_answer(uint64_t unreached)
{
    c->self.asked = question();
    c->self.unreached = unreached;
    wait_for(0);
}

static void disk_takes_state(void)
{
    c->lease.voter.again = false;
    wait_for(0);
}

static void disk_refuses_ledger(bool refuses)
{
    c->replication.file.owed_since = refuses ? now : 0;
}

static void get_stuck_by_disk(void)
{
    disk_refuses_ledger(true);
    wait_for(S(10));
}

/* n1 asks the voters, and has asked its targets for that question. */
static void get_stuck_by_targets(uint64_t unreached)
{
    action_has_no_answer();
    targets_answer(unreached);
    wait_for(S(10));
    targets_answer(unreached);
}

static void voter_answers(uint32_t voter, uint64_t unreached)
{
    member[voter].settings.answers = c->stuck.asks;
    member[voter].settings.unreached = unreached;
}

/* n1 reads the answers and the records, with two polls so that the records are fresh. */
static void read_answers(void)
{
    (void)advance();
    if (send_busy(c, MUSTER_ASK_SETTINGS_GET))
        answer_read();
    else
        read_keys();
    poll_store();
    poll_store();
    wait_for(0);
}

static uint32_t successor(void)
{
    return muster_coordinator_redis.standing(c, now).yielding ? c->successor : NOBODY;
}

/* The same after n1 has asked its targets once more, with the same result. */
static uint32_t successor_after_answers(void)
{
    read_answers();
    targets_answer(c->self.unreached);
    return successor();
}

/* ---- answering ---- */

TEST_IN(following, voter_takes_only_a_newer_question)
{
    static const struct {
        struct muster_question before, next;
        bool is_taken;
    } rows[] = {
        {{5, 9}, {6, 1}, true},  {{5, 2}, {5, 3}, true},  {{5, 2}, {5, 2}, false},
        {{5, 2}, {5, 1}, false}, {{5, 2}, {4, 9}, false},
    };
    for (size_t i = 0; i < COUNT(rows); i++) {
        join();
        stuck_leader_asked(c, rows[i].before);
        disk_takes_state();
        stuck_leader_asked(c, rows[i].next);
        assert_int_equal(muster_lease_has_written_again(&c->lease), !rows[i].is_taken);
        assert_true(
            muster_question_equal(question(), rows[i].is_taken ? rows[i].next : rows[i].before));
    }
}

TEST_IN(following, question_is_not_taken_once_its_key_is_gone)
{
    member[N2].settings.asks = (struct muster_question){EPOCH + 1, 1};
    read_keys();
    member[N2].has_settings = false;
    muster_lease_heard(&c->lease, now, EPOCH + 1, &out);
    read_keys();
    assert_question(question(), 0, 0);
}

TEST_IN(following, voter_publishes_its_answer_at_once_but_not_before_it_has_joined)
{
    c->life = MUSTER_LIFE_WATCHING;
    stuck_leader_asked(c, (struct muster_question){EPOCH, 2});
    disk_takes_state();
    targets_answer(5);
    assert_question(published()->answers, 0, 0);
    c->life = MUSTER_LIFE_ACTIVE;
    wait_for(0);
    assert_question(published()->answers, EPOCH, 2);
    assert_int_equal(published()->unreached, 5);
}

/* ---- asking the targets ---- */

TEST_IN(leading, leader_asks_its_targets_once_for_each_action_without_an_answer)
{
    for (uint64_t number = 1; number <= 2; number++) {
        action_has_no_answer();
        assert_question(question(), EPOCH, number);
        targets_answer(0);
        wait_for(S(20));
        assert_question(question(), EPOCH, number);
    }
}

TEST_IN(leading, question_to_the_targets_is_not_replaced_while_it_waits)
{
    action_has_no_answer();
    action_has_no_answer();
    assert_question(question(), EPOCH, 1);
    targets_answer(1);
    wait_for(S(3));
    wait_for(S(4));
    assert_question(question(), EPOCH, 2);
}

TEST_IN(leading, silent_target_is_asked_every_renew_every_until_it_answers)
{
    action_has_no_answer();
    for (uint64_t number = 1; number <= 2; number++) {
        targets_answer(1);
        wait_for(S(3) - 1);
        assert_question(question(), EPOCH, number);
        wait_for(1);
        assert_question(question(), EPOCH, number + 1);
    }
    now += S(3);
    targets_answer(0);
    assert_question(question(), EPOCH, 3);
}

TEST_IN(following, leader_that_has_answered_its_predecessor_asks_its_own_questions)
{
    stuck_leader_asked(c, (struct muster_question){EPOCH - 1, 4});
    disk_takes_state();
    targets_answer(0);
    lead();
    action_has_no_answer();
    assert_question(question(), EPOCH, 1);
}

TEST_IN(following, actions_without_an_answer_before_the_leadership_bring_no_question)
{
    c->lease.pair.epoch = EPOCH - 1; /* of its last attempt */
    action_has_no_answer();
    assert_question(question(), 0, 0);
    lead();
    assert_question(question(), 0, 0);
}

TEST_IN(leading, silence_of_a_target_does_not_count_in_the_next_leadership)
{
    action_has_no_answer();
    targets_answer(1);
    c->lease.state = MUSTER_LEASE_IDLE;
    wait_for(S(10));
    c->lease.state = MUSTER_LEASE_LEADING;
    c->lease.pair.epoch = EPOCH + 1;
    wait_for(0);
    assert_false(stuck_leader_waits(c));
}

/* ---- asking the voters ---- */

TEST_IN(leading, leader_asks_the_voters_when_a_target_was_silent_for_a_renew_deadline)
{
    action_has_no_answer();
    targets_answer(1);
    wait_for(S(10) - 1);
    assert_false(stuck_leader_waits(c));
    wait_for(1);
    assert_true(stuck_leader_waits(c));
}

TEST_IN(leading, leader_publishes_its_question_when_its_disk_has_refused_for_a_renew_deadline)
{
    disk_refuses_ledger(true);
    wait_for(S(10) - 1);
    assert_question(published()->asks, 0, 0);
    wait_for(1);
    assert_question(published()->asks, EPOCH, 1);
    disk_refuses_ledger(false);
    wait_for(0);
    assert_question(published()->asks, 0, 0);
}

TEST_IN(following, member_campaigns_last_when_its_disk_has_refused_for_a_renew_every)
{
    disk_refuses_ledger(true);
    wait_for(S(3) - 1);
    assert_false(c->lease.is_stuck);
    wait_for(1);
    assert_true(c->lease.is_stuck);
}

TEST_IN(leading, stuck_leader_reads_the_answers_with_each_poll)
{
    get_stuck_by_disk();
    read_keys();
    assert_int_equal(settings_deadline(c), now + MS(1500));
}

TEST_IN(leading, only_the_answer_to_the_newest_question_ends_the_silence_of_a_target)
{
    action_has_no_answer();
    targets_answer(1);
    wait_for(S(3));
    const struct muster_question earlier = question();
    wait_for(S(7));
    c->self.asked = earlier;
    c->self.unreached = 0;
    wait_for(0);
    assert_true(stuck_leader_waits(c));
    targets_answer(0);
    assert_false(stuck_leader_waits(c));
}

TEST_IN(leading, leader_that_shuts_down_asks_nothing)
{
    c->lease.draining = true;
    get_stuck_by_disk();
    assert_question(question(), 0, 0);
}

TEST_IN(leading, leader_asks_nothing_while_its_lease_is_not_renewed)
{
    disk_refuses_ledger(true);
    stuck_leader_advance(c, now + S(10), &out);
    assert_false(stuck_leader_waits(c));
}

TEST_IN(leading, leader_without_a_successor_says_so_and_asks_again_after_two_leases)
{
    for (uint32_t round = 0; round < 2; round++) {
        get_stuck_by_disk();
        wait_for(S(30) - 1);
        assert_question(question(), EPOCH, 2 * round + 1);
        assert_int_equal(notes(STUCK), round);
        wait_for(1);
        assert_question(question(), EPOCH, 2 * round + 2);
        const struct muster_effect *e = note(STUCK, round);
        assert_int_equal(e->arg[0], EPOCH);
        assert_int_equal(e->arg[1], false);
        assert_int_equal(e->arg[2], place.voters);
        assert_string_equal(text_of(e), "its disk does not take the ledger; it leads on, as no "
                                        "other voter can do more");
        disk_refuses_ledger(false);
        wait_for(0);
    }
}

/* ---- the successor ---- */

TEST_IN(leading, leader_with_a_dead_disk_hands_over_once_without_asking_its_targets_again)
{
    get_stuck_by_disk();
    voter_answers(N2, 0);
    voter_answers(N3, 0);
    read_answers();
    assert_int_equal(successor(), N2);
    wait_for(1);
    assert_int_equal(notes(STUCK), 1);
    assert_int_equal(note(STUCK, 0)->arg[0], EPOCH);
    assert_int_equal(note(STUCK, 0)->arg[1], true);
    assert_int_equal(note(STUCK, 0)->arg[2], N2);
}

TEST_IN(leading, leader_asks_its_targets_once_more_before_it_hands_over)
{
    get_stuck_by_targets(1);
    voter_answers(N2, 0);
    voter_answers(N3, 0);
    read_answers();
    assert_int_equal(successor(), NOBODY);
    targets_answer(1);
    assert_int_equal(successor(), N2);
}

TEST_IN(leading, own_answer_counts_for_the_majority_and_only_a_voter_that_answered_follows)
{
    get_stuck_by_targets(1);
    voter_answers(N3, 0);
    assert_int_equal(successor_after_answers(), NOBODY);
    disk_takes_state();
    targets_answer(1);
    assert_int_equal(successor(), N3);
}

TEST_IN(leading_five, first_of_the_voters_that_reach_most_follows)
{
    get_stuck_by_targets(0xf);
    voter_answers(N2, 0x7);
    voter_answers(N3, 0x8);
    voter_answers(N4, 0x1);
    voter_answers(N5, 0x3);
    assert_int_equal(successor_after_answers(), N3);
}

TEST_IN(leading, voter_that_has_not_promised_this_leadership_does_not_follow)
{
    get_stuck_by_disk();
    member[N2].record.promise.epoch--;
    voter_answers(N2, 0);
    voter_answers(N3, 0);
    assert_int_equal(successor_after_answers(), N3);
}

TEST_IN(leading, answer_of_an_absent_or_restarting_voter_does_not_count)
{
    for (int is_absent = 0; is_absent < 2; is_absent++) {
        join();
        lead();
        get_stuck_by_disk();
        voter_answers(N2, 0);
        voter_answers(N3, 0);
        if (is_absent)
            member[N3].is_up = false;
        else
            begin_restart(N3);
        assert_int_equal(successor_after_answers(), NOBODY);
    }
}

TEST_IN(leading_five, answer_of_a_voter_that_has_left_the_electorate_does_not_count)
{
    place.generation = 2;
    place.leaving = 1 << N5;
    join();
    muster_lease_settle(&c->lease, &out);
    lead();
    get_stuck_by_disk();
    voter_answers(N2, 0);
    voter_answers(N3, 0);
    voter_answers(N5, 0);
    assert_int_equal(successor_after_answers(), NOBODY);
    voter_answers(N4, 0);
    assert_int_equal(successor_after_answers(), N2);
}

TEST_IN(leading_five, leader_does_not_hand_over_before_the_electorate_is_settled)
{
    place.generation = 2;
    place.joining = 1 << N5;
    join();
    lead();
    get_stuck_by_disk();
    for (uint32_t i = N2; i <= N5; i++)
        voter_answers(i, 0);
    assert_int_equal(successor_after_answers(), NOBODY);
    muster_lease_settle(&c->lease, &out);
    assert_int_equal(successor_after_answers(), N2);
}

TEST_IN(leading, last_voter_of_the_largest_cluster_can_follow)
{
    const uint32_t last = MUSTER_VOTERS_MAX - 1;
    configure(MUSTER_VOTERS_MAX);
    place.count = MEMBERS_MAX;
    join();
    lead();
    get_stuck_by_targets(1);
    for (uint32_t i = N2; i <= last; i++)
        voter_answers(i, i != last);
    assert_int_equal(successor_after_answers(), last);
}
