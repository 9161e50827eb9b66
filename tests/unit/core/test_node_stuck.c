/* SPDX-License-Identifier: Apache-2.0 */
/* A leader that cannot act: when it asks the others, and when it hands over (R12). */
#include <stdio.h>
#include <string.h>

#include "tests/lib/node_fixture.h"

/* The other voters: they have settings, and answer what n1 asks. */
static struct {
    bool answers;
    uint64_t unreached;          /* with these targets */
    struct muster_question asks; /* it asks itself; epoch 0: nothing */
} other[3];

/* The settings that n1 has published last. */
static const char *own_settings(const struct scripted_node *node)
{
    static const char set[] = "SET {muster:muster}:settings:n1 ";
    static char last[NODE_TEXT_MAX];
    const struct node_entry *e = node_request(node, set);
    if (e) /* without the lifetime behind it */
        snprintf(last, sizeof last, "%.*s",
                 (int)(strstr(e->text, " PX ") - e->text - (sizeof set - 1)),
                 e->text + sizeof set - 1);
    return last;
}

static const char *settings_of(const struct scripted_node *node, uint32_t voter)
{
    static char room[MUSTER_SETTINGS_MAX];
    struct muster_member_settings own = {.asks = {0, 0}};
    (void)muster_member_settings_parse(&own, &node->place, muster_text_bytes(own_settings(node)));
    const struct muster_member_settings s = {.incarnation = {100 + voter, 1},
                                             .lease_ttl = node->config.lease_ttl,
                                             .longest = node->config.lease_ttl,
                                             .hold_history = node->config.hold_history,
                                             .asks = other[voter].asks,
                                             .answers = own.asks,
                                             .unreached = other[voter].unreached};
    if (voter == 0)
        return own_settings(node);
    struct muster_text t = muster_text_in(room, sizeof room);
    if (other[voter].answers)
        muster_member_settings_write(&s, &node->place, &t);
    return room;
}

static void exchange_settings(void)
{
    memset(other, 0, sizeof other);
    n->settings_of = settings_of;
    other[1].answers = true;
}

/* n1 leads, and members exchange settings. */
static int leading_three(void **state)
{
    set_up(state);
    n->config.hold_history = true;
    exchange_settings();
    other[2].answers = true;
    node_start(n, true);
    node_wait(n, S(30));
    assert_true(node_says(n, "lease=leading epoch=1"));
    node_mark(n);
    return 0;
}

/* The same, and its disk takes no ledger. */
static int with_dead_disk(void **state)
{
    leading_three(state);
    n->answer[MUSTER_ASK_LEDGER_WRITE] = NODE_REFUSE;
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    return 0;
}

static const struct node_entry *stuck(void)
{
    const struct node_entry *e = node_note(n, MUSTER_NOTE_STUCK);
    assert_non_null(e);
    return e;
}

static bool publishes(const char *text)
{
    return strstr(own_settings(n), text) != NULL;
}

TEST_IN(with_dead_disk, leader_hands_over_when_its_disk_has_refused_for_a_renew_deadline)
{
    node_wait(n, n->config.renew_deadline - S(1));
    assert_false(publishes("asks="));
    for (int i = 0; i < 80 && n->leader[0] != 'R'; i++)
        node_wait(n, S(1) / 10);
    assert_int_equal(stuck()->effect.arg[1], true);
    assert_int_equal(stuck()->effect.arg[2], 1);
    assert_string_equal(stuck()->text, "its disk does not take the ledger, so it hands over to n2");
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[2], MUSTER_LOST_STUCK);
    assert_string_equal(strrchr(n->leader, ' '), " n2");
    node_foreign_leader(n, 2, NODE_ATTEMPT, 0);
    node_wait(n, S(10));
    assert_false(publishes("asks="));
}

TEST_IN(with_dead_disk, leader_leads_on_while_no_majority_answers_and_says_so_once)
{
    other[1].answers = other[2].answers = false;
    node_wait(n, 8 * n->config.lease_ttl);
    assert_int_equal(node_notes(n, MUSTER_NOTE_STUCK), 1);
    assert_int_equal(stuck()->effect.arg[1], false);
    assert_string_equal(stuck()->text, "its disk does not take the ledger; it leads on, as no "
                                       "other voter can do more");
    assert_true(publishes("asks=1."));
    assert_true(node_says(n, "lease=leading epoch=1"));
    n->answer[MUSTER_ASK_LEDGER_WRITE] = NODE_NORMAL;
    node_wait(n, S(10));
    assert_false(publishes("asks="));
}

TEST_IN(with_dead_disk, disk_that_works_again_in_time_is_no_reason)
{
    node_wait(n, S(6));
    n->answer[MUSTER_ASK_LEDGER_WRITE] = NODE_NORMAL;
    node_wait(n, S(30));
    assert_null(node_note(n, MUSTER_NOTE_STUCK));
    assert_true(node_says(n, "lease=leading epoch=1"));
}

TEST_IN(with_dead_disk, operator_may_name_another_successor_first)
{
    node_wait(n, S(2));
    node_command(n, MUSTER_VERB_SWITCHOVER, "n3");
    node_wait(n, S(1));
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[2], MUSTER_LOST_SWITCHOVER);
}

/* ---- targets ---- */

/* An action had no answer, and from now on its target answers nothing. */
static void lose_target(void)
{
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    node_wait(n, S(3));
    const struct node_entry *e = node_effect(n, MUSTER_OUT_ACTION);
    n->seals = NODE_HANG;
    node_end_action(n, e->effect.tag, 1, MUSTER_RESULT_UNKNOWN, 0);
}

TEST_IN(leading_three, leader_without_its_target_hands_over_to_the_member_that_reaches_most)
{
    other[1].unreached = 1 << MUSTER_ACTION_SAFE_MODE;
    lose_target();
    node_wait(n, S(30));
    assert_string_equal(stuck()->text, "a target does not answer it, so it hands over to n3");
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[2], MUSTER_LOST_STUCK);
}

TEST_IN(leading_three, leader_stays_where_nobody_reaches_more)
{
    other[1].unreached = 1 << MUSTER_ACTION_SAFE_MODE;
    other[2].unreached = 1; /* another one, which this leader reaches */
    lose_target();
    node_wait(n, S(90));
    assert_int_equal(stuck()->effect.arg[1], false);
    assert_true(node_says(n, "lease=leading epoch=1"));
}

TEST_IN(leading_three, target_that_answers_again_is_no_reason)
{
    lose_target();
    node_wait(n, S(5));
    n->seals = NODE_NORMAL;
    node_wait(n, S(60));
    assert_null(node_note(n, MUSTER_NOTE_STUCK));
}

/* ---- the answers of a voter ---- */

/* n2 leads, and asks. */
static int asked(void **state)
{
    set_up(state);
    exchange_settings();
    node_start(n, true);
    node_wait(n, S(13));
    node_foreign_leader(n, 1, NODE_ATTEMPT, 0);
    node_wait(n, S(8));
    return 0;
}

TEST_IN(asked, voter_answers_when_its_disk_has_taken_its_state_and_names_what_it_does_not_reach)
{
    n->seals = NODE_HANG;
    other[1].asks = (struct muster_question){1, 1};
    node_wait(n, S(15));
    assert_true(publishes("answers=1.1 unreached=0000000000000004"));
    n->seals = NODE_NORMAL;
    other[1].asks = (struct muster_question){1, 2};
    n->answer[MUSTER_ASK_VOTER_WRITE] = NODE_REFUSE;
    node_wait(n, S(15));
    assert_true(publishes("answers=1.1"));
    n->answer[MUSTER_ASK_VOTER_WRITE] = NODE_NORMAL;
    node_wait(n, S(15));
    assert_true(publishes("answers=1.2"));
    assert_false(publishes("unreached="));
}

TEST_IN(asked, voter_passes_over_questions_of_no_leader_and_old_ones)
{
    other[1].asks = (struct muster_question){UINT64_C(1) << 40, 1};
    node_wait(n, S(15));
    assert_false(publishes("answers="));
    other[1].asks = (struct muster_question){1, 2};
    node_wait(n, S(15));
    other[1].asks = (struct muster_question){1, 1};
    node_wait(n, S(15));
    assert_true(publishes("answers=1.2"));
}

TEST_IN(asked, voter_asks_its_targets_only_when_no_action_of_its_own_runs)
{
    node_command(n, MUSTER_VERB_TRIGGER, "cache_purge");
    const uint64_t intent = node_effect(n, MUSTER_OUT_ACTION)->effect.tag;
    other[1].asks = (struct muster_question){1, 1};
    node_wait(n, S(8));
    assert_false(publishes("answers=1.1"));
    node_end_action(n, intent, 1, MUSTER_RESULT_SUCCESS, 0);
    node_wait(n, S(8));
    assert_true(publishes("answers=1.1"));
}
