/* SPDX-License-Identifier: Apache-2.0 */
/* Values for the API's answers. */
#include "live/admin/json_values.h"

#include <stdlib.h>
#include <string.h>

#define UTF8_LONGEST 4

/* The bytes of the character that `text` begins with; 0 if it is not UTF-8. Jansson decides. */
static size_t character_size(const char *text)
{
    for (size_t size = 1; size <= UTF8_LONGEST && text[size - 1]; size++) {
        json_t *character = json_stringn(text, size);
        if (character) {
            json_decref(character);
            return size;
        }
    }
    return 0;
}

json_t *admin_json_text(const char *text)
{
    if (!text || !text[0])
        return json_null();
    json_t *string = json_string(text);
    if (string)
        return string;
    char *copy = strdup(text);
    if (!copy)
        return NULL;
    for (char *at = copy; *at;) {
        const size_t size = character_size(at);
        if (size == 0)
            *at = '?';
        at += size > 0 ? size : 1;
    }
    string = json_string(copy);
    free(copy);
    return string;
}

json_t *admin_json_seconds(muster_dur duration)
{
    const uint64_t ms = duration / MUSTER_MILLISECOND;
    return json_real((double)ms / 1000);
}

json_t *admin_json_share(uint32_t ppm)
{
    return json_real((double)ppm / MUSTER_PPM);
}

json_t *admin_json_count(uint64_t count, bool is_known)
{
    return is_known && count <= MUSTER_INTEGER_MAX ? json_integer((json_int_t)count) : json_null();
}
