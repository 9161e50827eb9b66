/* SPDX-License-Identifier: Apache-2.0 */
/* Reads standard input once, and keeps what it has read until the program ends. */
#include "tools/muster/standard_input.h"

#include "config/yaml/saved_text.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SIZE_MAX_INPUT ((size_t)1 << 30)

static struct {
    uint8_t *saved; /* as it came */
    size_t size, room;
} input;

/* Read until there are so many bytes, or no more. False after an error. */
static bool read_up_to(size_t most)
{
    while (input.size < most && !feof(stdin) && !ferror(stdin)) {
        if (input.size == input.room) {
            const size_t larger = input.room > 0 ? 2 * input.room : MUSTER_INPUT_BEGINNING;
            uint8_t *moved = realloc(input.saved, larger);
            if (!moved)
                return false;
            input.saved = moved;
            input.room = larger;
        }
        input.size += fread(input.saved + input.size, 1, input.room - input.size, stdin);
    }
    return !ferror(stdin);
}

bool muster_input_is(const char *path)
{
    return strcmp(path, "-") == 0;
}

void muster_input_add(struct muster_sources *s, const char *path)
{
    size_t size;
    if (!muster_input_is(path) || !read_up_to(SIZE_MAX_INPUT) || !feof(stdin))
        return;
    char *text = muster_saved_text_copy((struct muster_bytes){input.saved, input.size}, &size);
    muster_source_add(s, path, text, size);
    free(text);
}

struct muster_bytes muster_input_beginning(void)
{
    (void)read_up_to(MUSTER_INPUT_BEGINNING); /* an error shows when the rest is read */
    return (struct muster_bytes){input.saved, input.size};
}

bool muster_input_has_trace(void)
{
    static const char begin[] = "{\"muster\":";
    size_t size;
    char *text = muster_saved_text_copy(muster_input_beginning(), &size);
    const bool is_trace = strncmp(text, begin, sizeof begin - 1) == 0;
    free(text);
    return is_trace;
}
