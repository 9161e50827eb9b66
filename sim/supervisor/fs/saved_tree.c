/* SPDX-License-Identifier: Apache-2.0 */
/* Saves the run's directory, and rolls it back. Only what has changed is created again, so a large
 * database costs one lstat per file. */
#include "sim/supervisor/fs/disk_state.h"
#include "sim/supervisor/fs/saved_files.h"

#include <linux/magic.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/statfs.h>
#include <sys/xattr.h>

#define COPIES ".snapshot" /* in the run's directory */

#define FOR_EACH_FILE(f) for (struct sv_saved_file *(f) = &tree.root; (f); (f) = (f)->next)

static struct tree {
    struct sv_saved_file root, *last;
    const char *copies; /* their directory */
    size_t count;
    bool has_change_times; /* tmpfs does not notice stores through a mapping */
} tree;

/* ---- Saving ---- */

static void append(struct sv_saved_file *f)
{
    f->current = f->saved;
    f->first_name = f->first_name ? f->first_name : f;
    tree.last = tree.last->next = f;
    tree.count++;
}

static int open_to_read(const char *path)
{
    return (int)sv_require(sv_open_as_owner(path, O_RDONLY), path);
}

static void copy_file(const char *from, const char *to)
{
    const int fd = open_to_read(from);
    close(sv_clone_file(fd, to));
    close(fd);
}

static void save_content(struct sv_saved_file *f, const char *from)
{
    f->content = sv_copy_text(sv_format("%s/%zu", tree.copies, tree.count));
    copy_file(from, f->content);
}

static bool has_attributes(const char *directory)
{
    static char names[XATTR_LIST_MAX];
    const ssize_t size = llistxattr(directory, names, sizeof names);
    return size > 0 && memmem(names, size, "user.", strlen("user."));
}

static void save_entry(struct sv_saved_file *f)
{
    sv_require(lstat(f->path, &f->saved), f->path);
    const mode_t mode = f->saved.st_mode;
    if (!S_ISDIR(mode) && f->saved.st_nlink > 1) /* as most stubs have */
        f->first_name = tree.last->saved.st_ino == f->saved.st_ino
                            ? tree.last->first_name
                            : sv_saved_file_of("", f->saved.st_dev, f->saved.st_ino);
    append(f);
    if (f->first_name == f && S_ISREG(mode))
        save_content(f, f->path);
    else if (f->first_name == f && S_ISLNK(mode))
        f->content = sv_copy_text(sv_link_target(f->path));
}

static int compare_paths(const void *a, const void *b)
{
    return strcmp(((const struct sv_saved_file *)a)->path, ((const struct sv_saved_file *)b)->path);
}

/* The result has only paths and parents, and belongs to the caller. */
static struct sv_saved_file *list_children(struct sv_saved_file *directory, size_t *count)
{
    struct sv_bytes names = {0}, children = {0};
    sv_list_real(&names, directory->path);
    FOR_EACH_ENTRY (name, names) {
        const struct sv_saved_file f = {.path = sv_join(directory->path, name),
                                        .parent = directory};
        if (directory->parent || strcmp(name, COPIES) != 0)
            sv_bytes_add(&children, &f, sizeof f);
    }
    sv_free(names.at);
    *count = children.size / sizeof *directory;
    return (void *)children.at;
}

static void save_directory(struct sv_saved_file *f)
{
    sv_require(access(f->path, R_OK | X_OK), f->path);
    if (has_attributes(f->path))
        sv_fail(NULL, sv_format("the directory '%s' has extended attributes", basename(f->path)));
    struct sv_saved_file *children = f->children = list_children(f, &f->child_count);
    if (!children)
        return;
    qsort(children, f->child_count, sizeof *f, compare_paths);
    for (size_t i = 0; i < f->child_count; i++) {
        children[i].path = sv_copy_text(children[i].path);
        save_entry(&children[i]);
    }
}

void sv_tree_save(void)
{
    struct statfs system;
    const char *copies = sv_join(sv.directory, COPIES);
    if (access(copies, F_OK) == 0) { /* this is a branch, and its origin still needs them */
        copies = sv_join(tree.copies, COPIES);
        sv_remove_tree(copies);
    }
    tree = (struct tree){
        .root.path = sv.directory, .last = &tree.root, .copies = sv_copy_text(copies)};
    sv_require(mkdir(copies, 0700), COPIES);
    save_entry(&tree.root);
    tree.root.next = NULL;
    tree.has_change_times = statfs(sv.directory, &system) == 0 && system.f_type != TMPFS_MAGIC &&
                            tree.root.saved.st_ctim.tv_nsec != 0;
    FOR_EACH_FILE (f)
        if (S_ISDIR(f->saved.st_mode))
            save_directory(f);
}

struct sv_saved_file *sv_saved_file_of(const char *path, dev_t device, ino_t inode)
{
    struct sv_saved_file *other_name = NULL;
    FOR_EACH_FILE (f) {
        if (f->saved.st_ino != inode)
            continue;
        if (strcmp(f->path, path) == 0) /* on overlayfs and btrfs, maps shows another device */
            return f;
        other_name = f->saved.st_dev == device ? f->first_name : other_name;
    }
    return other_name;
}

struct sv_saved_file *sv_save_nameless(const char *path, const struct stat *status, int fd)
{
    struct sv_saved_file *f = sv_alloc(sizeof *f);
    assert(S_ISREG(status->st_mode));
    *f = (struct sv_saved_file){.path = sv_copy_text(path), .saved = *status, .is_nameless = true};
    append(f);
    save_content(f, fd < 0 ? sv.channel : sv_format("/proc/self/fd/%d", fd));
    return f;
}

/* ---- Rolling back ---- */

static bool is_unchanged(const struct sv_saved_file *f)
{
    struct stat now;
    return tree.has_change_times && lstat(f->path, &now) == 0 && now.st_ino == f->current.st_ino &&
           memcmp(&now.st_ctim, &f->current.st_ctim, sizeof now.st_ctim) == 0;
}

/* Keep a directory, but not its new entries. False if it has to be replaced. */
static bool clean_directory(struct sv_saved_file *f)
{
    struct stat now;
    size_t count;
    if (lstat(f->path, &now) != 0 || !S_ISDIR(now.st_mode) || has_attributes(f->path))
        return false;
    chmod(f->path, S_IRWXU);
    struct sv_saved_file *children = list_children(f, &count);
    for (size_t i = 0; i < count; i++)
        if (!f->children ||
            !bsearch(&children[i], f->children, f->child_count, sizeof *f, compare_paths))
            sv_remove_tree(children[i].path);
    sv_free(children);
    f->current.st_mode = 0;
    return true;
}

/* A mode of 0 in `current` marks what needs its mode set and its status read. */
static void recreate(struct sv_saved_file *f)
{
    if (!f->parent)
        sv_fail(NULL, "the run's directory has been removed");
    if (f->parent->current.st_mode)
        chmod(f->parent->path, S_IRWXU);
    f->parent->current.st_mode = f->current.st_mode = 0;
    sv_remove_tree(f->path);
    if (f->first_name != f)
        sv_require(link(f->first_name->path, f->path), f->path);
    else if (S_ISREG(f->saved.st_mode))
        copy_file(f->content, f->path);
    else
        sv_create_entry(f->path, f->saved.st_mode | S_IRWXU, f->content);
}

void sv_files_roll_back(void)
{
    FOR_EACH_FILE (f) {
        /* The parent comes first, so that no path leads through a link that a program has made. */
        if (!f->is_nameless &&
            ((f->parent && f->parent->is_changed) ||
             !(is_unchanged(f) || (S_ISDIR(f->saved.st_mode) && clean_directory(f)))))
            f->first_name->is_changed = true;
    }
    FOR_EACH_FILE (f)
        if (!f->is_nameless && f->first_name->is_changed)
            recreate(f);
    FOR_EACH_FILE (f) {
        f->is_changed = false;
        if (f->current.st_mode)
            continue;
        if (!S_ISLNK(f->saved.st_mode))
            chmod(f->path, f->saved.st_mode & ALLPERMS);
        sv_require(lstat(f->path, &f->current), f->path);
    }
    sv_await_file_clock();
}

/* ---- In a branch ---- */

static int create_in_memory(const struct sv_saved_file *f, int from)
{
    const char *name = strchr(f->path, ':') ? strchr(f->path, ':') + 1 : "memory";
    const int fd = memfd_create(sv_format("%.*s", (int)strcspn(name, " "), name), MFD_CLOEXEC);
    sv_require(fd < 0 ? -1 : ftruncate(fd, f->saved.st_size), f->path);
    for (off_t at = 0; (at = lseek(from, at, SEEK_DATA)) >= 0;) {
        const off_t end = lseek(from, at, SEEK_HOLE);
        lseek(fd, at, SEEK_SET);
        sv_require(sendfile(fd, from, &at, end - at), f->path);
    }
    fchmod(fd, f->saved.st_mode & ALLPERMS);
    return fd;
}

/* Its former path tells whose disk it is on. */
static int create_deleted(const struct sv_saved_file *f, int from)
{
    const char *directory = sv_parent_of(f->path);
    while (access(sv_join(directory, "."), W_OK) != 0 && strcmp(directory, sv.directory) != 0)
        directory = sv_parent_of(directory);
    const char *path = sv_join(directory, ".muster-deleted");
    const int fd = sv_clone_file(from, path);
    unlink(path);
    sv_require(ftruncate(fd, f->saved.st_size), path);
    return fd;
}

static void renumber(ino_t *inode, const struct sv_inode_move *moves, size_t count)
{
    const ino_t old = *inode;
    for (const struct sv_inode_move *m = moves; m < moves + count; m++) {
        if (m->from->st_dev != tree.root.saved.st_dev)
            continue;
        if (m->from->st_ino == old) {
            *inode = m->to->st_ino;
            return;
        }
        if (m->to->st_ino == old) /* unless it has moved too, its file was gone before */
            *inode = 0;
    }
}

static void renumber_undo_log(struct sv_node *n, const struct sv_inode_move *moves, size_t count)
{
    struct sv_disk_file *f;
    struct sv_change *c;
    struct sv_thread *t;
    TAILQ_FOREACH (f, &n->disk->files, in_disk)
        renumber(&f->inode, moves, count);
    TAILQ_FOREACH (c, &n->disk->journal, in_journal) {
        for (size_t i = 0; i < COUNT(c->files); i++) {
            renumber(&c->files[i], moves, count);
            renumber(&c->parents[i], moves, count);
        }
    }
    TAILQ_FOREACH (t, &n->threads, in_node)
        renumber(&t->call.sync.inode, moves, count);
    TAILQ_FOREACH (t, &n->aio_workers, in_node)
        renumber(&t->call.sync.inode, moves, count);
}

void sv_tree_enter(void)
{
    struct sv_inode_move *moves = sv_scratch(tree.count * sizeof *moves);
    size_t count = 0;
    FOR_EACH_FILE (f) {
        if (f->is_nameless) {
            const int from = open_to_read(f->content);
            f->fd = (sv_below(f->path, sv.directory) ? create_deleted : create_in_memory)(f, from);
            sv_require(fstat(f->fd, &f->current), f->path);
            close(from);
        }
        if (f->first_name == f && f->current.st_ino != f->saved.st_ino)
            moves[count++] = (struct sv_inode_move){.from = &f->saved, .to = &f->current};
    }
    sv_inodes_move(moves, count);
    for (int i = 0; i < sv.node_count; i++)
        renumber_undo_log(sv.nodes[i], moves, count);
}

int sv_saved_file_open(const struct sv_saved_file *f, int flags)
{
    const char *path = f->is_nameless ? sv_format("/proc/self/fd/%d", f->fd) : f->path;
    if (f->is_nameless)
        flags &= ~(O_NOFOLLOW | O_TMPFILE);
    return (int)sv_require(sv_open_as_owner(path, flags), f->path);
}

void sv_tree_release(void)
{
    FOR_EACH_FILE (f)
        if (f->is_nameless)
            close(f->fd);
}
