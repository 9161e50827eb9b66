/* SPDX-License-Identifier: Apache-2.0 */
/* Characters that come with text from a browser, a chat or a word processor, and look like those of
 * YAML and JSON or like nothing at all. */
#ifndef MUSTER_CONFIG_YAML_ODD_CHARACTERS_H
#define MUSTER_CONFIG_YAML_ODD_CHARACTERS_H

#include "core/types.h"

enum muster_odd_kind { MUSTER_ODD_BLANK, MUSTER_ODD_QUOTE, MUSTER_ODD_OTHER };

struct muster_odd_character {
    enum muster_odd_kind kind;
    uint32_t size;   /* bytes of UTF-8; 0: the character is not odd */
    uint32_t column; /* from 1, where a line was searched */
    char advice[96]; /* "a non-breaking space (U+00A0); type a blank" */
};

/* The character at the front of a text, which ends in a 0. */
struct muster_odd_character muster_odd_character_at(const char *text);
/* The first one of a line, before its comment. The line ends at "\n" or 0. */
struct muster_odd_character muster_odd_character_in(const char *line);

#endif
