/* SPDX-License-Identifier: Apache-2.0 */
/* The report of a member, for operators. */
#include "core/node/node_report.h"
#include "tests/lib/node_fixture.h"

#include <string.h>

static struct muster_node_report report;

static const struct muster_node_report *report_at(muster_time now)
{
    muster_node_report(n->node, now, &report);
    return &report;
}

TEST_IN(settled, a_leader_reports_its_lease_and_the_votes)
{
    const struct muster_node_report *r = report_at(n->now);
    assert_string_equal(r->leader, "n1");
    assert_int_equal(r->epoch, 1);
    assert_in_range(r->lease_until, n->now + S(10), n->now + S(15));
    assert_int_equal(r->voter_count, 3);
    assert_int_equal(r->votes.voting, 3);
    assert_int_equal(muster_report_member(r, "n3")->liveness, MUSTER_MEMBER_LIVE);
    assert_null(muster_report_member(r, "n4"));
}

TEST_IN(settled, the_score_of_another_member_is_reported)
{
    n->peer[2].score = 750000;
    node_wait(n, S(5));
    assert_int_equal(muster_report_member(report_at(n->now), "n3")->score_ppm, 750000);
}

TEST_IN(following, a_store_that_answers_and_takes_no_heartbeat_is_reported)
{
    assert_false(report_at(n->now)->store_refuses);
    n->error = "OOM command not allowed when used memory > 'maxmemory'.";
    n->answer[MUSTER_ASK_RECORD] = NODE_ERROR;
    node_wait(n, n->config.heartbeat_every);
    assert_false(report_at(n->now)->store_refuses);
    node_wait(n, 2 * n->config.heartbeat_every);
    assert_true(report_at(n->now)->store_refuses);
    assert_false(report_at(n->now + S(11))->store_refuses); /* now it does not even answer */
    n->answer[MUSTER_ASK_RECORD] = NODE_NORMAL;
    node_wait(n, 3 * n->config.poll_every);
    assert_false(report_at(n->now)->store_refuses);
}

TEST_IN(settled, a_lease_that_has_run_out_since_the_last_input_is_not_reported)
{
    const muster_time until = report_at(n->now)->lease_until;
    assert_int_equal(report_at(until - 1)->epoch, 1);
    assert_int_equal(report_at(until)->epoch, 0);
    assert_int_equal(report.lease_until, 0);
    assert_string_equal(report.leader, "");
}

TEST_IN(following, a_follower_without_the_store_reports_no_leader_and_no_live_peer)
{
    assert_string_equal(report_at(n->now)->leader, "n2");
    assert_int_equal(report.lease_until, 0);
    assert_int_equal(report.recovery.actions[MUSTER_ACTION_SAFE_MODE].why_not.result,
                     MUSTER_RESULT_SKIPPED_NOT_LEADER);
    assert_true(report_at(n->now + S(11))->store_is_lost);
    assert_string_equal(report.leader, "");
    assert_int_equal(report.members[1].liveness, MUSTER_MEMBER_UNSEEN);
}

TEST_IN(following, a_follower_whose_polls_get_errors_reports_no_leader_and_no_live_peer)
{
    n->error = "NOPERM this user has no permissions to access one of the keys";
    n->answer[MUSTER_ASK_POLL] = NODE_ERROR;
    node_wait(n, n->config.renew_every);
    assert_string_equal(report_at(n->now)->leader, "n2");
    node_wait(n, n->config.renew_deadline);
    assert_false(report_at(n->now)->store_is_lost);
    assert_string_equal(report.leader, "");
    assert_int_equal(report.members[1].liveness, MUSTER_MEMBER_UNSEEN);
    n->answer[MUSTER_ASK_POLL] = NODE_NORMAL;
    node_wait(n, 2 * n->config.poll_every);
    assert_false(report_at(n->now)->is_stale);
}

TEST_IN(set_up, a_voter_that_has_not_promised_the_leadership_owes_it)
{
    n->peer[2].votes = false;
    node_start(n, true);
    node_wait(n, S(20));
    assert_string_equal(report_at(n->now)->leader, "n1");
    assert_false(report.members[0].owes_promise);
    assert_false(report.members[1].owes_promise);
    assert_true(report.members[2].owes_promise);
}

TEST_IN(set_up, a_member_reports_its_own_life)
{
    node_start(n, false);
    assert_int_equal(report_at(n->now)->members[0].state, MUSTER_MEMBER_JOINING);
    node_wait(n, S(17));
    assert_int_equal(report_at(n->now)->members[0].state, MUSTER_MEMBER_UNFIT);
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    assert_int_equal(report_at(n->now)->members[0].state, MUSTER_MEMBER_DRAINING);
}

TEST_IN(set_up, the_bridge_reports_as_the_native_wire_does)
{
    n->config.wire = MUSTER_WIRE_BRIDGE;
    node_start(n, true);
    node_wait(n, S(30));
    assert_string_equal(report_at(n->now)->leader, "n1");
    assert_int_equal(report.members[1].liveness, MUSTER_MEMBER_LIVE);
    assert_true(report.votes.of[1].counts);
    assert_false(report.store_refuses);
}

TEST_IN(set_up, the_legacy_wire_reports_the_own_leadership)
{
    n->config.wire = MUSTER_WIRE_ASTRA;
    node_start(n, true);
    node_wait(n, S(30));
    assert_string_equal(report_at(n->now)->leader, "n1");
    assert_int_equal(report.members[1].liveness, MUSTER_MEMBER_LIVE);
    assert_true(report.votes.of[0].counts);
    assert_false(report.store_refuses);
}

static void init_outside(void *self, const struct muster_config *c, const struct muster_place *p,
                         uint64_t intent_base)
{
    muster_orchestrator_recovery.init(self, c, p, intent_base);
}

TEST_IN(set_up, an_orchestrator_from_outside_is_not_looked_into)
{
    static struct muster_orchestrator_kind outside;
    outside = muster_orchestrator_recovery;
    outside.init = init_outside; /* so its state may be anything */
    n->parts.orchestrator = &outside;
    node_start(n, true);
    assert_int_equal(report_at(n->now)->recovery.action_count, 0);
    assert_int_equal(report.member_count, 3);
}

TEST_IN(set_up, votes_of_the_largest_electorate_stay_within_their_report)
{
    static const char *const names[MUSTER_VOTERS_MAX] = {"a", "b", "c", "d", "e", "f", "g", "h",
                                                         "i", "j", "k", "l", "m", "n", "o"};
    struct {
        struct muster_vote_report votes;
        uint8_t behind[sizeof(struct muster_reported_vote)];
    } guarded;
    n->place = (struct muster_place){.count = MUSTER_VOTERS_MAX,
                                     .voters = MUSTER_VOTERS_MAX,
                                     .names = names};
    node_start(n, true);
    memset(&guarded, 0xa5, sizeof guarded);
    muster_node_report_votes(n->node, NULL, n->now, &guarded.votes);
    assert_true(guarded.votes.of[0].counts);
    assert_false(guarded.votes.of[MUSTER_VOTERS_MAX - 1].counts);
    for (size_t i = 0; i < sizeof guarded.behind; i++)
        assert_int_equal(guarded.behind[i], 0xa5);
}
