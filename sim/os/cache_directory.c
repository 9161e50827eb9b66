/* SPDX-License-Identifier: Apache-2.0 */
/* See cache_directory.h. */
#include "sim/os/cache_directory.h"

#include "sim/os/atomic_file.h"
#include "sim/os/external_tool.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define TOUCH_AFTER 600 /* seconds */
#define IN_USE_FOR  3600
#define KEPT_FOR    (7 * 24 * 3600)
#define BYTES_MAX   (1L << 30)

/* Its real path, or null. Its files hold code, so nobody else may write there. */
static const char *own_directory(const char *base, const char *prefix, const char *name,
                                 struct muster_memory *m)
{
    struct stat s;
    if (!base || base[0] != '/')
        return NULL;
    const char *path = muster_tool_format(m, "%s/%s%s", base, prefix, name);
    muster_make_parents(path);
    (void)mkdir(path, 0700);
    const bool is_own = lstat(path, &s) == 0 && S_ISDIR(s.st_mode) && s.st_uid == geteuid() &&
                        !(s.st_mode & (S_IWGRP | S_IWOTH)) && access(path, W_OK) == 0;
    return is_own ? realpath(path, muster_memory_take(m, PATH_MAX)) : NULL;
}

/* A user without a home must get the same runs. */
const char *muster_cache_directory(const char *name, struct muster_memory *m)
{
    const char *temporary = muster_tool_format(m, "%s-%u", name, geteuid());
    const char *path = own_directory(getenv("XDG_CACHE_HOME"), "muster/", name, m);
    path = path ? path : own_directory(getenv("HOME"), ".cache/muster/", name, m);
    path = path ? path : own_directory(getenv("TMPDIR"), "muster-", temporary, m);
    return path ? path : own_directory("/tmp", "muster-", temporary, m);
}

/* Returns the size of the others. */
static off_t remove_unused(DIR *cache, int seconds)
{
    struct stat s;
    off_t bytes = 0;
    const int fd = dirfd(cache);
    assert(fd >= 0);
    rewinddir(cache);
    for (const struct dirent *e; (e = readdir(cache));)
        if (fstatat(fd, e->d_name, &s, 0) == 0 &&
            (s.st_mtime > time(NULL) - seconds || unlinkat(fd, e->d_name, 0) != 0))
            bytes += s.st_size;
    return bytes;
}

DIR *muster_cache_lock(const char *directory)
{
    DIR *cache = opendir(directory);
    if (!cache)
        return NULL;
    while (flock(dirfd(cache), LOCK_EX) != 0 && errno == EINTR)
        continue;
    if (remove_unused(cache, KEPT_FOR) > BYTES_MAX)
        (void)remove_unused(cache, IN_USE_FOR);
    rewinddir(cache);
    return cache;
}

void muster_cache_touch(const char *path)
{
    struct stat s;
    if (stat(path, &s) == 0 && s.st_mtime < time(NULL) - TOUCH_AFTER)
        (void)utimensat(AT_FDCWD, path, NULL, 0);
}
