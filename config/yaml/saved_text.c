/* SPDX-License-Identifier: Apache-2.0 */
/* Byte-order marks and line ends: see saved_text.h. */
#include "config/yaml/saved_text.h"

#include <string.h>

struct muster_bytes muster_saved_text_body(struct muster_bytes saved)
{
    if (saved.size < 3 || memcmp(saved.at, "\xef\xbb\xbf", 3) != 0)
        return saved;
    return (struct muster_bytes){saved.at + 3, saved.size - 3};
}

bool muster_saved_text_is_wide(struct muster_bytes saved)
{
    if (saved.size < 4)
        return false;
    const uint8_t *at = saved.at;
    return memcmp(at, "\xff\xfe", 2) == 0 || memcmp(at, "\xfe\xff", 2) == 0 ||
           memcmp(at, "\0\0\xfe\xff", 4) == 0 || (at[0] && !at[1] && !at[3]) ||
           (!at[0] && !at[2] && at[3]);
}

bool muster_saved_text_is_plain(struct muster_bytes saved)
{
    return muster_saved_text_body(saved).size == saved.size &&
           (saved.size == 0 || !memchr(saved.at, '\r', saved.size));
}

size_t muster_saved_text_tidy(char *text, size_t size)
{
    const struct muster_bytes saved = {(const uint8_t *)text, size};
    size_t used = 0;
    if (muster_saved_text_is_plain(saved))
        return size;
    for (size_t i = size - muster_saved_text_body(saved).size; i < size; i++) {
        if (text[i] != '\r')
            text[used++] = text[i];
        else if (i + 1 == size || text[i + 1] != '\n')
            text[used++] = '\n';
    }
    if (used < size)
        text[used] = 0;
    return used;
}
