/* SPDX-License-Identifier: Apache-2.0 */
/* See native_verdict_cache.h. */
#include "sim/hosts/native/native_verdict_cache.h"

#include "config/yaml/document_write.h"
#include "sim/world/overtime.h"
#include "sim/world/shared_start.h"
#include "sim/world/world_inside.h"

#include <sys/mman.h>

#define SLOTS 1024

static struct {
    _Atomic uint32_t taken;
    struct {
        _Atomic uint64_t key; /* 0 until the text is complete */
        char text[OVERTIME_TEXT_SIZE];
    } slot[SLOTS];
} *cache;

void native_verdict_cache_open(void)
{
    void *shared =
        mmap(NULL, sizeof *cache, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    cache = shared == MAP_FAILED ? NULL : shared;
}

/* The run's hash, and the keys that say how it would go on. 0: its result is not kept. */
static uint64_t key_of(const struct native_run *run)
{
    const struct muster_scenario *s = run->scenario;
    struct muster_memory m = {0};
    if (!cache || s->is_impatient)
        return 0;
    const char *load = muster_document_write(muster_doc_get(s->root, "workload"),
                                             &(struct muster_document_style){0}, &m, &(size_t){0});
    struct muster_random r =
        muster_random_named(run->world->hash ^ muster_shared_start_family(s), load, s->duration);
    muster_memory_free(&m);
    return muster_random_next(&r);
}

void native_verdict_cache_add(const struct native_run *run, const char *text)
{
    const uint64_t key = key_of(run);
    assert(strlen(text) < OVERTIME_TEXT_SIZE);
    const uint32_t i = key ? cache->taken++ : SLOTS;
    if (i >= SLOTS)
        return;
    memcpy(cache->slot[i].text, text, strlen(text) + 1);
    cache->slot[i].key = key;
}

const char *native_verdict_cache_find(const struct native_run *run)
{
    const uint64_t key = key_of(run);
    for (uint32_t i = 0; key && i < SLOTS && i < cache->taken; i++)
        if (cache->slot[i].key == key)
            return cache->slot[i].text;
    return NULL;
}
