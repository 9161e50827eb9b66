/* SPDX-License-Identifier: Apache-2.0 */
/* When the Redis coordinator polls, and what it takes from the members' and the leader's
 * records. */
#include "tests/lib/redis_coordinator_fixture.h"

/* ---- the pace ---- */

TEST_IN(unstarted, member_polls_four_times_in_a_renew_every_while_nobody_leads)
{
    node_start(n, true);
    assert_int_equal(time_between(POLL), n->config.renew_every / 4);
}

TEST_IN(unstarted, candidate_polls_twelve_times_in_a_renew_every_while_it_waits_for_promises)
{
    n->peer[1].votes = n->peer[2].votes = false;
    node_start(n, true);
    run_until_note(MUSTER_NOTE_ACQUIRED);
    assert_int_equal(time_between(POLL), n->config.renew_every / 12);
}

TEST(voter_polls_five_times_in_a_lease_that_is_shorter_than_its_own)
{
    static const struct {
        muster_dur backed, pause;
    } cases[] = {
        {S(10), S(2)},
        {S(2), MILLIS(550)}, /* renew_every / 12 at least */
        {S(15), MILLIS(3300)},
        {S(16), MILLIS(3300)},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const uint64_t attempt = muster_attempt_with_length(7, cases[i].backed);
        open_member(0, 3, 3);
        n->config.renew_every = MILLIS(6600);
        n->config.renew_deadline = MILLIS(14500);
        n->config.poll_every = MILLIS(3300);
        node_start(n, true);
        node_wait(n, S(3));
        n2_leads(1, attempt, 20);
        assert_true(node_says(n, "promise=1"));
        assert_int_equal(time_between(POLL), cases[i].pause);
        tear_down(state);
    }
}

TEST_IN(unstarted, member_polls_once_at_the_end_of_its_wait_and_goes_on_at_its_pace)
{
    const muster_time wait_end = NODE_START + n->config.lease_ttl;
    n->config.max_clock_drift_ppm = 0;
    node_start(n, false);
    node_run(n, wait_end - 1);
    node_mark(n);
    node_run(n, wait_end + n->config.renew_every / 4 - 1);
    assert_int_equal(node_requests(n, POLL), 1);
    assert_int_equal(node_request(n, POLL)->at, wait_end);
}

TEST_IN(unstarted, polls_that_a_stall_has_left_out_are_not_made_up_for)
{
    node_start(n, false);
    node_wait(n, S(1));
    node_stall(n, S(5));
    node_mark(n);
    node_wait(n, n->config.renew_every / 4 - 1);
    assert_int_equal(node_requests(n, POLL), 1);
}

/* ---- member records ---- */

static struct muster_member_view n2(void)
{
    return table->member(coordinator, n->now, 1);
}

TEST_IN(unstarted, record_that_advances_between_two_polls_after_a_stall_is_fresh)
{
    node_start(n, false);
    node_wait(n, S(1));
    node_stall(n, S(20));
    node_wait(n, NODE_ROUND_TRIP);
    assert_false(n2().fresh);
    n->peer[1].restarts++;
    node_wait(n, n->config.renew_every / 4);
    assert_true(n2().fresh);
}

TEST_IN(unstarted, record_may_be_old_until_it_has_advanced_twice)
{
    node_start(n, false);
    node_wait(n, S(1));
    assert_false(n2().seen);
    assert_true(n2().maybe_old);
    node_wait(n, n->config.heartbeat_every);
    assert_true(n2().seen);
    assert_false(n2().maybe_old);
}

TEST_IN(unstarted, score_above_one_counts_as_zero)
{
    n->peer[1].score = MUSTER_PPM;
    node_start(n, false);
    node_wait(n, S(1));
    assert_int_equal(n2().score, MUSTER_PPM);
    n->peer[1].score = MUSTER_PPM + 1;
    node_wait(n, S(1));
    assert_int_equal(n2().score, 0);
}

/* ---- the leader record ---- */

static void show_leader(const char *text)
{
    snprintf(n->leader, sizeof n->leader, "%s", text);
    node_wait(n, n->config.poll_every);
}

TEST_IN(unstarted, epoch_of_a_malformed_leader_record_is_not_learned)
{
    node_start(n, false);
    show_leader("H 7 beef 0 n2");
    assert_true(node_says(n, "known=0 "));
}

TEST_IN(unstarted, leader_record_counts_again_when_it_returns_after_a_malformed_one)
{
    n->config.authority = MUSTER_AUTHORITY_STORE;
    node_start(n, false);
    show_leader("H 7 beef 0 n2 " LOWER_LIFE " 0 0");
    show_leader("H 9 beef 0 n3");
    show_leader("H 7 beef 0 n2 " LOWER_LIFE " 0 0");
    assert_int_equal(table->leadership(coordinator).epoch, 7);
    assert_string_equal(table->leadership(coordinator).leader, "n2");
}

TEST_IN(unstarted, settings_of_an_unknown_leader_are_read_once_for_each_leadership)
{
    static const struct {
        const char *record;
        uint32_t reads;
    } steps[] = {
        {"H 7 beef 0 x1 " LOWER_LIFE " 0 0", 1},
        {"H 7 beef 1 x1 " LOWER_LIFE " 0 0", 0},
        {"R 8 cafe 0 x1 " LOWER_LIFE, 0}, /* a tombstone is no leadership */
        {"H 9 f00d 0 x1 " LOWER_LIFE " 0 0", 1},
    };
    exchange_settings();
    node_start(n, false);
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        node_mark(n);
        show_leader(steps[i].record);
        assert_int_equal(node_requests(n, "GET " KEY("settings:x1")), steps[i].reads);
    }
}
