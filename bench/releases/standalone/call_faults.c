/* SPDX-License-Identifier: Apache-2.0 */
/* A preloaded library that injects a fault into one file operation.
 *
 * The file call-fault in the working directory holds "ACTION CALL PATTERN". The first such call
 * whose path matches the pattern renames the file to call-fault.hit, and performs the action:
 *
 *   a number   fail with this errno
 *   kill       die of SIGKILL before the call
 *   hold       wait until call-fault.hit is removed, as on a slow disk
 *
 * For pread and pwrite, "@OFFSET" follows the path. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

static bool path_fails(const char *call, const char *path)
{
    char action[16], name[16], pattern[128];
    FILE *rule = fopen("call-fault", "re");
    if (!rule)
        return false;
    int words = fscanf(rule, "%15s %15s %127s", action, name, pattern);
    fclose(rule);
    if (words != 3 || strcmp(name, call) != 0 || fnmatch(pattern, path, 0) != 0 ||
        renameat(AT_FDCWD, "call-fault", AT_FDCWD, "call-fault.hit") != 0)
        return false;
    if (strcmp(action, "kill") == 0)
        raise(SIGKILL);
    while (strcmp(action, "hold") == 0 && access("call-fault.hit", F_OK) == 0)
        usleep(20000);
    errno = (int)strtol(action, NULL, 10);
    return errno != 0;
}

static bool file_fails(const char *call, int fd, off64_t offset)
{
    enum { NUMBER_BYTES = 32 };
    char link[NUMBER_BYTES], path[PATH_MAX + NUMBER_BYTES] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t length = readlink(link, path, PATH_MAX);
    if (length > 0 && offset >= 0)
        snprintf(path + length, NUMBER_BYTES, "@%lld", (long long)offset);
    return path_fails(call, path);
}

int fsync(int fd)
{
    return file_fails("fsync", fd, -1) ? -1 : (int)syscall(SYS_fsync, fd);
}

int fdatasync(int fd)
{
    return file_fails("fdatasync", fd, -1) ? -1 : (int)syscall(SYS_fdatasync, fd);
}

ssize_t read(int fd, void *data, size_t size)
{
    return file_fails("read", fd, -1) ? -1 : syscall(SYS_read, fd, data, size);
}

ssize_t pread64(int fd, void *data, size_t size, off64_t offset)
{
    return file_fails("pread", fd, offset) ? -1 : syscall(SYS_pread64, fd, data, size, offset);
}

ssize_t pwrite64(int fd, const void *data, size_t size, off64_t offset)
{
    return file_fails("pwrite", fd, offset) ? -1 : syscall(SYS_pwrite64, fd, data, size, offset);
}

int unlink(const char *path)
{
    return path_fails("unlink", path) ? -1 : unlinkat(AT_FDCWD, path, 0);
}

int rename(const char *from, const char *to)
{
    return path_fails("rename", to) ? -1 : renameat(AT_FDCWD, from, AT_FDCWD, to);
}

int linkat(int from_fd, const char *from, int to_fd, const char *to, int flags)
{
    return path_fails("link", to) ? -1 : (int)syscall(SYS_linkat, from_fd, from, to_fd, to, flags);
}
