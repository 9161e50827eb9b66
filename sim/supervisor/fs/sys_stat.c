/* SPDX-License-Identifier: Apache-2.0 */
/* Calls that read or change the metadata in inodes.c. */
#include "sim/supervisor/fs/disk_hooks.h"
#include "sim/supervisor/fs/file_watches.h"
#include "sim/supervisor/fs/tmpfs.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#include <sys/statfs.h>
#include <sys/statvfs.h>
#include <sys/sysmacros.h>

#define DISK_BLOCKS     (UINT64_C(1) << 24)
#define FLAGS_ARE_VALID 0x20 /* ST_VALID of statfs */
#define PTY_MAJOR       136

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
    sv_inode_virtualize(t->node, &s, p.real, no_follow ? NULL : p.file);
    s.st_nlink += p.generated != NULL;
    if (!path[0] && sv_is_channel(p.file)) { /* glibc flushes each line only to a terminal */
        s.st_mode = S_IFCHR | (s.st_mode & ~S_IFMT);
        s.st_rdev = makedev(PTY_MAJOR, 0);
    }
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
    struct statfs s = {.f_type = sv_file_system_type(t->node, name ? name : ""),
                       .f_bsize = DISK_PAGE_BYTES,
                       .f_frsize = DISK_PAGE_BYTES,
                       .f_namelen = NAME_MAX,
                       .f_flags = FLAGS_ARE_VALID};
    if (!has_path && stat(sv_descriptor_link(t, fd), &real) == 0 && sv_inode_file_system(&real))
        s.f_type = sv_inode_file_system(&real);
    s.f_blocks = s.f_files = DISK_BLOCKS;
    s.f_bfree = s.f_bavail = s.f_ffree = DISK_BLOCKS / 2;
    if (name && sv_disk_is_full(t->node, name))
        s.f_bfree = s.f_bavail = sv_disk_space(t->node->disk, sv_join(name, "")) / s.f_bsize;
    const struct sv_mount *m = name ? sv_mount_of(t->node, name) : NULL;
    if (m && m->space) {
        s.f_blocks = m->space->size / s.f_bsize;
        s.f_bfree = s.f_bavail = sv_tmpfs_free_bytes(t->node, m) / s.f_bsize;
    }
    if (name && sv_is_read_only(t->node, name))
        s.f_flags |= ST_RDONLY;
    return POKE(t, t->arg[1], s);
}

/* The access and modification times, in the format of any of the calls that set them. */
static void peek_times(const struct sv_thread *t, struct timespec times[2])
{
    const uint64_t from = t->arg[sv_syscall_of(t)->paths[0]];
    const size_t size = t->call.number == SYS_utime ? sizeof(time_t) : sizeof *times;
    for (size_t i = 0; i < 2; i++) {
        times[i] = (struct timespec){.tv_nsec = from ? 0 : UTIME_NOW};
        if (from) {
            sv_peek(t, from + i * size, &times[i], size);
            times[i].tv_nsec *= t->call.number == SYS_utimensat ? 1 : MICROSECOND;
        }
    }
}

static long call_set_times(struct sv_thread *t)
{
    const struct sv_subject x = sv_subject_of(t);
    struct timespec times[2];
    struct stat real;
    const long result = FORWARD(t);
    if (result != 0 || !sv_subject_status(x, &real))
        return result;
    peek_times(t, times);
    const bool accesses = times[0].tv_nsec != UTIME_OMIT, modifies = times[1].tv_nsec != UTIME_OMIT;
    if (!accesses && !modifies)
        return 0;
    sv_inode_touch(t, &real, x.real, false);
    sv_inode_set_times(&real, times);
    sv_report_use(t->node, x, !modifies ? IN_ACCESS : accesses ? IN_ATTRIB : IN_MODIFY);
    return 0;
}

static long call_getdents(struct sv_thread *t)
{
    return sv_report_read(t, sv_list_directory(t));
}

long sv_after_change(struct sv_thread *t, long result, uint32_t event)
{
    const struct sv_subject x = sv_subject_of(t);
    result = sv_execute(t, result);
    if (result >= 0) {
        sv_touch(t, x, event == IN_MODIFY);
        sv_report_use(t->node, x, event);
    }
    return result;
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
    if (t->call.number == SYS_ftruncate)
        return sv_after_change(t, sv_disk_truncate(t), IN_MODIFY);
    const struct sv_subject x = sv_subject_of(t);
    struct stat real;
    long result = sv_disk_write(t);
    if (!sv_subject_status(x, &real) || !S_ISREG(real.st_mode))
        return result;
    result = sv_execute(t, result);
    if (result > 0 || result == BLOCKED) { /* the latter: it is written, and waits for its sync */
        sv_inode_touch(t, &real, x.real, true);
        sv_report_use(t->node, x, IN_MODIFY);
    }
    return result;
}

const struct sv_syscall sv_stat_calls[] = {
    {SYS(stat), call_stat, FREE | FAST_PATH, {1}},
    {SYS(lstat), call_stat, FREE | FAST_PATH, {1}},
    {SYS(fstat), call_stat, FREE | FAST_PATH},
    {SYS(newfstatat), call_fstatat, FREE | AT | FAST_PATH, {2}},
    {SYS(statx), call_statx, FREE | AT | FAST_PATH, {2}},
    {SYS(statfs), call_statfs, FREE, {1}},
    {SYS(fstatfs), call_statfs, FREE},
    {SYS(getdents64), call_getdents, FREE},
    {SYS(utimensat), call_set_times, FREE | AT, {2}},
    {SYS(futimesat), call_set_times, FREE | AT, {2}},
    {SYS(utimes), call_set_times, FREE, {1}},
    {SYS(utime), call_set_times, FREE, {1}},
    {SYS(pwrite64), sv_modify_file, PLAIN_IO, .kind = CALL_WRITE},
    {SYS(pwritev), sv_modify_file, PLAIN_IO, .kind = CALL_WRITE},
    {SYS(ftruncate), sv_modify_file, .kind = CALL_TRUNCATE},
    {0},
};
