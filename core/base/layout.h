/* SPDX-License-Identifier: Apache-2.0 */
/* The state of a process as a text, from which a process of this or a later version goes on.
 *
 * Layouts list the fields of each struct by name. The text has every field that is not 0:
 *
 *   form=1 node{ now=57 health{ system=1 } } run.2{ state=1 until=0,0,7 text=a%20b }
 *
 * A later version must read what an earlier one wrote, so:
 * - A field that gets another name in C keeps its name in the text: write its row by hand.
 * - A new field gets a row by hand, with `since`, and MUSTER_STATE_FORM goes up. An older text
 *   leaves such a field as the struct's own init has set it.
 * - A field that is gone needs nothing: unknown names are passed over.
 * - Values of an enum keep their numbers: append new ones.
 * tests/style/check-layouts demands a row for each field. */
#ifndef MUSTER_CORE_BASE_LAYOUT_H
#define MUSTER_CORE_BASE_LAYOUT_H

#include "core/base/text.h"

#ifdef __cplusplus
extern "C" {
#endif

#define MUSTER_STATE_FORM 1

struct muster_layout_row {
    const char *name;                   /* in the text; null: the field is left out */
    uint32_t at, size;                  /* of the whole field, in bytes */
    uint32_t item;                      /* size of one number; 0: the field is bytes or a text */
    uint32_t since;                     /* the first form that has the field */
    bool is_text;                       /* ends with a 0 */
    const struct muster_layout *layout; /* of a struct, or of each one in an array */
    uint64_t most;                      /* a greater number is refused; 0: none is */
};

struct muster_layout {
    size_t size;                         /* of the struct */
    const struct muster_layout_row *row; /* ends with one of size 0 */
};

/* The layout of a struct, such as MUSTER_LAYOUT(struct a, KEPT(struct a, b, c)). */
/* clang-format off */
#define MUSTER_LAYOUT(type, ...) \
    {.size = sizeof(type), .row = (const struct muster_layout_row[]){__VA_ARGS__, {0}}}
/* clang-format on */

/* KEPT: up to 16 fields, each a number, a text, bytes, or an array of numbers. INDEX: one of
 * these, and numbers above `most_` are refused, because they count or choose something. PART: a
 * struct with a layout, or an array of such. LEFT_OUT: up to 16 fields that init sets, such as
 * pointers, or that are not needed. */
#define KEPT(type, ...)         EACH(__VA_ARGS__)(KEPT_FIELD, type, __VA_ARGS__)
#define LEFT_OUT(type, ...)     EACH(__VA_ARGS__)(LEFT_OUT_FIELD, type, __VA_ARGS__)
#define KEPT_FIELD(type, field) INDEX(type, field, 0)
#define INDEX(type, field, most_)                                                                  \
    {                                                                                              \
        .name = #field, AT(type, field), .item = ITEM_SIZE(((type *)0)->field),                    \
        .is_text = IS_TEXT(((type *)0)->field), .most = (most_)                                    \
    }
/* For an array of arrays: item is the type of a number. */
#define NUMBERS(type, field, item_)                                                                \
    {                                                                                              \
        .name = #field, AT(type, field), .item = sizeof(item_)                                     \
    }
#define PART(type, field, layout_)                                                                 \
    {                                                                                              \
        .name = #field, AT(type, field), .layout = &(layout_)                                      \
    }
#define LEFT_OUT_FIELD(type, field)                                                                \
    {                                                                                              \
        AT(type, field)                                                                            \
    }
#define AT(type, field) .at = offsetof(type, field), .size = sizeof(((type *)0)->field)
#define ITEM_SIZE(field)                                                                           \
    _Generic((field), char * : 0, uint8_t * : 0, bool * : sizeof(bool), uint16_t * : 2,            \
             uint32_t * : 4, uint64_t * : 8, default : sizeof(field))
#define IS_TEXT(field) _Generic((field), char * : true, default : false)

/* EACH(a, b, c)(row, type, a, b, c) is row(type, a), row(type, b), row(type, c). */
#define EACH(...)                                                                                  \
    EACH_OF(__VA_ARGS__, EACH_16, EACH_15, EACH_14, EACH_13, EACH_12, EACH_11, EACH_10, EACH_9,    \
            EACH_8, EACH_7, EACH_6, EACH_5, EACH_4, EACH_3, EACH_2, EACH_1, 0)
#define EACH_OF(f1, f2, f3, f4, f5, f6, f7, f8, f9, f10, f11, f12, f13, f14, f15, f16, each, ...)  \
    each
#define EACH_1(row, type, field)       row(type, field)
#define EACH_2(row, type, field, ...)  row(type, field), EACH_1(row, type, __VA_ARGS__)
#define EACH_3(row, type, field, ...)  row(type, field), EACH_2(row, type, __VA_ARGS__)
#define EACH_4(row, type, field, ...)  row(type, field), EACH_3(row, type, __VA_ARGS__)
#define EACH_5(row, type, field, ...)  row(type, field), EACH_4(row, type, __VA_ARGS__)
#define EACH_6(row, type, field, ...)  row(type, field), EACH_5(row, type, __VA_ARGS__)
#define EACH_7(row, type, field, ...)  row(type, field), EACH_6(row, type, __VA_ARGS__)
#define EACH_8(row, type, field, ...)  row(type, field), EACH_7(row, type, __VA_ARGS__)
#define EACH_9(row, type, field, ...)  row(type, field), EACH_8(row, type, __VA_ARGS__)
#define EACH_10(row, type, field, ...) row(type, field), EACH_9(row, type, __VA_ARGS__)
#define EACH_11(row, type, field, ...) row(type, field), EACH_10(row, type, __VA_ARGS__)
#define EACH_12(row, type, field, ...) row(type, field), EACH_11(row, type, __VA_ARGS__)
#define EACH_13(row, type, field, ...) row(type, field), EACH_12(row, type, __VA_ARGS__)
#define EACH_14(row, type, field, ...) row(type, field), EACH_13(row, type, __VA_ARGS__)
#define EACH_15(row, type, field, ...) row(type, field), EACH_14(row, type, __VA_ARGS__)
#define EACH_16(row, type, field, ...) row(type, field), EACH_15(row, type, __VA_ARGS__)

/* The parts of a process's state: structs, or arrays of them, each with a name. */
#define MUSTER_STATE_PARTS_MAX 16
struct muster_state {
    uint32_t count;
    struct muster_state_part {
        const char *name;
        const struct muster_layout *layout;
        void *at;
        uint32_t items; /* of the array; 1 for a struct */
    } part[MUSTER_STATE_PARTS_MAX];
};

void muster_state_add(struct muster_state *s, const char *name, const struct muster_layout *layout,
                      void *at, uint32_t items);
/* Append the text. */
void muster_state_write(const struct muster_state *s, struct muster_text *t);
/* Set the parts, whose structs have been initialised, from a text. Null: it is done. Else a word of
 * the text that is malformed, or has a form or a number that this version does not know; the parts
 * must not be used then. */
const char *muster_state_read(const struct muster_state *s, struct muster_bytes text, char *room,
                              size_t size);

#ifdef __cplusplus
}
#endif

#endif
