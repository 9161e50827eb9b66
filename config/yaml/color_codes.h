/* SPDX-License-Identifier: Apache-2.0 */
/* The codes by which programs color their output. Text for people is shown without them. */
#ifndef MUSTER_CONFIG_YAML_COLOR_CODES_H
#define MUSTER_CONFIG_YAML_COLOR_CODES_H

#include <stddef.h>

/* The bytes of the color code that a text of `size` bytes begins with, or 0. */
static inline size_t muster_color_length(const void *text, size_t size)
{
    const char *at = text;
    size_t n = 2;
    if (size < 3 || at[0] != '\033' || at[1] != '[')
        return 0;
    while (n < size && at[n] >= '0' && at[n] <= ';')
        n++;
    return n < size && at[n] == 'm' ? n + 1 : 0;
}

/* Remove them from a string of `size` bytes, and terminate it. Returns its new size. */
static inline size_t muster_colors_remove(char *text, size_t size)
{
    size_t used = 0;
    for (size_t i = 0, color; i < size; i += color > 0 ? color : 1)
        if ((color = muster_color_length(text + i, size - i)) == 0)
            text[used++] = text[i];
    text[used] = 0;
    return used;
}

#endif
