/* SPDX-License-Identifier: Apache-2.0 */
/* The cgroup of a guarded command: see cgroup.h. */
#include "live/os/cgroup.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#define NAME_ROOM    32 /* for one more component of a path */
#define REMOVE_TRIES 16 /* a process may fork while the others are moved */

static FILE *open_file(const char *directory, const char *name, const char *mode)
{
    char path[PATH_MAX + NAME_ROOM];
    (void)snprintf(path, sizeof path, "%s/%s", directory, name);
    return directory[0] ? fopen(path, mode) : NULL;
}

static bool write_file(const char *directory, const char *name, const char *text)
{
    FILE *file = open_file(directory, name, "we");
    if (!file)
        return false;
    (void)fputs(text, file);
    return fclose(file) == 0;
}

/* Read the first line that starts with `prefix`, without its newline. */
static bool find_line(const char *directory, const char *name, const char *prefix,
                      char line[PATH_MAX])
{
    bool is_found = false;
    FILE *file = open_file(directory, name, "re");
    if (!file)
        return false;
    while (!is_found && fgets(line, PATH_MAX, file)) {
        line[strcspn(line, "\n")] = 0;
        is_found = strncmp(line, prefix, strlen(prefix)) == 0;
    }
    (void)fclose(file);
    return is_found;
}

static bool has_mark(const char *path, const char *attribute)
{
    char value = 0;
    return getxattr(path, attribute, &value, 1) == 1 && value == '1';
}

void muster_cgroup_locate(struct muster_cgroup *c, pid_t guard)
{
    static const char *const mounts[] = {"/sys/fs/cgroup", "/sys/fs/cgroup/unified"};
    char line[PATH_MAX];
    const bool has_cgroup = find_line("/proc/self", "cgroup", "0::", line);
    for (size_t i = 0; has_cgroup && i < sizeof mounts / sizeof *mounts; i++) {
        const int length = snprintf(c->path, sizeof c->path, "%s%s", mounts[i], line + 3);
        if (length < PATH_MAX - NAME_ROOM &&
            (has_mark(c->path, "user.delegate") || has_mark(c->path, "trusted.delegate"))) {
            (void)snprintf(c->path + length, NAME_ROOM, "/muster-%d", (int)guard);
            return;
        }
    }
    c->path[0] = 0;
}

void muster_cgroup_enter(const struct muster_cgroup *c)
{
    if (c->path[0] && mkdir(c->path, 0755) == 0)
        (void)write_file(c->path, "cgroup.procs", "0");
}

bool muster_cgroup_kill(const struct muster_cgroup *c)
{
    char line[PATH_MAX];
    return write_file(c->path, "cgroup.kill", "1") &&
           find_line(c->path, "cgroup.events", "populated 1", line);
}

void muster_cgroup_remove(const struct muster_cgroup *c)
{
    for (int i = 0; c->path[0] && rmdir(c->path) != 0 && errno == EBUSY && i < REMOVE_TRIES; i++) {
        char pid[NAME_ROOM];
        FILE *file = open_file(c->path, "cgroup.procs", "re");
        if (!file)
            return;
        while (fgets(pid, sizeof pid, file))
            (void)write_file(c->path, "../cgroup.procs", pid);
        (void)fclose(file);
    }
}
