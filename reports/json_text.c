/* SPDX-License-Identifier: Apache-2.0 */
/* See json_text.h. */
#include "reports/json_text.h"

#include "config/yaml/memory.h"
#include "config/yaml/utf8.h"
#include "reports/output_buffer.h"

#include <stdlib.h>
#include <string.h>

static json_t *need(json_t *value)
{
    if (!value)
        muster_memory_short();
    return value;
}

/* jansson takes only UTF-8. The caller frees the copy. */
static char *copy_as_utf8(const char *text)
{
    char *copy = muster_memory_need(2 * strlen(text) + 1), *to = copy;
    while (*text) {
        uint32_t character;
        const uint32_t length = muster_utf8_decode(text, &character);
        const uint8_t byte = (uint8_t)*text;
        if (length > 0) {
            memcpy(to, text, length);
        } else {
            to[0] = (char)(0xc0 | byte >> 6);
            to[1] = (char)(0x80 | (byte & 0x3f));
        }
        to += length > 0 ? length : 2;
        text += length > 0 ? length : 1;
    }
    *to = 0;
    return copy;
}

json_t *muster_json_string(const char *text)
{
    char *valid = copy_as_utf8(text);
    json_t *string = need(json_string_nocheck(valid));
    free(valid);
    return string;
}

json_t *muster_json_integer(uint64_t value)
{
    return need(json_integer(value <= INT64_MAX ? (json_int_t)value : INT64_MAX));
}

json_t *muster_json_strings(const char *const *texts)
{
    json_t *array = need(json_array());
    for (; *texts; texts++)
        muster_json_put_text(array, NULL, *texts);
    return array;
}

json_t *muster_json_put(json_t *container, const char *key, json_t *value)
{
    char *valid = key ? copy_as_utf8(key) : NULL;
    if (key ? json_object_set_new_nocheck(container, valid, value)
            : json_array_append_new(container, value))
        muster_memory_short();
    free(valid);
    return value;
}

void muster_json_put_text(json_t *container, const char *key, const char *text)
{
    muster_json_put(container, key, muster_json_string(text));
}

void muster_json_put_integer(json_t *container, const char *key, uint64_t value)
{
    muster_json_put(container, key, muster_json_integer(value));
}

void muster_json_put_if_any(json_t *container, const char *key, const char *text)
{
    if (text && text[0])
        muster_json_put_text(container, key, text);
}

/* jansson escapes every control character but DEL. Takes the text, and returns a new one. */
static char *escape_delete(char *text)
{
    size_t size = 1;
    for (const char *c = text; *c; c++)
        size += *c == '\x7f' ? strlen("\\u007f") : 1;
    char *escaped = muster_memory_need(size), *at = escaped;
    for (const char *c = text; *c; c++) {
        if (*c == '\x7f')
            at = stpcpy(at, "\\u007f");
        else
            *at++ = *c;
    }
    *at = 0;
    free(text);
    return escaped;
}

char *muster_json_dump(json_t *value, size_t flags)
{
    json_malloc_t take;
    json_free_t give;
    /* If memory is short, jansson may silently leave out a key. */
    json_get_alloc_funcs(&take, &give);
    json_set_alloc_funcs(muster_memory_need, free);
    char *text = json_dumps(value, flags | JSON_ENSURE_ASCII | JSON_ENCODE_ANY);
    json_set_alloc_funcs(take, give);
    if (!text)
        muster_memory_short();
    json_decref(value);
    return escape_delete(text);
}

void muster_json_print(FILE *out, json_t *value, size_t flags, int depth)
{
    char *text = muster_json_dump(value, flags);
    for (char *rest = text; rest;) {
        fputs(strsep(&rest, "\n"), out);
        if (rest)
            fprintf(out, "\n%*s", depth, "");
    }
    free(text);
}

void muster_json_text(FILE *out, const char *text)
{
    muster_json_print(out, muster_json_string(text), 0, 0);
}

void muster_json_add_text(struct muster_output *o, const char *text)
{
    char *string = muster_json_dump(muster_json_string(text), 0);
    for (const char *at = string; *at; at++)
        muster_output_text(o, (const char[]){*at, 0});
    free(string);
}
