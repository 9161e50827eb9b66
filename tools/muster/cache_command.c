/* SPDX-License-Identifier: Apache-2.0 */
/* `muster cache` lists or removes unpacked container images and recorded setups. */
#include "config/yaml/inert_text.h"
#include "sim/hosts/images/image.h"
#include "sim/os/cache_directory.h"
#include "tools/muster/cli/options.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static const struct muster_option options[] = {
    {"--clear", NULL, "remove all of them", .type = MUSTER_OPTION_FLAG},
    {NULL, NULL, NULL},
};

/* The first line of a file says whose setup it is. */
static void list_setup(int cache, const char *name)
{
    char label[PATH_MAX] = "";
    struct stat s;
    const int fd = openat(cache, name, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return;
    if (fstat(fd, &s) == 0 && read(fd, label, sizeof label - 1) > 0)
        muster_inert_printf(stdout, "  %s  %7lld KiB  %.*s\n", name,
                            ((long long)s.st_size + 1023) / 1024, (int)strcspn(label, "\n"), label);
    close(fd);
}

/* Returns null, or an error. */
static const char *visit_setups(bool clears, struct muster_memory *m)
{
    const char *directory = muster_cache_directory("setups", m), *error = NULL;
    DIR *cache = directory ? muster_cache_lock(directory) : NULL;
    if (!cache)
        return directory ? strerror(errno) : MUSTER_NO_CACHE;
    const int fd = dirfd(cache);
    assert(fd >= 0);
    if (!clears)
        muster_inert_printf(stdout, "%s\n", directory);
    for (const struct dirent *e; (e = readdir(cache));) {
        if (e->d_name[0] == '.')
            continue;
        if (!clears)
            list_setup(fd, e->d_name);
        else if (unlinkat(fd, e->d_name, 0) != 0)
            error = strerror(errno);
    }
    closedir(cache);
    return error;
}

static int run(struct muster_options *o, const struct muster_registry *)
{
    struct muster_memory m = {0};
    bool clears = false;
    if (muster_options_read(o, &clears, NULL) != 0)
        return MUSTER_EXIT_USAGE;
    const char *error = clears ? muster_image_cache_clear(&m) : muster_image_cache_list(stdout, &m);
    const char *of_setups = visit_setups(clears, &m);
    if (error)
        muster_options_say("%s", error);
    if (of_setups)
        muster_options_say("cannot use the cache of setups: %s", of_setups);
    muster_memory_free(&m);
    return error || of_setups ? MUSTER_EXIT_IO : 0;
}

const struct muster_command muster_command_cache = {
    .name = "cache",
    .operands = "",
    .summary = "list or remove unpacked images and recorded setups",
    .options = options,
    .run = run,
};
