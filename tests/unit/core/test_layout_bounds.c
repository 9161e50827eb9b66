/* SPDX-License-Identifier: Apache-2.0 */
/* The text of a state at its limits: full fields, little room, short names, texts that are cut. */
#include "core/base/layout.h"
#include "tests/lib/page_end_fixture.h"

TESTS_SHARE(page_end_map, page_end_unmap)

struct inner {
    uint32_t n;
};

struct outer {
    uint8_t bytes[2], next[2];
    uint32_t list[2];
    uint64_t added;
    struct inner i;
};

static const struct muster_layout inner_layout = MUSTER_LAYOUT(struct inner, KEPT(struct inner, n));

static const struct muster_layout outer_layout =
    MUSTER_LAYOUT(struct outer, KEPT(struct outer, bytes, next, list),
                  {.name = "added", AT(struct outer, added), .item = 8, .since = MUSTER_STATE_FORM},
                  PART(struct outer, i, inner_layout));

static struct outer o;
static char text[128], wrong[32];

/* Write `o` into the first bytes of `text`; the others become '#'. Returns the whole length. */
static size_t write_state(size_t size)
{
    struct muster_state s = {0};
    muster_state_add(&s, "o", &outer_layout, &o, 1);
    memset(text, '#', sizeof text);
    struct muster_text t = muster_text_in(text, size);
    muster_state_write(&s, &t);
    return t.length;
}

static const char *read_state(const char *words)
{
    struct muster_state s = {0};
    muster_state_add(&s, "o", &outer_layout, &o, 1);
    return muster_state_read(&s, text_at_page_end(words), wrong, sizeof wrong);
}

TEST(full_field_is_written_without_the_bytes_of_the_next)
{
    o = (struct outer){.bytes = {'a', 'b'}, .next = {'c', 'd'}};
    (void)write_state(sizeof text);
    assert_string_equal(text, "form=1 o{ bytes=ab next=cd }");
}

TEST(only_bytes_that_are_not_printable_are_escaped)
{
    o = (struct outer){.bytes = {' ', '!'}, .next = {'~', 0x7f}};
    (void)write_state(sizeof text);
    assert_string_equal(text, "form=1 o{ bytes=%20! next=~%7f }");
}

TEST(empty_struct_at_the_end_leaves_no_trace)
{
    o = (struct outer){0};
    (void)write_state(sizeof text);
    assert_string_equal(text, "form=1");
}

TEST(text_that_does_not_fit_is_cut_and_has_its_whole_length)
{
    static const char whole[] = "form=1 o{ list=1,2 }";
    o = (struct outer){.list = {1, 2}};
    for (size_t size = 0; size <= sizeof whole; size++) {
        assert_int_equal(write_state(size), strlen(whole));
        for (size_t i = 0; i < sizeof text; i++)
            assert_int_equal(text[i], i >= size ? '#' : i + 1 == size ? 0 : whole[i]);
    }
}

TEST(state_may_have_the_greatest_number_of_parts)
{
    static const char *const names[MUSTER_STATE_PARTS_MAX] = {
        "a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l", "m", "n", "o", "p"};
    struct inner parts[MUSTER_STATE_PARTS_MAX] = {[0] = {1}, [15] = {8}};
    struct muster_state full = {0};
    for (size_t i = 0; i < MUSTER_STATE_PARTS_MAX; i++)
        muster_state_add(&full, names[i], &inner_layout, &parts[i], 1);
    const struct muster_state *s = (const void *)at_page_end(&full, sizeof full).at;
    struct muster_text t = muster_text_in(text, sizeof text);
    muster_state_write(s, &t);
    assert_string_equal(text, "form=1 a{ n=1 } p{ n=8 }");
    assert_null(muster_state_read(s, muster_text_bytes("form=1 g{ n=7 }"), wrong, sizeof wrong));
    assert_true(parts[0].n == 0 && parts[6].n == 7 && parts[15].n == 0);
}

TEST(field_is_zero_if_a_text_of_its_first_form_leaves_it_out)
{
    o.added = 7;
    assert_null(read_state("form=1"));
    assert_int_equal(o.added, 0);
}

TEST(one_letter_is_a_name)
{
    assert_null(read_state("form=1 o{ i{ n=5 } }"));
    assert_int_equal(o.i.n, 5);
}

TEST(malformed_word_is_named_at_every_depth)
{
    static const char *const rows[][2] = {
        {"from=1 o{ }", "from=1"},
        {"form=1 { }", "{"},
        {"form=1 o{ { } }", "{"},
        {"form=1 o{ i{ n=x } }", "n=x"},
        {"form=1 o{ list=4294967296 }", "list=4294967296"},
        {"form=1 o{ bytes=%4", "bytes=%4"},
        {"form=1 o{", ""},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        const char *word = read_state(rows[i][0]);
        assert_non_null(word);
        assert_string_equal(word, rows[i][1]);
    }
}
