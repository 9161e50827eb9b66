/* SPDX-License-Identifier: Apache-2.0 */
/* The virtual disk: page cache, syncs and crashes. */
#include "sim/world/machines/virtual_disk.h"

#include <assert.h>
#include <string.h>

#define CAPACITY_MIN 512

static bool grow(struct muster_disk_file *f, struct muster_arena *a, uint32_t size)
{
    if (size <= f->capacity)
        return true;
    uint32_t capacity = f->capacity ? f->capacity : CAPACITY_MIN;
    while (capacity < size)
        capacity *= 2;
    uint8_t *cached = muster_arena_take(a, capacity);
    uint8_t *durable = muster_arena_take(a, capacity);
    if (!cached || !durable)
        return false;
    if (f->capacity > 0) {
        memcpy(cached, f->cached, f->capacity);
        memcpy(durable, f->durable, f->capacity);
    }
    f->cached = cached;
    f->durable = durable;
    f->capacity = capacity;
    return true;
}

static void mark_clean(struct muster_disk_file *f)
{
    f->dirty_low = UINT32_MAX;
    f->dirty_high = 0;
}

static bool is_dirty(const struct muster_disk_file *f)
{
    return f->dirty_low < f->dirty_high || f->cached_size != f->durable_size;
}

static void make_room(const struct muster_disk *d, struct muster_disk_file *f)
{
    if (!d->full && !d->read_only && f->room < f->needed)
        f->room = f->needed;
}

static uint32_t file_max(const struct muster_disk *d)
{
    return d->file_max > 0 ? d->file_max : MUSTER_DISK_FILE_MAX;
}

void muster_disk_reserve(struct muster_disk *d, uint32_t file, uint32_t size)
{
    assert(file < MUSTER_DISK_FILES && size <= file_max(d));
    d->file[file].needed = size;
    make_room(d, &d->file[file]);
}

enum muster_status muster_disk_write(struct muster_disk *d, struct muster_arena *a, uint32_t file,
                                     uint64_t offset, struct muster_bytes data)
{
    assert(file < MUSTER_DISK_FILES);
    struct muster_disk_file *f = &d->file[file];
    offset = offset == MUSTER_DISK_END ? f->cached_size : muster_time_add(offset, f->cut);
    if (d->read_only)
        return MUSTER_STATUS_IOERROR;
    if (data.size > file_max(d) || offset > file_max(d) - data.size)
        return MUSTER_STATUS_NOSPACE;
    uint32_t low = (uint32_t)offset, high = low + (uint32_t)data.size;
    make_room(d, f);
    if (d->full && high > f->cached_size && high > f->room)
        return MUSTER_STATUS_NOSPACE;
    if (f->capacity == 0)
        mark_clean(f);
    if (!grow(f, a, high))
        return MUSTER_STATUS_NOSPACE;
    if (low > f->cached_size) {
        memset(f->cached + f->cached_size, 0, low - f->cached_size);
        low = f->cached_size;
    }
    if (data.size > 0)
        memcpy(f->cached + offset, data.at, data.size);
    if (high > f->cached_size)
        f->cached_size = high;
    f->dirty_low = low < f->dirty_low ? low : f->dirty_low;
    f->dirty_high = high > f->dirty_high ? high : f->dirty_high;
    return MUSTER_STATUS_OK;
}

/* Make the first `share` of the dirty bytes durable. */
static void make_durable(struct muster_disk_file *f, uint32_t share)
{
    uint32_t end = f->dirty_low + share;
    if (share > 0)
        memcpy(f->durable + f->dirty_low, f->cached + f->dirty_low, share);
    if (end > f->durable_size)
        f->durable_size = end;
}

/* Choose how many dirty bytes become durable: nothing, all or a random part, each in a third of the
 * cases. A uniform choice would almost never be all. The part ends after the gap that a write
 * beyond the end of the file leaves, which may be far longer than the data. */
static uint32_t choose_share(const struct muster_disk_file *f, struct muster_random *r)
{
    uint32_t dirty = f->dirty_high - f->dirty_low;
    uint64_t which = muster_random_below(r, 3);
    if (which < 2)
        return which == 0 ? 0 : dirty;
    uint32_t gap = 0;
    while (f->dirty_low >= f->durable_size && gap < dirty && f->cached[f->dirty_low + gap] == 0)
        gap++;
    return gap + (uint32_t)muster_random_below(r, (uint64_t)dirty - gap + 1);
}

void muster_disk_cut(struct muster_disk *d, uint32_t file, size_t size)
{
    assert(file < MUSTER_DISK_FILES);
    struct muster_disk_file *f = &d->file[file];
    assert(size <= f->cached_size - f->cut);
    f->cut += (uint32_t)size;
}

/* Remove the cut bytes of a file without dirty data. */
static void remove_cut(struct muster_disk_file *f)
{
    assert(!is_dirty(f) && f->cut <= f->durable_size);
    if (f->cut == 0)
        return;
    f->durable_size = f->cached_size -= f->cut;
    memmove(f->durable, f->durable + f->cut, f->durable_size);
    memmove(f->cached, f->cached + f->cut, f->cached_size);
    f->gone += f->cut;
    f->cut = 0;
}

enum muster_status muster_disk_sync(struct muster_disk *d, uint32_t file, struct muster_random *r)
{
    assert(file < MUSTER_DISK_FILES);
    struct muster_disk_file *f = &d->file[file];
    if (f->capacity > 0 && is_dirty(f)) {
        make_durable(f, d->error ? choose_share(f, r) : f->dirty_high - f->dirty_low);
        if (!d->error)
            mark_clean(f);
    }
    if (!d->error)
        remove_cut(f);
    return d->error ? MUSTER_STATUS_IOERROR : MUSTER_STATUS_OK;
}

struct muster_bytes muster_disk_read(const struct muster_disk *d, uint32_t file, uint64_t offset)
{
    assert(file < MUSTER_DISK_FILES);
    struct muster_bytes all = muster_disk_cached(d, file);
    if (offset >= all.size)
        return (struct muster_bytes){0};
    size_t left = all.size - (size_t)offset;
    return (struct muster_bytes){all.at + offset,
                                 left < MUSTER_DISK_READ_MAX ? left : MUSTER_DISK_READ_MAX};
}

struct muster_bytes muster_disk_cached(const struct muster_disk *d, uint32_t file)
{
    assert(file < MUSTER_DISK_FILES);
    const struct muster_disk_file *f = &d->file[file];
    if (f->capacity == 0)
        return (struct muster_bytes){0};
    return (struct muster_bytes){f->cached + f->cut, f->cached_size - f->cut};
}

struct muster_bytes muster_disk_durable(const struct muster_disk *d, uint32_t file)
{
    assert(file < MUSTER_DISK_FILES);
    return (struct muster_bytes){d->file[file].durable, d->file[file].durable_size};
}

/* Make a random part of the dirty bytes durable. True if it was all of them. */
static bool tear(struct muster_disk_file *f, struct muster_random *r)
{
    uint32_t share = choose_share(f, r);
    make_durable(f, share);
    return share == f->dirty_high - f->dirty_low;
}

bool muster_disk_can_lose(const struct muster_disk *d, enum muster_disk_crash how)
{
    for (uint32_t i = 0; i < MUSTER_DISK_FILES && how != MUSTER_DISK_CACHED; i++)
        if (is_dirty(&d->file[i]) || (how == MUSTER_DISK_GONE && d->file[i].durable_size > 0))
            return true;
    return false;
}

void muster_disk_crash(struct muster_disk *d, enum muster_disk_crash how, struct muster_random *r)
{
    for (uint32_t i = 0; i < MUSTER_DISK_FILES && how != MUSTER_DISK_CACHED; i++) {
        struct muster_disk_file *f = &d->file[i];
        if (f->capacity == 0)
            continue;
        bool cuts = how == MUSTER_DISK_TORN && f->cut > 0;
        if (how == MUSTER_DISK_GONE)
            f->gone = f->durable_size = f->room = 0;
        else if (how == MUSTER_DISK_TORN && is_dirty(f))
            cuts = tear(f, r) && cuts;
        if (f->durable_size < f->capacity)
            memset(f->durable + f->durable_size, 0, f->capacity - f->durable_size);
        memcpy(f->cached, f->durable, f->capacity);
        f->cached_size = f->durable_size;
        mark_clean(f);
        if (cuts && muster_random_below(r, 2) == 1)
            remove_cut(f);
        f->cut = 0;
    }
}

void muster_disk_rot(struct muster_disk *d, struct muster_random *r)
{
    for (uint32_t i = 0; i < MUSTER_DISK_FILES; i++) {
        struct muster_disk_file *f = &d->file[i];
        if (f->durable_size == 0)
            continue;
        uint64_t at = muster_random_below(r, f->durable_size);
        for (uint64_t tried = 0; tried < f->durable_size && f->durable[at] == 0; tried++)
            at = (at + 1) % f->durable_size;
        uint8_t bit = (uint8_t)(1u << muster_random_below(r, 8));
        f->durable[at] ^= bit;
        f->cached[at] ^= bit;
    }
}

void muster_disk_copy(struct muster_disk *to, const struct muster_disk *from,
                      struct muster_arena *a)
{
    for (uint32_t i = 0; i < MUSTER_DISK_FILES; i++) {
        const struct muster_disk_file *f = &from->file[i];
        struct muster_disk_file *copy = &to->file[i];
        if ((f->capacity == 0 && copy->capacity == 0) || !grow(copy, a, f->capacity))
            continue;
        memset(copy->durable, 0, copy->capacity);
        if (f->durable_size > 0)
            memcpy(copy->durable, f->durable, f->durable_size);
        memcpy(copy->cached, copy->durable, copy->capacity);
        copy->durable_size = copy->cached_size = f->durable_size;
        copy->gone = f->gone;
        copy->cut = 0;
        mark_clean(copy);
    }
}
