/* SPDX-License-Identifier: Apache-2.0 */
/* The interface of malloc over the heap in a member's block. That heap (sim/memory/heap.h) wants to
 * be told the size of what is freed, so each allocation has a header. */
#include "sim/hosts/library/wrapped_member.h"

#include <inttypes.h>
#include <stdckdint.h>
#include <string.h>

#define ALIGNMENT 16
#define IN_USE    UINT32_C(0x6c697665)
#define FREED     0xdd /* fills freed memory, so that a use after free goes wrong at once */

/* Directly before the bytes that the caller gets. */
struct header {
    uint32_t taken;  /* bytes from the heap */
    uint32_t offset; /* of the caller's bytes in them */
    uint32_t size;   /* of the caller's bytes */
    uint32_t mark;   /* IN_USE */
};
static_assert(sizeof(struct header) == ALIGNMENT, "a header keeps the alignment");

static size_t heap_size(const struct wrap_member *m)
{
    return (size_t)m->config->memory_kib * 1024;
}

/* The block of a member may lie anywhere, so the amount taken must not depend on the address. */
static void *allocate(size_t alignment, size_t size)
{
    struct wrap_member *m = wrap_current();
    const size_t taken = alignment + size;
    const bool may_fit = size <= heap_size(m) && alignment <= heap_size(m);
    uint8_t *block = may_fit ? muster_heap_take(m->heap, taken) : NULL;
    if (!block)
        wrap_abort("no memory for %zu more bytes, with %zu of %" PRIu64 " KiB in use; if that is "
                   "no leak, raise 'memory_kib' in the config",
                   size, m->allocated / 1024, m->config->memory_kib);
    const size_t offset = alignment - (uintptr_t)block % alignment;
    const struct header header = {(uint32_t)taken, (uint32_t)offset, (uint32_t)size, IN_USE};
    memcpy(block + offset - sizeof header, &header, sizeof header);
    m->allocated += taken;
    return block + offset;
}

static struct header header_of(const struct wrap_member *m, const void *p)
{
    struct header header;
    const size_t offset = (uintptr_t)p - (uintptr_t)m->heap;
    if (offset < sizeof header || offset > heap_size(m))
        wrap_abort("free or realloc of memory that is not this member's; does all of the library "
                   "allocate with muster_wrap_malloc?");
    memcpy(&header, (const uint8_t *)p - sizeof header, sizeof header);
    if (header.mark != IN_USE)
        wrap_abort("free or realloc of memory that is not allocated: freed twice, or overwritten");
    return header;
}

void *muster_wrap_malloc(size_t size)
{
    return allocate(ALIGNMENT, size);
}

void *muster_wrap_calloc(size_t count, size_t size)
{
    size_t total;
    if (ckd_mul(&total, count, size))
        return NULL;
    return memset(allocate(ALIGNMENT, total), 0, total);
}

void *muster_wrap_aligned_alloc(size_t alignment, size_t size)
{
    if (alignment == 0 || (alignment & (alignment - 1)) != 0)
        return NULL;
    return allocate(alignment > ALIGNMENT ? alignment : ALIGNMENT, size);
}

void *muster_wrap_realloc(void *p, size_t size)
{
    if (!p)
        return allocate(ALIGNMENT, size);
    const size_t old_size = header_of(wrap_current(), p).size;
    void *moved = allocate(ALIGNMENT, size);
    memcpy(moved, p, old_size < size ? old_size : size);
    muster_wrap_free(p);
    return moved;
}

char *muster_wrap_strdup(const char *text)
{
    const size_t size = strlen(text) + 1;
    return memcpy(allocate(ALIGNMENT, size), text, size);
}

void muster_wrap_free(void *p)
{
    if (!p)
        return;
    struct wrap_member *m = wrap_current();
    const struct header header = header_of(m, p);
    uint8_t *block = (uint8_t *)p - header.offset;
    memset(block, FREED, header.taken);
    muster_heap_give(m->heap, block, header.taken);
    m->allocated -= header.taken;
}
