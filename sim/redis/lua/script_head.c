/* SPDX-License-Identifier: Apache-2.0 */
/* The first line of a script, such as "#!lua flags=no-writes": what it asks for. */
#include "sim/redis/call.h"

#include <stdio.h>
#include <string.h>

/* The next word up to a sign; what follows it is left. */
static struct muster_bytes next(struct muster_bytes *left, char sign)
{
    struct muster_bytes word = {left->at, 0};
    while (word.size < left->size && left->at[word.size] != (uint8_t)sign)
        word.size++;
    size_t skipped = word.size + (word.size < left->size);
    left->at += skipped;
    left->size -= skipped;
    return word;
}

static bool is(struct muster_bytes word, const char *text)
{
    return muster_bytes_same(word, muster_text(text));
}

static bool read_flags(struct muster_bytes names, uint32_t *flags, char error[256])
{
    static const struct {
        const char *name;
        uint32_t flag;
    } known[] = {{"no-writes", MUSTER_SCRIPT_NO_WRITES},
                 {"allow-oom", MUSTER_SCRIPT_ALLOW_OOM},
                 {"allow-stale", 0},
                 {"no-cluster", 0},
                 {"allow-cross-slot-keys", 0}};
    while (names.size > 0) {
        struct muster_bytes name = next(&names, ',');
        size_t i = 0;
        while (i < sizeof(known) / sizeof(known[0]) && !is(name, known[i].name))
            i++;
        if (i == sizeof(known) / sizeof(known[0])) {
            (void)snprintf(error, 256, "Unexpected flag in script shebang: %.*s",
                           (int)(name.size < 128 ? name.size : 128), (const char *)name.at);
            return false;
        }
        *flags |= known[i].flag;
    }
    return true;
}

bool muster_script_head(struct muster_bytes *source, uint32_t *flags, char error[256])
{
    *flags = 0;
    if (source->size < 2 || memcmp(source->at, "#!", 2) != 0)
        return true;
    struct muster_bytes body = *source, line = next(&body, '\n');
    if (line.size == source->size) {
        (void)snprintf(error, 256, "Invalid script shebang");
        return false;
    }
    source->at += line.size;
    source->size -= line.size;
    struct muster_bytes engine = next(&line, ' ');
    if (!is(engine, "#!lua")) {
        (void)snprintf(error, 256, "Unexpected engine in script shebang: %.*s",
                       (int)(engine.size < 128 ? engine.size : 128), (const char *)engine.at);
        return false;
    }
    *flags = MUSTER_SCRIPT_HAS_HEAD;
    while (line.size > 0) {
        struct muster_bytes option = next(&line, ' ');
        if (option.size == 0)
            continue;
        if (option.size < 6 || memcmp(option.at, "flags=", 6) != 0) {
            (void)snprintf(error, 256, "Unknown lua shebang option: %.*s",
                           (int)(option.size < 128 ? option.size : 128), (const char *)option.at);
            return false;
        }
        if (!read_flags((struct muster_bytes){option.at + 6, option.size - 6}, flags, error))
            return false;
    }
    return true;
}
