/* SPDX-License-Identifier: Apache-2.0 */
/* See run_cache.h. */
#include "sim/runner/run_cache.h"

#include "sim/os/subprocess.h"
#include "sim/runner/run_key.h"
#include "sim/world/scenario_hash.h"

#include <stdatomic.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#define SLOTS      (1 << 14)
#define PROBES     16 /* slots that a key may have */
#define FILE_MAX   (UINT64_C(1) << 30)
#define TRACE_MAX  (UINT64_C(128) << 20)
#define TRACES_MAX 32 /* of one scenario; reports show at most a dozen of its failures */

struct extent {
    uint64_t offset, size;
};

struct slot {
    _Atomic uint64_t key; /* 0: free */
    _Atomic bool is_complete;
    struct extent data;
};

/* In shared memory. Entries never change. */
static struct {
    int file;
    uint64_t capacity; /* of the file, in bytes */
    _Atomic uint64_t used;
    struct slot slot[SLOTS];
} *cache;

void muster_cache_open(void)
{
    struct rlimit limit = {0};
    if (cache || !(cache = muster_subprocess_share(sizeof *cache)))
        return;
    cache->file = muster_temporary_file_large_unnamed();
    if (cache->file >= 0 && getrlimit(RLIMIT_FSIZE, &limit) == 0)
        cache->capacity = muster_time_min(limit.rlim_cur, FILE_MAX);
}

/* ---- the index ---- */

/* False if the key has an entry already, or gets no slot. */
static bool publish(uint64_t key, struct extent data)
{
    for (uint64_t i = 0; cache && i < PROBES; i++) {
        struct slot *slot = &cache->slot[((key >> 1) + i) % SLOTS];
        uint64_t found = 0;
        if (atomic_compare_exchange_strong(&slot->key, &found, key | 1)) {
            slot->data = data;
            slot->is_complete = true;
            return true;
        }
        if (found == (key | 1))
            break;
    }
    return false;
}

static const struct extent *look_up(uint64_t key)
{
    for (uint64_t i = 0; cache && i < PROBES; i++) {
        const struct slot *slot = &cache->slot[((key >> 1) + i) % SLOTS];
        if (slot->key == (key | 1))
            return slot->is_complete ? &slot->data : NULL;
    }
    return NULL;
}

/* ---- data ---- */

static bool allocate(uint64_t key, uint64_t size, struct extent *ret)
{
    if (!cache || look_up(key) || cache->used + size > cache->capacity)
        return false;
    *ret = (struct extent){atomic_fetch_add(&cache->used, size), size};
    return ret->offset + size <= cache->capacity;
}

void muster_cache_add(uint64_t key, const void *data, size_t size)
{
    struct extent at;
    if (allocate(key, size, &at) &&
        pwrite(cache->file, data, size, (off_t)at.offset) == (ssize_t)size)
        (void)publish(key, at);
}

bool muster_cache_find(uint64_t key, void *ret, size_t size)
{
    const struct extent *at = look_up(key);
    return at && at->size == size &&
           pread(cache->file, ret, size, (off_t)at->offset) == (ssize_t)size;
}

/* ---- traces ---- */

static bool copy(int from, struct extent part, int to, uint64_t offset)
{
    char block[1 << 16];
    for (uint64_t done = 0; done < part.size; done += sizeof block) {
        const size_t size = (size_t)muster_time_min(part.size - done, sizeof block);
        if (pread(from, block, size, (off_t)(part.offset + done)) != (ssize_t)size ||
            pwrite(to, block, size, (off_t)(offset + done)) != (ssize_t)size)
            return false;
    }
    return true;
}

static uint64_t key_of_trace(const struct muster_scenario *s, uint64_t seed)
{
    return muster_hash_mix(muster_run_key(s, seed), "trace", 0);
}

/* A trace ends somewhat after its limit, and must stay within the limit for files. */
static uint64_t trace_limit(void)
{
    return muster_time_min(TRACE_MAX, cache->capacity / 4);
}

uint64_t muster_cache_reserve_trace(const struct muster_scenario *s)
{
    const uint64_t scenario = muster_run_key(s, 0);
    for (uint32_t i = 0; cache && cache->used < cache->capacity && i < TRACES_MAX; i++)
        if (publish(muster_hash_mix(scenario, "reserved", i), (struct extent){0}))
            return trace_limit();
    return 0;
}

void muster_cache_add_trace(const struct muster_scenario *s, uint64_t seed,
                            const struct muster_temporary_file *file)
{
    const uint64_t key = key_of_trace(s, seed);
    struct stat status;
    struct extent at;
    if (cache && fstat(file->descriptor, &status) == 0 && status.st_size > 0 &&
        (uint64_t)status.st_size < trace_limit() && allocate(key, (uint64_t)status.st_size, &at) &&
        copy(file->descriptor, (struct extent){0, at.size}, cache->file, at.offset))
        (void)publish(key, at);
}

bool muster_cache_share_trace(const struct muster_scenario *from, const struct muster_scenario *to,
                              uint64_t seed)
{
    const struct extent *at = look_up(key_of_trace(from, seed));
    if (at)
        (void)publish(key_of_trace(to, seed), *at);
    return at;
}

struct muster_trace *muster_cache_find_trace(const struct muster_scenario *s, uint64_t seed)
{
    static struct muster_diagnostics ignored;
    const struct extent *at = look_up(key_of_trace(s, seed));
    const int file = at ? muster_temporary_file_large_unnamed() : -1;
    if (file < 0)
        return NULL;
    if (!copy(cache->file, *at, file, 0)) {
        close(file);
        return NULL;
    }
    struct muster_trace *t = muster_trace_open(s->path, file, &ignored);
    if (t && muster_trace_verify(t, &ignored))
        return t;
    muster_trace_free(t);
    return NULL;
}
