/* SPDX-License-Identifier: Apache-2.0 */
/* Copy-on-write without privileges.
 *
 * The node's directory is the upper layer. An entry that the node has not changed is a stub there:
 * a dangling link that stands for the lower layer's entry of the same name, with all below it.
 * Copying a directory fills it with stubs. So the kernel removes and renames entries, there are no
 * whiteouts, and all state is in the node's directory. A stub never moves. */
#include "sim/supervisor/differences.h"
#include "sim/supervisor/fs/copy_up_readers.h"
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/kernel/kernel.h"

#include <assert.h>
#include <sys/sendfile.h>
#include <sys/xattr.h>

#define STUB "/proc/muster-stub"

const char *sv_upper_path(const struct sv_node *n, const char *name)
{
    return name[0] ? sv_join(n->directory, name + 1) : n->directory;
}

bool sv_is_stub(const char *target)
{
    return target && strcmp(target, STUB) == 0;
}

static void require(bool is_done, const char *real)
{
    if (!is_done)
        sv_fail_with(NULL, errno,
                     sv_format("cannot create '%s': %s; check the space in $TMPDIR or /tmp", real,
                               strerror(errno)));
}

void sv_make_stub(const char *upper)
{
    require(symlink(STUB, upper) == 0, upper);
}

/* Stubs are hard links to each other, because inodes are expensive. */
void sv_fill_with_stubs(const char *upper, const char *lower)
{
    struct sv_bytes list = {0};
    const char *model = "";
    sv_list_real(&list, lower);
    FOR_EACH_ENTRY (entry, list) {
        const char *path = sv_join(upper, entry);
        if (link(model, path) == 0)
            continue;
        if (symlink(STUB, path) == 0)
            model = path;
        else
            require(errno == EEXIST, path);
    }
    sv_free(list.at);
}

/* ---- Copying ---- */

static void copy_attributes(const char *lower, const char *upper)
{
    static char names[XATTR_LIST_MAX], value[XATTR_SIZE_MAX];
    const ssize_t total = llistxattr(lower, names, sizeof names);
    for (ssize_t at = 0; at < total; at += (ssize_t)strlen(names + at) + 1) {
        const ssize_t size = lgetxattr(lower, names + at, value, sizeof value);
        if (size >= 0 && strncmp(names + at, "user.", strlen("user.")) == 0)
            lsetxattr(upper, names + at, value, (size_t)size, 0);
    }
}

static void copy_content(const struct sv_place *p, const char *upper)
{
    /* A file that the real user may not read, such as a server's log, starts empty. */
    const char *real = access(p->real, R_OK) == 0 ? p->real : sv.channel;
    /* Outside a turn, only muster_supervisor_write_file copies, and it discards the content. */
    const int from = p->generated && sv.current ? sv_generate(p) : open(real, O_RDONLY | O_CLOEXEC);
    const int to = open(upper, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    ssize_t size = from < 0 || to < 0 ? -1 : 1;
    while (size > 0)
        size = sendfile(to, from, NULL, INT_MAX);
    const int error = errno;
    if (from >= 0)
        close(from);
    if (to >= 0)
        close(to);
    errno = error;
    require(size == 0, upper);
}

static bool is_write(const struct sv_thread *t)
{
    const enum sv_call_kind kind = t ? sv_syscall_of(t)->kind : CALL_OTHER;
    return kind == CALL_TRUNCATE || (kind == CALL_OPEN && (sv_open_flags(t) & O_ACCMODE));
}

static void move_readers(struct sv_node *n, const struct sv_place *p, const char *upper)
{
    /* Of several views of a lower directory, only one can be open; see needs_copy. */
    const char *name = S_ISDIR(p->mode) ? sv_name_of_real(n, p->real) : NULL;
    if (name && strcmp(name, p->name) == 0)
        sv_move_readers(n, p->real, upper, COPY_OF_DIRECTORY);
    if (S_ISREG(p->mode) && !p->generated)
        sv_move_readers(n, p->real, upper,
                        is_write(sv.current) ? COPY_FOR_WRITING : COPY_FOR_METADATA);
}

/* Replace the stub. The directory is in the upper layer already. */
static void copy_entry(struct sv_node *n, const struct sv_place *p)
{
    const char *upper = sv_upper_path(n, p->name), *directory = sv_parent_of(upper);
    struct stat status, parent;
    if (lstat(p->real, &status) != 0 || stat(directory, &parent) != 0)
        sv_reject(errno);
    if (S_ISCHR(p->mode) || S_ISBLK(p->mode))
        sv_reject(EPERM);
    chmod(directory, parent.st_mode | S_IRWXU);
    unlink(upper);
    if (S_ISDIR(p->mode)) {
        require(mkdir(upper, 0700) == 0, upper);
        sv_fill_with_stubs(upper, p->real);
        sv_paths_changed();
    } else if (S_ISREG(p->mode)) {
        copy_content(p, upper);
        if (status.st_nlink > 1)
            sv_report_difference(DIFFERS_HARD_LINK);
    } else {
        require((p->target ? symlink(p->target, upper) : mknod(upper, p->mode, 0)) == 0, upper);
    }
    copy_attributes(p->real, upper);
    if (!p->target)
        chmod(upper, p->generated ? 0644 : status.st_mode);
    chmod(directory, parent.st_mode);
    sv_inode_copied(n, p->generated ? NULL : p->real, upper);
    move_readers(n, p, upper);
}

/* Bring an existing entry and the directories above it into the upper layer. */
static void copy_up(struct sv_node *n, const char *name)
{
    struct sv_place p = sv_find(n, "", false);
    char *rest = sv_format("%s", name);
    for (const char *entry; (entry = strsep(&rest, "/"));) {
        if (!entry[0])
            continue;
        p = sv_find_child(n, &p, entry);
        const char *upper = sv_upper_path(n, p.name);
        if (p.is_lower) {
            copy_entry(n, &p);
        } else if (p.mount->kind != MOUNT_OVERLAY && rest) { /* an overlay lies below it */
            unlink(upper);
            sv_make_directories(upper, 0755);
        }
        p.is_lower = false;
    }
}

static void copy_children(struct sv_node *n, const char *name)
{
    const struct sv_place parent = {.name = name, .mount = sv_mount_of(n, name)};
    struct sv_bytes list = {0};
    sv_list_real(&list, sv_upper_path(n, name));
    FOR_EACH_ENTRY (entry, list) {
        const struct sv_place child = sv_find_child(n, &parent, entry);
        if (child.is_lower && child.mode)
            copy_entry(n, &child);
        if (S_ISDIR(child.mode))
            copy_children(n, child.name);
    }
    sv_free(list.at);
}

static bool is_mounted_by_docker(const struct sv_node *n, const char *name)
{
    return n->container.is_like_docker &&
           (strcmp(name, "/etc/hosts") == 0 || strcmp(name, "/etc/hostname") == 0 ||
            strcmp(name, "/etc/resolv.conf") == 0);
}

static void check_use(const struct sv_node *n, const struct sv_place *p, enum sv_use use)
{
    if (!p->mode && (use < WRITES_ENTRY || p->mount->kind == MOUNT_PROCFS))
        sv_reject(ENOENT);
    if (p->mode && use == CREATES_ENTRY)
        sv_reject(EEXIST);
    if (use == READS_ENTRY)
        return;
    if ((p->mount->kind == MOUNT_PROCFS && !p->is_opaque) || (p->is_lower && !n->has_private_root))
        sv_reject(EACCES);
    const bool is_private_file = p->mount->kind == MOUNT_GENERATED ||
                                 (p->mount->kind == MOUNT_OVERLAY && S_ISREG(p->mode) &&
                                  !p->mount->is_read_only && !n->container.is_like_docker);
    if ((use == REMOVES_ENTRY || use == MOVES_ENTRY ||
         (use == REPLACES_ENTRY && (!is_private_file || is_mounted_by_docker(n, p->name)))) &&
        sv_holds_mount(n, p->name))
        sv_reject(EBUSY);
}

void sv_prepare(struct sv_node *n, struct sv_place *p, enum sv_use use)
{
    if (!p->mount)
        return;
    check_use(n, p, use);
    if (use == READS_ENTRY)
        return;
    if (p->is_lower) {
        const bool discards = (use == REMOVES_ENTRY || use == REPLACES_ENTRY) && !S_ISDIR(p->mode);
        copy_up(n, !p->mode || discards ? sv_parent_of(p->name) : p->name);
        p->real = sv_upper_path(n, p->name);
        p->is_lower = false;
        p->generated = NULL;
        if (!p->mode) /* a stub whose file has left the lower layer */
            unlink(p->real);
    }
    if (use == MOVES_ENTRY && S_ISDIR(p->mode) && p->mount->kind == MOUNT_OVERLAY)
        copy_children(n, p->name);
    assert(p->mount->kind != MOUNT_OVERLAY || sv_below(p->real, n->directory));
}

/* ---- Descriptors that were opened for reading ---- */

/* The name of an open file or directory of the lower layer; else null. */
static const char *lower_name(const struct sv_thread *t, int fd)
{
    struct stat status;
    const char *link = sv_descriptor_link(t, fd);
    const char *real = t->node->has_private_root ? sv_link_target(link) : NULL;
    if (!real || sv_below(real, sv.directory) || stat(link, &status) != 0 || !status.st_nlink)
        return NULL;
    const char *name = sv_name_of_real(t->node, real);
    return name && sv_mount_of(t->node, name)->kind == MOUNT_OVERLAY ? name : NULL;
}

void sv_own_descriptor(struct sv_thread *t, int fd)
{
    const char *name = lower_name(t, fd);
    if (!name)
        return;
    struct sv_place p = sv_find(t->node, name, false);
    sv_prepare(t->node, &p, CHANGES_ENTRY);
    if (lower_name(t, fd)) /* the node has replaced that file */
        sv_reject(ESTALE);
}
