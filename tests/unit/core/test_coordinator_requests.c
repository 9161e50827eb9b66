/* SPDX-License-Identifier: Apache-2.0 */
/* The commands that the Redis coordinator sends: their words, lifetimes and timeouts. */
#include "tests/lib/redis_coordinator_fixture.h"

static void assert_request(const char *begin, const char *rest)
{
    const struct node_entry *e = node_request(n, begin);
    assert_non_null(e);
    assert_string_equal(e->text + strlen(begin), rest);
}

static void assert_request_ends(const char *begin, const char *end)
{
    const struct node_entry *e = node_request(n, begin);
    assert_non_null(e);
    assert_true(strlen(e->text) > strlen(end));
    assert_string_equal(e->text + strlen(e->text) - strlen(end), end);
}

static int three_voters_of_four(void **state)
{
    open_member(0, 4, 3);
    return 0;
}

TEST_IN(three_voters_of_four, poll_reads_leader_epoch_decision_and_the_record_of_every_member)
{
    node_start(n, true);
    assert_string_equal(run_until_request("MGET")->text,
                        "MGET {muster:muster}:leader {muster:muster}:epoch {muster:muster}:decision"
                        " {muster:muster}:node:n1 {muster:muster}:node:n2 {muster:muster}:node:n3"
                        " {muster:muster}:node:n4");
}

TEST_IN(three_voters_of_four, settings_are_read_of_the_voters_alone)
{
    exchange_settings();
    node_start(n, true);
    node_wait(n, S(1));
    assert_request("MGET " KEY("settings:n1 "), KEY("settings:n2 ") KEY("settings:n3"));
}

TEST(poll_has_room_for_many_members_beside_one_voter)
{
    open_member(0, 8, 1);
    strcpy(n->config.cluster, "a-cluster-with-the-longest-name");
    node_start(n, true);
    node_wait(n, S(1));
    assert_request_ends("MGET", " {muster:a-cluster-with-the-longest-name}:node:n8");
    tear_down(state);
}

TEST_IN(unstarted, member_subscribes_at_its_start_and_without_a_timeout)
{
    node_start(n, true);
    assert_request("SUBSCRIBE ", KEY("state"));
    assert_int_equal(node_request(n, "SUBSCRIBE")->effect.request.timeout, 0);
}

TEST_IN(unstarted, every_other_request_ends_after_the_request_timeout)
{
    n->config.request_timeout = MILLIS(900);
    start_and_lead();
    for (uint32_t i = 0; i < n->logged; i++) {
        const struct node_entry *e = &n->log[i];
        if (e->effect.kind == MUSTER_OUT_REQUEST && strncmp(e->text, "SUBSCRIBE", 9) != 0)
            assert_int_equal(e->effect.request.timeout, MILLIS(900));
    }
}

TEST_IN(unstarted, command_takes_no_more_room_of_the_effects_than_it_has_bytes)
{
    node_start(n, true);
    size_t bytes = 0;
    for (uint32_t i = 0; i < n->out.count; i++)
        bytes += n->out.at[i].data.size;
    assert_in_range(n->out.used, 1, bytes);
}

TEST_IN(unstarted, heartbeat_writes_record_and_health_with_their_lifetimes_and_tells_the_state)
{
    n->config.vote_ttl = S(31);
    n->config.health_ttl = S(62);
    n->config.database = 4;
    start_and_join();
    node_mark(n);
    node_wait(n, n->config.heartbeat_every);
    assert_request_ends(SET_RECORD "n1 V ", " PX 31000");
    assert_request("SET " KEY("health:n1 "), "circuit=CLOSED mode=PRIMARY score=1000000 PX 62000");
    assert_request(MESSAGE "S ",
                   "n1 circuit=CLOSED mode=PRIMARY score=1000000 on_subject= database=4");
}

TEST_IN(unstarted, record_has_no_number_of_failed_components_before_the_first_sample)
{
    n->answer[MUSTER_TAG_SAMPLE] = NODE_HANG;
    node_start(n, true);
    node_wait(n, S(1));
    assert_true(own_record().failed == MUSTER_COUNT_UNKNOWN);
}

/* The acquire: the script, its two keys, the floor 0, and these arguments behind the attempt. */
static void assert_acquire(enum muster_script script, const char *end)
{
    char expected[NODE_TEXT_MAX];
    node_start(n, true);
    const uint64_t attempt = run_until_note(MUSTER_NOTE_CAMPAIGN)->effect.arg[1];
    snprintf(expected, sizeof expected, "%s 2 " KEY("leader ") KEY("epoch") " 0 %llx n1 %s",
             muster_script_sha1(script), (unsigned long long)attempt, end);
    assert_request("EVALSHA ", expected);
}

TEST_IN(unstarted, acquire_among_voters_leaves_no_epochs_out)
{
    exchange_settings();
    assert_acquire(MUSTER_SCRIPT_ACQUIRE, OWN_LIFE " 15000  0");
}

static uint64_t first_attempt(uint64_t seed)
{
    open_member(0, 3, 3);
    n->seed = seed;
    node_start(n, true);
    const uint64_t attempt = run_until_note(MUSTER_NOTE_CAMPAIGN)->effect.arg[1];
    tear_down(NULL);
    return attempt;
}

TEST(members_with_different_seeds_draw_different_attempts)
{
    assert_true(first_attempt(1) != first_attempt(2));
}

/* ---- the ledger ---- */

#define SET_LEDGER "SET " KEY("ledger:n1 ")

/* n has just been elected, and has written the first version of its ledger. */
static void lead_and_write_ledger(void)
{
    n->config.hold_history = true;
    start_and_lead();
    node_mark(n);
    assert_int_equal(table->store_ledger(coordinator, n->now, muster_text_bytes("text")), 1);
    node_timer(n);
}

TEST(only_a_voter_with_hold_history_reads_a_ledger_from_its_disk)
{
    static const struct {
        uint32_t index;
        bool hold_history;
        uint32_t reads;
    } cases[] = {{2, true, 1}, {2, false, 0}, {3, true, 0}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        open_member(cases[i].index, 4, 3);
        n->config.hold_history = cases[i].hold_history;
        node_start(n, true);
        node_wait(n, S(1));
        assert_int_equal(disk_effects(MUSTER_LEDGER_FILE, MUSTER_DISK_READ), cases[i].reads);
        tear_down(state);
    }
}

TEST_IN(unstarted, record_shows_the_version_on_disk_even_if_the_store_has_refused_the_ledger)
{
    n->answer[MUSTER_ASK_LEDGER_SET] = NODE_REFUSE;
    lead_and_write_ledger();
    node_wait(n, MILLIS(10));
    assert_int_equal(own_record().ledger.epoch, 1);
    assert_int_equal(own_record().ledger.count, 1);
}

TEST_IN(unstarted, ledger_that_got_an_error_is_written_again_after_the_next_poll)
{
    n->answer[MUSTER_ASK_LEDGER_SET] = NODE_ERROR;
    n->error = "OOM command not allowed";
    n->config.heartbeat_every = S(9);
    lead_and_write_ledger();
    node_mark(n);
    const muster_time polled = run_until_request(POLL)->at + NODE_ROUND_TRIP;
    assert_int_equal(run_until_request(SET_LEDGER)->at, polled);
}

TEST_IN(unstarted, ledger_is_written_again_with_each_heartbeat)
{
    lead_and_write_ledger();
    node_mark(n);
    run_until_request(MESSAGE "S ");
    assert_int_equal(node_requests(n, SET_LEDGER), 1);
    assert_int_equal(node_request(n, SET_LEDGER)->at, n->now);
}

TEST_IN(unstarted, ledger_on_disk_names_the_boot_of_the_machine)
{
    struct muster_durable_view file;
    exchange_settings();
    n->boot = "boot-17";
    lead_and_write_ledger();
    muster_durable_parse(&file, (struct muster_bytes){n->ledger, n->ledger_size},
                         MUSTER_LEDGER_PLACE);
    assert_int_equal(file.stamp[0].boot, muster_durable_boot(muster_text_bytes("boot-17")));
}

TEST_IN(unstarted, poll_that_elects_a_leader_also_shows_that_its_ledger_is_the_newest)
{
    n->config.hold_history = true;
    start_and_lead();
    assert_true(standing().knows_newest_ledger);
}

/* ---- settings ---- */

TEST_IN(unstarted, settings_are_read_a_heartbeat_after_the_read_for_a_voter_that_has_restarted)
{
    exchange_settings();
    node_start(n, true);
    node_wait(n, S(1));
    n->peer[1].restarts++;
    assert_int_equal(time_between("MGET " KEY("settings:")), n->config.heartbeat_every);
}

/* Renewals that a poll confirms after n2's settings have got this incarnation. n3 is down. */
static uint32_t extensions_with_settings_of(uint64_t life)
{
    open_member(0, 3, 3);
    exchange_settings();
    n->peer[2].up = false;
    start_and_lead();
    delay_polls();
    peer_settings[1].incarnation.low = life;
    node_wait(n, n->config.heartbeat_every + MILLIS(10));
    answer_poll_at(n->now);
    const uint32_t extensions = node_notes(n, MUSTER_NOTE_LEASE_EXTENDED);
    tear_down(NULL);
    return extensions;
}

TEST(echo_counts_only_while_the_voters_settings_are_of_the_same_incarnation)
{
    assert_int_equal(extensions_with_settings_of(1), 1);
    assert_int_equal(extensions_with_settings_of(2), 0);
}

/* ---- replies ---- */

TEST_IN(unstarted, second_reply_to_a_poll_does_not_end_the_next_one)
{
    node_start(n, true);
    const uint64_t answered = run_until_request(POLL)->effect.tag;
    delay_polls();
    assert_false(table->owns(coordinator, answered));
    assert_true(table->owns(coordinator, node_request(n, POLL)->effect.tag));
}

TEST_IN(unstarted, coordinator_owns_no_tag_of_the_other_parts)
{
    start_and_join();
    for (uint64_t kind = MUSTER_ASK_COUNT; kind <= 0xff; kind++)
        for (uint64_t number = 0; number < 3; number++)
            assert_false(table->owns(coordinator, number << 8 | kind));
}
