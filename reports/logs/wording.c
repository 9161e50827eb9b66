/* SPDX-License-Identifier: Apache-2.0 */
/* See wording.h. */
#include "reports/logs/wording.h"

#include "config/yaml/color_codes.h"
#include "core/base/text.h"
#include "sim/coverage/word_class.h"
#include "trace/inline_xxhash.h"

#include <assert.h>
#include <ctype.h>

#define WORDS_MAX 24

static bool is_variable(struct muster_bytes word, const char *const *nodes, uint32_t count)
{
    for (size_t i = 0; i < word.size;) {
        const struct muster_word part = muster_word_at(word.at + i, word.size - i, false);
        if (part.class == MUSTER_WORD_DATA || part.class == MUSTER_WORD_TEMPORARY)
            return true;
        i += part.size;
    }
    for (uint32_t i = 0; i < count; i++)
        if (muster_text_equal(word, nodes[i]))
            return true;
    return word.size < 2;
}

static bool is_word_byte(uint8_t c)
{
    return c >= 0x80 || isalnum(c) || c == '_' || c == '-';
}

uint64_t muster_line_wording(struct muster_bytes line, const char *const *nodes, uint32_t count)
{
    uint64_t hash = 0;
    for (size_t at = 0, words = 0; at < line.size && words < WORDS_MAX;) {
        struct muster_bytes word = {line.at + at, 0};
        const size_t color = muster_color_length(word.at, line.size - at);
        while (at + word.size < line.size && is_word_byte(word.at[word.size]))
            word.size++;
        at += word.size > 0 ? word.size : color > 0 ? color : 1;
        if (word.size == 0 || is_variable(word, nodes, count))
            continue;
        hash = XXH64(word.at, word.size, hash);
        words++;
    }
    return hash | UINT64_C(1) << 63;
}

/* The slot that has the wording, or the free one where it belongs. */
static size_t find_slot(const struct muster_wordings *b, uint64_t wording)
{
    size_t i = wording % MUSTER_WORDINGS_SLOTS;
    assert(wording != 0);
    assert(b->count < MUSTER_WORDINGS_SLOTS);
    while (b->slot[i] != 0 && b->slot[i] != wording)
        i = (i + 1) % MUSTER_WORDINGS_SLOTS;
    return i;
}

bool muster_wordings_add(struct muster_wordings *b, uint64_t wording)
{
    const size_t i = find_slot(b, wording);
    if (b->slot[i] != 0 || b->is_full)
        return false;
    b->slot[i] = wording;
    b->is_full = ++b->count == MUSTER_WORDINGS_SLOTS / 2;
    return true;
}

bool muster_line_is_unusual(const struct muster_wordings *b, const struct muster_trace *t,
                            const struct muster_record *r)
{
    return b && !b->is_full && r->kind == MUSTER_LOG_LINE &&
           b->slot[find_slot(b, muster_line_wording(r->data, t->names, t->members))] == 0;
}
