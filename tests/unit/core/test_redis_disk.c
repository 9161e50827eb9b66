/* SPDX-License-Identifier: Apache-2.0 */
/* The Redis coordinator reads its files before Redis has answered a poll. */
#include "tests/lib/coordinator_fixture.h"

#include <stdio.h>

static int three_voters(void **state)
{
    set_up_cluster(3, 3);
    kind = &muster_coordinator_redis;
    return 0;
}

/* ---- the voter state ---- */

TEST_IN(three_voters, voter_whose_first_write_was_cut_short_is_new)
{
    static const struct {
        size_t torn_at; /* the first state goes to the second place */
        bool is_new;
    } cases[] = {{MUSTER_VOTER_STATE_PLACE, true}, {0, false}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        three_voters(state);
        damage(&voter_file, cases[i].torn_at);
        start(MUSTER_START_BOOTSTRAP);
        assert_int_equal(standing().forming, cases[i].is_new);
        if (cases[i].is_new)
            assert_no_notes();
        else
            assert_notes({MUSTER_NOTE_VOTER_UNFIT});
    }
}

TEST_IN(three_voters, empty_disk_waits_for_the_others_without_a_complaint)
{
    start(0);
    assert_no_notes();
    assert_true(standing().forming);
}

TEST_IN(three_voters, epoch_of_the_ledger_is_known_without_a_state)
{
    put_ledger(cluster_hash(), 9, 2);
    start(0);
    assert_says("known=9 fit=no");
}

TEST_IN(three_voters, state_of_other_voters_tells_an_epoch_but_that_of_another_cluster_none)
{
    struct muster_voter_state s = former_state();
    s.electorate++;
    put_state(s);
    start(0);
    assert_says("promise=0 known=6 fit=no");
    s.cluster++;
    put_state(s);
    start(0);
    assert_says("promise=0 known=0 fit=no");
}

TEST_IN(three_voters, promise_among_other_voters_is_kept_where_the_store_is_the_authority)
{
    struct muster_voter_state s = former_state();
    s.electorate++;
    put_state(s);
    config.authority = MUSTER_AUTHORITY_STORE;
    start(0);
    assert_says("promise=5 known=6 fit=yes");
}

TEST_IN(three_voters, member_without_a_vote_is_never_called_unfit)
{
    place.count = 4;
    place.index = 3;
    start(0);
    assert_no_notes();
    voter_file.status = MUSTER_STATUS_IOERROR;
    start(0);
    assert_says("life=watching");
    assert_no_notes();
}

/* ---- the memory of the cluster ---- */

/* The newest record of the file is the hash of the cluster and these words. */
static void assert_remembers(const char *words)
{
    char expected[256];
    struct muster_durable_view v;
    muster_durable_parse(&v, (struct muster_bytes){memory_file.bytes, memory_file.size},
                         MUSTER_MEMORY_PLACE);
    snprintf(expected, sizeof expected, "%016llx %s", (unsigned long long)cluster_hash(), words);
    assert_int_equal(v.record[0].size, strlen(expected));
    assert_memory_equal(v.record[0].at, expected, strlen(expected));
}

TEST_IN(three_voters, upgraded_voter_remembers_its_disk_and_that_the_others_may_have_voted)
{
    put_state(former_state());
    start(0);
    assert_remembers("disk=00000000000000d2 under_voters=1 voter=n1:00000000000000d2 "
                     "voter=n2:ffffffffffffffff voter=n3:ffffffffffffffff");
}

TEST_IN(three_voters, memory_that_cannot_be_read_is_read_again_after_a_renew_every)
{
    memory_file.status = MUSTER_STATUS_IOERROR;
    start(0);
    assert_int_equal(kind->deadline(coordinator), now + config.renew_every);
}

static void acknowledge(enum muster_request_kind request)
{
    uint8_t room[16];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_text(&w, MUSTER_FLAT_STATUS, "OK");
    const struct muster_input in = {.kind = MUSTER_IN_REPLY,
                                    .now = now,
                                    .tag = requests[request].tag,
                                    .data = muster_flat_written(&w)};
    kind->handle(coordinator, &in, &out);
    advance();
}

TEST_IN(three_voters, settings_are_published_again_when_the_memory_is_durable_and_not_before)
{
    ledger_file.hangs = true;
    start(0);
    memory_file.status = MUSTER_STATUS_NOSPACE;
    ((struct muster_redis_coordinator *)coordinator)->members.polled = now;
    release(&ledger_file);
    assert_int_equal(memory_file.writes, 1);
    acknowledge(MUSTER_ASK_SETTINGS_SET);
    assert_int_equal(requests[MUSTER_ASK_SETTINGS_SET].count, 1);
    memory_file.status = MUSTER_STATUS_OK;
    advance_by(config.renew_every);
    assert_int_equal(requests[MUSTER_ASK_SETTINGS_SET].count, 2);
}

/* ---- the ledger ---- */

TEST_IN(three_voters, member_that_looks_for_a_twin_writes_no_ledger_and_wakes_nobody)
{
    put_state(former_state());
    put_ledger(cluster_hash(), 5, 2);
    start(0);
    assert_says("life=watching");
    kind->correct_ledger(coordinator, now, 5, muster_text_bytes("a"));
    advance();
    assert_int_equal(ledger_file.writes, 0);
    assert_int_equal(requests[MUSTER_ASK_LEDGER_SET].count, 0);
    assert_int_equal(requests[MUSTER_ASK_WAKE].count, 0);
}
