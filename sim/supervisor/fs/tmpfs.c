/* SPDX-License-Identifier: Apache-2.0 */
/* See tmpfs.h. */
#include "sim/supervisor/fs/tmpfs.h"

#include "sim/supervisor/fs/disk_state.h"
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/fs/open_files.h"

/* Whole pages that a file has taken. They are sorted by inode and offset, and do not overlap. Those
 * that have been deleted or cut off stay until a sweep. */
struct sv_tmpfs_extent {
    uint64_t inode; /* virtual */
    off_t low, high;
    off_t file_end; /* during a sweep */
};

void sv_tmpfs_create(const struct sv_node *n, const struct sv_mount *m)
{
    if (access(m->source, F_OK) == 0)
        return;
    sv_make_directories(m->source, 01777);
    if (m->mode)
        sv_set_permissions(n, m->source, m->owner, m->mode);
}

void sv_tmpfs_set_size(struct sv_mount *m, off_t bytes)
{
    if (bytes == 0) {
        m->space = NULL;
        return;
    }
    if (!m->space)
        m->space = sv_alloc(sizeof *m->space);
    m->space->size = page_end(bytes);
}

const struct sv_mount *sv_tmpfs_of(const struct sv_node *n, const char *real)
{
    for (const struct sv_mount *m = n->mounts; m && real; m = m->next)
        if (m->space && sv_below(real, m->source))
            return m;
    return NULL;
}

/* ---- Extents ---- */

/* The index of the inode's first extent that ends after `offset`, or where that would be. */
static size_t find(const struct sv_tmpfs_space *s, uint64_t inode, off_t offset)
{
    size_t low = 0, high = s->count;
    while (low < high) {
        const size_t middle = (low + high) / 2;
        const struct sv_tmpfs_extent *e = &s->extents[middle];
        if (e->inode < inode || (e->inode == inode && e->high <= offset))
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static void insert(struct sv_tmpfs_space *s, uint64_t inode, off_t low, off_t high)
{
    const size_t at = find(s, inode, low), each = sizeof *s->extents;
    if (low >= high)
        return;
    if (s->count == s->capacity) {
        s->capacity = 2 * s->capacity + 64;
        s->extents = sv_grow(s->extents, s->count * each, s->capacity * each);
    }
    memmove(&s->extents[at + 1], &s->extents[at], (s->count++ - at) * each);
    s->extents[at] = (struct sv_tmpfs_extent){.inode = inode, .low = low, .high = high};
}

/* Remove the extents that overlap or touch a range. Returns its union with them. */
static struct sv_tmpfs_extent extract(struct sv_tmpfs_space *s, uint64_t inode, off_t low,
                                      off_t high)
{
    const size_t first = find(s, inode, low - 1);
    size_t end = first;
    for (; end < s->count && s->extents[end].inode == inode && s->extents[end].low <= high; end++) {
        low = MIN(low, s->extents[end].low);
        high = MAX(high, s->extents[end].high);
    }
    if (end > first)
        memmove(&s->extents[first], &s->extents[end], (s->count - end) * sizeof *s->extents);
    s->count -= end - first;
    return (struct sv_tmpfs_extent){.inode = inode, .low = low, .high = high};
}

void sv_tmpfs_take(const struct sv_mount *m, const struct stat *file, off_t low, off_t high)
{
    const struct sv_tmpfs_extent all =
        extract(m->space, sv_inode_number(file), page_start(low), page_end(high));
    insert(m->space, all.inode, all.low, all.high);
}

void sv_tmpfs_release(const struct sv_mount *m, const struct stat *file, off_t low, off_t high)
{
    if (page_end(low) >= page_start(high))
        return;
    const struct sv_tmpfs_extent all =
        extract(m->space, sv_inode_number(file), page_end(low), page_start(high));
    insert(m->space, all.inode, all.low, page_end(low));
    insert(m->space, all.inode, page_start(high), all.high);
}

/* ---- Free space ---- */

static void mark_file(struct sv_tmpfs_space *s, const struct stat *file)
{
    const uint64_t inode = sv_inode_known_number(file);
    for (size_t i = find(s, inode, 0); i < s->count && s->extents[i].inode == inode; i++)
        s->extents[i].file_end = page_end(file->st_size);
}

static void mark_tree(struct sv_tmpfs_space *s, const char *real)
{
    struct sv_bytes list = {0};
    struct stat status;
    if (lstat(real, &status) != 0)
        return;
    if (S_ISDIR(status.st_mode))
        sv_list_real(&list, real);
    else
        mark_file(s, &status);
    FOR_EACH_ENTRY (entry, list)
        mark_tree(s, sv_join(real, entry));
    sv_free(list.at);
}

static void sweep(const struct sv_node *n, const struct sv_mount *m)
{
    struct sv_tmpfs_space *s = m->space;
    size_t kept = 0;
    mark_tree(s, m->source);
    for (const struct sv_open_file *f = sv_open_files_on(n); f; f = f->next)
        mark_file(s, &f->status);
    for (size_t i = 0; i < s->count; i++) {
        const struct sv_tmpfs_extent e = s->extents[i];
        if (e.low < e.file_end)
            s->extents[kept++] = (struct sv_tmpfs_extent){e.inode, e.low, MIN(e.high, e.file_end)};
    }
    s->count = kept;
}

static off_t unused(const struct sv_tmpfs_space *s)
{
    off_t bytes = s->size;
    for (size_t i = 0; i < s->count; i++)
        bytes -= s->extents[i].high - s->extents[i].low;
    return MAX(bytes, 0);
}

off_t sv_tmpfs_free_bytes(const struct sv_node *n, const struct sv_mount *m)
{
    sweep(n, m);
    return unused(m->space);
}

/* The offset at which a write that starts at `low` runs out of space. */
static off_t reach(const struct sv_tmpfs_space *s, uint64_t inode, off_t low)
{
    off_t end = page_start(low) + unused(s);
    for (size_t i = find(s, inode, low);
         i < s->count && s->extents[i].inode == inode && s->extents[i].low <= end; i++)
        end += s->extents[i].high - MAX(s->extents[i].low, page_start(low));
    return end;
}

off_t sv_tmpfs_fit(const struct sv_node *n, const struct sv_mount *m, const struct stat *file,
                   off_t low, off_t high)
{
    const uint64_t inode = sv_inode_number(file);
    assert(m->space && low >= 0 && low < high);
    if (reach(m->space, inode, low) >= high)
        return high - low;
    sweep(n, m);
    const off_t end = reach(m->space, inode, low);
    return MAX(MIN(end, high) - low, 0);
}
