/* SPDX-License-Identifier: Apache-2.0 */
/* The table of the states that a search has explored. */
#include "sim/explore/seen_states.h"
#include "sim/process.h"
#include "tests/lib/unit_test.h"

#include <string.h>

#define TABLE_SIZE ((size_t)8 << 20)

static struct muster_seen *table_of(size_t size)
{
    static uint64_t room[TABLE_SIZE / sizeof(uint64_t)];
    return muster_seen_create(memset(room, 0, size), size);
}

static uint64_t scattered(uint64_t i)
{
    struct muster_digest d = {0};
    muster_digest_word(&d, i);
    return d.hash;
}

TEST(state_is_explored_again_only_with_more_left)
{
    struct muster_seen *s = table_of(4096);
    assert_true(muster_seen_visit(s, 7, (struct muster_allowance){10, 1, 1}));
    assert_false(muster_seen_visit(s, 7, (struct muster_allowance){10, 1, 1}));
    assert_false(muster_seen_visit(s, 7, (struct muster_allowance){0, 0, 0}));
    assert_true(muster_seen_visit(s, 7, (struct muster_allowance){11, 1, 1}));
    assert_true(muster_seen_visit(s, 7, (struct muster_allowance){11, 2, 1}));
    assert_true(muster_seen_visit(s, 7, (struct muster_allowance){11, 2, 2}));
    assert_int_equal(s->count, 1);
}

TEST(table_keeps_its_states_when_it_grows)
{
    const struct muster_allowance left = {1, 0, 0};
    struct muster_seen *s = table_of(TABLE_SIZE);
    const uint64_t first = s->size, count = 4 * first;
    for (uint64_t i = 1; i <= 20; i++) /* their probes wrap around */
        assert_true(muster_seen_visit(s, i * first - 1, left));
    for (uint64_t i = 0; i < count; i++) {
        assert_true(muster_seen_visit(s, scattered(i), left));
        if (muster_seen_is_crowded(s))
            muster_seen_grow(s);
    }
    for (uint64_t i = 1; i <= 20; i++)
        assert_false(muster_seen_visit(s, i * first - 1, left));
    for (uint64_t i = 0; i < count; i++)
        assert_false(muster_seen_visit(s, scattered(i), left));
    assert_int_equal(s->count, count + 20);
    assert_false(s->overflowed);
}

TEST(full_table_takes_no_state_for_seen)
{
    const struct muster_allowance left = {1, 0, 0};
    struct muster_seen *s = table_of(4096);
    for (uint64_t i = 0; i < 1000; i++)
        assert_true(muster_seen_visit(s, scattered(i), left));
    assert_true(s->overflowed);
    assert_false(muster_seen_visit(s, scattered(0), left));
}
