/* SPDX-License-Identifier: Apache-2.0 */
/* Values as JSON that is also YAML: the parameters of an action, and texts of a written config. */
#include "config/node/enhanced_parts.h"
#include "config/yaml/plain_scalar.h"

#include <string.h>

#define DEPTH_MAX 8 /* a recording puts the config into a document of its own */

/* The character at the front of a text, and its bytes; false where that is no UTF-8. */
static bool decode(const char *text, uint32_t *ret_character, size_t *ret_size)
{
    static const uint32_t least[] = {0, 0, 0x80, 0x800, 0x10000};
    uint8_t first = (uint8_t)text[0];
    size_t size = first < 0x80 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
    uint32_t character = size == 1 ? first : first & (0x7fU >> size);
    if ((first >= 0x80 && first < 0xc2) || first >= 0xf5)
        return false;
    for (size_t i = 1; i < size; i++) {
        if (((uint8_t)text[i] & 0xc0) != 0x80) /* the final 0 ends it, too */
            return false;
        character = character << 6 | ((uint8_t)text[i] & 0x3f);
    }
    if (character < least[size] || (character >= 0xd800 && character < 0xe000) ||
        character > 0x10ffff)
        return false;
    *ret_character = character;
    *ret_size = size;
    return true;
}

/* Whether YAML takes a character for itself within double quotes: no control character, no end of a
 * line, no mark of the order of bytes. */
static bool is_plain(uint32_t character)
{
    return (character >= 0x20 && character < 0x7f) ||
           (character >= 0xa0 && character != 0x2028 && character != 0x2029 &&
            character != 0xfeff && character != 0xfffe && character != 0xffff);
}

bool write_json_string(struct muster_text *t, const char *text)
{
    uint32_t character;
    muster_text_add(t, "\"");
    for (size_t size; *text; text += size) {
        if (!decode(text, &character, &size))
            return false;
        if (character == '"' || character == '\\')
            muster_text_add(t, "\\");
        if (is_plain(character)) {
            muster_text_add_bytes(t, (struct muster_bytes){(const uint8_t *)text, size});
        } else {
            muster_text_add(t, "\\u");
            muster_text_add_hex(t, character, 4);
        }
    }
    muster_text_add(t, "\"");
    return true;
}

static int put_string(struct muster_mark mark, const char *text, struct muster_text *t,
                      struct muster_diagnostics *d)
{
    if (write_json_string(t, text))
        return 0;
    return muster_refuse(d, mark, "'%.60s' is no UTF-8", text);
}

static int put_scalar(const struct muster_doc *node, struct muster_text *t,
                      struct muster_diagnostics *d)
{
    const char *word = muster_doc_is_null(node) ? "null" : muster_doc_truth(node);
    if (word)
        muster_text_add(t, word);
    if (word || muster_doc_write_number(node, t))
        return 0;
    muster_doc_warn_of_text(node, d);
    return put_string(node->mark, node->text, t, d);
}

static int put_value(const struct muster_doc *node, uint32_t depth, struct muster_text *t,
                     struct muster_diagnostics *d)
{
    if (node->kind == MUSTER_NODE_SCALAR)
        return put_scalar(node, t, d);
    if (depth == 0)
        return muster_refuse(d, node->mark, "parameters are nested too deeply");
    bool mapping = node->kind == MUSTER_NODE_MAPPING;
    muster_text_add(t, mapping ? "{" : "[");
    for (const struct muster_doc *one = node->first; one; one = one->next) {
        muster_text_add(t, one == node->first ? "" : ",");
        if (mapping && put_string(one->key_mark, one->key, t, d) != 0)
            return MUSTER_E_INVALID;
        muster_text_add(t, mapping ? ":" : "");
        if (put_value(one, depth - 1, t, d) != 0)
            return MUSTER_E_INVALID;
    }
    muster_text_add(t, mapping ? "}" : "]");
    return 0;
}

int muster_doc_json(const struct muster_doc *node, const char *what, char *text, size_t size,
                    struct muster_diagnostics *d)
{
    struct muster_text t = muster_text_in(text, size);
    if (put_value(node, DEPTH_MAX, &t, d) != 0)
        return MUSTER_E_INVALID;
    if (!muster_text_is_cut(&t))
        return 0;
    return muster_refuse(d, node->mark, "the %s are %zu bytes of JSON, at most %zu are allowed",
                         what, t.length, size - 1);
}
