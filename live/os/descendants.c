/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the descendants of a process: see descendants.h. */
#include "live/os/descendants.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static bool is_own_namespace(void)
{
    char self[16] = "";
    return readlink("/proc/self", self, sizeof self - 1) > 0 && strtol(self, NULL, 10) == getpid();
}

/* The file begins "PID (NAME) STATE PARENT GROUP SESSION", and NAME may contain anything. */
static bool read_process(pid_t pid, struct muster_descendant *ret)
{
    char path[32], text[256] = "";
    (void)snprintf(path, sizeof path, "/proc/%d/stat", (int)pid);
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return false;
    char *at = read(fd, text, sizeof text - 1) > 0 ? strrchr(text, ')') : NULL;
    close(fd);
    if (!at || strlen(at) < 3)
        return false;
    ret->pid = pid;
    ret->is_zombie = at[2] == 'Z';
    ret->parent = (pid_t)strtol(at + 3, &at, 10);
    ret->group = (pid_t)strtol(at, &at, 10);
    ret->session = (pid_t)strtol(at, &at, 10);
    return ret->session >= 0; /* -1 while it is being reaped */
}

static size_t list_all(struct muster_descendant **list)
{
    size_t count = 0, capacity = 0;
    DIR *proc = is_own_namespace() ? opendir("/proc") : NULL;
    if (!proc)
        return 0;
    for (const struct dirent *entry = readdir(proc); entry; entry = readdir(proc)) {
        const pid_t pid = (pid_t)strtol(entry->d_name, NULL, 10);
        if (count == capacity) {
            capacity = 2 * capacity + 256;
            struct muster_descendant *larger = realloc(*list, capacity * sizeof *larger);
            if (!larger)
                break;
            *list = larger;
        }
        if (pid > 1 && read_process(pid, &(*list)[count]))
            count++;
    }
    closedir(proc);
    return count;
}

size_t muster_descendants_list(pid_t parent, pid_t session, struct muster_descendant **ret_list)
{
    struct muster_descendant *list = NULL;
    const size_t count = list_all(&list);
    size_t found = 0;
    /* A breadth-first search whose queue is the front of the list. */
    for (size_t visited = 0; visited <= found; visited++) {
        const pid_t wanted = visited == 0 ? parent : list[visited - 1].pid;
        for (size_t i = found; i < count; i++) {
            const struct muster_descendant one = list[i];
            if (one.parent == wanted || one.session == session) {
                list[i] = list[found];
                list[found++] = one;
            }
        }
    }
    *ret_list = list;
    return found;
}
