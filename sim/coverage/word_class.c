/* SPDX-License-Identifier: Apache-2.0 */
/* See word_class.h. */
#include "sim/coverage/word_class.h"

#include <assert.h>
#include <string.h>

#define HEX_MIN    6 /* letters; shorter words, such as "added", are more often English than ids */
#define HUMPS_MIN  3 /* changes from lower to upper case in a random word, */
#define HUMP_BYTES 4 /* which are closer together than in CamelCase */

enum { LOWER = 1, UPPER = 2, DIGIT = 4, NOT_HEX = 8 };

static unsigned type_of(uint8_t c)
{
    if (c >= 'a' && c <= 'z')
        return c <= 'f' ? LOWER : LOWER | NOT_HEX;
    if (c >= 'A' && c <= 'Z')
        return c <= 'F' ? UPPER : UPPER | NOT_HEX;
    return c >= '0' && c <= '9' ? DIGIT : c == '_' ? NOT_HEX : 0;
}

/* One UUID in fifty has a group without digits, so it is taken whole. Returns its size, or 0. */
static size_t uuid_at(const uint8_t *text, size_t size)
{
    static const char shape[] = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
    if (size < sizeof shape - 1)
        return 0;
    for (size_t i = 0; shape[i]; i++) {
        const unsigned type = type_of(text[i]);
        if (shape[i] == '-' ? text[i] != '-' : type == 0 || (type & NOT_HEX))
            return 0;
    }
    return sizeof shape - 1;
}

struct muster_word muster_word_at(const uint8_t *text, size_t size, bool in_path)
{
    unsigned types = 0;
    size_t n = 0, humps = 0;
    assert(size > 0);
    for (unsigned last = 0, type; n < size && (type = type_of(text[n])); n++, last = type) {
        types |= type;
        humps += (last & LOWER) && (type & UPPER);
    }
    if (n == 0)
        return (struct muster_word){MUSTER_WORD_NONE, 1};
    if (n > 3 && memcmp(text, "tmp", 3) == 0)
        return (struct muster_word){MUSTER_WORD_TEMPORARY, n};
    const bool is_hex = !(types & NOT_HEX) && n >= HEX_MIN;
    const size_t uuid = is_hex ? uuid_at(text, size) : 0;
    const bool is_random = in_path ? (types & LOWER) && (types & UPPER)
                                   : humps >= HUMPS_MIN && humps * HUMP_BYTES >= n;
    const bool is_data = (types & DIGIT) || is_hex || is_random;
    return (struct muster_word){is_data ? MUSTER_WORD_DATA : MUSTER_WORD_FIXED, uuid ? uuid : n};
}

size_t muster_name_at(const uint8_t *text, size_t size, const char *name)
{
    const size_t n = strlen(name);
    return n <= size && memcmp(text, name, n) == 0 && (n == size || !type_of(text[n])) ? n : 0;
}
