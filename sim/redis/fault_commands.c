/* SPDX-License-Identifier: Apache-2.0 */
/* The Redis faults that are commands to the primary: see fault_model.h. */
#include "sim/redis/call.h"
#include "sim/redis/fault_model.h"

#include <string.h>

#define WORDS_MAX   6
#define BATCH_KEYS  64    /* of one DEL */
#define BATCH_BYTES 16384 /* of their names, unless it is a single one */
#define NUMBER_ROOM 24

#define ASK(t, ...) ask(t, (const char *const[WORDS_MAX + 1]){__VA_ARGS__})

static struct muster_bytes ask(const struct store_target *t, const char *const *words)
{
    struct muster_bytes argv[WORDS_MAX];
    uint32_t argc = 0;
    for (; words[argc]; argc++)
        argv[argc] = muster_text(words[argc]);
    return t->backend->command(t->self, argv, argc);
}

static bool is_accepted(struct muster_bytes reply)
{
    return reply.size > 0 && reply.at[0] != MUSTER_FLAT_ERROR;
}

static const char *decimal(uint64_t n, char room[NUMBER_ROOM])
{
    struct muster_text text = muster_text_in(room, NUMBER_ROOM);
    muster_text_add_u64(&text, n);
    return room;
}

static bool contains(struct muster_bytes text, const char *part)
{
    const size_t size = strlen(part);
    for (size_t i = 0; i + size <= text.size; i++)
        if (memcmp(text.at + i, part, size) == 0)
            return true;
    return false;
}

/* A bit for each database that has keys. */
static uint32_t used_databases(const struct store_target *t)
{
    const struct muster_bytes info = ASK(t, "INFO", "keyspace");
    uint32_t used = 0;
    for (uint32_t d = 0; d < MUSTER_REDIS_DATABASES; d++) {
        char line[NUMBER_ROOM];
        struct muster_text text = muster_text_in(line, sizeof line);
        muster_text_add(&text, "\ndb");
        muster_text_add_u64(&text, d);
        muster_text_add(&text, ":");
        used |= (uint32_t)contains(info, line) << d;
    }
    return used;
}

/* Whether a part of the name equals the text, or matches it as a pattern of KEYS. */
static bool is_evicted(struct muster_bytes name, const char *part)
{
    if (contains(name, part))
        return true;
    if (!strpbrk(part, "*?[\\") || strlen(part) > STORE_PATTERN_MAX)
        return false;
    char room[STORE_PATTERN_MAX + 3];
    struct muster_text pattern = muster_text_in(room, sizeof room);
    muster_text_add(&pattern, "*");
    muster_text_add(&pattern, part);
    muster_text_add(&pattern, "*");
    return muster_glob(muster_text_written(&pattern), name);
}

/* Delete the matches on one page of SCAN, and advance the cursor if that was all of them. Returns
 * whether there is more to do. */
static bool evict_page(const struct store_target *t, const char *part, int64_t *cursor, bool *any)
{
    char room[NUMBER_ROOM];
    struct muster_flat_value page, next, keys, key;
    struct muster_flat_reader r =
        muster_flat_reader_of(ASK(t, "SCAN", decimal((uint64_t)*cursor, room), "COUNT", "15"));
    if (muster_flat_next(&r, &page) || muster_flat_next(&r, &next) || muster_flat_next(&r, &keys))
        return false;
    struct muster_bytes argv[1 + BATCH_KEYS] = {muster_text("DEL")};
    uint32_t argc = 1;
    size_t bytes = 0;
    bool is_full = false;
    while (!is_full && muster_flat_next(&r, &key) == 0) {
        if (!is_evicted(key.bytes, part))
            continue;
        bytes += key.bytes.size;
        is_full = argc > BATCH_KEYS || (argc > 1 && bytes > BATCH_BYTES);
        if (!is_full)
            argv[argc++] = key.bytes;
    }
    const bool has_more = is_full || (muster_text_integer(next.bytes, cursor) && *cursor != 0);
    if (argc > 1 && !is_accepted(t->backend->command(t->self, argv, argc)))
        return false;
    *any |= argc > 1;
    return has_more;
}

static bool evict(const struct store_target *t, const char *part)
{
    char room[NUMBER_ROOM];
    bool any = false;
    for (uint32_t left = used_databases(t); left != 0; left &= left - 1) {
        int64_t cursor = 0;
        bool has_more = is_accepted(ASK(t, "SELECT", decimal((uint64_t)__builtin_ctz(left), room)));
        while (has_more)
            has_more = evict_page(t, part, &cursor, &any);
    }
    (void)ASK(t, "SELECT", "0");
    return any;
}

bool store_fault_operate(const struct store_target *t, const struct store_fault *f)
{
    char room[NUMBER_ROOM];
    const muster_dur lasts = f->layer.lasts;
    if (f->layer.fault == MUSTER_STORE_DUMP) {
        t->backend->dump(t->self);
        return false;
    }
    if (f->layer.fault == MUSTER_STORE_EVICT)
        return evict(t, f->key);
    if (f->layer.fault == MUSTER_STORE_SET)
        return is_accepted(ASK(t, "SET", f->key, f->value, lasts > 0 ? "PX" : NULL,
                               decimal(muster_time_max(1, lasts / MUSTER_MILLISECOND), room)));
    if (f->layer.fault == MUSTER_STORE_FLUSHALL) {
        const bool had_keys = used_databases(t) != 0;
        return is_accepted(ASK(t, "FLUSHALL")) && had_keys;
    }
    const bool had_scripts = t->backend->has_scripts(t->self);
    return is_accepted(ASK(t, "SCRIPT", "FLUSH")) && had_scripts;
}
