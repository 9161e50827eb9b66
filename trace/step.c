/* SPDX-License-Identifier: Apache-2.0 */
/* One step of a process as a datagram: see step.h. */
#include "trace/step.h"

#include "core/version.h"

#include <string.h>

/* Behind it come the input and each effect, each followed by its data. */
struct head {
    char version[32];
    uint32_t count;
    int32_t pid;
};

static void put(uint8_t *room, size_t *used, const void *data, size_t size)
{
    size = size < MUSTER_STEP_MAX - *used ? size : MUSTER_STEP_MAX - *used;
    if (size > 0)
        memcpy(room + *used, data, size);
    *used += size;
}

size_t muster_step_encode(uint8_t *room, int32_t pid, const struct muster_input *in,
                          const struct muster_effects *out)
{
    const struct head head = {MUSTER_VERSION, out->count, pid};
    size_t used = 0;
    put(room, &used, &head, sizeof head);
    put(room, &used, in, sizeof *in);
    put(room, &used, in->data.at, in->data.size);
    for (uint32_t i = 0; i < out->count; i++) {
        put(room, &used, &out->at[i], sizeof out->at[i]);
        put(room, &used, out->at[i].data.at, out->at[i].data.size);
    }
    return used;
}

/* Let `part`, whose size is known, point to the next bytes. */
static bool take_data(struct muster_bytes *left, struct muster_bytes *part)
{
    if (part->size > left->size)
        return false;
    part->at = left->at;
    left->at += part->size;
    left->size -= part->size;
    return true;
}

static bool take_copy(struct muster_bytes *left, void *to, size_t size)
{
    struct muster_bytes part = {NULL, size};
    if (!take_data(left, &part))
        return false;
    memcpy(to, part.at, size);
    return true;
}

bool muster_step_decode(struct muster_bytes bytes, struct muster_process_step *step)
{
    struct head head;
    if (!take_copy(&bytes, &head, sizeof head) ||
        strncmp(head.version, MUSTER_VERSION, sizeof head.version) != 0 ||
        head.count > MUSTER_EFFECTS_MAX || !take_copy(&bytes, &step->input, sizeof step->input) ||
        !take_data(&bytes, &step->input.data))
        return false;
    step->pid = head.pid;
    step->count = head.count;
    for (uint32_t i = 0; i < head.count; i++)
        if (!take_copy(&bytes, &step->effect[i], sizeof step->effect[i]) ||
            !take_data(&bytes, &step->effect[i].data))
            return false;
    return bytes.size == 0;
}
