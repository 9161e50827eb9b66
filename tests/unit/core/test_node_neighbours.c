/* SPDX-License-Identifier: Apache-2.0 */
/* Members that exchange settings: another cluster on the same Redis, and another database. */
#include <string.h>

#include "tests/lib/node_fixture.h"

#define LIFE  "M 000000000000000000000000000000a1 lease_ttl=15000 longest=15000"
#define OTHER LIFE " voter=x1:00000000000000a1 voter=x2:00000000000000a2"

static int exchanging(void **state)
{
    set_up(state);
    node_start(n, true);
    node_wait(n, S(1));
    return 0;
}

static int joined(void **state)
{
    exchanging(state);
    node_wait(n, S(15));
    assert_true(node_says(n, "life=active"));
    return 0;
}

/* Redis answers a kind of request with this one value. */
static void answer_with(uint64_t kind, enum muster_flat_type type, const char *text, int64_t number)
{
    static uint8_t room[512];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    if (type == MUSTER_FLAT_INTEGER)
        muster_flat_integer(&w, number);
    else
        muster_flat_text(&w, type, text);
    n->raw = muster_flat_written(&w);
    n->answer[kind] = NODE_RAW;
}

/* x1 publishes its state, and these are its settings. */
static void meet_stranger(const char *settings)
{
    answer_with(MUSTER_ASK_STRANGER, MUSTER_FLAT_BULK, settings, 0);
    node_push(n, "S x1 circuit=CLOSED");
    node_wait(n, S(1));
    assert_int_equal(node_requests(n, "GET {muster:muster}:settings:x1"), 1);
}

TEST_IN(exchanging, joining_member_refuses_beside_another_cluster)
{
    meet_stranger(OTHER);
    const struct node_entry *e = node_note(n, MUSTER_NOTE_FOREIGN_CLUSTER);
    assert_int_equal(e->effect.arg[0], 1);
    assert_string_equal(e->text, "x1");
    assert_true(node_says(n, "life=refused"));
}

TEST_IN(joined, member_that_has_joined_names_another_cluster_once_and_goes_on)
{
    meet_stranger(OTHER);
    assert_int_equal(node_note(n, MUSTER_NOTE_FOREIGN_CLUSTER)->effect.arg[0], 0);
    node_push(n, "S x2 circuit=CLOSED");
    node_wait(n, S(1));
    assert_int_equal(node_requests(n, "GET"), 1);
    assert_int_equal(node_notes(n, MUSTER_NOTE_FOREIGN_CLUSTER), 1);
    assert_true(node_says(n, "life=active"));
}

TEST_IN(exchanging, stranger_with_a_common_voter_belongs_to_this_cluster)
{
    meet_stranger(LIFE " voter=x1:00000000000000a1 voter=n2:00000000000000a2");
    assert_null(node_note(n, MUSTER_NOTE_FOREIGN_CLUSTER));
    assert_false(node_says(n, "life=refused"));
}

TEST_IN(exchanging, stranger_with_unreadable_settings_is_ignored)
{
    meet_stranger("nonsense");
    assert_null(node_note(n, MUSTER_NOTE_FOREIGN_CLUSTER));
    assert_false(node_says(n, "life=refused"));
}

TEST_IN(joined, member_that_is_only_in_another_database_is_reported_once)
{
    n->peer[1].up = false;
    node_wait(n, S(60));
    node_mark(n);
    node_push(n, "S n2 circuit=CLOSED database=3");
    node_push(n, "S n2 circuit=CLOSED database=3");
    node_push(n, "S n3 circuit=CLOSED database=3"); /* has a live record in this one */
    assert_int_equal(node_notes(n, MUSTER_NOTE_SETTING_DIFFERS), 1);
    const struct node_entry *e = node_note(n, MUSTER_NOTE_SETTING_DIFFERS);
    assert_int_equal(e->effect.arg[0], 1);
    assert_string_equal(e->text, "database is 0 here and 3 at n2: they do not see each other");
}

static const char *n3_trusts_the_store(const struct scripted_node *node, uint32_t voter)
{
    static const char *const settings[] = {
        "", "M 00000000000000650000000000000001 lease_ttl=15000 longest=15000",
        LIFE " authority=store"};
    return settings[voter];
}

TEST_IN(set_up, silent_voter_with_another_authority_counts_for_a_vote_ttl_from_the_start)
{
    n->settings_of = n3_trusts_the_store;
    n->peer[2].up = false;
    node_start(n, true);
    node_wait(n, n->config.vote_ttl);
    assert_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
    node_wait(n, S(10));
    assert_non_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
}
