/* SPDX-License-Identifier: Apache-2.0 */
/* The files in the disk's folder: opened, read, written and synced. */
#include "live/disk/disk_files.h"

#include "live/forks.h"
#include "live/os/file_io.h"
#include "live/os/guard_protocol.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>
#include <uv.h>

#define FOLDER_MODE 0700
#define FILE_MODE   0600
#define PATH_ROOM   (4096 + 32) /* the longest path of a folder, and a name */
#define ERROR_ROOM  80
#define OWNER_ROOM  16 /* digits of a process id */

static const char *const names[MUSTER_DISK_FILES] = {"slots",        "history.db", "file2",
                                                     "file3",        "orders",     "cluster",
                                                     "local_actions"};

static const char *error_text(int error, char room[ERROR_ROOM])
{
    return uv_strerror_r(uv_translate_sys_error(error), room, ERROR_ROOM);
}

/* Keep the reason of a failure for the log. */
static void keep_why(struct disk_files *d, const char *what, uint64_t file, const char *why)
{
    (void)snprintf(d->why, sizeof d->why, "%s '%s': %s", what, names[file], why);
}

/* Turn an errno, or 0, into the status of an operation on a plain file. */
static uint32_t status_of(struct disk_files *d, const char *what, uint64_t file, int error)
{
    char text[ERROR_ROOM];
    if (error == 0)
        return MUSTER_STATUS_OK;
    keep_why(d, what, file, error_text(error, text));
    return error == ENOSPC || error == EDQUOT ? MUSTER_STATUS_NOSPACE : MUSTER_STATUS_IOERROR;
}

/* Keep the reason if an operation on the history has failed. */
static uint32_t history_status(struct disk_files *d, const char *what, uint32_t status)
{
    if (status != MUSTER_STATUS_OK)
        keep_why(d, what, DISK_FILE_HISTORY, muster_live_history_why(d->history));
    return status;
}

/* ---- plain files; each returns 0 or an errno ---- */

static int open_plain(const struct disk_files *d, const char *name, int more)
{
    struct stat s;
    int fd =
        openat(d->folder, name, O_RDWR | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC | more, FILE_MODE);
    if (fd < 0)
        return -1;
    if (fstat(fd, &s) != 0 || !S_ISREG(s.st_mode)) {
        (void)close(fd);
        errno = EINVAL; /* a FIFO or a device could block */
        return -1;
    }
    return live_own(fd);
}

/* Open the file unless it is open. make: create it if it does not exist; else ENOENT. */
static int open_once(struct disk_files *d, uint64_t file, bool make)
{
    struct disk_file *f = &d->file[file];
    if (f->fd >= 0)
        return 0;
    f->fd = open_plain(d, names[file], 0);
    if (f->fd < 0 && errno == ENOENT && make) {
        f->fd = open_plain(d, names[file], O_CREAT);
        d->unnamed |= f->fd >= 0;
    }
    return f->fd >= 0 ? 0 : errno;
}

/* Keep the room that the file still lacks. A file system that cannot do that gives it with each
 * write. */
static int keep_room(struct disk_file *f)
{
    while (f->room > 0 && fallocate(f->fd, FALLOC_FL_KEEP_SIZE, 0, (off_t)f->room) != 0)
        if (errno != EINTR)
            return errno == EOPNOTSUPP || errno == ENOSYS ? 0 : errno;
    f->room = 0;
    return 0;
}

/* offset: DISK_END appends. */
static int write_plain(int fd, uint64_t offset, struct muster_bytes data)
{
    struct stat s;
    if (offset == DISK_END && fstat(fd, &s) != 0)
        return errno;
    return muster_live_file_write(fd, offset == DISK_END ? (uint64_t)s.st_size : offset, data);
}

/* Make the names in a folder durable. */
static int sync_folder(int fd)
{
    if (fsync(fd) == 0 || errno == EINVAL) /* EINVAL: this file system does not need it */
        return 0;
    return errno;
}

/* ---- operations ---- */

uint32_t disk_files_reserve(struct disk_files *d, uint64_t file, uint64_t size)
{
    assert(file < MUSTER_DISK_FILES && file != DISK_FILE_HISTORY);
    struct disk_file *f = &d->file[file];
    int error = open_once(d, file, true);
    f->room = size;
    if (error == 0)
        error = keep_room(f);
    return status_of(d, "keep room for", file, error);
}

uint32_t disk_files_write(struct disk_files *d, uint64_t file, uint64_t offset,
                          struct muster_bytes data, uint64_t wall)
{
    assert(file < MUSTER_DISK_FILES);
    if (file == DISK_FILE_HISTORY) {
        if (offset != DISK_END) { /* lines have no offsets */
            keep_why(d, "write", file, "only lines can be added");
            return MUSTER_STATUS_IOERROR;
        }
        d->appended = true;
        return history_status(d, "write", muster_live_history_append(d->history, data, wall));
    }
    struct disk_file *f = &d->file[file];
    int error = open_once(d, file, true);
    if (error == 0) {
        (void)keep_room(f);
        error = write_plain(f->fd, offset, data);
    }
    f->written = true;
    f->dropped &= error != 0;
    return status_of(d, "write", file, error);
}

uint32_t disk_files_trim(struct disk_files *d, uint64_t file, uint64_t most, uint64_t before)
{
    assert(file < MUSTER_DISK_FILES);
    if (file == DISK_FILE_HISTORY)
        return history_status(d, "trim", muster_live_history_trim(d->history, most, before));
    keep_why(d, "trim", file, "only the history has lines");
    return MUSTER_STATUS_IOERROR;
}

static uint32_t sync_history(struct disk_files *d)
{
    uint32_t status = history_status(d, "sync", muster_live_history_commit(d->history));
    if (d->lost != MUSTER_STATUS_OK)
        status = d->lost;
    d->lost = MUSTER_STATUS_OK;
    d->appended = false;
    return status;
}

/* The kernel reports only once that it could not write a page, and then considers the page clean: a
 * second sync would succeed although the data is lost. So a file whose sync failed is opened anew
 * and fails until it has been written again, unless nothing had been written. */
static int sync_plain(struct disk_file *f)
{
    if (f->dropped)
        return EIO;
    if (f->fd < 0 || fdatasync(f->fd) == 0) {
        f->written = false;
        return 0;
    }
    int error = errno;
    (void)close(f->fd);
    f->fd = -1;
    f->dropped = f->written;
    return error;
}

uint32_t disk_files_sync(struct disk_files *d, uint64_t file)
{
    assert(file < MUSTER_DISK_FILES);
    uint32_t status = file == DISK_FILE_HISTORY
                          ? sync_history(d)
                          : status_of(d, "sync", file, sync_plain(&d->file[file]));
    if (status != MUSTER_STATUS_OK || !d->unnamed)
        return status;
    int error = sync_folder(d->folder);
    d->unnamed = error != 0;
    return status_of(d, "sync the folder of", file, error);
}

uint32_t disk_files_read(struct disk_files *d, uint64_t file, uint64_t offset, uint8_t *room,
                         size_t *ret_size)
{
    assert(file < MUSTER_DISK_FILES);
    *ret_size = 0;
    if (file == DISK_FILE_HISTORY)
        return history_status(d, "read",
                              muster_live_history_read(d->history, (char *)room,
                                                       MUSTER_DISK_READ_MAX, ret_size));
    int error = open_once(d, file, false);
    if (error == ENOENT)
        return MUSTER_STATUS_OK;
    if (error == 0)
        error =
            muster_live_file_read(d->file[file].fd, offset, room, MUSTER_DISK_READ_MAX, ret_size);
    return status_of(d, "read", file, error);
}

uint32_t disk_files_note(struct disk_files *d, const struct muster_live_history_line *line)
{
    return history_status(d, "write", muster_live_history_add(d->history, line));
}

uint32_t disk_files_commit_notes(struct disk_files *d)
{
    uint32_t status = history_status(d, "sync", muster_live_history_commit(d->history));
    if (status != MUSTER_STATUS_OK && d->appended)
        d->lost = status;
    return status;
}

/* ---- opening ---- */

static bool explain(const char *path, int error, const char *mend, char *text, size_t size)
{
    char room[ERROR_ROOM];
    (void)snprintf(text, size, "%s: %s; %s", path, error_text(error, room), mend);
    return false;
}

static const char *advice(int error)
{
    switch (error) {
    case EACCES:
    case EPERM:
        return "let this process's user write it, or choose another folder";
    case ENOENT:
        return "make its parent folder, or choose another one";
    case ENOTDIR:
        return "choose a folder, not a file";
    case ENOSPC:
    case EDQUOT:
        return "make room on the disk";
    case EROFS:
        return "choose a folder on a disk that can be written";
    default:
        return "check the disk, or choose another folder";
    }
}

/* Make the name of a new folder durable, which takes a sync of its parent. */
static int sync_parent(int folder)
{
    int parent = openat(folder, "..", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (parent < 0)
        return errno == EACCES ? 0 : errno; /* we may not read the parent */
    int error = sync_folder(parent);
    (void)close(parent);
    return error;
}

static bool open_folder(struct disk_files *d, const char *folder, char *text, size_t size)
{
    int error = 0;
    bool made = mkdir(folder, FOLDER_MODE) == 0;
    if (!made && errno != EEXIST)
        return explain(folder, errno, advice(errno), text, size);
    d->folder = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (d->folder < 0)
        error = errno;
    else if (made)
        error = sync_parent(d->folder);
    return error == 0 || explain(folder, error, advice(error), text, size);
}

/* Read the process id of the lock's owner. Empty if the file has none. */
static void read_owner(int lock, char owner[OWNER_ROOM])
{
    ssize_t n = pread(lock, owner, OWNER_ROOM - 1, 0);
    owner[n > 0 ? n : 0] = 0;
    owner[strspn(owner, "0123456789")] = 0;
}

static void write_owner(int lock)
{
    char owner[OWNER_ROOM];
    int length = snprintf(owner, sizeof owner, "%ld\n", (long)getpid());
    /* The id is for messages only. On a full disk the lock works without it. */
    if (ftruncate(lock, 0) != 0 || pwrite(lock, owner, (size_t)length, 0) != length)
        return;
}

static bool take_lock(struct disk_files *d, const char *folder, char *text, size_t size)
{
    char owner[OWNER_ROOM];
    d->lock = open_plain(d, "lock", O_CREAT);
    if (d->lock >= 0 && flock(d->lock, LOCK_EX | LOCK_NB) == 0) {
        write_owner(d->lock);
        return true;
    }
    if (errno != EWOULDBLOCK)
        return explain(folder, errno, advice(errno), text, size);
    read_owner(d->lock, owner);
    (void)snprintf(text, size,
                   "%s: in use by another process%s%s; stop that one, or give this one a folder of "
                   "its own",
                   folder, owner[0] ? ", id " : "", owner);
    return false;
}

/* Make the data of an earlier process durable before we read it. Data that it wrote without a sync
 * may be in the kernel's memory only: we would rely on it, and lose it with the next power cut.
 * After a failed sync the cached pages may even be wrong, so drop them and read from the disk. */
static int sync_leftovers(int fd)
{
    if (fdatasync(fd) != 0)
        return errno;
    (void)posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);
    return 0;
}

/* An older release, or a restored backup, may have left files that others can read. */
static void make_private(const char *folder, const char *name, const char *suffix)
{
    char path[PATH_ROOM];
    (void)snprintf(path, sizeof path, "%s/%s%s", folder, name, suffix);
    muster_live_file_make_private(path);
}

/* SQLite would create the history readable for all. It gives its side files the history's mode. */
static void keep_files_private(const struct disk_files *d, const char *folder)
{
    const int fd = open_plain(d, names[DISK_FILE_HISTORY], O_CREAT | O_EXCL);
    if (fd >= 0)
        (void)close(fd);
    for (uint64_t i = 0; i < MUSTER_DISK_FILES; i++)
        make_private(folder, names[i], "");
    make_private(folder, names[DISK_FILE_HISTORY], "-wal");
    make_private(folder, names[DISK_FILE_HISTORY], "-shm");
    make_private(folder, "lock", "");
    make_private(folder, MUSTER_GUARD_LOCK_NAME, "");
}

static bool open_files(struct disk_files *d, const char *folder, char *text, size_t size)
{
    char path[PATH_ROOM];
    keep_files_private(d, folder);
    for (uint64_t i = 0; i < MUSTER_DISK_FILES; i++) {
        if (i == DISK_FILE_HISTORY)
            continue;
        int error = open_once(d, i, false);
        if (d->file[i].fd >= 0)
            error = sync_leftovers(d->file[i].fd);
        if (error == 0 || error == ENOENT)
            continue;
        (void)snprintf(path, sizeof path, "%s/%s", folder, names[i]);
        return explain(path, error, "it must be a plain file that this process's user may write",
                       text, size);
    }
    (void)snprintf(path, sizeof path, "%s/%s", folder, names[DISK_FILE_HISTORY]);
    d->history = muster_live_history_open(path, text, size);
    return d->history != NULL;
}

bool disk_files_open(struct disk_files *d, const char *folder, char *text, size_t size)
{
    memset(d, 0, sizeof *d);
    d->folder = d->lock = -1;
    for (uint64_t i = 0; i < MUSTER_DISK_FILES; i++)
        d->file[i].fd = -1;
    if (!open_folder(d, folder, text, size) || !take_lock(d, folder, text, size) ||
        !open_files(d, folder, text, size))
        return false;
    int error = sync_folder(d->folder);
    return error == 0 || explain(folder, error, advice(error), text, size);
}

static void close_one(int *fd)
{
    if (*fd >= 0)
        (void)close(*fd);
    *fd = -1;
}

/* Release the lock last: another process may start only when everything is written. */
void disk_files_close(struct disk_files *d)
{
    for (uint64_t i = 0; i < MUSTER_DISK_FILES; i++)
        close_one(&d->file[i].fd);
    muster_live_history_close(d->history);
    d->history = NULL;
    close_one(&d->folder);
    if (d->lock >= 0) /* a child of clone() or _Fork() still has the descriptor */
        (void)flock(d->lock, LOCK_UN);
    close_one(&d->lock);
}
