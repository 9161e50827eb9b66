/* SPDX-License-Identifier: Apache-2.0 */
/* The files of a wrapped member. A library reads without waiting, so all files are read before it
 * starts, and a copy of each is kept in its heap. */
#include "sim/hosts/library/wrapped_member.h"

#include <stdio.h>
#include <string.h>

static struct wrap_file *file_of(uint32_t file)
{
    if (file >= MUSTER_DISK_FILES)
        wrap_abort("there is no file %u; a member has files 0 to %d", (unsigned)file,
                   MUSTER_DISK_FILES - 1);
    return &wrap_current()->file[file];
}

static void enqueue_operation(enum muster_disk_operation operation, uint32_t file, size_t offset,
                              struct muster_bytes data, uint64_t tag)
{
    wrap_enqueue(&(struct muster_effect){
        .kind = MUSTER_OUT_DISK, .tag = tag, .disk = {operation, file, offset, 0}, .data = data});
}

/* The data may lie in the copy itself, so the old copy is freed last. */
static void write_copy(struct wrap_file *f, size_t offset, struct muster_bytes data)
{
    const size_t end = offset > SIZE_MAX / 2 ? offset : offset + data.size;
    uint8_t *old = NULL;
    if (data.size == 0)
        return;
    if (end > f->capacity) {
        old = f->bytes;
        f->capacity = end > f->capacity + f->capacity / 2 ? end : f->capacity + f->capacity / 2;
        f->bytes = muster_wrap_calloc(1, f->capacity);
        if (old)
            memcpy(f->bytes, old, f->size);
    }
    memmove(f->bytes + offset, data.at, data.size);
    f->size = end > f->size ? end : f->size;
    muster_wrap_free(old);
}

struct muster_bytes muster_wrap_file(uint32_t file)
{
    const struct wrap_file *f = file_of(file);
    return (struct muster_bytes){f->bytes, f->size};
}

void muster_wrap_write(uint32_t file, size_t offset, const void *data, size_t size)
{
    struct wrap_file *f = file_of(file);
    if (size == 0)
        return;
    enqueue_operation(MUSTER_DISK_WRITE, file, offset, (struct muster_bytes){data, size}, 0);
    write_copy(f, offset, (struct muster_bytes){data, size});
}

void muster_wrap_sync(uint32_t file)
{
    (void)file_of(file);
    enqueue_operation(MUSTER_DISK_SYNC, file, 0, (struct muster_bytes){0}, WRAP_BLOCKING);
}

/* One sync of a file runs in the background at a time: on a slow disk they would pile up. */
static void start_background_sync(uint32_t file)
{
    struct wrap_file *f = file_of(file);
    if (f->syncing.first || !f->waiting.first)
        return;
    wrap_queue_move(&f->syncing, &f->waiting);
    enqueue_operation(MUSTER_DISK_SYNC, file, 0, (struct muster_bytes){0}, 0);
}

void muster_wrap_sync_then(uint32_t file, void (*callback)(void *arg), void *arg)
{
    if (!callback)
        wrap_abort("muster_wrap_sync_then needs a callback");
    struct wrap_item *item = wrap_item_new((struct muster_bytes){0});
    item->callback = callback;
    item->arg = arg;
    wrap_queue_add(&file_of(file)->waiting, item);
    start_background_sync(file);
}

/* One read at a time, so that a disk that is slow for a moment delays only one. */
void wrap_files_read(const struct wrap_member *m)
{
    const uint32_t file = MUSTER_DISK_FILES - m->unread;
    if (m->unread > 0)
        enqueue_operation(MUSTER_DISK_READ, file, m->file[file].size, (struct muster_bytes){0}, 0);
}

static void on_failure(struct wrap_member *m, const struct muster_input *in)
{
    char reason[64];
    const char *what = in->disk.operation == MUSTER_DISK_SYNC   ? "sync"
                       : in->disk.operation == MUSTER_DISK_READ ? "read"
                                                                : "write";
    snprintf(reason, sizeof reason, "cannot %s file %u: %s", what, (unsigned)in->disk.file,
             in->status == MUSTER_STATUS_NOSPACE ? "the disk is full" : "input/output error");
    wrap_die(m, reason);
}

void wrap_files_on_disk(struct wrap_member *m, const struct muster_input *in)
{
    const uint32_t file = (uint32_t)in->disk.file;
    struct wrap_file *f = file_of(file);
    if (in->status != MUSTER_STATUS_OK) {
        on_failure(m, in);
    } else if (in->disk.operation == MUSTER_DISK_READ) {
        write_copy(f, f->size, in->data);
        m->unread -= in->data.size < MUSTER_DISK_READ_MAX;
        wrap_files_read(m);
    } else if (in->tag == WRAP_BLOCKING) {
        m->blocked = false;
    } else if (in->disk.operation == MUSTER_DISK_SYNC && !m->exiting) {
        wrap_queue_move(&m->inbox, &f->syncing);
        start_background_sync(file);
    }
}
