/* SPDX-License-Identifier: Apache-2.0 */
/* The board of work items: who looks at it when, scripts, errors; and doing without one. */
#include "core/work/work_board.h"
#include "tests/lib/work_fixture.h"

/* ---- the board ---- */

TEST_IN(open_bench, push_wakes_only_whom_it_names)
{
    uint32_t reads = b->reads;
    push("I 2 -");
    push("I 0 L");
    push("W n2");
    push("I");
    push("I xyz -");
    assert_int_equal(b->reads, reads);
    push("I 1 -");
    assert_int_equal(b->reads, reads + 1);
    b->standing.leads = true;
    tick();
    push("I 0 L");
    assert_int_equal(b->reads, reads + 2);
    struct muster_bytes garbage = {(const uint8_t *)"*", 1};
    muster_work_push(b->work, b->now, garbage);
    tick();
    assert_int_equal(b->reads, reads + 2);
}

TEST_IN(open_bench, messages_name_any_member_of_the_largest_cluster)
{
    static char room[MUSTER_MEMBERS_MAX][8];
    static const char *names[MUSTER_MEMBERS_MAX];
    for (uint32_t i = 0; i < MUSTER_MEMBERS_MAX; i++) {
        snprintf(room[i], sizeof room[i], "n%u", i + 1);
        names[i] = room[i];
    }
    b->place = (struct muster_place){65, MUSTER_MEMBERS_MAX, MEMBERS, names};
    uint32_t reads = b->reads;
    push("I 2 -");                                 /* member 1 */
    push("I 200000000000000000000000000000000 -"); /* member 129 */
    assert_int_equal(b->reads, reads);
    push("I 100000000000000020000000000000000 -"); /* members 128 and 65 */
    assert_int_equal(b->reads, reads + 1);
    put("f", text_with_intent("R 1 5 100 n66 3 0", MUSTER_WORK_INTENTS | 7, "n131 n f x"));
    push("I 20000000000000000 -");
    end_action(MUSTER_RESULT_SUCCESS);
    settle();
    assert_string_equal(b->message, "I 400000000000000000000000000000000 -"); /* member 130 */
}

TEST_IN(open_bench, push_during_a_reading_leads_to_another_one)
{
    b->now += b->config.poll_every;
    struct muster_work_turn t = begin_turn();
    end_turn(&t);
    uint32_t reads = b->reads;
    push("I 1 -");
    assert_int_equal(b->reads, reads + 1);
}

TEST_IN(open_bench, unknown_script_is_sent_whole_and_then_by_name_again)
{
    b->store = STORE_NOSCRIPT;
    offer(A);
    assert_true(begins(shown("a"), "O 0 "));
    assert_int_equal(b->evals, 1);
    b->store = STORE_WELL;
    uint64_t intent = b->work->entry[0].record.intent;
    assign(intent, "1", "101", "n2", "n");
    assert_int_equal(b->evals, 1);
}

TEST_IN(open_bench, error_is_answered_at_the_own_pace)
{
    b->store = STORE_READONLY;
    offer(A);
    uint32_t calls = b->calls;
    for (uint32_t i = 0; i < 10; i++)
        push("I 1 -"); /* whatever the others say */
    assert_int_equal(b->calls, calls);
    wait_for(b->config.poll_every);
    assert_int_equal(b->calls, calls + 1);
    b->store = STORE_LOST;
    wait_for(b->config.poll_every);
    wait_for(b->config.poll_every);
    assert_int_equal(b->calls, calls + 1); /* nothing is changed before it was read */
    b->store = STORE_WELL;
    wait_for(b->config.poll_every);
    assert_true(begins(shown("a"), "O 0 "));
}

TEST_IN(open_bench, one_change_more_than_a_request_takes_needs_a_second_request)
{
    char id[2] = "a", rest[64];
    for (uint32_t i = 0; i < MEMBERS; i++)
        b->member[i].live = i == 2;
    for (uint32_t i = 0; i <= MUSTER_WORK_CHANGES_MAX; i++, id[0]++) {
        snprintf(rest, sizeof rest, "n2 n %s cache_purge", id);
        put(id, text_with_intent("O 4 0 0 - 0 0", MUSTER_WORK_INTENTS | (i + 1), rest));
    }
    b->standing.leads = true;
    uint32_t calls = b->calls;
    wait_for(b->config.poll_every);
    wait_for(b->config.poll_every);
    for (uint32_t i = 0; i < b->records; i++)
        assert_true(begins(b->board[i].text, "A "));
    assert_int_equal(b->calls, calls + 2);
}

TEST_IN(open_bench, malformed_records_on_the_board_are_ignored)
{
    put("f", "R 1 5 100 n1 3 0");                            /* no record */
    put("g", foreign("R 1 5 100 n1 3 0", "n2 n other x"));   /* under another id */
    put("h", foreign("R 1 5 100 n1 3 0", "stranger n h x")); /* of no member */
    push("I 1 -");
    assert_int_equal(b->actions, 0);
    assert_int_equal(b->records, 3);
}

TEST_IN(open_bench, malformed_push_is_passed_over)
{
    uint8_t room[64];
    uint32_t reads = b->reads;
    struct muster_flat_writer f = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&f, 3);
    muster_flat_text(&f, MUSTER_FLAT_BULK, "message");
    muster_flat_text(&f, MUSTER_FLAT_BULK, "state");
    muster_flat_integer(&f, 1);
    for (size_t size = 0; size <= f.used; size++)
        muster_work_push(b->work, b->now, (struct muster_bytes){room, size});
    room[1] = 4; /* an array of four */
    muster_work_push(b->work, b->now, (struct muster_bytes){room, f.used});
    tick();
    assert_int_equal(b->reads, reads);
}

TEST_IN(open_bench, error_of_a_reading_is_answered_at_the_own_pace)
{
    uint32_t reads = b->reads;
    b->store = STORE_LOADING;
    wait_for(b->config.poll_every);
    assert_int_equal(b->reads, reads + 1);
    assert_int_equal(muster_work_deadline(b->work, &b->standing), b->now + b->config.poll_every);
}

/* A reading is on its way: answered by these bytes. */
static void answer_with(const char *bytes, size_t size)
{
    b->now += b->config.poll_every;
    struct muster_work_turn t = begin_turn();
    end_turn(&t);
    assert_int_equal(b->waiting, 1);
    struct pending *p = &b->pending[b->first];
    memcpy(p->data, bytes, size);
    p->size = size;
    settle();
}

TEST_IN(open_bench, malformed_answer_changes_nothing)
{
    offer(A);
    uint32_t calls = b->calls;
    answer_with("", 0);
    answer_with("*", 1);
    answer_with(":\x08\0\0\0\1\0\0\0\0\0\0\0", 13);
    assert_int_equal(b->calls, calls);
    answer_with("*\2\0\0\0$\1\0\0\0a", 11); /* a field without a value */
    assert_int_equal(b->calls, calls);
    b->store = STORE_NOSCRIPT;
    b->records = 0;
    b->now += b->config.poll_every;
    struct muster_work_turn t = begin_turn();
    end_turn(&t);
    deliver(); /* a change is on its way; its answer is none */
    assert_int_equal(b->waiting, 2);
    b->pending[b->first].size = 0;
    settle();
    assert_int_equal(b->evals, 0);
}

TEST_IN(open_bench, answer_for_one_that_leaves_or_is_refused_is_passed_over)
{
    for (uint32_t i = 0; i < 2; i++) {
        offer(i ? "id=b action=x" : A);
        b->records = 0;
        const uint32_t calls = b->calls;
        b->now += b->config.poll_every;
        struct muster_work_turn t = begin_turn();
        end_turn(&t);
        b->standing = (struct muster_standing){.joined = true, .leaving = !i, .refused = i};
        settle();
        assert_int_equal(b->calls, calls);
        b->standing = (struct muster_standing){.joined = true};
    }
}

TEST_IN(open_bench, one_that_has_not_joined_or_is_refused_leaves_the_board_alone)
{
    uint32_t reads = b->reads;
    b->standing.joined = false;
    wait_for(S(60));
    assert_int_equal(muster_work_deadline(b->work, &b->standing), MUSTER_NEVER);
    b->standing = (struct muster_standing){.joined = true, .refused = true};
    wait_for(S(60));
    refuse(A, MUSTER_WORK_REFUSED_STRANGER);
    b->standing = (struct muster_standing){.joined = true, .leaving = true};
    wait_for(S(60));
    assert_int_equal(b->reads, reads);
}

TEST_IN(open_bench, idle_member_reads_once_in_a_poll_every)
{
    uint32_t reads = b->reads, calls = b->calls;
    for (uint32_t i = 0; i < 10; i++) {
        assert_int_equal(muster_work_deadline(b->work, &b->standing),
                         b->now + b->config.poll_every);
        wait_for(b->config.poll_every);
    }
    assert_int_equal(b->reads, reads + 10);
    assert_int_equal(b->calls, calls);
}

/* ---- without a store ---- */

TEST_IN(open_bench, alone_the_journal_is_the_board)
{
    b->config.local = true;
    b->standing.leads = true;
    for (uint32_t i = 1; i < MEMBERS; i++)
        b->member[i] = (struct muster_member_view){0};
    uint32_t reads = b->reads;
    submit(A);
    settle();
    assert_int_equal(b->actions, 1);
    assert_int_equal(b->action.action.attempt, 1);
    end_action(MUSTER_RESULT_FENCED);
    settle();
    assert_int_equal(b->actions, 1);
    assert_int_equal(muster_work_deadline(b->work, &b->standing), b->now + b->config.poll_every);
    wait_for(b->config.poll_every);
    assert_int_equal(b->actions, 2);
    assert_int_equal(b->action.action.attempt, 3);
    end_action(MUSTER_RESULT_SUCCESS);
    assert_false(muster_work_saved(b->work));
    settle();
    assert_true(muster_work_saved(b->work));
    assert_int_equal(noted(NOTE(ENDED))->arg[2], MUSTER_RESULT_SUCCESS);
    assert_int_equal(state_of(0), MUSTER_WORK_ENTRY_FREE);
    assert_int_equal(b->reads, reads);
}

TEST_IN(open_bench, description_counts_items_and_runs)
{
    char room[64];
    offer(A);
    give("R 1 5 100 n1 3 0");
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_work_describe(b->work, &t);
    assert_string_equal(room, " work=1 at_work=1");
}
