/* SPDX-License-Identifier: Apache-2.0 */
/* The virtual disk: what is durable, what a crash leaves, faults. */
#include "sim/world/machines/virtual_disk.h"
#include "tests/lib/unit_test.h"

#include <string.h>

static struct muster_arena arena;
static struct muster_disk disk;
static struct muster_random source;

static int fresh(void **state)
{
    memset(&disk, 0, sizeof disk);
    source.state = 1;
    return muster_arena_map(&arena, (size_t)1 << 20, NULL);
}

static int tear_down(void **state)
{
    muster_arena_unmap(&arena);
    return 0;
}

static enum muster_status write_text(uint64_t offset, const char *text)
{
    struct muster_bytes data = {(const uint8_t *)text, strlen(text)};
    return muster_disk_write(&disk, &arena, 0, offset, data);
}

static void expect(struct muster_bytes found, const char *text)
{
    assert_int_equal(found.size, strlen(text));
    assert_memory_equal(found.at, text, found.size);
}

TEST_IN(fresh, a_crash_keeps_what_was_synced_and_no_more)
{
    assert_int_equal(write_text(0, "old"), MUSTER_STATUS_OK);
    assert_int_equal(muster_disk_sync(&disk, 0, &source), MUSTER_STATUS_OK);
    assert_int_equal(write_text(MUSTER_DISK_END, "new"), MUSTER_STATUS_OK);
    expect(muster_disk_read(&disk, 0, 0), "oldnew");
    muster_disk_crash(&disk, MUSTER_DISK_KEPT, &source);
    expect(muster_disk_read(&disk, 0, 0), "old");
}

TEST_IN(fresh, what_was_not_synced_outlives_the_process_but_not_the_power)
{
    assert_int_equal(write_text(0, "old"), MUSTER_STATUS_OK);
    assert_int_equal(muster_disk_sync(&disk, 0, &source), MUSTER_STATUS_OK);
    assert_int_equal(write_text(MUSTER_DISK_END, "new"), MUSTER_STATUS_OK);
    muster_disk_crash(&disk, MUSTER_DISK_CACHED, &source);
    expect(muster_disk_read(&disk, 0, 0), "oldnew");
    muster_disk_crash(&disk, MUSTER_DISK_KEPT, &source);
    expect(muster_disk_read(&disk, 0, 0), "old");
}

TEST_IN(fresh, a_torn_crash_leaves_a_prefix_of_what_was_dirty)
{
    bool none = false, some = false, all = false;
    for (uint64_t seed = 1; seed < 200; seed++) {
        fresh(state);
        source.state = seed;
        write_text(0, "0123456789");
        muster_disk_crash(&disk, MUSTER_DISK_TORN, &source);
        struct muster_bytes left = muster_disk_read(&disk, 0, 0);
        assert_true(left.size <= 10);
        assert_memory_equal(left.size ? left.at : (const uint8_t *)"", "0123456789", left.size);
        none |= left.size == 0;
        some |= left.size > 0 && left.size < 10;
        all |= left.size == 10;
        muster_arena_unmap(&arena);
    }
    assert_true(none && some && all);
    fresh(state);
}

TEST_IN(fresh, a_write_beyond_the_end_is_torn_as_often_as_any_other)
{
    enum { GAP = 1000 };
    uint32_t torn = 0;
    for (uint64_t seed = 1; seed <= 200; seed++) {
        tear_down(state);
        fresh(state);
        source.state = seed;
        write_text(GAP, "0123456789");
        muster_disk_crash(&disk, MUSTER_DISK_TORN, &source);
        size_t left = muster_disk_read(&disk, 0, 0).size;
        torn += left > GAP && left < GAP + 10;
    }
    assert_in_range(torn, 30, 80);
}

TEST_IN(fresh, a_copy_holds_what_was_synced_and_nothing_else)
{
    struct muster_disk backup = {0};
    write_text(0, "synced");
    muster_disk_sync(&disk, 0, &source);
    write_text(6, " and not");
    muster_disk_copy(&backup, &disk, &arena);
    write_text(0, "SYNCED and more");
    write_text(20, "further");
    muster_disk_sync(&disk, 0, &source);
    muster_disk_write(&disk, &arena, 1, 0, (struct muster_bytes){(const uint8_t *)"b", 1});
    muster_disk_sync(&disk, 1, &source);
    muster_disk_copy(&disk, &backup, &arena);
    expect(muster_disk_read(&disk, 0, 0), "synced");
    assert_int_equal(muster_disk_read(&disk, 1, 0).size, 0);
    write_text(8, "x"); /* nothing of the former contents is left behind the end */
    assert_memory_equal(muster_disk_read(&disk, 0, 0).at, "synced\0\0x", 9);
    muster_disk_crash(&disk, MUSTER_DISK_KEPT, &source);
    expect(muster_disk_read(&disk, 0, 0), "synced");
}

TEST_IN(fresh, a_full_disk_takes_nothing_and_says_so)
{
    disk.full = true;
    assert_int_equal(write_text(0, "x"), MUSTER_STATUS_NOSPACE);
    assert_int_equal(muster_disk_read(&disk, 0, 0).size, 0);
    disk.full = false;
    assert_int_equal(write_text(MUSTER_DISK_FILE_MAX, "x"), MUSTER_STATUS_NOSPACE);
}

TEST_IN(fresh, a_full_disk_takes_what_needs_no_new_space)
{
    muster_disk_reserve(&disk, 0, 4);
    disk.full = true;
    assert_int_equal(write_text(0, "1234"), MUSTER_STATUS_OK);
    assert_int_equal(write_text(4, "5"), MUSTER_STATUS_NOSPACE);
    disk.full = false;
    assert_int_equal(write_text(4, "5"), MUSTER_STATUS_OK);
    disk.full = true;
    assert_int_equal(write_text(0, "abcde"), MUSTER_STATUS_OK);
    assert_int_equal(write_text(0, "abcdef"), MUSTER_STATUS_NOSPACE);
    expect(muster_disk_read(&disk, 0, 0), "abcde");
}

TEST_IN(fresh, room_is_kept_as_soon_as_there_is_space)
{
    disk.full = true;
    muster_disk_reserve(&disk, 0, 4);
    assert_int_equal(write_text(0, "1"), MUSTER_STATUS_NOSPACE);
    disk.full = false;
    assert_int_equal(write_text(0, "1"), MUSTER_STATUS_OK);
    disk.full = true;
    assert_int_equal(write_text(0, "1234"), MUSTER_STATUS_OK);
    muster_disk_crash(&disk, MUSTER_DISK_GONE, &source); /* another disk, without that room */
    assert_int_equal(write_text(0, "1"), MUSTER_STATUS_NOSPACE);
}

TEST_IN(fresh, a_read_only_disk_takes_nothing)
{
    assert_int_equal(write_text(0, "old"), MUSTER_STATUS_OK);
    disk.read_only = true;
    assert_int_equal(write_text(0, "new"), MUSTER_STATUS_IOERROR);
    expect(muster_disk_read(&disk, 0, 0), "old");
}

TEST_IN(fresh, a_failed_sync_may_have_kept_a_part)
{
    disk.error = true;
    assert_int_equal(write_text(0, "0123456789"), MUSTER_STATUS_OK);
    assert_int_equal(muster_disk_sync(&disk, 0, &source), MUSTER_STATUS_IOERROR);
    assert_true(muster_disk_durable(&disk, 0).size <= 10);
    disk.error = false;
    assert_int_equal(muster_disk_sync(&disk, 0, &source), MUSTER_STATUS_OK);
    expect(muster_disk_durable(&disk, 0), "0123456789");
}

TEST_IN(fresh, a_failed_sync_keeps_nothing_all_or_a_part_each_of_them_often)
{
    char text[1001];
    uint32_t none = 0, part = 0, all = 0;
    memset(text, 'x', sizeof text - 1);
    text[sizeof text - 1] = 0;
    for (uint64_t seed = 1; seed <= 300; seed++) {
        tear_down(state);
        fresh(state);
        source.state = seed;
        disk.error = true;
        write_text(0, text);
        assert_int_equal(muster_disk_sync(&disk, 0, &source), MUSTER_STATUS_IOERROR);
        size_t left = muster_disk_durable(&disk, 0).size;
        none += left == 0;
        all += left == 1000;
        part += left > 0 && left < 1000;
    }
    assert_true(none > 60 && part > 60 && all > 60);
}

TEST_IN(fresh, a_gap_reads_as_zeroes)
{
    assert_int_equal(write_text(4, "x"), MUSTER_STATUS_OK);
    assert_memory_equal(muster_disk_read(&disk, 0, 0).at, "\0\0\0\0x", 5);
}

TEST_IN(fresh, rot_flips_one_bit_of_what_is_durable)
{
    write_text(0, "0000");
    muster_disk_sync(&disk, 0, &source);
    muster_disk_rot(&disk, &source);
    const uint8_t *at = muster_disk_durable(&disk, 0).at;
    int bits = 0;
    for (int i = 0; i < 4; i++)
        bits += __builtin_popcount(at[i] ^ '0');
    assert_int_equal(bits, 1);
}

TEST_IN(fresh, what_is_cut_off_goes_with_the_next_sync)
{
    write_text(0, "one two");
    muster_disk_sync(&disk, 0, &source);
    muster_disk_cut(&disk, 0, 4);
    expect(muster_disk_read(&disk, 0, 0), "two");
    expect(muster_disk_durable(&disk, 0), "one two");
    write_text(MUSTER_DISK_END, " three");
    write_text(0, "T");
    muster_disk_cut(&disk, 0, 1);
    expect(muster_disk_cached(&disk, 0), "wo three");
    muster_disk_crash(&disk, MUSTER_DISK_KEPT, &source);
    expect(muster_disk_read(&disk, 0, 0), "one two");
    muster_disk_cut(&disk, 0, 4);
    disk.error = true;
    muster_disk_sync(&disk, 0, &source);
    expect(muster_disk_durable(&disk, 0), "one two");
    disk.error = false;
    muster_disk_sync(&disk, 0, &source);
    expect(muster_disk_durable(&disk, 0), "two");
    assert_int_equal(disk.file[0].gone, 4);
    muster_disk_cut(&disk, 0, 3);
    muster_disk_sync(&disk, 0, &source);
    expect(muster_disk_cached(&disk, 0), "");
    muster_disk_cut(&disk, 1, 0); /* not there */
    muster_disk_sync(&disk, 1, &source);
    muster_disk_crash(&disk, MUSTER_DISK_GONE, &source);
    assert_int_equal(disk.file[0].gone, 0);
}

TEST_IN(fresh, torn_a_cut_has_arrived_only_with_all_that_came_before)
{
    uint32_t before = 0, after = 0;
    for (uint64_t seed = 1; seed <= 200; seed++) {
        tear_down(state);
        fresh(state);
        source.state = seed;
        write_text(0, "one ");
        muster_disk_sync(&disk, 0, &source);
        write_text(MUSTER_DISK_END, "two");
        muster_disk_cut(&disk, 0, 4);
        muster_disk_crash(&disk, MUSTER_DISK_TORN, &source);
        struct muster_bytes left = muster_disk_read(&disk, 0, 0);
        assert_true(left.size >= 3);
        if (disk.file[0].gone == 0) {
            assert_memory_equal(left.at, "one two", left.size);
            before++;
        } else {
            expect(left, "two");
            after++;
        }
    }
    assert_true(before > 60 && after > 20);
}
