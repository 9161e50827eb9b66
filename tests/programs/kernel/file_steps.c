/* SPDX-License-Identifier: Apache-2.0 */
/* Sequences of calls on a small tree of files. No link or path leads out of it. */
#include "tests/programs/kernel/sequences.h"

#include <dirent.h>
#include <limits.h>
#include <sys/file.h>
#include <sys/inotify.h>
#include <sys/xattr.h>
#include <time.h>

struct path {
    char at[512];
};

static bool restricts; /* modes may deny access to the owner */

static struct path join(const char *directory, const char *entry)
{
    struct path p;
    if (snprintf(p.at, sizeof p.at, "%s/%s", directory, entry) >= (int)sizeof p.at)
        abort();
    return p;
}

void populate(const char *top, int depth)
{
    static const char *const targets[] = {"a", "b/c", "d", "c/../b", "b/"};
    mkdir(top, 0777);
    for (char name[] = "a"; *name <= 'c'; ++*name) {
        const struct path p = join(top, name);
        const unsigned kind = below(depth ? 10 : 7);
        if (kind < (depth ? 2 : 4) && depth < 2) {
            populate(p.at, depth + 1);
        } else if (kind < 7) {
            const int fd = creat(p.at, 0666);
            dprintf(fd, "%u", below(99999));
            close(fd);
        } else if (kind < 9 && symlink(targets[below(COUNT(targets))], p.at) != 0) {
            abort();
        }
    }
}

/* The answer may be stale, which saves most of these calls. */
static bool was_directory(const char *path)
{
    static struct {
        struct path path;
        bool is_directory;
    } known[32];
    unsigned slot = 0;
    struct stat s;
    for (const char *at = strchr(path, '/'); at && *at; at += 2)
        slot = (slot * 5 + at[1] - 'a' + 1) % COUNT(known);
    if (below(8) == 0 || strcmp(known[slot].path.at, path) != 0) {
        snprintf(known[slot].path.at, sizeof known[slot].path.at, "%s", path);
        known[slot].is_directory = stat(path, &s) == 0 && S_ISDIR(s.st_mode);
    }
    return known[slot].is_directory;
}

/* Mostly through directories that exist, so that many calls succeed. */
static struct path any_path(const char *top)
{
    static struct path here;
    struct path p = join(top, (char[]){"abcd"[below(4)], 0});
    for (unsigned n; !(n = below(20)) || (n < 14 && was_directory(p.at));)
        p = join(p.at, (char[]){"aabbccd"[below(7)], 0});
    if (below(8) == 0)
        p = join(p.at, below(2) && !restricts ? "" : "../a");
    printf("%s ", p.at);
    if (!here.at[0] && !getcwd(here.at, sizeof here.at))
        abort();
    return below(2) ? p : join(here.at, p.at);
}

static mode_t any_mode(void)
{
    return restricts ? ONE_OF(0, 0177, 0200, 0300, 0444, 0500, 0577, 0600) : ONE_OF(0711, 0750);
}

/* The size and link count of a directory depend on the file system. */
static void print_status(const struct stat *s)
{
    if (S_ISDIR(s->st_mode))
        printf("mode %o\n", s->st_mode);
    else
        printf("mode %o, %ld bytes, %ld links\n", s->st_mode, s->st_size, (long)s->st_nlink);
}

static void list(int fd)
{
    _Alignas(struct dirent) char records[1024];
    char types[4] = "";
    const long size = RAW(getdents64, fd, records, sizeof records);
    for (long at = 0; at < size; at += ((struct dirent *)(records + at))->d_reclen) {
        const struct dirent *e = (struct dirent *)(records + at);
        if (e->d_name[0] != '.')
            types[e->d_name[0] - 'a'] = (char)(restricts ? 1 : e->d_type);
    }
    print_data(types, sizeof types);
    if (size > 0)
        lseek(fd, 0, SEEK_SET);
}

static void dump(const char *path)
{
    char data[32];
    struct stat s;
    if (lstat(path, &s) != 0)
        return;
    printf("%s ", path);
    print_status(&s);
    if (S_ISLNK(s.st_mode))
        print_data(data, readlink(path, data, sizeof data));
    else if (restricts)
        chmod(path, 0700);
    if (S_ISREG(s.st_mode)) {
        const int fd = open(path, O_RDONLY);
        print_data(data, read(fd, data, sizeof data));
        close(fd);
    }
    for (char name[] = "a"; *name <= 'd' && S_ISDIR(s.st_mode); ++*name)
        dump(join(path, name).at);
}

static void open_and_use(const char *path)
{
    char data[8];
    const int fd = CALL(open, path,
                        ONE_OF(O_RDONLY, O_RDONLY, O_NOFOLLOW, O_DIRECTORY, O_RDWR,
                               O_WRONLY | O_TRUNC, O_WRONLY | O_CREAT | O_APPEND,
                               O_RDWR | O_CREAT | O_EXCL, O_CREAT), any_mode());
    if (fd < 0)
        return;
    print_data(data, CALL(read, fd, data, sizeof data));
    CALL(write, fd, "x", 1);
    close(fd);
}

/* muster reports a missing permission before any other problem. */
static void move(const char *p, const char *q, unsigned flags)
{
    struct stat a, b;
    if (!restricts)
        CALL(renameat2, AT_FDCWD, p, AT_FDCWD, q, flags);
    else if (lstat(p, &a) != 0 || lstat(q, &b) != 0 || a.st_ino != b.st_ino)
        report("renamed", renameat2(AT_FDCWD, p, AT_FDCWD, q, flags) == 0);
}

static void set_times(const char *path)
{
    const struct timespec times[] = {{1, ONE_OF(5, UTIME_OMIT)}, {2, ONE_OF(7, UTIME_OMIT)}};
    const int flags = ONE_OF(0, AT_SYMLINK_NOFOLLOW);
    struct stat s;
    if (times[0].tv_nsec != times[1].tv_nsec &&
        CALL(utimensat, AT_FDCWD, path, times, flags) == 0 &&
        fstatat(AT_FDCWD, path, &s, flags) == 0)
        printf("%d %d\n", s.st_mtime == 2, /* Linux updates the atime of a link on the path */
               S_ISLNK(s.st_mode) || times[0].tv_nsec == s.st_atim.tv_nsec);
}

/* clang-format off */
static void path_step(const char *p, const char *q)
{
    char data[16];
    struct stat a = {0}, b = {0};
    switch (below(restricts ? 24 : 20)) {
    case 0: CALL(mkdir, p, any_mode()); break;
    case 1: CALL(rmdir, p); break;
    case 2: CALL(unlink, p); break;
    case 3: move(p, q, 0); break;
    case 4: move(p, q, ONE_OF(0, RENAME_NOREPLACE, RENAME_EXCHANGE)); break;
    case 5: CALL(link, p, q); break;
    case 6: CALL(symlink, "b", p); break;
    case 7: print_data(data, CALL(readlink, p, data, ONE_OF(2, 16))); break;
    case 8: CALL(lstat, p, &a); print_status(&a); break;
    case 9:
        if (CALL(stat, p, &a) == 0 && CALL(stat, q, &b) == 0)
            printf("same file %d, device %d\n", a.st_ino == b.st_ino, a.st_dev == b.st_dev);
        break;
    case 10: CALL(truncate, p, 20 + below(9999)); break;
    case 11: set_times(p); break;
    case 12:
        CALL(setxattr, p, "user.a", &(long){random()}, sizeof(long), 0);
        CALL(getxattr, q, "user.a", data, sizeof data);
        break;
    case 13: CALL(removexattr, p, "user.a"); break;
    case 14: CALL(access, p, ONE_OF(F_OK, R_OK, W_OK, X_OK)); break;
    case 15: CALL(lchown, p, getuid(), -1); break;
    case 16: case 17: case 18: open_and_use(p); break;
    default: CALL(chmod, p, any_mode());
    }
}

/* These copy a host file while it is open. */
static void open_file_step(const char *p, const char *q)
{
    const int fd = CALL(open, p, O_NONBLOCK); /* inotify tells it from a second one by that flag */
    char data[32];
    if (fd < 0)
        return;
    snprintf(data, sizeof data, "/proc/self/fd/%d", fd);
    switch (below(7)) {
    case 0: CALL(fchmod, fd, any_mode()); break;
    case 1: CALL(futimens, fd, NULL); break;
    case 2: CALL(unlinkat, fd, "a", ONE_OF(0, AT_REMOVEDIR)); break;
    case 3: CALL(mkdirat, fd, "d", 0777); list(fd); break;
    case 4: open_and_use(data); print_data(data, CALL(read, fd, data, 9)); break;
    case 5: move(p, q, 0); list(fd); break;
    default: list(fd);
    }
    close(fd);
}

/* On regular files that stay open. */
static void slot_step(const char *p, int fd)
{
    struct stat s = {0};
    switch (fd < 0 ? 0 : below(14)) {
    case 0: keep(CALL(open, p, O_CREAT | ONE_OF(0, O_RDWR, O_WRONLY | O_APPEND), 0644)); break;
    case 1: keep(CALL(dup, fd)); break;
    case 2: CALL(lseek, fd, ONE_OF(-1, 0, 9), ONE_OF(SEEK_SET, SEEK_CUR, SEEK_END)); break;
    case 3: CALL(pwrite, fd, "yz", ONE_OF(0, 2), ONE_OF(-1, 0, 5000)); break;
    case 4: CALL(ftruncate, fd, ONE_OF(-1, 0, 4)); break;
    case 5: CALL(fallocate, fd, 0, lseek(fd, 0, SEEK_END), ONE_OF(0, 5000)); break;
    case 6: CALL(fchmod, fd, any_mode()); break;
    case 7: CALL(flock, fd, LOCK_NB | ONE_OF(LOCK_SH, LOCK_EX, LOCK_UN)); break;
    case 8: CALL(fstat, fd, &s); print_status(&s); break;
    default: descriptor_step(fd);
    }
}
/* clang-format on */

static bool differ(struct timespec a, struct timespec b)
{
    return a.tv_sec != b.tv_sec || a.tv_nsec != b.tv_nsec;
}

/* Returns once a change would give a file a new time. */
static void await_file_clock(void)
{
    struct stat first, now;
    if (getenv("MUSTER_NODE")) {
        clock_gettime(CLOCK_REALTIME, &now.st_mtim); /* which takes virtual time */
        return;
    }
    for (int i = 0; i < 2 || !differ(first.st_mtim, now.st_mtim); i++) {
        if (i > 1)
            usleep(1000);
        if (utimensat(AT_FDCWD, ".", NULL, 0) != 0 || stat(".", i ? &now : &first) != 0)
            abort();
    }
}

/* Some steps also show which times they have changed. */
static void file_step(const char *top, bool uses_slots)
{
    const struct path p = any_path(top), q = any_path(top);
    const int fd = uses_slots ? any_descriptor() : -1;
    const char *const paths[] = {p.at, q.at, top, ""};
    const size_t observed = below(5) ? 0 : COUNT(paths) - (fd < 0);
    const int flags = AT_EMPTY_PATH | AT_SYMLINK_NOFOLLOW;
    struct stat before[COUNT(paths)] = {{0}}, after;
    for (size_t i = 0; i < observed; i++)
        fstatat(*paths[i] ? AT_FDCWD : fd, paths[i], &before[i], flags);
    if (observed)
        await_file_clock();
    if (uses_slots && below(2))
        slot_step(p.at, fd);
    else if (below(4))
        path_step(p.at, q.at);
    else
        open_file_step(p.at, q.at);
    for (size_t i = 0; i < observed; i++) {
        if (fstatat(*paths[i] ? AT_FDCWD : fd, paths[i], &after, flags) != 0)
            continue;
        for (size_t k = 0; k < observed; k++)
            if (before[k].st_ino == after.st_ino)
                printf("file %zu was %zu; new mtime %d, ctime %d\n", i, k,
                       differ(before[k].st_mtim, after.st_mtim),
                       differ(before[k].st_ctim, after.st_ctim));
    }
}

void host_file_sequence(const char *top)
{
    for (int i = 0; i < STEPS; i++)
        file_step(top, false);
    dump(top);
}

void file_sequence(const char *top)
{
    populate(top, 1);
    for (int i = 0; i < STEPS; i++)
        file_step(top, true);
    dump(top);
}

void permission_sequence(const char *top)
{
    populate(top, 0);
    restricts = true;
    host_file_sequence(top);
    restricts = false;
}

static void print_events(int fd)
{
    _Alignas(struct inotify_event) char events[4096];
    const long size = read(fd, events, sizeof events);
    uint32_t cookie = 0;
    for (long at = 0; at < size;) {
        const struct inotify_event *e = (struct inotify_event *)(events + at);
        printf("watch %d: %#x '%s' %u, cookie %s\n", e->wd, e->mask, e->len ? e->name : "", e->len,
               !e->cookie ? "none" : e->cookie == cookie ? "same" : "new");
        cookie = e->cookie;
        at += sizeof *e + e->len;
    }
}

void inotify_sequence(const char *top)
{
    const int fd = CALL(inotify_init1, IN_NONBLOCK);
    populate(top, 0);
    CALL(inotify_add_watch, fd, top, IN_ALL_EVENTS);
    for (int i = 0; i < STEPS; i++) {
        if (i < 3 || below(8) == 0)
            CALL(inotify_add_watch, fd, any_path(top).at,
                 ONE_OF(IN_ALL_EVENTS, IN_ALL_EVENTS, IN_MODIFY | IN_MOVE, IN_CLOSE_WRITE) |
                     ONE_OF(0, 0, IN_ONESHOT, IN_ONLYDIR, IN_DONT_FOLLOW, IN_MASK_ADD,
                            IN_MASK_CREATE));
        else if (below(20) == 0)
            CALL(inotify_rm_watch, fd, ONE_OF(2, 3, 4));
        else
            file_step(top, false);
        if (below(4))
            print_events(fd);
    }
    close(fd);
}
