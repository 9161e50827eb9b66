/* SPDX-License-Identifier: Apache-2.0 */
/* A bounded set of copies along a trace: see checkpoints.h. */
#define MUSTER_BANNED_ALLOW_HEAP
#include "core/banned.h"

#include "sim/trace/checkpoints.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

static uint32_t count_until(const struct muster_checkpoints *x, size_t position)
{
    uint32_t count = x->count;
    while (count > 0 && x->at[count - 1].position > position)
        count--;
    return count;
}

const struct muster_checkpoint *muster_checkpoints_before(const struct muster_checkpoints *x,
                                                          size_t position)
{
    const uint32_t count = count_until(x, position);
    return count > 0 ? &x->at[count - 1] : NULL;
}

/* How much a checkpoint would be missed: the gap that it leaves, in proportion to its distance from
 * a new one. The last one of all spares replaying the whole rest of the way, and is kept. */
static uint64_t worth(const struct muster_checkpoints *x, uint32_t i, size_t newest)
{
    const size_t own = x->at[i].position;
    const bool is_last = i + 1 == x->count;
    if (is_last && own > newest)
        return UINT64_MAX;
    size_t from = i > 0 ? x->at[i - 1].position : 0, to = is_last ? newest : x->at[i + 1].position;
    from = from < newest && newest < own ? newest : from;
    to = own < newest && newest < to ? newest : to;
    return ((uint64_t)(to - from) << 16) / (own < newest ? newest - own : own - newest);
}

/* Take the checkpoint out that is worth least. Returns its memory. */
static void *take_out(struct muster_checkpoints *x, size_t newest)
{
    uint32_t least = 0;
    for (uint32_t i = 1; i < x->count; i++)
        if (worth(x, i, newest) < worth(x, least, newest))
            least = i;
    void *bytes = x->at[least].bytes;
    x->size -= x->at[least].size;
    x->count--;
    memmove(&x->at[least], &x->at[least + 1], (x->count - least) * sizeof *x->at);
    return bytes;
}

void *muster_checkpoints_add(struct muster_checkpoints *x, size_t position, size_t size)
{
    const struct muster_checkpoint *before = muster_checkpoints_before(x, position);
    void *spare = NULL;
    assert(position > (before ? before->position : 0));
    assert(size > 0);
    if (size > MUSTER_CHECKPOINTS_SIZE_MAX)
        return NULL;
    while (x->count == MUSTER_CHECKPOINTS_MAX || size > MUSTER_CHECKPOINTS_SIZE_MAX - x->size) {
        free(spare);
        spare = take_out(x, position);
    }
    void *bytes = realloc(spare, size);
    if (!bytes) {
        free(spare);
        return NULL;
    }
    const uint32_t i = count_until(x, position);
    memmove(&x->at[i + 1], &x->at[i], (x->count - i) * sizeof *x->at);
    x->at[i] = (struct muster_checkpoint){position, size, bytes};
    x->count++;
    x->size += size;
    return bytes;
}

void muster_checkpoints_free(struct muster_checkpoints *x)
{
    for (uint32_t i = 0; i < x->count; i++)
        free(x->at[i].bytes);
    x->count = 0;
    x->size = 0;
}
