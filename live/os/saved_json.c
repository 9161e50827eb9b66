/* SPDX-License-Identifier: Apache-2.0 */
/* JSON as programs save it: see saved_json.h. */
#include "live/os/saved_json.h"

#include "config/yaml/odd_characters.h"
#include "config/yaml/saved_text.h"
#include "live/port_memory.h"
#include "live/reserve.h"

#include <stdio.h>
#include <string.h>

#define FLAGS JSON_ALLOW_NUL

/* The length of the word of Python for a number that JSON lacks; 0: there is none at `at`. */
static size_t non_finite_length(const char *at, size_t size)
{
    static const char *const words[] = {"NaN", "Infinity", "-Infinity"};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++)
        if (size >= strlen(words[i]) && memcmp(at, words[i], strlen(words[i])) == 0)
            return strlen(words[i]);
    return 0;
}

/* Copy JSON with these words in quotes. Returns the size of the copy: at most twice as much. */
static size_t quote_non_finite(struct muster_bytes json, char *out)
{
    const char *text = (const char *)json.at;
    bool is_in_string = false;
    size_t used = 0;
    for (size_t i = 0; i < json.size;) {
        const size_t word = is_in_string ? 0 : non_finite_length(text + i, json.size - i);
        if (word > 0) {
            used += (size_t)snprintf(out + used, word + 3, "\"%.*s\"", (int)word, text + i);
            i += word;
            continue;
        }
        is_in_string ^= text[i] == '"';
        if (text[i] == '\\' && i + 1 < json.size)
            out[used++] = text[i++];
        out[used++] = text[i++];
    }
    return used;
}

struct loading {
    struct muster_bytes json;
    size_t flags;
    json_error_t *reason;
    json_t *root;
};

static void load(void *loading)
{
    struct loading *l = loading;
    l->root = json_loadb((const char *)l->json.at, l->json.size, l->flags, l->reason);
}

json_t *muster_json_load(struct muster_bytes json, size_t flags, json_error_t *ret_reason)
{
    struct loading l = {json, flags, ret_reason};
    if (!live_memory_try(load, &l) && ret_reason)
        *ret_reason = (json_error_t){.text = "out of memory"};
    return l.root;
}

static json_t *parse(struct muster_bytes json, json_error_t *ret_reason)
{
    json_t *root = muster_json_load(json, FLAGS, ret_reason);
    if (root || json_error_code(ret_reason) != json_error_numeric_overflow)
        return root;
    return muster_json_load(json, FLAGS | JSON_DECODE_INT_AS_REAL, ret_reason);
}

static bool follows_comma(const char *text, size_t at)
{
    while (at > 0 && strchr(" \t\r\n", text[at - 1]))
        at--;
    return at > 0 && text[at - 1] == ',';
}

/* jansson's own words for an error quote the file, or name no cause. */
static void explain(const char *text, size_t size, json_error_t *reason)
{
    static const char *const python[] = {" near 'True'", " near 'False'", " near 'None'",
                                         " near '''"};
    const size_t end = (size_t)reason->position < size ? (size_t)reason->position : size;
    size_t last = end - (end > 0); /* the character at which it stopped */
    while (last > 0 && ((uint8_t)text[last] & 0xc0) == 0x80)
        last--;
    const struct muster_odd_character odd = muster_odd_character_at(text + last);
    const char *cause = odd.size > 0 ? odd.advice : NULL;
    for (size_t i = 0; i < sizeof python / sizeof *python; i++)
        if (strstr(reason->text, python[i]))
            cause = "JSON has true, false, null and double quotes; in Python use json.dump";
    if (text[last] == '`')
        cause = "a fence of Markdown; delete this line";
    if (text[last] == '/')
        cause = "JSON has no comments; delete this one";
    if (follows_comma(text, last) && (text[last] == '}' || text[last] == ']'))
        cause = "JSON has no comma before a closing bracket; delete it";
    if (strstr(reason->text, "invalid Unicode"))
        cause = "this escape is no character; \\ud800 to \\udfff come in pairs";
    if (json_error_code(reason) == json_error_invalid_utf8)
        cause = "this is not UTF-8, but perhaps Latin-1; save it as UTF-8";
    char *near = strstr(reason->text, " near ");
    if (cause)
        (void)snprintf(reason->text, sizeof reason->text - 1, "%s", cause);
    else if (near)
        *near = 0;
}

json_t *muster_saved_json_parse(struct muster_bytes json, char *why, size_t size)
{
    json_error_t reason;
    if (muster_saved_text_is_wide(json)) {
        (void)snprintf(why, size, MUSTER_SAVED_TEXT_WIDE);
        return NULL;
    }
    char *text = live_alloc(2 * json.size + 1);
    const size_t length = quote_non_finite(muster_saved_text_body(json), text);
    text[length] = 0;
    json_t *root = parse((struct muster_bytes){(const uint8_t *)text, length}, &reason);
    if (!root) {
        explain(text, length, &reason);
        (void)snprintf(why, size, "no valid JSON in line %d, column %d: %s", reason.line,
                       reason.column, reason.text);
    }
    free(text);
    return root;
}
