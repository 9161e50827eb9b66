/* SPDX-License-Identifier: Apache-2.0 */
/* Lists directories in an order that does not depend on the host's file system.
 *
 * As in ext4, entries are sorted by a hash of their name, and the file offset is the next hash. So
 * a listing needs no state here, and skips nothing if entries are removed while it is read. */
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/fs/host_reads.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/node_files.h"
#include "sim/supervisor/tracee/tracee.h"

#include <dirent.h>

#define END_OFFSET (INT32_MAX - 1) /* every file system can seek there */
#define BATCH_MAX  (1 << 20)       /* bytes */

struct entry {
    long offset;
    const char *name;
};

void sv_list_add(struct sv_bytes *list, const char *entry)
{
    sv_bytes_add(list, entry, strlen(entry) + 1);
}

static long offset_of(const char *name)
{
    if (strcmp(name, ".") == 0 || strcmp(name, "..") == 0)
        return name[1] != 0;
    return 2 + (long)(sv_hash(0, name, strlen(name)) % (END_OFFSET - 2));
}

void sv_list_real(struct sv_bytes *list, const char *real)
{
    sv_note_read(real, SV_READS_NAMES);
    DIR *directory = opendir(real);
    if (!directory)
        return;
    for (const struct dirent *e; (e = readdir(directory));)
        if (strcmp(e->d_name, ".") != 0 && strcmp(e->d_name, "..") != 0)
            sv_list_add(list, e->d_name);
    closedir(directory);
}

static int compare(const void *a, const void *b)
{
    const struct entry *x = a, *y = b;
    return x->offset != y->offset ? (x->offset < y->offset ? -1 : 1) : strcmp(x->name, y->name);
}

/* The entries from an offset on, in order, and then one at END_OFFSET. Names may repeat. */
static const struct entry *entries_of(struct sv_node *n, const struct sv_place *p, long from)
{
    struct sv_bytes list = {0};
    size_t count = 0;
    sv_list_add(&list, ".");
    sv_list_add(&list, "..");
    if (p->mount && p->mount->kind == MOUNT_PROCFS)
        sv_procfs_list(n, p->name, &list);
    else
        sv_list_real(&list, p->real);
    for (const struct sv_mount *m = n->mounts->next; m && p->mount; m = m->next)
        if (!m->is_unlisted && strcmp(sv_parent_of(m->name), p->name) == 0)
            sv_list_add(&list, m->name + strlen(p->name) + 1);
    struct entry *entries = sv_scratch((list.size / 2 + 1) * sizeof *entries);
    FOR_EACH_ENTRY (name, list) {
        entries[count] = (struct entry){.offset = offset_of(name), .name = name};
        count += entries[count].offset >= from;
    }
    qsort(entries, count, sizeof *entries, compare);
    entries[count] = (struct entry){.offset = END_OFFSET, .name = ""};
    sv_free(list.at);
    return entries;
}

/* Set the type and inode number. Returns false if the entry does not exist after all. */
static bool describe(struct sv_node *n, const struct sv_place *parent, int real_fd,
                     const struct entry *e, struct dirent *out)
{
    const char *name = sv_join(parent->name, e->name);
    const struct sv_mount *mount = parent->mount ? sv_mount_of(n, name) : NULL;
    struct stat status;
    if (e->offset == 1 || (mount && mount->kind == MOUNT_DENIED)) {
        out->d_ino = sv_inode_number_by_name(name);
        out->d_type = DT_DIR;
        return e->offset == 1;
    }
    const bool exists = fstatat(real_fd, e->name, &status, AT_SYMLINK_NOFOLLOW) == 0;
    if ((!exists && errno == EACCES) || sv_is_unsearchable(n, parent)) {
        out->d_ino = sv_inode_number_by_name(name);
        return true;
    }
    if (mount && e->offset && (!exists || S_ISLNK(status.st_mode) || mount != parent->mount)) {
        const struct sv_place p = sv_find_child(n, parent, e->name);
        if (!p.mode || p.generated || mount->kind == MOUNT_PROCFS || lstat(p.real, &status) != 0) {
            out->d_ino = sv_inode_number_by_name(name);
            out->d_type = IFTODT(p.mode);
            return p.mode != 0;
        }
    } else if (!exists) {
        return false;
    }
    out->d_ino = sv_inode_listed(&status, name);
    out->d_type = IFTODT(status.st_mode);
    return true;
}

static size_t record_size(const struct entry *e)
{
    return roundup(offsetof(struct dirent, d_name) + strlen(e->name) + 1, sizeof(uint64_t));
}

/* Entries with the same offset must be returned together. */
static size_t group_size(const struct entry *first)
{
    size_t size = 0;
    for (const struct entry *e = first; e->offset == first->offset; e++)
        size += record_size(e);
    return size;
}

static struct sv_place directory_of(const struct sv_thread *t, int fd)
{
    struct stat status;
    if (fd < 0 || stat(sv_descriptor_link(t, fd), &status) != 0)
        sv_reject(EBADF);
    if (!S_ISDIR(status.st_mode) || !status.st_nlink)
        sv_reject(S_ISDIR(status.st_mode) ? ENOENT : ENOTDIR);
    struct sv_place p = sv_find_at(t, fd, ".", true);
    if (!p.name)
        p.name = sv_name_of_descriptor(t, fd);
    p.name = p.name ? p.name : "";
    return p;
}

long sv_list_directory(struct sv_thread *t)
{
    const int fd = (int)t->arg[0];
    const uint64_t buffer = t->arg[1];
    const size_t capacity = MIN((uint32_t)t->arg[2], BATCH_MAX);
    const long from = KERNEL(t, lseek, fd, 0, SEEK_CUR);
    if (from == END_OFFSET || from == -EBADF)
        return MIN(from, 0);
    const struct sv_place directory = directory_of(t, fd);
    const struct entry *e = entries_of(t->node, &directory, from);
    const int real_fd = open(directory.real, O_PATH | O_CLOEXEC);
    if (real_fd < 0)
        return -errno;
    char *records = sv_scratch(capacity);
    size_t size = 0;
    for (; e->offset != END_OFFSET && size + group_size(e) <= capacity; e++) {
        struct dirent record = {.d_off = e[1].offset, .d_reclen = record_size(e)};
        if (compare(e, e + 1) == 0 || !describe(t->node, &directory, real_fd, e, &record))
            continue;
        stpcpy(record.d_name, e->name);
        memcpy(records + size, &record, record.d_reclen);
        size += record.d_reclen;
    }
    close(real_fd);
    if (size == 0 && e->offset != END_OFFSET)
        return -EINVAL;
    sv_poke(t, buffer, records, size);
    const long result = KERNEL(t, lseek, fd, e->offset, SEEK_SET);
    return result < 0 ? result : (long)size;
}

static unsigned mode_of(struct sv_node *n, const char *directory, const char *name)
{
    if (setjmp(sv.on_rejection))
        return 0;
    return sv_find(n, sv_join(directory, name), true).mode;
}

void muster_supervisor_list(int node, const char *path,
                            void (*visit)(void *cookie, const char *name, unsigned mode),
                            void *cookie)
{
    if (sv.error[0])
        return;
    if (setjmp(sv.on_error))
        return;
    if (setjmp(sv.on_rejection))
        return;
    const struct sv_place p = sv_find(sv_machine(node), path, true);
    for (const struct entry *e = entries_of(sv_machine(node), &p, 2); e->name[0]; e++)
        if (strcmp(e->name, e[1].name) != 0)
            visit(cookie, e->name, mode_of(sv_machine(node), p.name, e->name));
}
