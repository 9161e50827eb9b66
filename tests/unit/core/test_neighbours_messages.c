/* SPDX-License-Identifier: Apache-2.0 */
/* Messages and settings of members that are not configured here, or use another database. */
#include "core/coordinator/neighbours.h"
#include "tests/lib/settings_fixture.h"

#include <sys/mman.h>
#include <unistd.h>

#define LONGEST_NAME "a23456789012345678901234567890123456789012345678901234567890123"
#define TIMES        " lease_ttl=15000 longest=15000"
#define FOREIGN      " voter=x1:0000000000000001"
/* Incarnations below and above that of n1. */
#define LOWER  "M 00000000000000010000000000000001"
#define HIGHER "M 9999999900000fff0000000000000001"

static int joined(void **state)
{
    three_voters(state);
    c->life = MUSTER_LIFE_ACTIVE;
    return 0;
}

static void hear(const char *message)
{
    neighbours_on_state(c, muster_text_bytes(message), &out);
}

/* The member whose settings n1 asks for now; the store has none. Null: n1 asks for nothing. */
static const char *asked_name(void)
{
    static const char prefix[] = "{muster:muster}:settings:";
    static char key[MUSTER_KEY_MAX];
    uint8_t room[8];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    if (!c->neighbours.ask)
        return NULL;
    send_stranger(c, &out);
    struct muster_text t = muster_text_in(key, sizeof key);
    muster_text_add_bytes(&t, word_of(&out.at[out.count - 1], 1));
    assert_memory_equal(key, prefix, sizeof prefix - 1);
    muster_flat_nil(&w);
    reply_to(MUSTER_ASK_STRANGER, &w);
    return key + sizeof prefix - 1;
}

static void assert_asks_for(const char *name)
{
    const char *asked = asked_name();
    assert_non_null(asked);
    assert_string_equal(asked, name);
}

/* ---- strangers ---- */

TEST_IN(joined, settings_of_each_stranger_are_read_in_turn)
{
    static const char *const strangers[] = {LONGEST_NAME, "n", "n22", "x1"};
    for (size_t i = 0; i < COUNT(strangers); i++) {
        char message[MUSTER_RECORD_MAX];
        snprintf(message, sizeof message, "S %s score=1", strangers[i]);
        hear(message);
        assert_asks_for(strangers[i]);
    }
}

TEST_IN(joined, second_stranger_does_not_replace_the_one_that_is_being_asked_about)
{
    hear("S x1 score=1");
    hear("S x2 score=1");
    assert_asks_for("x1");
}

TEST_IN(joined, members_invalid_names_and_other_databases_bring_no_question)
{
    static const char *const messages[] = {
        "S n2 score=1", "S n4 score=1", "S ", "S " LONGEST_NAME "2", "S x1 score=1 database=3",
    };
    for (size_t i = 0; i < COUNT(messages); i++) {
        hear(messages[i]);
        assert_null(asked_name());
    }
    assert_int_equal(out.count, 0);
}

TEST_IN(joined, settings_of_a_new_leader_are_read_only_if_it_is_a_stranger)
{
    neighbours_on_new_leader(c, "n2");
    assert_null(asked_name());
    neighbours_on_new_leader(c, "x1");
    assert_asks_for("x1");
}

TEST_IN(joined, joining_member_refuses_unless_the_stranger_joins_too_and_is_higher)
{
    static const struct {
        const char *settings;
        bool is_foreign, refuses;
    } rows[] = {
        {LOWER TIMES FOREIGN, true, true},
        {HIGHER TIMES " hold_history=on" FOREIGN, true, true},
        {LOWER TIMES " blank=yes" FOREIGN, true, true},
        {HIGHER TIMES " blank=yes" FOREIGN, true, false},
        {LOWER TIMES, false, false},   /* it remembers no voter yet */
        {LOWER FOREIGN, false, false}, /* no valid settings */
    };
    for (size_t i = 0; i < COUNT(rows); i++) {
        start();
        c->life = MUSTER_LIFE_WATCHING;
        hear("S x1 score=1");
        assert_int_equal(neighbours_on_settings(c, muster_text_bytes(rows[i].settings), &out),
                         rows[i].refuses);
        assert_int_equal(notes(MUSTER_NOTE_FOREIGN_CLUSTER), rows[i].is_foreign);
    }
}

/* ---- databases ---- */

TEST_IN(joined, member_in_another_database_is_reported_only_after_this_one_has_joined)
{
    c->life = MUSTER_LIFE_WATCHING;
    hear("S n4 score=1 database=3");
    assert_int_equal(out.count, 0);
    c->life = MUSTER_LIFE_ACTIVE;
    hear("S n4 score=1 database=3");
    assert_int_equal(note(MUSTER_NOTE_SETTING_DIFFERS, 0)->arg[0], N4);
}

TEST_IN(joined, name_with_a_zero_byte_behind_it_is_not_the_members)
{
    static const uint8_t message[] = "S n2\0 database=3";
    neighbours_on_state(c, (struct muster_bytes){message, sizeof message - 1}, &out);
    assert_int_equal(out.count, 0);
}

TEST_IN(joined, message_is_not_read_before_its_start)
{
    static const uint8_t buffer[] = " xdatabase=3";
    config.database = 3;
    assert_true(
        neighbours_has_our_database(c, (struct muster_bytes){buffer + 2, sizeof buffer - 3}));
}

TEST_IN(joined, message_is_not_read_beyond_its_end)
{
    static const char *const cut_off[] = {"S n2 data", "S n"};
    const size_t page = (size_t)sysconf(_SC_PAGESIZE);
    uint8_t *pages =
        mmap(NULL, 2 * page, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    assert_true(pages != MAP_FAILED);
    assert_int_equal(mprotect(pages + page, page, PROT_NONE), 0);
    for (size_t i = 0; i < COUNT(cut_off); i++) {
        const size_t size = strlen(cut_off[i]);
        memcpy(pages + page - size, cut_off[i], size);
        neighbours_on_state(c, (struct muster_bytes){pages + page - size, size}, &out);
    }
    assert_int_equal(munmap(pages, 2 * page), 0);
    assert_asks_for("n");
}
