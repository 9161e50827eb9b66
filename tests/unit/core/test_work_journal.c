/* SPDX-License-Identifier: Apache-2.0 */
/* A submitter's journal on a disk that fails, tears writes and loses them. */
#include "tests/lib/work_steps_fixture.h"

TEST_IN(timed_bench, start_syncs_the_journal_before_anything_else)
{
    const struct muster_input in = {.kind = MUSTER_IN_START, .now = b->now};
    memset(b->work, 0, muster_work_size(&b->config));
    muster_work_init(b->work, &b->config, &b->place, &muster_work_rendezvous);
    (void)begin_turn();
    muster_work_start(b->work, &in, &out);
    assert_int_equal(out.count, 1);
    assert_int_equal(last_effect(MUSTER_OUT_DISK)->disk.operation, MUSTER_DISK_SYNC);
}

/* ---- writing ---- */

TEST_IN(timed_bench, write_is_one_line_and_nothing_more)
{
    submit(A);
    const struct muster_bytes data = last_effect(MUSTER_OUT_DISK)->data;
    assert_ptr_equal(memchr(data.at, '\n', data.size), data.at + data.size - 1);
}

TEST_IN(timed_bench, failed_write_has_a_timer_and_submissions_wait_for_it)
{
    b->standing.joined = false; /* no timer for the board */
    b->disk_status = MUSTER_STATUS_NOSPACE;
    submit(A);
    settle();
    assert_int_equal(deadline(), b->now + POLL_EVERY);
    b->disk_status = MUSTER_STATUS_OK;
    b->now += POLL_EVERY - 1;
    refuse("id=b action=x", MUSTER_WORK_REFUSED_DISK);
    b->now += 1;
    submit("id=b action=x");
    settle();
    assert_string_equal(noted(NOTE(ACCEPTED))->text, "b");
    assert_int_equal(deadline(), MUSTER_NEVER);
}

static void assign_item(uint32_t i)
{
    char id[16];
    snprintf(id, sizeof id, "i%u", i);
    set_head(id, "A 1 5 101 n2 0 0");
}

TEST_IN(timed_bench, sync_makes_four_lines_durable_and_no_line_of_a_failed_one)
{
    offer_several(MUSTER_WORK_WRITES_MAX + 1);
    b->disk_status = MUSTER_STATUS_NOSPACE;
    assign_item(MUSTER_WORK_WRITES_MAX);
    push("I 1 -");
    for (uint32_t i = 0; i < MUSTER_WORK_WRITES_MAX; i++)
        assign_item(i);
    push("I 1 -");
    b->disk_status = MUSTER_STATUS_OK;
    timer_after(POLL_EVERY);
    while (notes(NOTE(GRANTED)) == 0)
        deliver();
    assert_int_equal(notes(NOTE(GRANTED)), MUSTER_WORK_WRITES_MAX);
    settle();
    assert_int_equal(notes(NOTE(GRANTED)), MUSTER_WORK_WRITES_MAX + 1);
}

TEST_IN(timed_bench, torn_write_after_a_restart_leaves_the_version_before_it)
{
    offer_several(2); /* versions 1 and 2: version 3 would be in the half of version 1 */
    restart();
    assign_item(0);
    timer_after(POLL_EVERY);
    deliver();
    b->disk[last_effect(MUSTER_OUT_DISK)->disk.offset] = 0;
    restart();
    assert_int_equal(notes(NOTE(ACCEPTED)), 2);
}

/* ---- reading ---- */

TEST_IN(timed_bench, line_that_the_end_of_the_file_cuts_off_does_not_count)
{
    offer(A);
    start(LIFE(0) + 1);
    deliver();
    waiting_input(0)->size--; /* the line break is still in the buffer */
    settle();
    assert_int_equal(notes(NOTE(ACCEPTED)), 0);
}

TEST_IN(timed_bench, line_without_its_submitter_belongs_to_the_owner)
{
    const struct muster_work_record r = {.intent = FOREIGN_INTENT,
                                         .submitter = MUSTER_WORK_OWNER,
                                         .id = "a",
                                         .action = "x"};
    struct muster_text t = muster_text_in((char *)b->disk, MUSTER_WORK_HALF);
    muster_work_line_write(&t, 2, &r);
    b->disk_size = t.length;
    start(LIFE(0) + 1);
    settle();
    assert_int_equal(notes(NOTE(ACCEPTED)), 1);
    assert_string_equal(b->work->entry[0].record.submitter, "n1");
}

TEST(highest_version_is_read_back)
{
    const struct muster_work_record r = {.intent = FOREIGN_INTENT,
                                         .submitter = "n1",
                                         .id = "a",
                                         .action = "x"};
    struct muster_work_record back;
    char slot[MUSTER_WORK_SLOT] = "";
    uint64_t version;
    struct muster_text t =
        muster_text_in(slot + muster_work_offset(0, MUSTER_INTEGER_MAX), MUSTER_WORK_HALF);
    muster_work_line_write(&t, MUSTER_INTEGER_MAX, &r);
    const struct muster_bytes bytes = {(const uint8_t *)slot, sizeof slot};
    assert_int_equal(muster_work_slot_read(bytes, &version, &back), 0);
    assert_int_equal(version, MUSTER_INTEGER_MAX);
}

TEST_IN(timed_bench, restart_removes_an_ended_item_that_an_old_board_shows_as_running)
{
    const uint64_t intent = offer(A);
    show("A 1 5 101 n2 0 0");
    show("D 1 5 101 n2 2 0");
    put("a", text_with_intent("R 1 5 101 n2 2 0", intent, "n1 n a cache_purge"));
    restart();
    assert_int_equal(b->records, 0);
}

TEST_IN(timed_bench, offer_that_a_damaged_journal_has_lost_is_taken_back_as_an_offer)
{
    offer(IDEM);
    show("A 1 5 101 n2 0 0");
    show("D 1 5 101 n2 2 5");
    wait_for(POLL_EVERY);
    b->disk[muster_work_offset(0, 3)] = 0; /* the third version has the second offer */
    restart();
    assert_shown("a", "O 2 0 0 n2 0 0;");
    assert_int_equal(noted(NOTE(GRANTED))->arg[1], 1);
}
