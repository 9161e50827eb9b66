/* SPDX-License-Identifier: Apache-2.0 */
/* See machine_image.h. An image is a header, and then an item for each entry, after its directory.
 * Every text and block of data follows its size. */
#include "sim/supervisor/fs/machine_image.h"

#include "sim/supervisor/fs/disk_state.h"
#include "sim/supervisor/fs/tmpfs.h"
#include "sim/supervisor/net/host_names.h"
#include "sim/supervisor/net/socket_state.h"
#include "sim/supervisor/out_of_memory.h"
#include "sim/supervisor/tracee/tracee.h"

#include <dirent.h>
#include <sys/xattr.h>

#define BLOCK_BYTES (16 * (size_t)DISK_PAGE_BYTES)

struct header {
    uint64_t hash;
    int32_t first_id, next_id;
};

/* Its path follows, and then: the path of an earlier name of its inode, or else the target of a
 * link; its extended attributes up to an empty name; and blocks with their offsets up to an empty
 * one. Paths are relative to the run's directory. */
struct item {
    struct sv_inode_facts inode;
    int64_t size;
    uint32_t mode, is_second_name;
};

static const char *memory_of(const struct sv_node *n)
{
    return sv_format("%s/.memory-%d", sv.directory, n->index);
}

/* ---- the state of a machine ---- */

bool muster_supervisor_has_used_network(int node)
{
    return sv.nodes[node]->binds > 0;
}

static bool has_entries(const char *real)
{
    struct sv_bytes list = {0};
    sv_list_real(&list, real);
    sv_free(list.at);
    return list.size > 0;
}

bool muster_supervisor_is_self_contained(int node)
{
    const struct sv_node *n = sv.nodes[node];
    for (const struct sv_mount *m = n->mounts; m; m = m->next)
        if (m->kind == MOUNT_DIRECT || (m->space && has_entries(m->source)))
            return false;
    return TAILQ_EMPTY(&n->processes) && LIST_EMPTY(&n->ipc_objects);
}

int64_t muster_supervisor_date(int node)
{
    const int64_t date = sv_read_clock(sv.nodes[node], CLOCK_REALTIME);
    return date == sv.options.epoch + sv_now() ? date : 0;
}

/* ---- saving ---- */

struct first_name {
    const struct first_name *next;
    ino_t inode;
    const char *path;
};

static void put(FILE *out, const void *data, size_t size)
{
    fwrite(&size, sizeof size, 1, out);
    fwrite(data, 1, size, out);
}

static void put_text(FILE *out, const char *text)
{
    put(out, text, strlen(text) + 1);
}

static void put_attributes(FILE *out, const char *real)
{
    static char names[XATTR_LIST_MAX], value[XATTR_SIZE_MAX];
    const ssize_t total = llistxattr(real, names, sizeof names);
    for (const char *name = names; name < names + MAX(total, 0); name += strlen(name) + 1) {
        const ssize_t size = lgetxattr(real, name, value, sizeof value);
        if (size < 0 || strncmp(name, "user.", strlen("user.")) != 0)
            continue;
        put_text(out, name);
        put(out, value, (size_t)size);
    }
    put_text(out, "");
}

static void put_blocks(FILE *out, const char *real, off_t size)
{
    static char block[BLOCK_BYTES];
    const int fd = (int)sv_require(sv_open_as_owner(real, O_RDONLY), real);
    for (off_t at = 0; (at = sv_next_data(fd, at)) < size; at += BLOCK_BYTES) {
        const ssize_t got = pread(fd, block, sizeof block, at);
        sv_disk_require(got > 0, real);
        if (is_zero(block, got))
            continue;
        put(out, block, (size_t)got);
        fwrite(&at, sizeof at, 1, out);
    }
    close(fd);
}

static int compare_names(const struct dirent **a, const struct dirent **b)
{
    return strcmp((*a)->d_name, (*b)->d_name);
}

static void put_tree(FILE *out, const char *real, bool has_times, const struct first_name **names)
{
    struct stat s;
    if (lstat(real, &s) != 0)
        return;
    const char *path = sv_below(real, sv.directory), *target = sv_link_target(real);
    const bool has_names = !S_ISDIR(s.st_mode) && s.st_nlink > 1 && !sv_is_stub(target);
    const struct first_name *first = has_names ? *names : NULL;
    while (first && first->inode != s.st_ino)
        first = first->next;
    struct item item = {sv_inode_export(&s), S_ISREG(s.st_mode) ? s.st_size : 0, s.st_mode,
                        first != NULL};
    if (!has_times)
        item.inode = (struct sv_inode_facts){.uid = item.inode.uid, .gid = item.inode.gid};
    fwrite(&item, sizeof item, 1, out);
    put_text(out, path);
    put_text(out, first ? first->path : target ? target : "");
    put_attributes(out, real);
    if (S_ISREG(s.st_mode) && !first)
        put_blocks(out, real, s.st_size);
    put(out, "", 0);
    if (has_names && !first)
        *names = memcpy(sv_scratch(sizeof **names), &(struct first_name){*names, s.st_ino, path},
                        sizeof **names);
    struct dirent **entries = NULL;
    const int count = S_ISDIR(s.st_mode) ? scandir(real, &entries, NULL, compare_names) : 0;
    sv_disk_require(count >= 0, real);
    for (int i = 0; i < count; free(entries[i++]))
        if (strcmp(entries[i]->d_name, ".") != 0 && strcmp(entries[i]->d_name, "..") != 0)
            put_tree(out, sv_join(real, entries[i]->d_name), has_times, names);
    free(entries);
}

static void put_files(FILE *out, const struct sv_node *n, bool has_times)
{
    const struct first_name *names = NULL;
    put_tree(out, n->directory, has_times, &names);
    put_tree(out, memory_of(n), has_times, &names);
}

void muster_supervisor_save_machine(int node, int first_pid, FILE *out)
{
    if (sv.error[0])
        return;
    if (setjmp(sv.on_error))
        return;
    const struct header header = {sv.totals.hash, first_pid, sv.nodes[node]->next_id};
    fwrite(&header, sizeof header, 1, out);
    put_files(out, sv.nodes[node], true);
}

static void describe(FILE *out, const struct sv_node *n)
{
    const struct sv_host_name *h;
    fprintf(out, "%d %s %u %u %d %d %d %d %s", n->index, n->name, n->uid, n->gid, sv.is_root,
            sv.options.processors, sv.dns != NULL, n->container.is_like_docker,
            n->container.domain ? n->container.domain : "");
    if (n->container.writable.size > 0)
        put(out, n->container.writable.at, n->container.writable.size);
    STAILQ_FOREACH (h, &sv.names, in_table)
        fprintf(out, "%s %u %u%c", h->name ? h->name : "", h->host, h->local_port, 0);
    for (const struct sv_mount *m = n->mounts; m; m = m->next) {
        put_text(out, m->name);
        put_text(out, m->source && !sv_below(m->source, sv.directory) ? m->source : "");
        fprintf(out, "%d %d %u %u %o %ld", m->kind, m->is_read_only, m->owner.uid, m->owner.gid,
                m->mode, m->space ? m->space->size : 0);
    }
    put_files(out, n, false);
}

static ssize_t add_to_hash(void *hash, const char *data, size_t size)
{
    *(uint64_t *)hash = sv_hash(*(uint64_t *)hash, data, size);
    return (ssize_t)size;
}

uint64_t muster_supervisor_hash_machine(int node)
{
    static uint64_t hash;
    hash = 0;
    if (sv.error[0])
        return 0;
    FILE *const out = fopencookie(&hash, "w", (cookie_io_functions_t){.write = add_to_hash});
    if (!out)
        sv_memory_short();
    if (setjmp(sv.on_error) == 0)
        describe(out, sv.nodes[node]);
    (void)fclose(out);
    return hash;
}

/* ---- loading ---- */

static void take(const char **at, void *to, size_t size)
{
    memcpy(to, *at, size);
    *at += size;
}

/* ret_size may be null. */
static const char *take_sized(const char **at, size_t *ret_size)
{
    size_t size;
    take(at, &size, sizeof size);
    *at += size;
    if (ret_size)
        *ret_size = size;
    return *at - size;
}

/* Stubs are hard links to each other, as in sv_fill_with_stubs. */
static int create(const char *real, const struct item *item, const char *other, const char **stub)
{
    if (item->is_second_name) {
        sv_disk_require(link(sv_format("%s%s", sv.directory, other), real) == 0, real);
    } else if (S_ISREG(item->mode)) {
        const int fd = open(real, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
        sv_disk_require(fd >= 0 && ftruncate(fd, item->size) == 0, real);
        return fd;
    } else if (!sv_is_stub(other) || link(*stub, real) != 0) {
        sv_create_entry(real, item->mode | S_IRWXU, S_ISLNK(item->mode) ? other : NULL);
        *stub = sv_is_stub(other) ? real : *stub;
    }
    return -1;
}

/* Load an entry with all that lies below it. */
static void load_tree(const char **at, const char *end, const char **stub)
{
    struct item item;
    size_t size;
    take(at, &item, sizeof item);
    const char *path = take_sized(at, NULL), *real = sv_format("%s%s", sv.directory, path);
    const char *other = take_sized(at, NULL);
    const int fd = create(real, &item, other, stub);
    for (const char *name; *(name = take_sized(at, NULL));) {
        const char *value = take_sized(at, &size);
        sv_disk_require(item.is_second_name || lsetxattr(real, name, value, size, 0) == 0, real);
    }
    for (const char *block; block = take_sized(at, &size), size > 0;) {
        off_t offset;
        take(at, &offset, sizeof offset);
        sv_disk_require(pwrite(fd, block, size, offset) == (ssize_t)size, real);
    }
    if (fd >= 0)
        close(fd);
    if (!item.is_second_name && !sv_is_stub(other)) /* the number of stubs depends on the host */
        sv_inode_import(real, &item.inode);
    while (*at < end && sv_below(*at + sizeof item + sizeof size, path))
        load_tree(at, end, stub);
    sv_disk_require(S_ISLNK(item.mode) || chmod(real, item.mode & ALLPERMS) == 0, real);
}

static int load(struct sv_node *n, const char *at, const char *end)
{
    const char *stub = "";
    struct header header;
    assert(n->has_private_root && TAILQ_EMPTY(&n->processes));
    take(&at, &header, sizeof header);
    sv_boot(n);
    sv_disk_clear(n->disk);
    sv_remove_tree(n->directory);
    sv_remove_tree(memory_of(n));
    while (at < end)
        load_tree(&at, end, &stub);
    sv_paths_changed();
    const int shift = n->next_id - header.first_id;
    n->next_id = header.next_id + shift;
    sv.totals.hash = sv_hash(sv.totals.hash, &header.hash, sizeof header.hash);
    return shift;
}

int muster_supervisor_load_machine(int node, const char *image, size_t size)
{
    if (sv.error[0])
        return 0;
    if (setjmp(sv.on_error))
        return 0;
    return load(sv.nodes[node], image, image + size);
}

/* ---- another run ---- */

void muster_supervisor_disown(void)
{
    sv_inodes_close();
    sv_tracing_disown();
}

void muster_supervisor_remove(const char *real)
{
    sv_remove_tree(real);
}
