/* SPDX-License-Identifier: Apache-2.0 */
/* See disk_operations.h. */
#include "sim/world/machines/disk_operations.h"

#include "sim/world/draws.h"
#include "sim/world/machines/history_lines.h"

/* Remove old lines of the history. Other files have none. */
static enum muster_status trim_history(struct muster_disk *d, const struct muster_effect *e)
{
    if (e->disk.file != MUSTER_HISTORY_FILE)
        return MUSTER_STATUS_IOERROR;
    struct muster_bytes file = muster_disk_cached(d, MUSTER_HISTORY_FILE);
    muster_disk_cut(d, MUSTER_HISTORY_FILE,
                    muster_history_excess(file, e->disk.offset, e->disk.before));
    return MUSTER_STATUS_OK;
}

/* The disk faults that an operation with this status reveals. */
static uint32_t disk_faults_met(const struct muster_world *w, const struct muster_effect *e,
                                uint16_t status)
{
    const bool uses_reserve = w->scenario->process->disk_room && e->data.size > 0;
    return LAYER_BIT(NODE_DISK_DELAY) |
           (e->disk.operation == MUSTER_DISK_READ ? LAYER_BIT(NODE_DISK_DAMAGED) : 0) |
           (status == MUSTER_STATUS_IOERROR ? LAYER_BIT(NODE_DISK_READ_ONLY) : 0) |
           (status == MUSTER_STATUS_NOSPACE || uses_reserve ? LAYER_BIT(NODE_DISK_FULL) : 0);
}

void disk_operation_begin(struct muster_world *w, uint32_t p, const struct muster_effect *e,
                          uint64_t message, uint64_t cause)
{
    struct process *x = &w->process[p];
    assert(e->disk.file < MUSTER_DISK_FILES);
    uint32_t slot = world_event(w, EV_DISK, (uint16_t)p);
    struct event *ev = world_at(w, slot);
    ev->incarnation = x->incarnation;
    ev->message = message;
    ev->cause = cause;
    ev->tag = e->tag;
    ev->arg[0] = e->disk.operation;
    ev->arg[1] = e->disk.file;
    ev->arg[2] = e->disk.operation == MUSTER_DISK_READ ? e->disk.offset : 0;
    if (e->disk.operation == MUSTER_DISK_TRIM)
        ev->status = (uint16_t)trim_history(&x->disk, e);
    uint64_t offset = e->disk.operation == MUSTER_DISK_APPEND ? MUSTER_DISK_END : e->disk.offset;
    if (e->disk.operation == MUSTER_DISK_WRITE || e->disk.operation == MUSTER_DISK_APPEND)
        ev->status = (uint16_t)muster_disk_write(&x->disk, w->arena, (uint32_t)e->disk.file, offset,
                                                 e->data);
    if (ev->status == MUSTER_STATUS_NOSPACE && !x->disk.full)
        world_full(w, MUSTER_FULL_FILE, p, e->disk.file);
    if (x->layers)
        layers_observe(w, x->layers, disk_faults_met(w, e, ev->status), 0);
    const bool syncs = e->disk.operation == MUSTER_DISK_SYNC, hangs = x->disk.slow == MUSTER_NEVER;
    const muster_time from = hangs ? layers_end(x->layers, NODE_DISK_DELAY) : w->now;
    x->disk_free = muster_time_max(x->disk_free, from) + (hangs ? 0 : x->disk.slow);
    x->disk_free += syncs ? world_draw(w, &w->scenario->disk, &x->disks) : 20 * MUSTER_MICROSECOND;
    world_push(w, x->disk_free, MUSTER_CLASS_DELIVERY, slot);
}

void disk_operation_end(struct muster_world *w, struct event *e)
{
    struct process *x = &w->process[e->process];
    uint32_t file = (uint32_t)e->arg[1];
    const struct muster_bytes whole = muster_disk_cached(&x->disk, file);
    if (e->arg[0] == MUSTER_DISK_READ && w->host->script_suffix && whole.size > 0) {
        e->size = (uint32_t)whole.size; /* a script reads its file in one step */
        e->data = memcpy(world_buffer(w, e->size), whole.at, whole.size);
    } else if (e->arg[0] == MUSTER_DISK_READ) {
        world_data(w, e, muster_disk_read(&x->disk, file, e->arg[2]));
        e->arg[2] = 0; /* the input has only operation and file */
    } else if (e->arg[0] == MUSTER_DISK_SYNC) {
        e->status = (uint16_t)muster_disk_sync(&x->disk, file, &x->disks);
        if (x->disk.error)
            layers_observe(w, x->layers, LAYER_BIT(NODE_DISK_ERROR), 0);
        struct muster_bytes held = muster_disk_durable(&x->disk, file);
        struct muster_record r = {.kind = MUSTER_EVENT_DURABLE,
                                  .process = e->process,
                                  .message = e->message,
                                  .cause = e->cause,
                                  .arg = {file, held.size, x->disk.file[file].gone}};
        size_t shown = held.size < 512 ? held.size : 512;
        if (shown > 0)
            r.data = (struct muster_bytes){held.at + held.size - shown, shown};
        if (e->status == MUSTER_STATUS_OK)
            world_emit(w, &r);
    }
    e->type = EV_INPUT;
    e->kind = MUSTER_IN_DISK;
}
