/* SPDX-License-Identifier: Apache-2.0 */
/* JSON as programs save it: see saved_json.h. */
#include "live/saved_json.h"

#include "config/yaml/odd_characters.h"
#include "config/yaml/saved_text.h"
#include "live/memory_or_exit.h"

#include <stdio.h>
#include <string.h>

#define FLAGS (JSON_REJECT_DUPLICATES | JSON_ALLOW_NUL)

static bool begins_with(struct muster_bytes json, const char *text)
{
    const size_t length = strlen(text);
    return json.size >= length && memcmp(json.at, text, length) == 0;
}

/* The length of the word at the beginning that stands for a number which JSON does not have; 0:
 * there is none. */
static size_t no_number(struct muster_bytes json)
{
    static const char *const words[] = {"NaN", "Infinity", "-Infinity"};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++)
        if (begins_with(json, words[i]))
            return strlen(words[i]);
    return 0;
}

/* Copy the JSON with such words as texts, in quotes. Returns its size: at most twice as much. */
static size_t quote_no_numbers(struct muster_bytes json, char *out)
{
    size_t used = 0;
    bool in_text = false, escaped = false;
    while (json.size > 0) {
        size_t length = in_text ? 0 : no_number(json);
        const bool quoted = length > 0;
        if (quoted) {
            out[used++] = '"';
        } else {
            in_text = in_text != (*json.at == '"' && !escaped);
            escaped = in_text && *json.at == '\\' && !escaped;
            length = 1;
        }
        memcpy(out + used, json.at, length);
        used += length;
        if (quoted)
            out[used++] = '"';
        json.at += length;
        json.size -= length;
    }
    return used;
}

static json_t *parse(struct muster_bytes json, json_error_t *ret_reason)
{
    json_t *root = json_loadb((const char *)json.at, json.size, FLAGS, ret_reason);
    if (root || json_error_code(ret_reason) != json_error_numeric_overflow)
        return root;
    return json_loadb((const char *)json.at, json.size, FLAGS | JSON_DECODE_INT_AS_REAL,
                      ret_reason);
}

static json_t *parse_leniently(char *text, size_t size, json_error_t *ret_reason)
{
    json_error_t second;
    muster_saved_text_blank_json_extras(text, size);
    const struct muster_bytes json = {(const uint8_t *)text, size};
    json_t *root = parse(json, ret_reason);
    if (root || json_error_code(ret_reason) != json_error_invalid_syntax)
        return root;
    char *quoted = live_alloc(2 * json.size + 1);
    size_t length = quote_no_numbers(json, quoted);
    if (length > json.size)
        root = parse((struct muster_bytes){(const uint8_t *)quoted, length}, &second);
    free(quoted);
    return root;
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
    size_t length;
    char *text = muster_saved_text_copy(json, &length);
    json_t *root = parse_leniently(text, length, &reason);
    if (!root) {
        explain(text, length, &reason);
        (void)snprintf(why, size, "no valid JSON in line %d, column %d: %s", reason.line,
                       reason.column, reason.text);
    }
    free(text);
    return root;
}
