/* SPDX-License-Identifier: Apache-2.0 */
/* File metadata that is the same in every run. Inodes are numbered in the order in which programs
 * see them. A file that a program changes gets the virtual time; a regular file from before the
 * run keeps its real modification time, on which caches such as Python's depend. The project's
 * files do not, because each checkout has other times. */
#include "sim/supervisor/fs/disk_hooks.h"
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#include <linux/magic.h>
#include <search.h>
#include <sys/statfs.h>

#define ANONYMOUS_INODE 1 /* of links in /proc, whose real numbers are reused */
#define DISK_BLOCKS     (UINT64_C(1) << 24)
#define GENERATED_MAX   32
#define FLAGS_ARE_VALID 0x20 /* ST_VALID of statfs */

struct inode {
    uint64_t real[2]; /* the key: device and number */
    uint64_t number;  /* 0: none yet */
    uint64_t birth;   /* tells successive files of one name apart */
    bool is_modified, is_deleted, has_time, has_accessed;
    int64_t modified, accessed; /* the latter only as utimensat has set it */
    off_t reserved;
    long file_system; /* the f_type of a generated file, whose descriptor has no name; else 0 */
    bool has_owner;
    struct sv_owner owner;
    mode_t hidden; /* bits that only the real mode has; see permissions.c */
};

struct sv_inode_copy {
    struct inode inode;
};

static void *inodes; /* a tree of tsearch */
static int64_t real_start;
static uint64_t births, generated;
static dev_t proc_device, run_device;
static int published; /* inodes, for the fast path */

static int64_t nanoseconds(struct timespec time)
{
    return time.tv_sec * SECOND + time.tv_nsec;
}

static long file_system_type(const struct sv_node *n, const char *name)
{
    const struct sv_mount *m = sv_mount_of(n, name);
    if (sv_below(name, "/sys/fs/cgroup"))
        return CGROUP2_SUPER_MAGIC;
    if (m->kind == MOUNT_PROCFS)
        return strcmp(m->name, "/proc") == 0 ? PROC_SUPER_MAGIC : SYSFS_MAGIC;
    return m->kind == MOUNT_MEMORY ? TMPFS_MAGIC : EXT4_SUPER_MAGIC;
}

static int compare(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(uint64_t[2]));
}

void sv_inodes_open(void)
{
    struct stat proc = {0}, run = {0};
    stat("/proc/self", &proc);
    proc_device = proc.st_dev;
    stat(sv.options.directory, &run);
    run_device = run.st_dev;
    published = 0;
    births = generated = 0;
    sv.inodes = ANONYMOUS_INODE;
    real_start = sv_await_file_clock();
}

int64_t sv_await_file_clock(void)
{
    struct timespec now, coarse;
    clock_gettime(CLOCK_REALTIME, &now);
    while (clock_gettime(CLOCK_REALTIME_COARSE, &coarse) == 0 &&
           nanoseconds(coarse) <= nanoseconds(now))
        usleep(500);
    return nanoseconds(now);
}

void sv_inodes_close(void)
{
    tdestroy(inodes, sv_free);
    inodes = NULL;
}

static struct inode *inode_of(const struct stat *real)
{
    static struct inode anonymous;
    if (real->st_dev == proc_device) {
        anonymous = (struct inode){.number = ANONYMOUS_INODE,
                                   .is_modified = true,
                                   .modified = sv.options.epoch};
        return &anonymous;
    }
    const struct inode key = {{real->st_dev, real->st_ino}};
    struct inode **found = tsearch(&key, &inodes, compare);
    if (!found)
        sv_fail(NULL, "out of memory");
    if (*found == &key)
        *found = memcpy(sv_alloc(sizeof key), &key, sizeof key);
    if ((*found)->is_deleted && real->st_nlink) /* the real number has been used again */
        **found = key;
    return *found;
}

uint64_t sv_inode_number(const struct stat *real)
{
    struct inode *i = inode_of(real);
    if (!i->number)
        i->number = ++sv.inodes;
    return i->number;
}

void sv_inode_forget(const struct stat *real)
{
    const struct inode key = {{real->st_dev, real->st_ino}};
    struct inode **found = tfind(&key, &inodes, compare);
    sv_fast_inode_of(&sv.shared->fast, real)->number = 0;
    if (found) {
        sv_free(*found);
        tdelete(&key, &inodes, compare);
    }
}

void sv_inode_deleted(const struct stat *real)
{
    sv_fast_inode_of(&sv.shared->fast, real)->number = 0;
    inode_of(real)->is_deleted = true;
}

struct sv_inode_copy *sv_inode_save(const struct stat *real)
{
    struct sv_inode_copy *copy = sv_alloc(sizeof *copy);
    copy->inode = *inode_of(real);
    return copy;
}

void sv_inode_restore(const struct sv_inode_copy *copy, const char *path)
{
    struct stat real;
    if (lstat(path, &real) != 0)
        return;
    sv_inode_forget(&real);
    struct inode *i = inode_of(&real);
    *i = copy->inode;
    i->real[0] = real.st_dev;
    i->real[1] = real.st_ino;
}

off_t *sv_inode_reserved(const struct stat *real)
{
    return &inode_of(real)->reserved;
}

void sv_inodes_move(const struct sv_inode_move *moves, size_t count)
{
    struct inode *slow = sv_scratch(count * sizeof *slow);
    struct sv_fast_inode *fast = sv_scratch(count * sizeof *fast);
    for (size_t i = 0; i < count; i++) {
        slow[i] = *inode_of(moves[i].from);
        fast[i] = *sv_fast_inode_of(&sv.shared->fast, moves[i].from);
        sv_inode_forget(moves[i].from);
    }
    for (size_t i = 0; i < count; i++) {
        slow[i].real[0] = fast[i].real[0] = moves[i].to->st_dev;
        slow[i].real[1] = fast[i].real[1] = moves[i].to->st_ino;
        sv_inode_forget(moves[i].to);
        *inode_of(moves[i].to) = slow[i];
        if (fast[i].number)
            *sv_fast_inode_of(&sv.shared->fast, moves[i].to) = fast[i];
    }
}

struct sv_owner sv_inode_owner(const struct sv_node *n, const struct stat *real)
{
    const struct inode *i = inode_of(real);
    const struct muster_supervisor_owner *listed =
        !i->has_owner && n->image && n->image->count
            ? bsearch(i->real, n->image->owners, n->image->count, sizeof *listed, compare)
            : NULL;
    return listed ? (struct sv_owner){.uid = listed->uid, .gid = listed->gid} : i->owner;
}

void sv_inode_set_owner(const struct stat *real, struct sv_owner owner)
{
    struct inode *i = inode_of(real);
    i->has_owner = true;
    i->owner = sv_fast_inode_of(&sv.shared->fast, real)->owner = owner;
}

mode_t sv_inode_mode(const struct stat *real)
{
    return real->st_mode & ~inode_of(real)->hidden;
}

void sv_inode_hide_mode(const struct stat *real, mode_t bits)
{
    inode_of(real)->hidden = bits;
    if (bits)
        sv_fast_inode_of(&sv.shared->fast, real)->number = 0;
}

/* Above all counted numbers, and exact as a JavaScript number. */
static uint64_t hashed_number(uint64_t birth, const char *name)
{
    return sv_hash(birth, name, strlen(name)) >> 12 | UINT64_C(1) << 52;
}

uint64_t sv_inode_number_by_name(const char *name)
{
    return hashed_number(0, name);
}

uint64_t sv_inode_listed(const struct stat *real, const char *name)
{
    struct inode *i = inode_of(real);
    if (!i->number)
        i->number = hashed_number(i->birth, name);
    return i->number;
}

/* Python would compile a module again if its time differed from the one in its cache. */
static bool hides_time(const struct sv_node *n, const char *resolved)
{
    const char *real = sv_below(resolved, "/proc") ? sv_link_target(resolved) : resolved;
    const char *name = real ? sv_name_of_real(n, real) : NULL;
    const struct sv_mount *m = name ? sv_mount_of(n, name) : n->mounts;
    const char *extension = name ? strrchr(name, '.') : NULL;
    return m->kind == MOUNT_OVERLAY && m != n->mounts && !m->is_unlisted &&
           !(extension && strcmp(extension, ".py") == 0);
}

static int64_t time_of(const struct sv_node *n, const struct stat *real, const char *resolved)
{
    struct inode *i = inode_of(real);
    if (!i->is_modified && !i->has_time) {
        const bool is_old = S_ISREG(real->st_mode) && nanoseconds(real->st_ctim) <= real_start;
        i->modified = is_old && !(n->has_private_root && hides_time(n, resolved))
                          ? nanoseconds(real->st_mtim)
                          : sv.options.epoch;
        i->has_time = true;
    }
    return i->modified;
}

static struct inode *inode_new(const struct stat *real, int64_t time)
{
    sv_inode_forget(real);
    struct inode *i = inode_of(real);
    i->birth = ++births;
    i->is_modified = true;
    i->modified = time;
    return i;
}

void sv_inode_copied(const struct sv_node *n, const char *lower, const char *copy)
{
    struct stat from, to;
    if (lstat(copy, &to) != 0)
        return;
    struct inode *i = inode_new(&to, sv.options.epoch);
    if (lower && lstat(lower, &from) == 0) {
        i->number = sv_inode_number(&from);
        i->modified = time_of(n, &from, lower);
        sv_inode_set_owner(&to, sv_inode_owner(n, &from));
        if (n->image)
            sv_mode_changed(n, copy);
    }
}

/* Each open makes a real inode, so only the latest are remembered. */
void sv_inode_generated(int fd, const char *name)
{
    static struct stat latest[GENERATED_MAX];
    struct stat *real = &latest[generated++ % GENERATED_MAX];
    if (generated > GENERATED_MAX)
        sv_inode_forget(real);
    /* Addresses change during a run, and Go reloads this file only if its time does, too. */
    const int64_t time = strcmp(name, "/etc/hosts") == 0
                             ? sv_read_clock(sv.current->node, CLOCK_REALTIME) / SECOND * SECOND
                             : sv.options.epoch;
    if (fstat(fd, real) != 0)
        return;
    struct inode *i = inode_new(real, time);
    i->number = sv_inode_number_by_name(name);
    i->file_system = file_system_type(sv.current->node, name);
}

static void set_modified(const char *resolved, int flags, int64_t time)
{
    struct stat real;
    if (fstatat(AT_FDCWD, resolved, &real, flags) != 0)
        return;
    struct inode *i = inode_of(&real);
    sv_fast_inode_of(&sv.shared->fast, &real)->number = 0;
    i->is_modified = true;
    i->modified = time;
}

void sv_touch(const struct sv_thread *t, const char *resolved)
{
    set_modified(resolved, 0, sv_read_clock(t->node, CLOCK_REALTIME));
}

void sv_inode_created(const struct sv_thread *t, const char *resolved)
{
    struct sv_owner owner = {.uid = sv.uid, .gid = sv.gid};
    struct stat real, parent;
    if (lstat(resolved, &real) != 0)
        return;
    inode_new(&real, sv_read_clock(t->node, CLOCK_REALTIME));
    if (t->node->image && stat(sv_parent_of(resolved), &parent) == 0 && (parent.st_mode & S_ISGID))
        owner.gid = sv_inode_owner(t->node, &parent).gid;
    sv_inode_set_owner(&real, owner);
    if (t->node->image)
        sv_mode_changed(t->node, resolved);
}

static void publish(const struct stat *real, uint64_t number, int64_t time, struct sv_owner owner)
{
    struct sv_fast_inode *slot = sv_fast_inode_of(&sv.shared->fast, real);
    if (slot->number || published == FAST_INODES / 2)
        return;
    *slot = (struct sv_fast_inode){{real->st_dev, real->st_ino}, number, time, owner};
    published++;
}

/* `f`: the file, if the supervisor serves it. */
static void virtualize(const struct sv_node *n, struct stat *s, const char *resolved,
                       const struct sv_file *f)
{
    const struct inode *i = f ? NULL : inode_of(s);
    const int64_t time = f ? sv.options.epoch : time_of(n, s, resolved);
    const uint64_t number = f ? f->inode : sv_inode_number(s);
    const struct sv_owner owner =
        f ? (struct sv_owner){.uid = sv.uid, .gid = sv.gid} : sv_inode_owner(n, s);
    if (S_ISFIFO(s->st_mode)) /* the placeholder of a named pipe is on another device */
        s->st_dev = run_device;
    if (i && i->hidden)
        s->st_mode &= ~i->hidden;
    else if (i && !i->is_modified && s->st_nlink && (S_ISREG(s->st_mode) || S_ISDIR(s->st_mode)))
        publish(s, number, time, owner);
    sv_virtualize_stat(&sv.shared->fast, s, number, time, owner);
    if (i && i->has_accessed)
        s->st_atim = (struct timespec){i->accessed / SECOND, i->accessed % SECOND};
}

/* The supervisor asks the kernel itself, which saves a stop. */
static struct stat look_up(const struct sv_thread *t, uint64_t flags)
{
    const char *path = t->call.number == SYS_fstat ? "" : sv_path(0);
    const int fd = (int)t->arg[0], no_follow = path[0] ? (int)flags & AT_SYMLINK_NOFOLLOW : 0;
    const struct sv_place p =
        path[0] ? *sv_place(0)
                : (struct sv_place){.real = sv_descriptor_link(t, fd), .file = sv_file_of(t, fd)};
    struct stat s;
    if (!path[0] && !(flags & AT_EMPTY_PATH))
        sv_reject(ENOENT);
    if (p.generated) {
        const int content = sv_generate(&p);
        fstat(content, &s);
        close(content);
    } else if (fstatat(AT_FDCWD, p.real, &s, no_follow) != 0) {
        sv_reject(path[0] ? errno : EBADF);
    }
    virtualize(t->node, &s, p.real, no_follow ? NULL : p.file);
    s.st_nlink += p.generated != NULL;
    return s;
}

static long call_stat(struct sv_thread *t)
{
    const long n = t->call.number;
    const struct stat s = look_up(t, n == SYS_fstat   ? AT_EMPTY_PATH
                                     : n == SYS_lstat ? AT_SYMLINK_NOFOLLOW
                                                      : 0);
    return POKE(t, t->arg[1], s);
}

static long call_fstatat(struct sv_thread *t)
{
    const struct stat s = look_up(t, t->arg[3]);
    return POKE(t, t->arg[2], s);
}

static long call_statx(struct sv_thread *t)
{
    if (!t->arg[4]) /* Rust tests for statx this way */
        return -EFAULT;
    const struct stat s = look_up(t, t->arg[2]);
    const struct statx x = sv_statx_of(&s);
    return POKE(t, t->arg[4], x);
}

static long call_statfs(struct sv_thread *t)
{
    const int fd = (int)t->arg[0];
    const bool has_path = t->call.number == SYS_statfs;
    const char *name = has_path ? sv_place(0)->name : sv_name_of_descriptor(t, fd);
    struct stat real;
    const long result = FORWARD(t);
    if (result < 0)
        return result;
    struct statfs s = {.f_type = file_system_type(t->node, name ? name : ""),
                       .f_bsize = DISK_PAGE_BYTES,
                       .f_frsize = DISK_PAGE_BYTES,
                       .f_namelen = NAME_MAX,
                       .f_flags = FLAGS_ARE_VALID};
    if (!has_path && stat(sv_descriptor_link(t, fd), &real) == 0 && inode_of(&real)->file_system)
        s.f_type = inode_of(&real)->file_system;
    s.f_blocks = s.f_files = DISK_BLOCKS;
    s.f_bfree = s.f_bavail = s.f_ffree = DISK_BLOCKS / 2;
    if (name && sv_disk_is_full(t->node, name))
        s.f_bfree = s.f_bavail = 0;
    return POKE(t, t->arg[1], s);
}

static long call_utimensat(struct sv_thread *t)
{
    const int no_follow = sv_path(0)[0] ? (int)t->arg[3] & AT_SYMLINK_NOFOLLOW : 0;
    const int64_t now = sv_read_clock(t->node, CLOCK_REALTIME);
    const char *resolved = sv_resolve_argument(t, 0);
    struct timespec times[2] = {{.tv_nsec = UTIME_NOW}, {.tv_nsec = UTIME_NOW}};
    struct stat real;
    if (t->arg[2])
        PEEK(t, t->arg[2], times);
    const long result = FORWARD(t);
    if (result != 0 || fstatat(AT_FDCWD, resolved, &real, no_follow) != 0)
        return result;
    set_modified(resolved, no_follow,
                 times[1].tv_nsec == UTIME_OMIT  ? time_of(t->node, &real, resolved)
                 : times[1].tv_nsec == UTIME_NOW ? now
                                                 : nanoseconds(times[1]));
    if (times[0].tv_nsec != UTIME_OMIT) {
        struct inode *i = inode_of(&real);
        i->has_accessed = true;
        i->accessed = times[0].tv_nsec == UTIME_NOW ? now : nanoseconds(times[0]);
    }
    return 0;
}

long sv_modify_file(struct sv_thread *t)
{
    const struct sv_file *f = sv_file_of(t, t->arg[0]);
    if (sv_is_channel(f))
        return t->call.number == SYS_ftruncate
                   ? 0
                   : sv_unsupported(t, MUSTER_SUPERVISOR_CHANNEL, ESPIPE);
    if (f)
        return NATIVE;
    sv_touch(t, sv_descriptor_link(t, (int)t->arg[0]));
    return t->call.number == SYS_ftruncate ? sv_disk_truncate(t) : sv_disk_write(t);
}

const struct sv_syscall sv_stat_calls[] = {
    {SYS(stat), call_stat, FREE, {1}},
    {SYS(lstat), call_stat, FREE, {1}},
    {SYS(fstat), call_stat, FREE | FAST_PATH},
    {SYS(newfstatat), call_fstatat, FREE | AT | FAST_PATH, {2}},
    {SYS(statx), call_statx, FREE | AT | FAST_PATH, {2}},
    {SYS(statfs), call_statfs, FREE, {1}},
    {SYS(fstatfs), call_statfs, FREE},
    {SYS(getdents64), sv_list_directory, FREE},
    {SYS(utimensat), call_utimensat, FREE | AT, {2}},
    {SYS(pwrite64), sv_modify_file, PLAIN_IO, .kind = CALL_WRITE},
    {SYS(pwritev), sv_modify_file, PLAIN_IO, .kind = CALL_WRITE},
    {SYS(ftruncate), sv_modify_file, .kind = CALL_TRUNCATE},
    {0},
};
