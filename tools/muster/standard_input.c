/* SPDX-License-Identifier: Apache-2.0 */
/* Reads standard input once, and keeps it until the program ends. */
#include "tools/muster/standard_input.h"

#include "config/yaml/saved_text.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#define SIZE_MAX_INPUT ((size_t)1 << 30)
#define SIZE_FIRST     ((size_t)1 << 16)

static struct {
    char *text; /* ends with a 0 that is not counted; null: not read yet, or an error */
    size_t size;
    int error; /* errno */
} input;

static bool grow(size_t *room)
{
    size_t larger = *room > 0 ? 2 * *room : SIZE_FIRST;
    char *moved = larger <= 2 * SIZE_MAX_INPUT ? realloc(input.text, larger) : NULL;
    if (!moved)
        return false;
    input.text = moved;
    *room = larger;
    return true;
}

static void read_input(void)
{
    size_t room = 0;
    if (input.text || input.error)
        return;
    do {
        if (input.size + 1 >= room && !grow(&room)) {
            input.error = room > SIZE_MAX_INPUT ? EFBIG : ENOMEM;
            break;
        }
        input.size += fread(input.text + input.size, 1, room - input.size - 1, stdin);
    } while (!feof(stdin) && !ferror(stdin));
    if (ferror(stdin))
        input.error = errno ? errno : EIO;
    if (input.error) {
        free(input.text);
        input.text = NULL;
        return;
    }
    assert(input.text);
    char *saved = input.text;
    input.text =
        muster_saved_text_copy((struct muster_bytes){(uint8_t *)saved, input.size}, &input.size);
    free(saved);
}

bool muster_input_is(const char *path)
{
    return strcmp(path, "-") == 0;
}

void muster_input_add(struct muster_sources *s, const char *path)
{
    if (!muster_input_is(path))
        return;
    read_input();
    if (input.text)
        muster_source_add(s, path, input.text, input.size);
}

bool muster_input_has_trace(void)
{
    static const char begin[] = "{\"muster\":";
    read_input();
    return input.text && strncmp(input.text, begin, sizeof begin - 1) == 0;
}

struct muster_trace *muster_input_trace(const char *path, struct muster_diagnostics *d)
{
    if (!muster_input_is(path))
        return muster_trace_read(path, d);
    read_input();
    if (input.text)
        return muster_trace_parse(path, input.text, input.size, d);
    d->io = true;
    muster_complain_of(d, MUSTER_SEVERITY_ERROR, path, 0, "cannot be read: %s",
                       strerror(input.error));
    return NULL;
}
