/* SPDX-License-Identifier: Apache-2.0 */
/* Settings that members tell each other, and what their disks remember: written, read, refused. */
#include <string.h>

#include "core/records/member_settings.h"
#include "tests/lib/unit_test.h"

#define LIFE "00000000000000ab00000000000000cd"

static const char *const names[] = {"n1", "a-name-of-thirty-one-characters", "n3"};
static const struct muster_place place = {.count = 3, .voters = 3, .names = names};

static int parse(const char *text, struct muster_member_settings *s)
{
    return muster_member_settings_parse(s, &place, muster_text_bytes(text));
}

TEST(settings_come_back_as_written)
{
    struct muster_member_settings back,
        s = {
            .incarnation = {0xab, 0xcd},
            .lease_ttl = 15 * MUSTER_SECOND,
            .longest = 30 * MUSTER_SECOND,
            .trusts_store = true,
            .hold_history = true,
            .is_blank = true,
            .asks = {3, 1},
            .answers = {2, 7},
            .unreached = 5,
            .memory = {.disk = 7,
                       .leases = 60 * MUSTER_SECOND,
                       .voter = {1, MUSTER_DISK_UNKNOWN, 0}},
        };
    char room[MUSTER_SETTINGS_MAX];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_member_settings_write(&s, &place, &t);
    assert_int_equal(parse(room, &back), 0);
    assert_true(muster_member_settings_equal(&s, &back));
}

TEST(largest_record_fits)
{
    const char *all[MUSTER_VOTERS_MAX];
    struct muster_member_settings s = {.memory = {.disk = UINT64_MAX}};
    const struct muster_place many = {.count = MUSTER_VOTERS_MAX,
                                      .voters = MUSTER_VOTERS_MAX,
                                      .names = all};
    s.lease_ttl = s.longest = s.memory.leases = MUSTER_INTEGER_MAX;
    s.is_blank = true;
    s.asks = s.answers = (struct muster_question){MUSTER_INTEGER_MAX, MUSTER_INTEGER_MAX};
    s.unreached = UINT64_MAX;
    for (uint32_t i = 0; i < MUSTER_VOTERS_MAX; i++) {
        all[i] = names[1];
        s.memory.voter[i] = UINT64_MAX;
    }
    char room[MUSTER_SETTINGS_MAX];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_member_settings_write(&s, &many, &t);
    assert_false(muster_text_is_cut(&t));
}

TEST(words_and_voters_of_a_later_version_are_passed_over)
{
    struct muster_member_settings s;
    assert_int_equal(parse("M " LIFE " lease_ttl=15000 longest=15000 colour=blue disk=7"
                           " voter=n9:0000000000000009 voter=n3:0000000000000003",
                           &s),
                     0);
    assert_int_equal(s.memory.voter[2], 3);
    assert_int_equal(s.memory.voter[0], 0);
    assert_int_equal(s.memory.disk, 7);
}

TEST(malformed_settings_are_refused_whole)
{
    static const char *const bad[] = {
        "",
        "M",
        "X " LIFE " lease_ttl=15000 longest=15000",
        "M " LIFE " lease_ttl=15000 longest=15000 asks=3",
        "M " LIFE " lease_ttl=15000 longest=15000 answers=x.1",
        "M " LIFE " lease_ttl=15000 longest=15000 answers=1.x",
        "M " LIFE " lease_ttl=15000 longest=15000 unreached=x",
        "M 12 lease_ttl=15000 longest=15000",
        "M " LIFE " longest=15000",
        "M " LIFE " lease_ttl=15000 longest=14999",
        "M " LIFE " lease_ttl=15s longest=15000",
        "M " LIFE " lease_ttl=99999999999999999 longest=99999999999999999",
        "M " LIFE " lease_ttl=15000 longest=15000 word",
        "M " LIFE " lease_ttl=15000 longest=15000 voter=n1",
        "M " LIFE " lease_ttl=15000 longest=15000 voter=:0000000000000009",
        "M " LIFE " lease_ttl=15000 longest=15000 voter=n1:000000000000000x",
        "M " LIFE " lease_ttl=15000 longest=15000 disk=xyz",
    };
    const struct muster_member_settings none = {.lease_ttl = 0};
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        struct muster_member_settings s;
        memset(&s, 0xff, sizeof s);
        assert_int_equal(parse(bad[i], &s), MUSTER_E_INVALID);
        assert_true(muster_member_settings_equal(&s, &none));
    }
}

TEST(a_voters_first_disk_is_remembered)
{
    struct muster_cluster_memory m = {.disk = 1, .voter = {1, 0, 3}};
    const struct muster_cluster_memory other = {.disk = 2, .voter = {9, 2, 0}};
    assert_true(muster_cluster_memory_merge(&m, &other));
    assert_int_equal(m.disk, 1);
    assert_int_equal(m.voter[0], 1);
    assert_int_equal(m.voter[1], 2);
    assert_int_equal(m.voter[2], 3);
    assert_false(muster_cluster_memory_merge(&m, &other));
}

TEST(attempt_says_at_least_the_length_of_its_lease)
{
    const muster_dur lengths[] = {1, MUSTER_MILLISECOND, 15 * MUSTER_SECOND, 15 * MUSTER_SECOND + 1,
                                  MUSTER_INTEGER_MAX};
    for (size_t i = 0; i < sizeof lengths / sizeof lengths[0]; i++) {
        muster_dur said = muster_attempt_length(muster_attempt_with_length(UINT64_MAX, lengths[i]));
        assert_true(said >= lengths[i] && said - lengths[i] < MUSTER_ATTEMPT_UNIT);
    }
    assert_int_equal(muster_attempt_length(UINT64_C(0xffffffffffff)), 0);
}

TEST(witnesses_are_remembered_by_name)
{
    static const char *const reversed[] = {"n3", "new", "n1"};
    const struct muster_place other = {.count = 3, .voters = 3, .names = reversed};
    struct muster_cluster_memory back = {0}, m = {.witnesses = 6};
    char room[128];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_cluster_memory_write(&m, &place, &t);
    const struct muster_bytes key = muster_text_bytes("witnesses");
    const struct muster_bytes list = muster_text_bytes(strrchr(room, '=') + 1);
    assert_true(muster_cluster_memory_parse(&back, &place, key, list));
    assert_int_equal(back.witnesses, 6);
    back.witnesses = 0;
    assert_true(muster_cluster_memory_parse(&back, &other, key, list));
    assert_int_equal(back.witnesses, 1);
    assert_false(muster_cluster_memory_parse(&back, &place, key, muster_text_bytes("1,x")));
}
