/* SPDX-License-Identifier: Apache-2.0 */
/* Faults that walk a whole disk: bit rot, erasing, and backups, which live in .backup-INDEX. */
#include "sim/supervisor/fs/damaged_files.h"
#include "sim/supervisor/fs/disk_state.h"
#include "sim/supervisor/fs/volumes.h"

#include <dirent.h>
#include <sys/xattr.h>

#define COPY_BYTES (16 * (size_t)DISK_PAGE_BYTES)

struct linked_file {
    const struct linked_file *next;
    ino_t inode;
    const char *copy;
};

struct walk {
    struct sv_node *node;
    const struct muster_supervisor_files *files; /* null: all */
    bool reads_backup;
    bool is_prepared; /* the copy is that of a VOLUME_PREPARED, not the backup */
    bool (*includes)(const struct sv_node *n, const struct sv_mount *volume); /* null: all */
    /* Called for a directory before its entries. `real` is the path on the disk itself. */
    void (*visit)(struct walk *w, const char *real, const struct stat *status);
    const struct linked_file *links;
    int count; /* of regular files that were affected */
};

/* ---- Real files ---- */

void sv_disk_require(bool has_worked, const char *real)
{
    if (!has_worked)
        sv_fail_with(NULL, errno,
                     sv_format("the simulated disk cannot use '%s': %s; check the space in "
                               "$TMPDIR or /tmp, and `ulimit -n`", real, strerror(errno)));
}

int sv_open_as_owner(const char *real, int flags)
{
    struct stat status;
    int fd = open(real, flags | O_CLOEXEC);
    if (fd < 0 && errno == EACCES && stat(real, &status) == 0 && chmod(real, 0600) == 0) {
        fd = open(real, flags | O_CLOEXEC);
        chmod(real, status.st_mode);
    }
    return fd;
}

int sv_clone_file(int from, const char *real)
{
    static char block[MAX(COPY_BYTES, XATTR_SIZE_MAX)], names[XATTR_LIST_MAX];
    struct stat status = {0};
    const int to = open(real, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    sv_disk_require(to >= 0 && from >= 0 && fstat(from, &status) == 0, real);
    /* Cached pages of preallocated space count as data, so reading ahead would visit all of it. */
    posix_fadvise(from, 0, 0, POSIX_FADV_RANDOM);
    for (off_t at = 0; (at = sv_next_data(from, at)) < status.st_size; at += COPY_BYTES) {
        const ssize_t size = pread(from, block, COPY_BYTES, at);
        sv_disk_require(size > 0, real);
        sv_disk_require(is_zero(block, size) || pwrite(to, block, size, at) == size, real);
    }
    const ssize_t total = flistxattr(from, names, sizeof names);
    for (const char *name = names; name < names + MAX(total, 0); name += strlen(name) + 1) {
        const ssize_t size = fgetxattr(from, name, block, sizeof block);
        if (size >= 0)
            fsetxattr(to, name, block, (size_t)size, 0);
    }
    sv_disk_require(ftruncate(to, status.st_size) == 0 && fchmod(to, status.st_mode) == 0, real);
    return to;
}

void sv_create_entry(const char *real, mode_t mode, const char *target)
{
    assert(!S_ISREG(mode) && S_ISLNK(mode) == (target != NULL));
    const int result = target          ? symlink(target, real)
                       : S_ISDIR(mode) ? mkdir(real, 0700)
                                       : mknod(real, mode, 0);
    sv_disk_require(result == 0 && (target || chmod(real, mode) == 0), real);
}

const char *sv_backup_path(const struct sv_node *n, const char *real)
{
    const char *rest = sv_below(real, sv.directory);
    assert(rest);
    return sv_format("%s/.backup-%d%s", sv.directory, n->index, rest);
}

/* ---- Walking ---- */

static int compare_names(const struct dirent **a, const struct dirent **b)
{
    return strcmp((*a)->d_name, (*b)->d_name);
}

static const char *copy_path(const struct walk *w, const char *real)
{
    return w->is_prepared ? sv_format("%s/.prepared%s", sv.directory, sv_below(real, sv.directory))
                          : sv_backup_path(w->node, real);
}

static void walk_tree(struct walk *w, const char *real)
{
    const char *source = w->reads_backup ? copy_path(w, real) : real;
    struct dirent **entries = NULL;
    struct stat status;
    if (lstat(source, &status) != 0)
        return;
    if (!w->files || (S_ISREG(status.st_mode) &&
                      w->files->matches(w->files->cookie, sv_name_of_real(w->node, real))))
        w->visit(w, real, &status);
    const int count = S_ISDIR(status.st_mode) ? scandir(source, &entries, NULL, compare_names) : 0;
    for (int i = 0; i < count; free(entries[i++]))
        if (strcmp(entries[i]->d_name, ".") != 0 && strcmp(entries[i]->d_name, "..") != 0)
            walk_tree(w, sv_join(real, entries[i]->d_name));
    free(entries);
}

static int walk_disk(struct walk w)
{
    walk_tree(&w, w.node->directory);
    for (const struct sv_mount *m = w.node->mounts; m; m = m->next)
        if (sv_is_own_volume(m) && (!w.includes || w.includes(w.node, m)))
            walk_tree(&w, m->source);
    return w.count;
}

/* ---- Visitors ---- */

/* Preallocated files are mostly zeros that nobody reads, so a byte that is not 0 is chosen. */
static void rot_file(struct walk *w, const char *real, const struct stat *status)
{
    struct sv_disk *d = w->node->disk;
    const int fd = S_ISREG(status->st_mode) ? sv_open_as_owner(real, O_RDWR) : -1;
    char page[DISK_PAGE_BYTES];
    off_t chosen = -1, byte = 0;
    if (fd < 0) /* also a program that is running */
        return;
    for (off_t at = 0, seen = 0; (at = sv_next_data(fd, at)) < status->st_size;
         at += DISK_PAGE_BYTES) {
        sv_read_padded(fd, page, at, sizeof page);
        if (!is_zero(page, sizeof page) && muster_random_below(&d->random, ++seen) == 0)
            chosen = at;
    }
    if (chosen >= 0) {
        struct sv_disk_file *f = sv_disk_find(d, status->st_ino);
        if (f)
            sv_disk_scan(d, f, chosen, chosen + 1, true);
        sv_read_padded(fd, page, chosen, sizeof page);
        for (off_t i = 0, seen = 0; i < DISK_PAGE_BYTES; i++)
            if (page[i] && muster_random_below(&d->random, ++seen) == 0)
                byte = i;
        const uint8_t rotten = (uint8_t)page[byte] ^ 1U << muster_random_below(&d->random, 8);
        const char *name = sv_name_of_real(w->node, real);
        if (!sv_disk_spares(d, name))
            sv_disk_require(pwrite(fd, &rotten, 1, chosen + byte) == 1, real);
        if (f)
            sv_disk_scan(d, f, chosen, chosen + 1, false);
        const char *text = sv_format("`%s` has a flipped bit at offset %ld", name, chosen + byte);
        sv_damage_add(d, real, text, true);
        sv_disk_report_damage(d, text);
        w->count++;
    }
    close(fd);
}

static void erase_entry(struct walk *w, const char *real, const struct stat *status)
{
    sv_remove_tree(real);
    if (S_ISDIR(status->st_mode)) /* the node's directory, or a volume */
        sv_make_directories(real, status->st_mode & ALLPERMS);
    w->count++;
}

static void copy_regular(struct walk *w, const char *from, const char *to, const struct stat *s)
{
    for (const struct linked_file *l = w->links; l; l = l->next)
        if (l->inode == s->st_ino && link(l->copy, to) == 0)
            return;
    const struct sv_disk_file *f = sv_disk_find(w->node->disk, s->st_ino);
    const int source = sv_open_as_owner(from, O_RDONLY), copy = sv_clone_file(source, to);
    if (f)
        sv_disk_revert_file(w->node->disk, f, copy);
    close(source);
    close(copy);
    w->count++;
    if (s->st_nlink > 1) {
        struct linked_file *l = sv_scratch(sizeof *l);
        *l = (struct linked_file){.next = w->links, .inode = s->st_ino, .copy = to};
        w->links = l;
    }
}

static void copy_entry(struct walk *w, const char *real, const struct stat *status)
{
    const char *backup = copy_path(w, real);
    const char *from = w->reads_backup ? backup : real, *to = w->reads_backup ? real : backup;
    if (w->files && w->node->has_private_root) { /* its directory may be a stub by now */
        const char *name = sv_name_of_real(w->node, real);
        sv_make_parents(w->node, name);
        struct sv_place p = sv_find(w->node, name, false);
        sv_prepare(w->node, &p, REPLACES_ENTRY);
        to = p.real;
    }
    sv_make_directories(sv_parent_of(to), 0755);
    sv_remove_tree(to);
    if (S_ISREG(status->st_mode))
        copy_regular(w, from, to, status);
    else
        sv_create_entry(to, status->st_mode | (S_ISDIR(status->st_mode) ? S_IRWXU : 0),
                        sv_link_target(from));
    struct sv_inode_copy *metadata = sv_inode_save(status);
    sv_inode_restore(metadata, to);
    sv_free(metadata);
}

/* ---- Volumes that did not start empty ---- */

void sv_volume_save(struct sv_node *n, const char *real)
{
    walk_tree(&(struct walk){.node = n, .is_prepared = true, .visit = copy_entry}, real);
}

static bool is_new(const struct sv_node *, const struct sv_mount *m)
{
    return m->volume->origin == VOLUME_NEW;
}

/* One that was shared at the time of the backup is not in it. */
static bool is_restorable(const struct sv_node *n, const struct sv_mount *m)
{
    return is_new(n, m) || access(sv_backup_path(n, m->source), F_OK) == 0;
}

static void reset_volumes(struct sv_node *n)
{
    struct walk w = {.node = n, .reads_backup = true, .is_prepared = true, .visit = copy_entry};
    for (const struct sv_mount *m = n->mounts; m; m = m->next) {
        if (sv_is_own_volume(m) && m->volume->origin == VOLUME_PREPARED)
            walk_tree(&w, m->source);
        else if (sv_is_own_volume(m) && m->volume->origin == VOLUME_OF_HOST)
            sv_remove_tree(m->source);
    }
}

/* ---- The interface ---- */

static int alter_disk(struct sv_node *n, enum muster_supervisor_alteration how,
                      const struct muster_supervisor_files *files)
{
    if (how == MUSTER_SV_ROT)
        return walk_disk((struct walk){.node = n, .files = files, .visit = rot_file});
    if (how == MUSTER_SV_DUMP) {
        sv_disk_scan_all(n->disk);
        const int count = walk_disk((struct walk){.node = n, .visit = copy_entry});
        sv_disk_revert_backup(n->disk);
        return count;
    }
    assert(TAILQ_EMPTY(&n->processes));
    sv_disk_clear(n->disk);
    struct walk erasing = {.node = n, .files = files, .visit = erase_entry};
    if (how == MUSTER_SV_RESTORE) {
        erasing.includes = is_restorable;
    } else if (!files) {
        erasing.includes = is_new;
        reset_volumes(n);
    }
    int count = walk_disk(erasing);
    if (!files && n->has_private_root)
        sv_format_root(n);
    sv_paths_changed();
    if (how == MUSTER_SV_RESTORE)
        count += walk_disk(
            (struct walk){.node = n, .files = files, .reads_backup = true, .visit = copy_entry});
    sv_paths_changed();
    return count;
}

bool muster_supervisor_alter_disk(int node, enum muster_supervisor_alteration how,
                                  const struct muster_supervisor_files *files)
{
    if (sv.error[0])
        return false;
    if (setjmp(sv.on_error))
        return false;
    if (setjmp(sv.on_rejection))
        sv_fail_with(NULL, sv.rejection,
                     sv_format("cannot restore a file of %s: %s; restore the whole disk",
                               sv_machine(node)->name, strerror(sv.rejection)));
    return alter_disk(sv_machine(node), how, files) > 0;
}
