/* SPDX-License-Identifier: Apache-2.0 */
/* The memory of a run. Every block is listed, so that an error can jump out of any function
 * without a leak. Freeing is deferred, so that a handler can end the thread that it serves. */
#include "sim/supervisor/out_of_memory.h"
#include "sim/supervisor/supervisor_state.h"

#include <stdarg.h>

struct block {
    alignas(max_align_t) LIST_ENTRY(block) link;
};

static LIST_HEAD(blocks, block) in_use, unused;

static void *allocate(struct blocks *list, size_t size)
{
    struct block *b = malloc(sizeof *b + size);
    if (!b)
        sv_memory_short();
    LIST_INSERT_HEAD(list, b, link);
    return b + 1;
}

void *sv_alloc(size_t size)
{
    return memset(allocate(&in_use, size), 0, size);
}

void *sv_scratch(size_t size)
{
    return allocate(&unused, size);
}

void sv_free(void *memory)
{
    if (!memory)
        return;
    struct block *b = (struct block *)memory - 1;
    LIST_REMOVE(b, link);
    LIST_INSERT_HEAD(&unused, b, link);
}

void *sv_grow(void *memory, size_t old_size, size_t size)
{
    void *larger = sv_alloc(size);
    if (memory)
        memcpy(larger, memory, old_size);
    sv_free(memory);
    return larger;
}

char *sv_copy_text(const char *text)
{
    return memcpy(sv_alloc(strlen(text) + 1), text, strlen(text));
}

char *sv_format(const char *format, ...)
{
    va_list list;
    va_start(list, format);
    const size_t size = (size_t)vsnprintf(NULL, 0, format, list) + 1;
    va_end(list);
    char *text = sv_scratch(size);
    va_start(list, format);
    vsnprintf(text, size, format, list);
    va_end(list);
    return text;
}

static void free_all(struct blocks *list)
{
    for (struct block *b = LIST_FIRST(list), *next; b; b = next) {
        next = LIST_NEXT(b, link);
        free(b);
    }
    LIST_INIT(list);
}

void sv_collect(bool everything)
{
    free_all(&unused);
    if (everything)
        free_all(&in_use);
}

void sv_bytes_add(struct sv_bytes *b, const void *data, size_t size)
{
    if (size == 0)
        return;
    if (b->start + b->size + size > b->capacity) {
        const size_t capacity = 2 * b->size + size;
        char *at = allocate(&in_use, capacity);
        if (b->size)
            memcpy(at, b->at + b->start, b->size);
        sv_free(b->at);
        *b = (struct sv_bytes){at, 0, b->size, capacity};
    }
    memcpy(b->at + b->start + b->size, data, size);
    b->size += size;
}

void sv_bytes_drop(struct sv_bytes *b, size_t size)
{
    b->start += size;
    b->size -= size;
    if (b->size == 0) {
        sv_free(b->at);
        *b = (struct sv_bytes){0};
    }
}
