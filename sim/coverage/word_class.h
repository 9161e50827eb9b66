/* SPDX-License-Identifier: Apache-2.0 */
/* Tells the words of a message, log line or path from the data in it: numbers, ids and temporary
 * names. Coverage, reports and findings all use this rule to decide whether two texts are alike. */
#ifndef MUSTER_SIM_COVERAGE_WORD_CLASS_H
#define MUSTER_SIM_COVERAGE_WORD_CLASS_H

#include "core/base/text.h"

enum muster_word_class {
    MUSTER_WORD_NONE,      /* one byte that is not part of a word */
    MUSTER_WORD_FIXED,     /* probably the same in every run */
    MUSTER_WORD_DATA,      /* it has a digit, is hexadecimal or a UUID, or looks random */
    MUSTER_WORD_TEMPORARY, /* "tmp" and a suffix */
};

struct muster_word {
    enum muster_word_class class;
    size_t size; /* in bytes; at least 1 */
};

/* Classify the start of a text of `size` > 0 bytes. A word consists of ASCII letters, digits and
 * '_'. in_path: any mix of upper and lower case counts as random, as in the names of mkstemp. */
struct muster_word muster_word_at(const uint8_t *text, size_t size, bool in_path);

/* The length of `name` if the text starts with it and no word goes on after it; else 0. */
size_t muster_name_at(const uint8_t *text, size_t size, const char *name);

#endif
