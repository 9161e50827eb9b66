/* SPDX-License-Identifier: Apache-2.0 */
/* Which other member counts as the leader. */
#include "core/coordinator/known_leader.h"
#include "core/node/node_state.h"
#include "tests/lib/node_fixture.h"

/* After the next poll n knows this leader. */
static void assert_leader(uint64_t epoch, const char *name)
{
    node_wait(n, n->config.poll_every + NODE_ROUND_TRIP);
    const struct muster_leadership known = known_leader(n->node->coordinator);
    assert_int_equal(known.epoch, epoch);
    assert_string_equal(known.leader, name);
}

/* n has not started. The store has a leader record of n2, which nobody has promised. */
static int with_record(void **state)
{
    n = node_open(&(struct node_options){.members = 4});
    node_foreign_leader(n, 5, NODE_ATTEMPT, 0);
    return 0;
}

TEST_IN(with_record, record_without_promises_is_a_candidates)
{
    node_start(n, false);
    assert_leader(0, "");
}

TEST_IN(with_record, record_is_enough_where_the_store_is_the_authority)
{
    n->config.authority = MUSTER_AUTHORITY_STORE;
    node_start(n, false);
    node_wait(n, n->config.poll_every);
    node_foreign_leader(n, 5, NODE_ATTEMPT, 1); /* it is not stale */
    assert_leader(5, "n2");
}

TEST_IN(with_record, promise_of_a_voter_that_leaves_the_electorate_does_not_count)
{
    n->place.generation = 2;
    n->place.leaving = 1 << 2;
    n->place.joining = 1 << 3;
    n->peer[1].votes = n->peer[2].votes = true;
    node_start(n, false);
    assert_leader(0, "");
    n->peer[3].votes = true;
    assert_leader(5, "n2");
}

TEST_IN(following, leader_whose_record_is_gone_is_none_though_the_promises_stay)
{
    assert_leader(1, "n2");
    n->leader[0] = 0;
    n->answer[MUSTER_ASK_SCRIPT] = NODE_HANG;
    assert_leader(0, "");
}

TEST_IN(leading, record_of_a_former_life_of_this_member_is_no_leadership)
{
    n->answer[MUSTER_ASK_SCRIPT] = NODE_HANG;
    node_start(n, false);
    assert_leader(0, "");
}
