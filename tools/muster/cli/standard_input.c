/* SPDX-License-Identifier: Apache-2.0 */
/* Reads standard input once, and keeps what it has read until the program ends. */
#include "tools/muster/cli/standard_input.h"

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
    if (muster_input_is(path) && read_up_to(SIZE_MAX_INPUT) && feof(stdin))
        muster_source_add(s, path, (const char *)input.saved, input.size);
}

struct muster_bytes muster_input_beginning(void)
{
    (void)read_up_to(MUSTER_INPUT_BEGINNING); /* an error shows when the rest is read */
    return (struct muster_bytes){input.saved, input.size};
}

bool muster_input_has_trace(void)
{
    static const char begin[] = "{\"muster\":";
    const struct muster_bytes text = muster_saved_text_body(muster_input_beginning());
    return text.size >= sizeof begin - 1 && memcmp(text.at, begin, sizeof begin - 1) == 0;
}
