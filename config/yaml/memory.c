/* SPDX-License-Identifier: Apache-2.0 */
/* Chunks that are filled from the front and freed all at once. */
#include "config/yaml/memory.h"
#include "config/yaml/memory_shortage.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CHUNK_SIZE    ((size_t)64 * 1024)
#define ALIGNMENT     ((size_t)16)
#define EXIT_INTERNAL 70

struct muster_chunk {
    struct muster_chunk *older;
    size_t size, used;
    alignas(16) unsigned char room[];
};

volatile bool *muster_memory_shortage;
void *(*muster_memory_rescue)(size_t size);

void muster_memory_short(void)
{
    if (muster_memory_rescue)
        (void)muster_memory_rescue(0);
    if (muster_memory_shortage)
        *muster_memory_shortage = true;
    fputs("muster: out of memory\n", stderr);
    exit(EXIT_INTERNAL);
}

void *muster_memory_instead(size_t size)
{
    void *room = muster_memory_rescue ? muster_memory_rescue(size > 0 ? size : 1) : NULL;
    if (!room)
        muster_memory_short();
    return room;
}

void *muster_memory_need(size_t size)
{
    void *room = malloc(size > 0 ? size : 1);
    return room ? room : muster_memory_instead(size);
}

static struct muster_chunk *chunk_new(size_t size)
{
    struct muster_chunk *c = muster_memory_need(sizeof *c + size);
    *c = (struct muster_chunk){.size = size};
    return c;
}

/* Unlike memset, calloc does not make the pages resident that are never used. */
static void *take_large(struct muster_memory *m, size_t size)
{
    struct muster_chunk *c = calloc(1, sizeof *c + size);
    if (!c)
        c = muster_memory_instead(sizeof *c + size);
    *c = (struct muster_chunk){.older = m->newest, .size = size, .used = size};
    m->newest = c;
    return c->room;
}

void *muster_memory_take(struct muster_memory *m, size_t size)
{
    size = (size + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    if (size > CHUNK_SIZE)
        return take_large(m, size);
    struct muster_chunk *c = m->newest;
    if (!c || c->size - c->used < size) {
        c = chunk_new(CHUNK_SIZE);
        c->older = m->newest;
        m->newest = c;
    }
    void *piece = c->room + c->used;
    c->used += size;
    memset(piece, 0, size); /* most of a chunk is never taken */
    return piece;
}

char *muster_memory_copy(struct muster_memory *m, const char *text, size_t size)
{
    char *copy = muster_memory_take(m, size + 1);
    if (size > 0)
        memcpy(copy, text, size);
    return copy;
}

void muster_memory_join(struct muster_memory *m, struct muster_memory *from)
{
    struct muster_chunk **oldest = &m->newest;
    while (*oldest)
        oldest = &(*oldest)->older;
    *oldest = from->newest;
    from->newest = NULL;
}

void muster_memory_free(struct muster_memory *m)
{
    while (m->newest) {
        struct muster_chunk *c = m->newest;
        m->newest = c->older;
        free(c);
    }
}
