/* SPDX-License-Identifier: Apache-2.0 */
/* When a voter of the Redis coordinator writes its first state (R7), and its standing before. */
#include "core/coordinator/redis_state.h"
#include "core/node/node_state.h"
#include "tests/lib/redis_coordinator_fixture.h"
#include "tests/lib/voter_state_file.h"

static bool founds(void)
{
    node_start(n, true);
    node_wait(n, S(2));
    return node_note(n, MUSTER_NOTE_BOOTSTRAPPED) != NULL;
}

/* n4 takes the place of n3. */
static void change_electorate(void)
{
    n->place.generation = 2;
    n->place.joining = 1 << 3;
    n->place.leaving = 1 << 2;
    n->electorate = muster_electorate_digest(&n->place, MUSTER_ELECTORATE_NOW);
}

TEST(voter_founds_a_cluster_only_with_a_majority_of_the_voters)
{
    static const struct {
        uint32_t voters;
        const char *others; /* the numbers of the other members that are present */
        bool changes, founds;
    } cases[] = {
        {3, "", false, false},  {3, "2", false, true},  {3, "45", false, false},
        {4, "2", false, false}, {4, "24", false, true}, {4, "3", true, false},
        {4, "4", true, true},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        open_member(0, 5, cases[i].voters);
        for (int member = 1; member < 5; member++)
            n->peer[member].up = strchr(cases[i].others, '1' + member) != NULL;
        if (cases[i].changes)
            change_electorate();
        assert_int_equal(founds(), cases[i].founds);
        tear_down(state);
    }
}

TEST_IN(unstarted, voter_counts_itself_as_present_before_the_store_has_its_record)
{
    n->peer[2].up = false;
    n->answer[MUSTER_ASK_RECORD] = NODE_HANG;
    assert_true(founds());
}

TEST(member_that_is_no_voter_founds_nothing)
{
    open_member(3, 4, 3);
    assert_false(founds());
    tear_down(state);
}

TEST(config_overrules_the_start_flag_unless_the_voter_is_alone_with_bootstrap_all)
{
    static const struct {
        enum muster_bootstrap bootstrap;
        uint32_t voters;
        bool founds;
    } cases[] = {{MUSTER_BOOTSTRAP_NO, 3, false},
                 {MUSTER_BOOTSTRAP_NO, 1, false},
                 {MUSTER_BOOTSTRAP_MAJORITY, 3, true},
                 {MUSTER_BOOTSTRAP_ALL, 3, false}, /* the others must remember it first */
                 {MUSTER_BOOTSTRAP_ALL, 1, true}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        open_member(0, 3, cases[i].voters);
        n->config.bootstrap = cases[i].bootstrap;
        assert_int_equal(founds(), cases[i].founds);
        tear_down(state);
    }
}

TEST_IN(unstarted, voter_founds_a_cluster_only_after_it_has_read_the_settings_of_the_others)
{
    exchange_settings();
    n->answer[MUSTER_ASK_SETTINGS_GET] = NODE_HANG;
    assert_false(founds());
    node_release(n, MUSTER_ASK_SETTINGS_GET, NODE_NORMAL);
    node_wait(n, S(2));
    assert_non_null(node_note(n, MUSTER_NOTE_BOOTSTRAPPED));
}

TEST_IN(unstarted, voter_founds_nothing_on_a_disk_that_it_reads_late_and_finds_damaged)
{
    memset(n->disk, 0x55, VOTER_STATE_FILE_SIZE);
    n->disk_size = VOTER_STATE_FILE_SIZE;
    n->answer[MUSTER_ASK_VOTER_READ] = NODE_LOSE;
    assert_false(founds());
    n->answer[MUSTER_ASK_VOTER_READ] = NODE_NORMAL;
    node_wait(n, S(5));
    assert_int_equal(disk_effects(MUSTER_VOTER_STATE_FILE, MUSTER_DISK_WRITE), 0);
}

TEST(only_a_sole_voter_goes_on_from_a_known_epoch)
{
    for (uint32_t voters = 1; voters <= 3; voters++) {
        open_member(0, 3, voters);
        strcpy(n->epoch, "5");
        node_start(n, true);
        node_wait(n, S(2));
        assert_true(node_says(n, voters == 1 ? "promise=5 known=5 fit=yes" : "fit=no"));
        tear_down(state);
    }
}

TEST(voter_that_is_left_alone_does_not_go_on_from_a_known_epoch)
{
    open_member(0, 3, 2);
    n->place.generation = 2;
    n->place.leaving = 1 << 1;
    n->electorate = muster_electorate_digest(&n->place, MUSTER_ELECTORATE_NOW);
    strcpy(n->epoch, "5");
    assert_false(founds());
    assert_int_equal(node_note(n, MUSTER_NOTE_BOOTSTRAP_REFUSED)->effect.arg[0], 5);
    tear_down(state);
}

TEST(service_of_a_leaving_voter_keeps_no_other_from_leading)
{
    open_member(0, 5, 4);
    change_electorate();
    assert_true(founds());
    struct muster_redis_coordinator *c = n->node->coordinator;
    c->settings.memory.known.programs = 1 << 2;
    assert_false(muster_redis_lacks_program(c, 0));
    c->settings.memory.known.programs = 1 << 1;
    assert_true(muster_redis_lacks_program(c, 0));
    tear_down(state);
}

/* ---- the standing of a voter without a state ---- */

TEST(voter_without_a_state_is_unfit_and_forming_while_it_may_still_get_its_first)
{
    static const struct {
        uint32_t index;
        bool may_found, unfit, forming;
    } cases[] = {
        {0, true, true, true},
        {0, false, true, true}, /* the others may admit it */
        {3, true, false, false},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        open_member(cases[i].index, 4, 3);
        n->peer[1].up = n->peer[2].up = false;
        node_start(n, cases[i].may_found);
        node_wait(n, S(1));
        assert_int_equal(standing().unfit, cases[i].unfit);
        assert_int_equal(standing().forming, cases[i].forming);
        tear_down(state);
    }
}

TEST_IN(unstarted, voter_that_needs_no_state_is_not_forming_although_its_disk_is_new)
{
    n->config.authority = MUSTER_AUTHORITY_STORE;
    exchange_settings();
    node_start(n, true);
    node_wait(n, 2 * NODE_ROUND_TRIP);
    assert_false(standing().unfit);
    assert_false(standing().forming);
}

TEST(voter_that_has_yet_to_take_its_state_over_to_the_next_electorate_is_not_unfit)
{
    open_member(0, 4, 4);
    change_electorate();
    const struct muster_voter_state before = {
        .cluster = muster_voter_state_hash(MUSTER_VOTER_STATE_HASH_START, "muster", 6),
        .electorate = muster_electorate_digest(&n->place, MUSTER_ELECTORATE_BEFORE)};
    put_voter_state(n->disk, 1, &before);
    n->disk_size = VOTER_STATE_FILE_SIZE;
    node_start(n, false);
    delay_polls();
    assert_true(node_says(n, "fit=no"));
    assert_false(standing().unfit);
    tear_down(state);
}

/* ---- voter_init ---- */

TEST_IN(unstarted, voter_init_without_a_majority_is_refused_a_vote_ttl_after_the_command)
{
    n->peer[1].up = false;
    node_start(n, false);
    node_wait(n, MILLIS(16123));
    node_command(n, MUSTER_VERB_VOTER_INIT, "floor=9");
    const muster_time asked = n->now;
    assert_int_equal(run_until_note(MUSTER_NOTE_VOTER_INIT_REFUSED)->at,
                     asked + n->config.vote_ttl);
}

TEST_IN(unstarted, other_commands_are_not_taken_for_a_voter_init)
{
    start_and_join();
    node_command(n, MUSTER_VERB_STEP_DOWN, "floor=9");
    assert_non_null(node_note(n, MUSTER_NOTE_HANDOVER_REFUSED));
    assert_null(node_note(n, MUSTER_NOTE_VOTER_INIT_REFUSED));
}

TEST_IN(unstarted, voter_init_is_needless_if_the_others_admit_the_voter_in_the_same_poll)
{
    exchange_settings();
    strcpy(n->epoch, "5");
    node_start(n, false);
    node_wait(n, S(16));
    node_command(n, MUSTER_VERB_VOTER_INIT, "floor=9");
    delay_polls();
    answer_poll_at(n->now);
    answer_poll_at(n->now + n->config.heartbeat_every);
    peer_settings[1].memory.voter[0] = peer_settings[2].memory.voter[0] = NODE_LOW | 1;
    answer_poll_at(n->now + n->config.heartbeat_every); /* shows the second advance */
    answer_poll_at(n->now + S(2));
    assert_non_null(node_note(n, MUSTER_NOTE_VOTER_ADMITTED));
    assert_int_equal(node_note(n, MUSTER_NOTE_VOTER_INIT_REFUSED)->effect.arg[0],
                     MUSTER_INIT_NEEDLESS);
}
