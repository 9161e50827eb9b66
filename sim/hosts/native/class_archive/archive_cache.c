/* SPDX-License-Identifier: Apache-2.0 */
/* The cache of class archives, $XDG_CACHE_HOME/muster/classes: see class_archive.h. A file is named
 * by a hash of its recipe. */
#include "sim/hosts/native/class_archive/class_archive.h"

#include "sim/os/cache_directory.h"
#include "sim/os/external_tool.h"
#include "sim/runner/budget.h"

#define XXH_INLINE_ALL
#include <xxhash.h>

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define SELF "/proc/self/exe"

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
    DIR *cache = muster_cache_lock(directory); /* all workers miss it at once */
    if (!cache)
        return strerror(errno);
    const char *error = access(path, F_OK) == 0 ? NULL : run_dump(path, recipe, m);
    closedir(cache);
    return error;
}

const char *class_archive_get(const char *const *recipe, const char **ret_error,
                              struct muster_memory *m)
{
    struct stat s;
    const char *directory = muster_cache_directory("classes", m);
    *ret_error = directory ? NULL : MUSTER_NO_CACHE;
    if (!directory)
        return NULL;
    const char *path = muster_tool_format(m, "%s/%016lx.jsa", directory, key_of(recipe, m));
    while (stat(path, &s) != 0) {
        *ret_error = errno == ENOENT ? add(directory, path, recipe, m) : strerror(errno);
        if (*ret_error)
            return NULL;
    }
    muster_cache_touch(path);
    return s.st_size > 0 ? path : NULL;
}
