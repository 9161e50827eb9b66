/* SPDX-License-Identifier: Apache-2.0 */
/* The text of a member's settings and of its disk's memory, and what makes two of them differ. */
#include <stdio.h>
#include <string.h>

#include "core/records/member_settings.h"
#include "tests/lib/unit_test.h"

#define MS    MUSTER_MILLISECOND
#define LIFE  "00000000000000ab00000000000000cd"
#define TIMES " lease_ttl=15000 longest=30000"
#define DISK  " disk=0000000000000007"

static const char *const names[] = {"n1", "n2", "n3", "observer"};
static const struct muster_place place = {.count = 4, .voters = 3, .names = names};
static const struct muster_member_settings plain = {.incarnation = {0xab, 0xcd},
                                                    .lease_ttl = 15000 * MS,
                                                    .longest = 30000 * MS,
                                                    .memory.disk = 7};

static const char *written(const struct muster_member_settings *s)
{
    static char room[MUSTER_SETTINGS_MAX];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_member_settings_write(s, &place, &t);
    return room;
}

static int parse(const char *text, struct muster_member_settings *s)
{
    return muster_member_settings_parse(s, &place, muster_text_bytes(text));
}

/* ---- writing ---- */

TEST(words_stand_in_the_documented_order)
{
    struct muster_member_settings s = plain;
    s.is_blank = true;
    s.asks = (struct muster_question){3, 0};
    s.answers = (struct muster_question){2, 9};
    s.unreached = 5;
    s.memory.leases = 60000 * MS;
    s.memory.voter[1] = 0xe;
    assert_string_equal(written(&s),
                        "M " LIFE TIMES " authority=voters hold_history=off blank=yes asks=3.0"
                        " answers=2.9 unreached=0000000000000005" DISK " leases=60000"
                        " voter=n2:000000000000000e");
}

TEST(optional_words_and_disks_of_observers_are_left_out)
{
    struct muster_member_settings s = plain;
    s.hold_history = true;
    s.memory.voter[3] = 9;
    assert_string_equal(written(&s), "M " LIFE TIMES " authority=voters hold_history=on" DISK);
}

/* ---- reading ---- */

TEST(disk_of_an_observer_is_ignored)
{
    struct muster_member_settings s;
    assert_int_equal(parse("M " LIFE TIMES DISK " voter=observer:0000000000000009", &s), 0);
    assert_true(muster_member_settings_equal(&s, &plain));
}

TEST(incarnation_or_disk_with_a_digit_too_many_is_refused)
{
    struct muster_member_settings s;
    assert_int_equal(parse("M " LIFE "0" TIMES, &s), MUSTER_E_INVALID);
    assert_int_equal(parse("M " LIFE TIMES " voter=n1:00000000000000009", &s), MUSTER_E_INVALID);
}

TEST(record_is_refused_when_its_final_0_does_not_fit)
{
    static const char head[] = "M " LIFE TIMES " later=";
    char text[MUSTER_SETTINGS_MAX + 1] = "";
    struct muster_member_settings s;
    memset(text, 'x', MUSTER_SETTINGS_MAX);
    memcpy(text, head, strlen(head));
    assert_int_equal(parse(text, &s), MUSTER_E_INVALID);
    text[MUSTER_SETTINGS_MAX - 1] = 0;
    assert_int_equal(parse(text, &s), 0);
}

/* ---- comparing ---- */

TEST(settings_that_differ_in_one_word_are_not_equal)
{
    static const char *const words[] = {
        "",          "lease_ttl=15001", "longest=30001", "authority=store", "hold_history=on",
        "blank=yes", "asks=1.1",        "answers=1.1",   "unreached=1",     "disk=8",
    };
    enum { COUNT = sizeof words / sizeof words[0] };
    static struct muster_member_settings s[COUNT];
    char text[MUSTER_SETTINGS_MAX];
    for (size_t i = 0; i < COUNT; i++) {
        snprintf(text, sizeof text, "M " LIFE TIMES " %s", words[i]);
        assert_int_equal(parse(text, &s[i]), 0);
    }
    for (size_t i = 0; i < COUNT; i++)
        for (size_t k = 0; k < COUNT; k++)
            assert_int_equal(muster_member_settings_equal(&s[i], &s[k]), i == k);
}

/* ---- learning ---- */

TEST(merge_ends_with_the_last_possible_voter)
{
    struct muster_cluster_memory m[2] = {{.disk = 1}, {.disk = 0}};
    struct muster_cluster_memory other[2] = {{.disk = 2}, {.disk = 3}};
    other[0].voter[MUSTER_VOTERS_MAX - 1] = 9;
    assert_true(muster_cluster_memory_merge(&m[0], &other[0]));
    assert_int_equal(m[0].voter[MUSTER_VOTERS_MAX - 1], 9);
    assert_int_equal(m[1].disk, 0);
}
