/* SPDX-License-Identifier: Apache-2.0 */
/* The cache of class archives, $XDG_CACHE_HOME/muster/classes: see class_archive.h. A file is named
 * by a hash of its recipe, and its modification time is roughly that of its last use. */
#include "sim/hosts/native/class_archive/class_archive.h"

#include "sim/os/atomic_file.h"
#include "sim/os/external_tool.h"
#include "sim/runner/budget.h"

#define XXH_INLINE_ALL
#include <xxhash.h>

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define SELF        "/proc/self/exe"
#define TOUCH_AFTER 600 /* seconds */
#define IN_USE_FOR  3600
#define KEPT_FOR    (7 * 24 * 3600)
#define BYTES_MAX   (1L << 30)

static uint64_t hash_version(uint64_t key, const char *path)
{
    struct stat s = {0};
    (void)stat(path, &s);
    const int64_t version[] = {(int64_t)s.st_ino, s.st_size, s.st_ctim.tv_sec, s.st_ctim.tv_nsec};
    return XXH64(version, sizeof version, key);
}

static uint64_t key_of(const char *const *recipe, struct muster_memory *m)
{
    uint64_t key = hash_version(0, SELF);
    key = hash_version(key, muster_tool_format(m, "%s/lib/modules", recipe[RECIPE_REAL_JDK]));
    /* This changes with the C library. */
    key = hash_version(key, muster_tool_format(m, "%s/etc/ld.so.cache", recipe[RECIPE_REAL_ROOT]));
    for (const char *const *word = recipe; *word; word++)
        key = XXH64(*word, strlen(*word), key);
    for (const char *const *jar = recipe + RECIPE_JARS; *jar; jar += JAR_WORDS)
        key = hash_version(key, jar[JAR_REAL_PATH]);
    return key;
}

/* Its real path, or null. An archive is code, so nobody else may write there. */
static const char *own_directory(const char *base, const char *name, struct muster_memory *m)
{
    struct stat s;
    if (!base || base[0] != '/')
        return NULL;
    const char *path = muster_tool_format(m, "%s/%s", base, name);
    muster_make_parents(path);
    (void)mkdir(path, 0700);
    const bool is_own = lstat(path, &s) == 0 && S_ISDIR(s.st_mode) && s.st_uid == geteuid() &&
                        !(s.st_mode & (S_IWGRP | S_IWOTH)) && access(path, W_OK) == 0;
    return is_own ? realpath(path, muster_memory_take(m, PATH_MAX)) : NULL;
}

/* A user without a home must get the same runs. */
static const char *cache_directory(struct muster_memory *m)
{
    const char *temporary = muster_tool_format(m, "muster-classes-%u", geteuid());
    const char *path = own_directory(getenv("XDG_CACHE_HOME"), "muster/classes", m);
    path = path ? path : own_directory(getenv("HOME"), ".cache/muster/classes", m);
    path = path ? path : own_directory(getenv("TMPDIR"), temporary, m);
    return path ? path : own_directory("/tmp", temporary, m);
}

/* Returns the size of the others. */
static off_t remove_unused(DIR *cache, int seconds)
{
    struct stat s;
    off_t bytes = 0;
    rewinddir(cache);
    for (const struct dirent *e; (e = readdir(cache));)
        if (fstatat(dirfd(cache), e->d_name, &s, 0) == 0 &&
            (s.st_mtime > time(NULL) - seconds || unlinkat(dirfd(cache), e->d_name, 0) != 0))
            bytes += s.st_size;
    return bytes;
}

/* These two return null or the error. */
static const char *run_dump(const char *path, const char *const *recipe, struct muster_memory *m)
{
    const char *const start[] = {SELF, CLASS_ARCHIVE_OPTION, path};
    size_t size = sizeof *recipe;
    for (const char *const *word = recipe; *word; word++)
        size += sizeof *word;
    const char **words = muster_memory_take(m, sizeof start + size);
    memcpy(mempcpy(words, start, sizeof start), recipe, size);
    const struct muster_expense mark = muster_budget_mark();
    const struct muster_tool_result result = muster_tool_run(words, m);
    muster_budget_exempt(mark);
    return result.has_succeeded ? NULL : result.errors[0] ? result.errors : "its process died";
}

static const char *add(const char *directory, const char *path, const char *const *recipe,
                       struct muster_memory *m)
{
    DIR *cache = opendir(directory);
    if (!cache)
        return strerror(errno);
    while (flock(dirfd(cache), LOCK_EX) != 0 && errno == EINTR) /* all workers miss it at once */
        continue;
    if (remove_unused(cache, KEPT_FOR) > BYTES_MAX)
        (void)remove_unused(cache, IN_USE_FOR);
    const char *error = access(path, F_OK) == 0 ? NULL : run_dump(path, recipe, m);
    closedir(cache);
    return error;
}

const char *class_archive_get(const char *const *recipe, const char **ret_error,
                              struct muster_memory *m)
{
    struct stat s;
    const char *directory = cache_directory(m);
    *ret_error = directory ? NULL : "XDG_CACHE_HOME, HOME and TMPDIR name no writable directory";
    if (!directory)
        return NULL;
    const char *path = muster_tool_format(m, "%s/%016lx.jsa", directory, key_of(recipe, m));
    while (stat(path, &s) != 0) {
        *ret_error = errno == ENOENT ? add(directory, path, recipe, m) : strerror(errno);
        if (*ret_error)
            return NULL;
    }
    if (s.st_mtime < time(NULL) - TOUCH_AFTER)
        (void)utimensat(AT_FDCWD, path, NULL, 0);
    return s.st_size > 0 ? path : NULL;
}
