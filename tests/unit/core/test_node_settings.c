/* SPDX-License-Identifier: Apache-2.0 */
/* The exchange of settings: a voter reports differences, and remembers the disks of the others. */
#include "tests/lib/node_fixture.h"

#include <string.h>

static struct muster_member_settings other[3]; /* by voter; lease_ttl 0: it has none */

static const char *settings_of(const struct scripted_node *node, uint32_t voter)
{
    static char room[MUSTER_SETTINGS_MAX];
    struct muster_text t = muster_text_in(room, sizeof room);
    if (other[voter].lease_ttl > 0)
        muster_member_settings_write(&other[voter], &node->place, &t);
    return room;
}

/* n has not started. The others have the same settings, and disks 71 and 72. */
static int among_equals(void **state)
{
    set_up(state);
    n->settings_of = settings_of;
    for (uint32_t i = 1; i < 3; i++)
        other[i] = (struct muster_member_settings){.incarnation = {100 + i, 1},
                                                   .lease_ttl = n->config.lease_ttl,
                                                   .longest = n->config.lease_ttl,
                                                   .hold_history = n->config.hold_history,
                                                   .memory = {.disk = 70 + i},
                                                   .uses = MUSTER_USES_STATED};
    return 0;
}

/* By the settings that n has published last. */
static uint64_t remembered_disk(uint32_t voter)
{
    static const char set[] = "SET {muster:muster}:settings:n1 ";
    const char *text = node_request(n, set)->text + sizeof set - 1;
    const struct muster_bytes value = {(const uint8_t *)text,
                                       (size_t)(strstr(text, " PX ") - text)};
    struct muster_member_settings own;
    assert_int_equal(muster_member_settings_parse(&own, &n->place, value), 0);
    return own.memory.voter[voter];
}

TEST_IN(among_equals, difference_is_told_once_with_the_name_of_the_other)
{
    other[2].trusts_store = true;
    node_start(n, true);
    node_wait(n, S(40));
    assert_int_equal(node_notes(n, MUSTER_NOTE_SETTING_DIFFERS), 1);
    assert_string_equal(node_note(n, MUSTER_NOTE_SETTING_DIFFERS)->text,
                        "authority is voters here and store at n3: nobody new can lead until all "
                        "members have the same");
}

TEST_IN(among_equals, first_disk_of_a_voter_is_remembered_for_good)
{
    node_start(n, true);
    node_wait(n, S(30));
    assert_int_equal(remembered_disk(1), 71);
    other[1].memory.disk = 99;
    node_wait(n, S(30));
    assert_int_equal(remembered_disk(1), 71);
}

TEST_IN(among_equals, disk_of_a_voter_becomes_known_with_its_upgrade)
{
    other[1].lease_ttl = 0;
    node_start(n, true);
    node_wait(n, S(30));
    assert_true(remembered_disk(1) == MUSTER_DISK_UNKNOWN);
    other[1].lease_ttl = n->config.lease_ttl;
    node_wait(n, S(30));
    assert_int_equal(remembered_disk(1), 71);
}

TEST_IN(among_equals, newcomer_says_for_whom_it_waits)
{
    node_start(n, false);
    node_wait(n, S(60));
    assert_string_equal(node_note(n, MUSTER_NOTE_NEWCOMER_WAITS)->text,
                        "no vote yet; waits for n2 n3");
}

TEST_IN(among_equals, leader_names_hold_history_when_too_few_voters_have_it_on)
{
    n->config.hold_history = true;
    other[1].hold_history = other[2].hold_history = false;
    n->peer[1].votes = n->peer[2].votes = true;
    node_start(n, true);
    node_wait(n, S(40));
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    assert_null(node_note(n, MUSTER_NOTE_ACTION_PREPARED));
    assert_non_null(strstr(node_note(n, MUSTER_NOTE_ACTION_SKIPPED)->text, "`hold_history: true`"));
    other[2].hold_history = true;
    node_wait(n, S(10));
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    assert_non_null(node_note(n, MUSTER_NOTE_ACTION_PREPARED));
}
