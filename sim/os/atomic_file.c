/* SPDX-License-Identifier: Apache-2.0 */
/* See atomic_file.h. */
#include "sim/os/atomic_file.h"

#include "config/yaml/path_beside.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define DRAFT_SIZE (PATH_MAX + 1) /* a name that is cut to this is still too long to open */

FILE *muster_atomic_open(const char *path)
{
    char draft[DRAFT_SIZE];
    snprintf(draft, sizeof draft, "%s.tmp", path);
    errno = 0;
    return fopen(draft, "we");
}

bool muster_atomic_commit(FILE *out, const char *path, bool sync)
{
    char draft[DRAFT_SIZE];
    if (!out)
        return false;
    snprintf(draft, sizeof draft, "%s.tmp", path);
    const bool written = fflush(out) == 0 && !ferror(out) && (!sync || fsync(fileno(out)) == 0);
    int error = written ? 0 : errno ? errno : EIO;
    if (fclose(out) != 0 || (!error && rename(draft, path) != 0))
        error = errno;
    if (!error)
        return true;
    unlink(draft);
    errno = error;
    return false;
}

void muster_make_parents(const char *path)
{
    char part[DRAFT_SIZE];
    for (const char *slash = strchr(path, '/'); slash; slash = strchr(slash + 1, '/')) {
        snprintf(part, sizeof part, "%.*s", (int)(slash - path), path);
        (void)mkdir(part, 0777);
    }
}

bool muster_atomic_claim(const char *path)
{
    char draft[DRAFT_SIZE];
    struct stat file;
    if (lstat(path, &file) == 0)
        return false;
    muster_make_parents(path);
    snprintf(draft, sizeof draft, "%s.tmp", path);
    const int fd = open(draft, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
    if (fd < 0)
        return errno != EEXIST;
    (void)close(fd);
    if (lstat(path, &file) != 0)
        return true;
    muster_atomic_release(path); /* another process has committed it meanwhile */
    return false;
}

void muster_atomic_release(const char *path)
{
    char draft[DRAFT_SIZE];
    snprintf(draft, sizeof draft, "%s.tmp", path);
    (void)unlink(draft);
}

/* A container may have been given just this file. */
static bool is_mount_point(const char *path)
{
#ifdef STATX_ATTR_MOUNT_ROOT
    struct statx status;
    return statx(AT_FDCWD, path, 0, 0, &status) == 0 &&
           (status.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0;
#else
    (void)path;
    return false;
#endif
}

bool muster_output_is_replaceable(const char *path)
{
    char directory[DRAFT_SIZE];
    struct stat file;
    if (lstat(path, &file) != 0)
        return true;
    snprintf(directory, sizeof directory, "%.*s.", (int)(muster_path_name(path) - path), path);
    return S_ISREG(file.st_mode) && file.st_nlink == 1 && file.st_uid == geteuid() &&
           access(path, W_OK) == 0 && access(directory, W_OK) == 0 && !is_mount_point(path);
}

FILE *muster_output_begin(const char *path)
{
    struct stat earlier;
    if (!muster_output_is_replaceable(path))
        return fopen(path, "we");
    FILE *out = muster_atomic_open(path);
    if (out && stat(path, &earlier) == 0)
        (void)fchmod(fileno(out), earlier.st_mode & 0777);
    return out;
}

bool muster_output_finish(FILE *out, const char *path)
{
    struct stat written, named;
    if (!out)
        return false;
    const int error = ferror(out) ? errno : 0;
    const bool is_in_place = fstat(fileno(out), &written) == 0 && stat(path, &named) == 0 &&
                             written.st_dev == named.st_dev && written.st_ino == named.st_ino;
    errno = error;
    if (!is_in_place)
        return muster_atomic_commit(out, path, false);
    const bool has_failed = ferror(out) != 0;
    if (fclose(out) == 0 && !has_failed)
        return true;
    errno = errno ? errno : EIO;
    return false;
}

bool muster_atomic_write(const char *path, const char *text)
{
    muster_make_parents(path);
    FILE *out = muster_output_begin(path);
    if (out)
        (void)fputs(text, out);
    return muster_output_finish(out, path);
}
