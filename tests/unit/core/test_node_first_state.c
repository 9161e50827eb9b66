/* SPDX-License-Identifier: Apache-2.0 */
/* A voter gets its state from a disk that fails at first (R7). */
#include "tests/lib/node_fixture.h"

#include <string.h>

#define OWN_DISK (NODE_LOW | 1)

/* The others remember n with its disk. */
static const char *settings_of(const struct scripted_node *node, uint32_t voter)
{
    static char room[MUSTER_SETTINGS_MAX];
    struct muster_text t = muster_text_in(room, sizeof room);
    const struct muster_member_settings s = {.incarnation = {100 + voter, 1},
                                             .lease_ttl = node->config.lease_ttl,
                                             .longest = node->config.lease_ttl,
                                             .memory = {.disk = 70 + voter, .voter = {OWN_DISK}}};
    if (voter > 0)
        muster_member_settings_write(&s, &node->place, &t);
    return room;
}

TEST_IN(set_up, founder_whose_first_write_fails_tries_again)
{
    n->answer[MUSTER_ASK_VOTER_WRITE] = NODE_REFUSE;
    node_start(n, true);
    node_wait(n, S(5));
    assert_null(node_note(n, MUSTER_NOTE_BOOTSTRAPPED));
    n->answer[MUSTER_ASK_VOTER_WRITE] = NODE_NORMAL;
    node_wait(n, S(5));
    assert_int_equal(node_notes(n, MUSTER_NOTE_BOOTSTRAPPED), 1);
}

TEST_IN(set_up, founder_remembers_itself_as_a_voter)
{
    node_start(n, true);
    node_wait(n, S(5));
    assert_non_null(node_note(n, MUSTER_NOTE_BOOTSTRAPPED));
    const char *settings = node_request(n, "SET {muster:muster}:settings:n1 ")->text;
    assert_non_null(strstr(settings, " voter=n1:0000000000001235"));
}

TEST_IN(set_up, newcomer_is_admitted_above_the_known_epoch_once_its_state_is_durable)
{
    n->settings_of = settings_of;
    n->peer[1].known = 7;
    n->answer[MUSTER_ASK_VOTER_WRITE] = NODE_REFUSE;
    node_start(n, false);
    node_wait(n, S(5));
    assert_null(node_note(n, MUSTER_NOTE_VOTER_ADMITTED));
    n->answer[MUSTER_ASK_VOTER_WRITE] = NODE_NORMAL;
    node_wait(n, S(5));
    assert_int_equal(node_notes(n, MUSTER_NOTE_VOTER_ADMITTED), 1);
    assert_int_equal(node_note(n, MUSTER_NOTE_VOTER_ADMITTED)->effect.arg[0], 7);
}

TEST_IN(following, voter_whose_disk_is_read_at_last_publishes_its_vote_at_once)
{
    n->answer[MUSTER_ASK_VOTER_READ] = NODE_LOSE;
    n->own[0] = 0;
    node_start(n, false);
    node_wait(n, S(13));
    n->answer[MUSTER_ASK_VOTER_READ] = NODE_HANG;
    node_wait(n, n->config.renew_every);
    assert_int_equal(own_record().state, MUSTER_MEMBER_UNFIT);
    n->answer[MUSTER_ASK_POLL] = NODE_HANG;
    node_release(n, MUSTER_ASK_VOTER_READ, NODE_NORMAL);
    node_wait(n, 2 * NODE_ROUND_TRIP); /* the sync, and the record */
    assert_int_equal(own_record().state, MUSTER_MEMBER_ACTIVE);
}

TEST_IN(set_up, leader_by_the_store_writes_no_state_before_all_its_files_are_read)
{
    n->config.authority = MUSTER_AUTHORITY_STORE;
    n->config.hold_history = true;
    n->answer[MUSTER_ASK_LEDGER_READ] = NODE_LOSE;
    node_start(n, true);
    node_wait(n, S(40)); /* without its files, it waits out a lease that it may have seen */
    assert_true(node_says(n, "lease=leading epoch=2"));
    assert_int_equal(n->disk_size, 0);
    n->answer[MUSTER_ASK_LEDGER_READ] = NODE_NORMAL;
    node_wait(n, S(5));
    assert_int_equal(own_state().known, 2);
}

/* The store knows an epoch, so this voter has lost its disk. */
TEST(only_voter_with_a_blank_disk_waits_out_a_lease_whichever_reply_comes_first)
{
    static const enum node_answer first_settings[] = {NODE_NORMAL, NODE_REFUSE};
    for (size_t i = 0; i < 2; i++) {
        n = node_open(&(struct node_options){.members = 1, .voters = 1});
        strcpy(n->epoch, "5");
        n->answer[MUSTER_ASK_SETTINGS_GET] = first_settings[i];
        node_start(n, false);
        node_wait(n, S(1));
        n->answer[MUSTER_ASK_SETTINGS_GET] = NODE_NORMAL;
        node_run(n, NODE_START + n->config.lease_ttl);
        assert_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
        node_wait(n, S(3));
        assert_true(node_says(n, "lease=leading epoch=6"));
        node_close(n);
    }
}
