/* SPDX-License-Identifier: Apache-2.0 */
/* Calls that take paths. The supervisor resolves each path on the node, the kernel serves the call
 * with the real path, and sys_stat.c learns what has changed. */
#include "sim/supervisor/fs/disk_hooks.h"
#include "sim/supervisor/fs/file_events.h"
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#include <assert.h>
#include <libgen.h>

#define SHORT_PATH  256
#define WRITE_FLAGS (O_WRONLY | O_RDWR | O_TRUNC)

/* What a call does with a path. */
struct intent {
    enum sv_use use;
    bool follows; /* a link at its end */
};

/* Of the current call. */
static const char *paths[2];
static struct sv_place places[2];

const char *sv_peek_path(const struct sv_thread *t, uint64_t from)
{
    char *path = sv_scratch(SHORT_PATH);
    path[0] = 0;
    if (!from || memchr(path, 0, sv_try_peek(t, from, path, SHORT_PATH)))
        return path;
    path = sv_scratch(PATH_MAX);
    const size_t size = sv_try_peek(t, from, path, PATH_MAX);
    if (!memchr(path, 0, size))
        sv_reject(size == PATH_MAX ? ENAMETOOLONG : EFAULT);
    return path;
}

uint64_t sv_share_path(int index, const char *path)
{
    if (strlen(path) >= sizeof sv.shared->path[index])
        sv_reject(ENAMETOOLONG);
    memcpy(sv.shared->path[index], path, strlen(path) + 1);
    return IN_PROGRAM(sv.shared->path[index]);
}

static bool is_open_call(const struct sv_thread *t)
{
    return sv_syscall_of(t)->kind == CALL_OPEN;
}

uint64_t sv_open_flags(const struct sv_thread *t)
{
    return t->call.number == SYS_creat ? O_CREAT | O_WRONLY | O_TRUNC
                                       : t->arg[sv_syscall_of(t)->paths[0]];
}

static struct intent intent_of_open(uint64_t flags)
{
    struct intent i = {.use = READS_ENTRY, .follows = !(flags & O_NOFOLLOW)};
    if (flags & O_PATH)
        return i;
    if ((flags & O_CREAT) && (flags & O_EXCL))
        return (struct intent){.use = CREATES_ENTRY};
    if (flags & (O_CREAT | O_ACCMODE | O_TRUNC))
        i.use = (flags & O_CREAT) ? WRITES_ENTRY : CHANGES_ENTRY;
    return i;
}

static struct intent unless_nofollow(enum sv_use use, uint64_t flags)
{
    return (struct intent){.use = use, .follows = !(flags & AT_SYMLINK_NOFOLLOW)};
}

/* clang-format off */
static struct intent intent_of(const struct sv_thread *t, int index)
{
    const long call = t->call.number;
    const bool exchanges = call == SYS_renameat2 && (t->arg[4] & RENAME_EXCHANGE);
    const bool links_target = call == SYS_linkat && (t->arg[4] & AT_SYMLINK_FOLLOW);
    const enum sv_call_kind kind = sv_syscall_of(t)->kind;
    if (kind == CALL_OPEN)
        return intent_of_open(sv_open_flags(t));
    if (kind == CALL_CREATE)
        return (struct intent){.use = CREATES_ENTRY};
    if (kind == CALL_REMOVE)
        return (struct intent){.use = REMOVES_ENTRY};
    if (kind == CALL_RENAME)
        return (struct intent){.use = index == 0 || exchanges ? MOVES_ENTRY : REPLACES_ENTRY};
    if (kind == CALL_LINK)
        return (struct intent){.use = index ? CREATES_ENTRY : CHANGES_ENTRY,
                               .follows = index == 0 && links_target};
    switch (call) {
    case SYS_lstat: case SYS_readlink: case SYS_readlinkat: case SYS_lgetxattr: case SYS_llistxattr:
        return (struct intent){.use = READS_ENTRY};
    case SYS_stat: case SYS_statfs: case SYS_access: case SYS_faccessat: case SYS_chdir:
    case SYS_getxattr: case SYS_listxattr:
        return (struct intent){.use = READS_ENTRY, .follows = true};
    case SYS_newfstatat: case SYS_faccessat2: case SYS_statx:
        return unless_nofollow(READS_ENTRY, t->arg[call == SYS_statx ? 2 : 3]);
    case SYS_utimensat: case SYS_fchownat:
        return unless_nofollow(CHANGES_ENTRY, t->arg[call == SYS_fchownat ? 4 : 3]);
    case SYS_lchown: case SYS_lsetxattr: case SYS_lremovexattr:
        return (struct intent){.use = CHANGES_ENTRY};
    default: /* so a call that is missing above cannot change the lower layer */
        return (struct intent){.use = CHANGES_ENTRY, .follows = true};
    }
}
/* clang-format on */

static bool unlinks(enum sv_use use)
{
    return use == REMOVES_ENTRY || use == MOVES_ENTRY || use == REPLACES_ENTRY;
}

static bool ends_with_slash(const char *path)
{
    return path[0] && path[strlen(path) - 1] == '/';
}

void sv_log_file(const struct sv_place *p, enum sv_use use)
{
    char directory[PATH_MAX];
    if (!sv.options.file_log || !realpath(dirname(sv_format("%s", p->real)), directory))
        return;
    const char *real = sv_join(directory[1] ? directory : "", basename(sv_format("%s", p->real)));
    if (!sv_below(real, sv.directory) && !sv_below(sv.directory, real) && !sv_below(real, "/proc"))
        fprintf(sv.options.file_log, "%c%s%c", use == READS_ENTRY || p->is_lower ? 'r' : 'w', real,
                0);
}

static struct sv_place find_argument(struct sv_thread *t, int index)
{
    const struct sv_syscall *row = sv_syscall_of(t);
    const int fd = (row->flags & AT) ? (int)t->arg[row->paths[index] - 2] : AT_FDCWD;
    const struct intent i = intent_of(t, index);
    const char *path = paths[index];
    if (!path[0] && i.use == CHANGES_ENTRY && (row->flags & AT))
        sv_own_descriptor(t, fd);
    while (i.use > CHANGES_ENTRY && ends_with_slash(path) && path[1])
        path = sv_parent_of(path); /* these calls do not follow "link/" */
    const struct sv_place p = sv_find_at(t, fd, path, i.follows && path == paths[index]);
    sv_log_file(&p, i.use);
    if (!p.mount)
        return p;
    const char *last = strrchr(path, '/') ? strrchr(path, '/') + 1 : path;
    if (unlinks(i.use) && (strcmp(last, ".") == 0 || strcmp(last, "..") == 0))
        sv_reject(i.use != REMOVES_ENTRY ? EBUSY : last[1] ? ENOTEMPTY : EINVAL);
    if (path != paths[index] && is_open_call(t))
        sv_reject(EISDIR);
    if (i.use <= CHANGES_ENTRY && !p.mode)
        sv_reject(ENOENT);
    if (i.use <= CHANGES_ENTRY && ends_with_slash(path) && !S_ISDIR(p.mode))
        sv_reject(ENOTDIR);
    return p;
}

/* All overlays of a node count as one file system. */
static const struct sv_mount *file_system_of(const struct sv_place *p)
{
    return p->mount->kind == MOUNT_OVERLAY || p->mount->kind == MOUNT_GENERATED ? NULL : p->mount;
}

/* Other changes, such as chmod, need no write permission. */
static void check_permission(const struct sv_thread *t, const struct sv_place *p, enum sv_use use)
{
    const bool writes = is_open_call(t) ? use != READS_ENTRY && (sv_open_flags(t) & WRITE_FLAGS)
                                        : t->call.number == SYS_truncate;
    if (!p->mode || unlinks(use) ? !sv_may_write(t, sv_parent_of(p->real))
                                 : writes && !p->is_opaque && !sv_may_write(t, p->real))
        sv_reject(EACCES);
}

/* Returns whether the argument has changed. */
static bool redirect(struct sv_thread *t, int index)
{
    struct sv_place *p = &places[index];
    const bool opens_device = is_open_call(t) && S_ISCHR(p->mode);
    const enum sv_use use = intent_of(t, index).use;
    if (!p->mount)
        return false;
    sv_prepare(t->node, p, opens_device && use != CREATES_ENTRY ? READS_ENTRY : use);
    if (t->node->image)
        check_permission(t, p, use);
    const char *real = ends_with_slash(paths[index]) ? sv_join(p->real, "") : p->real;
    if (strcmp(real, paths[index]) == 0)
        return false;
    t->arg[sv_syscall_of(t)->paths[index] - 1] = sv_share_path(index, real);
    return true;
}

bool sv_load_paths(struct sv_thread *t)
{
    const uint8_t *positions = sv_syscall_of(t)->paths;
    const int count = positions[1] ? 2 : 1;
    bool is_redirected = false;
    for (int i = 0; i < count; i++) {
        paths[i] = sv_peek_path(t, t->arg[positions[i] - 1]);
        places[i] = find_argument(t, i);
    }
    if (count == 2 && t->node->has_private_root && places[0].mount && places[1].mount &&
        !places[0].is_opaque && file_system_of(&places[0]) != file_system_of(&places[1]))
        sv_reject(EXDEV);
    for (int i = 0; i < count; i++)
        is_redirected |= redirect(t, i);
    sv_follow_copies(t);
    for (int i = 0; i < count; i++)
        if (unlinks(intent_of(t, i).use) && (S_ISDIR(places[i].mode) || places[i].target))
            sv_paths_changed();
    return is_redirected;
}

const char *sv_path(int index)
{
    return paths[index];
}

const struct sv_place *sv_place(int index)
{
    return &places[index];
}

const char *sv_resolve_argument(const struct sv_thread *t, int index)
{
    assert(!t->call.is_retry && sv_syscall_of(t)->paths[index]);
    return places[index].real;
}

const char *sv_real_path(const struct sv_thread *t, const char *path, enum sv_use use)
{
    struct sv_place p = sv_find_at(t, AT_FDCWD, path, use <= CHANGES_ENTRY);
    sv_prepare(t->node, &p, use);
    return p.real;
}

const char *sv_descriptor_link(const struct sv_thread *t, int fd)
{
    return fd == AT_FDCWD ? sv_format("/proc/%d/cwd", t->real_id)
                          : sv_format("/proc/%d/fd/%d", t->real_id, fd);
}

static void touch_parent(const struct sv_thread *t, int index)
{
    sv_touch(t, dirname(sv_format("%s", sv_resolve_argument(t, index))));
}

static long open_unnamed(struct sv_thread *t)
{
    struct stat status;
    const long fd = FORWARD(t);
    if (fd >= 0 && stat(sv_descriptor_link(t, (int)fd), &status) == 0) {
        sv_inode_forget(&status);
        sv_inode_set_owner(&status, (struct sv_owner){.uid = sv.uid, .gid = sv.gid});
        sv_mode_changed(t->node, sv_descriptor_link(t, (int)fd));
    }
    return fd;
}

static long call_open(struct sv_thread *t)
{
    const uint64_t flags = sv_open_flags(t);
    long result = t->call.is_retry ? NATIVE : sv_open_special(t, &places[0], flags);
    if (result == NATIVE)
        result = sv_open_named_pipe(t, flags);
    if (result == NATIVE && (flags & O_TMPFILE) == O_TMPFILE)
        return open_unnamed(t);
    if (result != NATIVE)
        return result;
    const bool is_new = (flags & O_CREAT) && access(sv_resolve_argument(t, 0), F_OK) != 0;
    result = sv_disk_open(t, flags, is_new);
    if (result >= 0 && is_new) {
        touch_parent(t, 0);
        sv_inode_created(t, sv_resolve_argument(t, 0));
        sv_notify_file(t, MUSTER_SV_CREATED, (int)result);
    } else if (result >= 0 && (flags & O_TRUNC)) {
        sv_touch(t, sv_resolve_argument(t, 0));
        sv_notify_file(t, MUSTER_SV_TRUNCATED, (int)result);
    }
    return result;
}

/* A call that creates, replaces or removes the directory entry of its last path. */
static long call_change_entry(struct sv_thread *t)
{
    const int last = sv_syscall_of(t)->paths[1] != 0;
    const char *entry = sv_resolve_argument(t, last);
    struct stat old;
    const int fd = open(entry, O_PATH | O_NOFOLLOW | O_CLOEXEC);
    const long result = sv_disk_change_entry(t);
    if (fd >= 0 && fstat(fd, &old) == 0 && old.st_nlink == 0)
        sv_inode_deleted(&old);
    if (fd >= 0)
        close(fd);
    for (int i = 0; i <= last && result == 0; i++)
        touch_parent(t, i);
    if (result == 0 && last == 0 && fd < 0)
        sv_inode_created(t, entry);
    if (result == 0)
        sv_notify_entry(t, fd >= 0);
    return result;
}

static long call_mknod(struct sv_thread *t)
{
    const mode_t mode = t->arg[sv_syscall_of(t)->paths[0]];
    if (t->node->image && (S_ISCHR(mode) || S_ISBLK(mode))) /* only the real root could */
        return sv_refuse_probe(t, "a device", EPERM);
    sv.has_named_pipes = true; /* from now on, open must look at every file first */
    return call_change_entry(t);
}

/* In a shared root, the link gets a target that the supervisor can follow, too. */
static long call_symlink(struct sv_thread *t)
{
    const char *in_state = sv_below(sv_peek_path(t, t->arg[0]), MUSTER_SUPERVISOR_DIRECTORY);
    if (in_state && !t->node->has_private_root)
        t->arg[0] = sv_share_path(1, sv_upper_path(t->node, in_state));
    return call_change_entry(t);
}

static long call_readlink(struct sv_thread *t)
{
    const uint64_t *arg = &t->arg[sv_syscall_of(t)->paths[0]];
    if (!paths[0][0] || (int)arg[1] <= 0)
        return NATIVE;
    const char *target = places[0].mount ? places[0].target : sv_link_target(places[0].real);
    if (!target)
        return places[0].mount ? -EINVAL : -errno;
    if (sv_below(target, t->node->directory))
        target = sv_name_of_real(t->node, target);
    const size_t size = MIN(strlen(target), (uint32_t)arg[1]);
    sv_poke(t, arg[0], target, size);
    return (long)size;
}

static long call_getcwd(struct sv_thread *t)
{
    const char *name = sv_name_of_descriptor(t, AT_FDCWD);
    struct stat status;
    if (!name || stat(sv_descriptor_link(t, AT_FDCWD), &status) != 0 || !status.st_nlink)
        return -ENOENT;
    const char *path = name[0] ? name : "/";
    const size_t size = strlen(path) + 1;
    if (size > t->arg[1])
        return -ERANGE;
    sv_poke(t, t->arg[0], path, size);
    return (long)size;
}

static long call_in_kernel(struct sv_thread *t)
{
    if (t->call.number != SYS_truncate)
        return NATIVE;
    sv_touch(t, sv_resolve_argument(t, 0));
    return sv_disk_truncate(t);
}

/* The node's user owns every file, and would write to a copy. */
static long call_access(struct sv_thread *t)
{
    const int wanted = (int)t->arg[sv_syscall_of(t)->paths[0]];
    const struct sv_place *p = &places[0];
    if (!t->node->has_private_root || !p->mount || p->target ||
        (p->mount->kind == MOUNT_DIRECT && !t->node->image))
        return NATIVE;
    const bool is_virtual = t->node->image && p->mount->kind != MOUNT_PROCFS;
    if ((wanted & W_OK) && !(is_virtual ? sv_may_write(t, p->real) : p->mode & S_IWUSR))
        return -EACCES;
    return access(p->real, wanted & ~W_OK) == 0 ? 0 : -errno;
}

static long call_change_open_file(struct sv_thread *t)
{
    sv_own_descriptor(t, (int)t->arg[0]);
    return NATIVE;
}

/* chmod or setxattr: `cp -p` and `sed -i` set the mode through an access control list. */
static long call_set_attribute(struct sv_thread *t)
{
    const long call = t->call.number;
    const int fd = (int)t->arg[0];
    const uint64_t name_at = t->arg[1];
    const bool has_path = sv_syscall_of(t)->paths[0];
    if (!has_path)
        sv_own_descriptor(t, fd);
    const long result = FORWARD(t);
    if (result == 0 && (call == SYS_chmod || call == SYS_fchmod || call == SYS_fchmodat ||
                        strcmp(sv_peek_path(t, name_at), "system.posix_acl_access") == 0))
        sv_mode_changed(t->node, has_path ? places[0].real : sv_descriptor_link(t, fd));
    return result;
}

const struct sv_syscall sv_path_calls[] = {
    {SYS(open), call_open, RESTARTS | FREE, {1}, CALL_OPEN},
    {SYS(creat), call_open, RESTARTS | FREE, {1}, CALL_OPEN},
    {SYS(openat), call_open, RESTARTS | FREE | AT | FAST_PATH, {2}, CALL_OPEN},
    {SYS(mkdir), call_change_entry, FREE, {1}, CALL_CREATE},
    {SYS(mkdirat), call_change_entry, FREE | AT, {2}, CALL_CREATE},
    {SYS(mknod), call_mknod, FREE, {1}, CALL_CREATE},
    {SYS(mknodat), call_mknod, FREE | AT, {2}, CALL_CREATE},
    {SYS(rmdir), call_change_entry, FREE, {1}, CALL_REMOVE},
    {SYS(unlink), call_change_entry, FREE, {1}, CALL_REMOVE},
    {SYS(unlinkat), call_change_entry, FREE | AT, {2}, CALL_REMOVE},
    {SYS(rename), call_change_entry, FREE, {1, 2}, CALL_RENAME},
    {SYS(renameat), call_change_entry, FREE | AT, {2, 4}, CALL_RENAME},
    {SYS(renameat2), call_change_entry, FREE | AT, {2, 4}, CALL_RENAME},
    {SYS(link), call_change_entry, FREE, {1, 2}, CALL_LINK},
    {SYS(linkat), call_change_entry, FREE | AT, {2, 4}, CALL_LINK},
    {SYS(symlink), call_symlink, FREE, {2}, CALL_CREATE},
    {SYS(symlinkat), call_symlink, FREE | AT, {3}, CALL_CREATE},
    {SYS(readlink), call_readlink, FREE, {1}},
    {SYS(readlinkat), call_readlink, FREE | AT, {2}},
    {SYS(getcwd), call_getcwd, FREE},
    {SYS(access), call_access, FREE, {1}},
    {SYS(faccessat), call_access, FREE | AT, {2}},
    {SYS(faccessat2), call_access, FREE | AT, {2}},
    {SYS(chdir), call_in_kernel, FREE, {1}},
    {SYS(chmod), call_set_attribute, FREE, {1}},
    {SYS(fchmodat), call_set_attribute, FREE | AT, {2}},
    {SYS(truncate), call_in_kernel, FREE, {1}, CALL_TRUNCATE},
    {SYS(getxattr), call_in_kernel, FREE, {1}},
    {SYS(lgetxattr), call_in_kernel, FREE, {1}},
    {SYS(listxattr), call_in_kernel, FREE, {1}},
    {SYS(llistxattr), call_in_kernel, FREE, {1}},
    {SYS(setxattr), call_set_attribute, FREE, {1}},
    {SYS(lsetxattr), call_set_attribute, FREE, {1}},
    {SYS(removexattr), call_in_kernel, FREE, {1}},
    {SYS(lremovexattr), call_in_kernel, FREE, {1}},
    {SYS(fchmod), call_set_attribute, FREE},
    {SYS(fsetxattr), call_set_attribute, FREE},
    {SYS(fremovexattr), call_change_open_file, FREE},
    {0},
};
