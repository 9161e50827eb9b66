/* SPDX-License-Identifier: Apache-2.0 */
/* Names of members, the words of a process's state, and those of numbers. */
#include "config/node/member_names.h"
#include "config/process.h"
#include "core/anomalies/condition_inside.h"
#include "core/port.h"
#include "tests/lib/unit_test.h"

#include <stdlib.h>
#include <string.h>

static struct fixture {
    struct muster_sources sources;
    struct muster_document doc;
    struct muster_diagnostics d;
    const char *names[MUSTER_MEMBERS_MAX];
    uint32_t count;
    int error;
} f;

static void load(const char *list)
{
    muster_document_free(&f.doc); /* of the load before */
    muster_sources_free(&f.sources);
    memset(&f, 0, sizeof f);
    const struct muster_source *s = muster_source_add(&f.sources, "s.yml", list, strlen(list));
    assert_int_equal(muster_document_parse(&f.doc, s, NULL, &f.d), 0);
    f.error = muster_member_names_load(f.doc.root, f.names, &f.count, &f.d);
}

TEST(good_names_keep_their_order)
{
    load("[beta, alpha.1, eu-west_2, 7]");
    assert_int_equal(f.error, 0);
    assert_int_equal(f.count, 4);
    assert_string_equal(f.names[0], "beta");
    assert_string_equal(f.names[3], "7");
}

TEST(bad_names_are_all_told_at_once)
{
    static const char *const told[] = {
        "'leader' means something else already; take another name",
        "'store.1' means something else already; take another name",
        "'a' is there twice",
        ("'-a' is no name of a member: 1 to 63 letters, digits, '_', '-' and '.', "
         "starting with a letter or digit"),
        ("'a b' is no name of a member: 1 to 63 letters, digits, '_', '-' and '.', "
         "starting with a letter or digit"),
    };
    load("[a, leader, store.1, a, -a, 'a b', b]");
    assert_int_equal(f.error, MUSTER_E_INVALID);
    assert_int_equal(f.count, 2);
    assert_int_equal(f.d.count, sizeof told / sizeof told[0]);
    for (uint32_t i = 0; i < f.d.count; i++)
        assert_string_equal(f.d.at[i].text, told[i]);
}

TEST(a_cluster_has_one_to_256_members)
{
    load("[]");
    assert_int_equal(f.error, MUSTER_E_INVALID);
    assert_string_equal(f.d.at[0].text, "a cluster has at least one member");
    char text[2048] = "[", one[8];
    for (int i = 0; i <= MUSTER_MEMBERS_MAX; i++) {
        snprintf(one, sizeof one, "%sm%d", i > 0 ? ", " : "", i);
        strcat(text, one);
    }
    load(strcat(text, "]"));
    assert_int_equal(f.error, MUSTER_E_INVALID);
    assert_int_equal(f.count, MUSTER_MEMBERS_MAX);
    assert_string_equal(f.d.at[0].text, "more than 256 members");
}

TEST(a_mapping_is_no_list_of_names)
{
    load("{a: b}");
    assert_int_equal(f.error, MUSTER_E_INVALID);
    assert_int_equal(f.count, 0);
}

static uint64_t digest_of(muster_time now, muster_time t, const char *text)
{
    struct muster_digest d = {0, now};
    muster_digest_time(&d, t);
    muster_digest_bytes(&d, text, strlen(text));
    return d.hash;
}

TEST(digest_takes_times_relative_to_now)
{
    assert_true(digest_of(10, 15, "a") == digest_of(110, 115, "a"));
    assert_true(digest_of(10, 15, "a") != digest_of(10, 16, "a"));
    assert_true(digest_of(10, MUSTER_NEVER, "a") == digest_of(99, MUSTER_NEVER, "a"));
}

TEST(digest_tells_bytes_and_their_number_apart)
{
    assert_true(digest_of(0, 0, "") != digest_of(0, 0, "a"));
    assert_true(digest_of(0, 0, "12345678") != digest_of(0, 0, "123456789"));
    struct muster_digest a = {0, 0}, b = {0, 0};
    muster_digest_bytes(&a, "x\0\0", 3);
    muster_digest_bytes(&b, "x", 1);
    assert_true(a.hash != b.hash);
}

TEST(number_without_a_name_shows_as_a_question_mark)
{
    assert_string_equal(muster_result_text(MUSTER_RESULT_UNKNOWN), "unknown");
    assert_string_equal(muster_result_text(MUSTER_RESULT_COUNT), "?");
    assert_string_equal(muster_result_text(UINT64_MAX), "?");
    assert_string_equal(muster_condition_variable_text(MUSTER_VARIABLE_SEVERITY), "severity");
    assert_string_equal(muster_condition_variable_text(MUSTER_VARIABLE_COUNT), "?");
    assert_string_equal(muster_level_text(MUSTER_LEVEL_COUNT), "?");
}
