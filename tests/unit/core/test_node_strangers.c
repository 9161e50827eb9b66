/* SPDX-License-Identifier: Apache-2.0 */
/* A member that finds more members of another cluster in its store than of its own. */
#include "tests/lib/node_fixture.h"

enum { MEMBERS = 7, VOTERS = 3, OURS = 3, THEIRS = 9 };

static void lead_as_peer_for(unsigned seconds)
{
    static uint64_t counter;
    for (unsigned i = 0; i < seconds; i++) {
        node_foreign_leader(n, 1, NODE_ATTEMPT, counter++);
        node_wait(n, S(1));
    }
}

static int outnumbered(void **state)
{
    n = node_open(&(struct node_options){.members = MEMBERS, .voters = VOTERS, .peers_vote = true});
    for (uint32_t i = 1; i < MEMBERS; i++)
        n->peer[i].identity = OURS;
    node_start(n, true);
    node_wait(n, S(13));
    lead_as_peer_for(10);
    assert_int_equal(own_record().identity, OURS);
    for (uint32_t i = VOTERS; i < MEMBERS; i++)
        n->peer[i].identity = THEIRS;
    return 0;
}

TEST_IN(outnumbered, member_stays_as_long_as_its_own_leader_renews)
{
    lead_as_peer_for(60);
    assert_null(node_note(n, MUSTER_NOTE_WRONG_CLUSTER));
    n->peer[1].up = n->peer[2].up = false;
    node_wait(n, S(60));
    assert_non_null(node_note(n, MUSTER_NOTE_WRONG_CLUSTER));
}
