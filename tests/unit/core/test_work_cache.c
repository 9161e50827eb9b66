/* SPDX-License-Identifier: Apache-2.0 */
/* The cache of parsed work records: it gives the parser's result, whatever it has seen before. */
#include "core/work/work_cache.h"
#include "tests/lib/unit_test.h"

#include <stdio.h>
#include <string.h>

#define RUNNING "R 3 7 beef n2 12 0;18000000000abc n1 y a x all of it"

static struct muster_work_cache cache;

static const struct muster_work_row *parse_row(uint32_t hash, const char *id, const char *text)
{
    uint8_t room[2 * MUSTER_WORK_RECORD_MAX];
    struct muster_flat_writer f = muster_flat_writer_in(room, sizeof room);
    muster_flat_text(&f, MUSTER_FLAT_BULK, id);
    muster_flat_text(&f, MUSTER_FLAT_BULK, text);
    return muster_work_cache_parse(&cache, hash, muster_flat_written(&f), "n1");
}

static const struct muster_work_record *parse(uint32_t hash, const char *text)
{
    const struct muster_work_row *row = parse_row(hash, "a", text);
    return row ? &row->record : NULL;
}

/* Compares bytes, as explore does: the rest of a longer name must not stay behind a shorter one. */
static void assert_as_parsed(const char *id, const char *text)
{
    struct muster_work_record expected, r;
    const struct muster_work_row *row = parse_row(0, id, text);
    if (muster_work_record_parse(&expected, muster_text_bytes(text)) != 0 ||
        strcmp(expected.id, id) != 0) {
        assert_null(row);
        return;
    }
    assert_non_null(row);
    memset(&r, 0, sizeof r);
    muster_work_record_copy(&r, &row->record);
    assert_memory_equal(&r, &expected, sizeof expected);
    assert_int_equal(row->own, strcmp(expected.submitter, "n1") == 0);
}

TEST(result_does_not_depend_on_earlier_texts)
{
    static const char *const texts[] = {
        RUNNING,
        RUNNING " and more",
        "R 3 7 beef n2 12 0;18000000000abc n1 y a x all of us", /* only the end differs */
        "D 3 7 beef n2 12 0;18000000000abc n1 y a x all of it", /* only the first byte does */
        "R 3 7 beef a-long-name 12 0;18000000000abc n1 y a x",
        "O 0 0 0 - 0 0;18000000000abc n1 n a x",
        "A 4 8 cafe n3 0 0;18000000000abc n1 ? a x",       /* refused after most fields were read */
        "O 0 0 0 - 0 0;18000000000abc n1 y a x all of it", /* later states of RUNNING … */
        "A 4 8 cafe a-long-name 0 0;18000000000abc n1 y a x all of it",
        "A 4 8 cafe - 0 0;18000000000abc n1 y a x all of it", /* … and texts that look so */
        "A 4 8 cafe n;3 0 0;18000000000abc n1 y a x all of it",
        "A 4 8 cafe n\t3 0 0;18000000000abc n1 y a x all of it",
        ("O 0 0 0 - 0 0;18000000000abd n2 n b x " RUNNING),
        "R 3 7 beef n2 12 0;18000000000abc n10 y a x all of it",
        "R 3 7 beef n2 12 0;18000000000abd n2 y a x ;18000000000abc n1 y a x all of it",
        "R 3 7 beef n2 12 7;18000000000abc n1 y a x all of it", /* refused, of the same size */
        "18000000000abc n1 y a x",
        "R 3 7 beef n2 12 0;",
        ";18000000000abc n1 y a x all of it",
        "",
    };
    const size_t count = sizeof texts / sizeof texts[0];
    for (size_t i = 0; i < count * count; i++)
        for (uint32_t ids = 0; ids < 4; ids++) {
            const char *first = ids & 1 ? "b" : "a", *second = ids & 2 ? "b" : "a";
            memset(&cache, 0, sizeof cache);
            assert_as_parsed(first, texts[i / count]);
            assert_as_parsed(second, texts[i % count]);
            assert_as_parsed(second, texts[i % count]);
            assert_as_parsed(first, texts[i / count]);
        }
}

TEST(longest_id_and_record_fit_and_a_longer_id_is_refused)
{
    static const char id[] = "the-longest-id-that-an-item-has",
                      longer[] = "a-longer-id-than-any-item-can-have";
    char text[MUSTER_WORK_RECORD_MAX];
    _Static_assert(sizeof id == MUSTER_NAME_MAX + 1, "the longest");
    snprintf(text, sizeof text, "R %0*d 7 beef n2 12 0;18000000000abc n1 y %s x", 472, 3, id);
    assert_int_equal(strlen(text), MUSTER_WORK_RECORD_MAX - 1);
    memset(&cache, 0, sizeof cache);
    assert_non_null(parse_row(0, id, text));
    assert_null(parse_row(0, longer, text));
    assert_int_not_equal(cache.slot[0].size, 0); /* the row that cannot fit was not copied */
}

TEST(later_state_is_parsed_up_to_the_semicolon)
{
    memset(&cache, 0, sizeof cache);
    assert_non_null(parse(0, RUNNING));
    cache.slot[0].record.intent = 5; /* the parser of the whole text would overwrite it */
    const struct muster_work_record *r =
        parse(0, "D 3 7 beef n2 130 1;18000000000abc n1 y a x all of it");
    assert_int_equal(r->grant, 130);
    assert_int_equal(r->intent, 5);
}

TEST(later_state_that_is_too_long_is_refused)
{
    char text[MUSTER_WORK_RECORD_MAX + 1];
    memset(&cache, 0, sizeof cache);
    for (int size = MUSTER_WORK_RECORD_MAX - 1; size <= MUSTER_WORK_RECORD_MAX; size++) {
        assert_as_parsed("a", RUNNING);
        snprintf(text, sizeof text, "R %0*d%s", size - (int)strlen(RUNNING) + 1, 3, &RUNNING[3]);
        assert_int_equal(strlen(text), size);
        assert_as_parsed("a", text);
    }
}

TEST(same_text_is_parsed_once_in_each_slot)
{
    memset(&cache, 0, sizeof cache);
    for (uint32_t i = 0; i < MUSTER_WORK_CACHE_SLOTS; i++) {
        assert_ptr_equal(parse(i, RUNNING), &cache.slot[i].record);
        cache.slot[i].record.epoch = 100 + i; /* the parser would overwrite it */
    }
    for (uint32_t i = 0; i < MUSTER_WORK_CACHE_SLOTS; i++)
        assert_int_equal(parse(MUSTER_WORK_CACHE_SLOTS + i, RUNNING)->epoch, 100 + i);
}
