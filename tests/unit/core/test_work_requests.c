/* SPDX-License-Identifier: Apache-2.0 */
/* The requests for the board: their arguments, the messages in them, and their replies. */
#include "core/work/work_message.h"
#include "tests/lib/work_steps_fixture.h"

#define NO_SCRIPT "NOSCRIPT No matching script. Please use EVAL."

static char words[64][MUSTER_WORK_RECORD_MAX + 512];

/* ---- requests ---- */

TEST_IN(timed_bench, read_goes_to_the_store_and_needs_no_timer_until_its_reply)
{
    timer_after(POLL_EVERY);
    const struct muster_effect *e = last_effect(MUSTER_OUT_REQUEST);
    assert_int_equal(e->request.endpoint, MUSTER_ENDPOINT_STORE);
    assert_int_equal(e->request.timeout, REQUEST_TIMEOUT);
    assert_int_equal(e->data.size, 3 * MUSTER_FLAT_HEAD + strlen("HGETALL{muster:muster}:work"));
    assert_true(muster_work_owns(b->work, e->tag));
    assert_false(muster_work_owns(b->work, 0));
    assert_int_equal(deadline(), MUSTER_NEVER);
}

TEST_IN(timed_bench, call_that_remembers_ids_has_both_keys_and_the_time_rounded_up)
{
    static const struct {
        muster_dur remembered;
        const char *ms;
    } cases[] = {{S(7), "7000"}, {S(7) + 1, "7001"}};
    put("a", text_with_intent("D 1 5 101 n2 2 0", FOREIGN_INTENT, "n1 n a x"));
    for (uint32_t i = 0; i < 2; i++) {
        b->config.work_remembered = cases[i].remembered;
        start(LIFE(0));
        while (waiting_input(0)->kind != MUSTER_IN_REPLY)
            deliver();
        const struct pending *p = waiting_input(0);
        const struct muster_input in = {.kind = p->kind,
                                        .now = b->now,
                                        .tag = p->tag,
                                        .data = {p->data, p->size}};
        struct muster_work_turn t = begin_turn();
        muster_work_reply(b->work, &t, &in);
        assert_int_equal(split(last_effect(MUSTER_OUT_REQUEST)->data, words), 7 + 3 + 2);
        assert_string_equal(words[1], muster_script_sha1(MUSTER_SCRIPT_WORK));
        assert_string_equal(words[2], "2");
        assert_string_equal(words[3], "{muster:muster}:work");
        assert_string_equal(words[4], "{muster:muster}:work-ended");
        assert_string_equal(words[5], "128");
        assert_string_equal(words[6], cases[i].ms);
    }
}

TEST_IN(timed_bench, no_more_items_are_sent_than_the_board_has_room_for)
{
    offer_several(2);
    b->records = 0;
    for (uint32_t i = 0; i < MUSTER_WORK_BOARD_MAX - 1; i++)
        put_foreign(i, "O 0 0 0 - 0 0");
    timer_after(POLL_EVERY);
    deliver_until_change();
    assert_int_equal(split(last_effect(MUSTER_OUT_REQUEST)->data, words), 5 + 3 + 2);
}

TEST_IN(timed_bench, no_change_is_sent_before_the_last_one_is_answered)
{
    b->store = STORE_READONLY;
    submit(A);
    deliver_until_change();
    b->first = (b->first + 1) % 16; /* the reply to the read overtakes that to the change */
    b->waiting--;
    deliver();
    assert_int_equal(b->calls, 1);
}

/* ---- replies ---- */

TEST_IN(timed_bench, script_that_is_unknown_although_it_was_sent_whole_waits_for_a_poll)
{
    b->store = STORE_NOSCRIPT;
    submit(A);
    deliver_until_change();
    b->store = STORE_READONLY;
    deliver_until_change();
    assert_int_equal(b->evals, 1);
    reply_with_error(waiting_input(0), NO_SCRIPT);
    settle();
    assert_int_equal(b->calls, 2);
    wait_for(POLL_EVERY);
    assert_int_equal(b->calls, 3);
}

TEST_IN(timed_bench, data_of_a_change_that_timed_out_is_ignored)
{
    b->store = STORE_NOSCRIPT;
    submit(A);
    deliver_until_change();
    waiting_input(0)->status = MUSTER_STATUS_UNKNOWN;
    settle();
    assert_int_equal(b->calls, 1);
}

TEST_IN(timed_bench, data_of_a_read_that_timed_out_is_ignored)
{
    put_foreign(0, "R 1 5 100 n1 3 0");
    timer_after(POLL_EVERY);
    waiting_input(0)->status = MUSTER_STATUS_UNKNOWN;
    settle();
    assert_int_equal(b->actions, 0);
}

TEST_IN(timed_bench, reply_that_takes_exactly_the_request_timeout_counts)
{
    put_foreign(0, "R 1 5 100 n1 3 0");
    timer_after(POLL_EVERY);
    b->now += REQUEST_TIMEOUT;
    deliver();
    assert_int_equal(b->actions, 1);
}

TEST_IN(timed_bench, reply_that_is_not_pairs_of_texts_does_not_mean_that_items_are_missing)
{
    offer(A);
    timer_after(POLL_EVERY);
    reply_with_array(waiting_input(0), 1, (const char *const[]){"b"});
    settle();
    assert_int_equal(b->calls, 1);
    timer_after(POLL_EVERY);
    struct pending *p = waiting_input(0);
    struct muster_flat_writer f = muster_flat_writer_in(p->data, sizeof p->data);
    muster_flat_array(&f, 2);
    muster_flat_text(&f, MUSTER_FLAT_BULK, "b");
    muster_flat_nil(&f);
    p->size = f.used;
    settle();
    assert_int_equal(b->calls, 1);
}

TEST_IN(timed_bench, id_is_not_taken_by_a_similar_id_or_by_a_value)
{
    put("b.001", "a.001");
    offer("id=a.001 action=x");
    assert_shown("a.001", "O 0 ");
}

/* ---- messages that are sent ---- */

TEST_IN(timed_bench, offer_wakes_the_leader_unless_the_submitter_leads)
{
    submit(A);
    deliver_until_change();
    assert_string_equal(b->message, "I 0 L");
    settle();
    b->standing.leads = true;
    for (uint32_t i = 0; i < MEMBERS; i++)
        b->member[i].live = false; /* no assignment follows */
    submit("id=b action=x");
    deliver_until_change();
    assert_string_equal(b->message, "");
}

TEST_IN(timed_bench, grant_wakes_its_assignee_if_that_is_another_member)
{
    offer(IDEM);
    show("A 1 5 102 n3 0 0");
    assert_string_equal(b->message, "I 4 -");
    show("A 2 5 103 stranger 0 0");
    assert_string_equal(b->message, "");
    show("A 3 5 100 n1 0 0");
    assert_shown("a", "R 3 ");
    assert_string_equal(b->message, "");
}

/* ---- boards that arrive ---- */

TEST_IN(timed_bench, board_that_is_cut_off_begins_no_run)
{
    const char *const texts[] = {"f", foreign("R 1 5 100 n1 3 0", "n2 n f x"), "g", "", "h", "x"};
    for (size_t cut = 1; cut <= 3 * MUSTER_FLAT_HEAD; cut++) {
        timer_after(POLL_EVERY);
        reply_with_array(waiting_input(0), 6, texts);
        waiting_input(0)->size -= cut;
        settle();
    }
    assert_int_equal(b->actions, 0);
    timer_after(POLL_EVERY);
    reply_with_array(waiting_input(0), 4, texts); /* whole, and its last value is empty */
    settle();
    assert_int_equal(b->actions, 1);
}

/* ---- messages that arrive ---- */

static bool wakes(const char *payload)
{
    const uint32_t reads = b->reads;
    push(payload);
    return b->reads > reads;
}

static bool wakes_as(uint32_t count, enum muster_flat_type type)
{
    uint8_t room[128];
    const uint32_t reads = b->reads;
    struct muster_flat_writer f = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&f, count);
    muster_flat_text(&f, MUSTER_FLAT_BULK, "message");
    muster_flat_text(&f, MUSTER_FLAT_BULK, "state");
    for (uint32_t i = 2; i < count; i++)
        muster_flat_text(&f, type, "I 1 -");
    muster_work_push(b->work, b->now, muster_flat_written(&f));
    tick();
    return b->reads > reads;
}

TEST(message_that_is_cut_off_wakes_nobody)
{
    uint8_t room[64];
    struct muster_flat_writer f = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&f, 3);
    muster_flat_text(&f, MUSTER_FLAT_BULK, "message");
    muster_flat_text(&f, MUSTER_FLAT_BULK, "state");
    muster_flat_text(&f, MUSTER_FLAT_BULK, "I 1 -");
    for (size_t size = 0; size <= f.used; size++)
        assert_int_equal(work_message_wakes((struct muster_bytes){room, size}, 0, false),
                         size == f.used);
    for (uint32_t member = 1; member < MUSTER_MEMBERS_MAX; member++) /* most are beyond its digit */
        assert_false(work_message_wakes(muster_flat_written(&f), member, false));
}

TEST_IN(timed_bench, only_three_texts_are_a_message)
{
    assert_true(wakes_as(3, MUSTER_FLAT_BULK));
    assert_false(wakes_as(4, MUSTER_FLAT_BULK));
    assert_false(wakes_as(3, MUSTER_FLAT_ERROR));
}

TEST_IN(timed_bench, leader_is_not_woken_by_messages_for_others_or_of_another_kind)
{
    b->standing.leads = true;
    tick();
    assert_false(wakes("I 2 -"));
    assert_false(wakes("W L"));
    assert_false(wakes("I xyz L"));
    assert_false(wakes("W 1 L"));
    assert_false(wakes("I  L"));
    assert_false(wakes("I : L")); /* the neighbours of the digits */
    assert_false(wakes("I g L"));
}

TEST_IN(timed_bench, leader_beyond_the_digits_of_a_message_is_woken_as_the_leader)
{
    static const char *names[66];
    for (uint32_t i = 0; i < 66; i++)
        names[i] = i == 65 ? "n66" : "other";
    b->place = (struct muster_place){65, 66, MEMBERS, names};
    b->standing.leads = true;
    tick();
    assert_true(wakes("I 0 L"));
    assert_true(wakes("I 8000000000000000 L"));
    assert_false(wakes("I ffffffffffffffff -"));
}
