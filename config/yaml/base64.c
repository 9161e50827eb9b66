/* SPDX-License-Identifier: Apache-2.0 */
/* See base64.h. */
#include "config/yaml/base64.h"

#include <string.h>

#define BLANKS " \t\r\n"

static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

const char *muster_base64_encode(struct muster_bytes bytes, struct muster_memory *m)
{
    char *text = muster_memory_take(m, (bytes.size + 2) / 3 * 4 + 1), *to = text;
    for (size_t at = 0; at < bytes.size; at += 3) {
        uint32_t bits = 0;
        for (size_t i = 0; i < 3; i++)
            bits = bits << 8 | (at + i < bytes.size ? bytes.at[at + i] : 0U);
        for (size_t i = 0; i < 4; i++)
            *to++ = (char)(at + i <= bytes.size ? digits[bits >> (18 - 6 * i) & 63] : '=');
    }
    return text;
}

struct muster_bytes muster_base64_decode(const char *text, struct muster_memory *m)
{
    uint8_t *bytes = muster_memory_take(m, strlen(text) + 1);
    size_t size = 0;
    uint32_t bits = 0, count = 0;
    for (; *(text += strspn(text, BLANKS)) && strchr(digits, *text); text++) {
        bits = (bits & 0xff) << 6 | (uint32_t)(strchr(digits, *text) - digits);
        if ((count += 6) >= 8)
            bytes[size++] = (uint8_t)(bits >> (count -= 8));
    }
    const bool is_whole = count < 6 && !text[strspn(text, "=" BLANKS)];
    return is_whole ? (struct muster_bytes){bytes, size} : (struct muster_bytes){NULL, 0};
}
