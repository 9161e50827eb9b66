/* SPDX-License-Identifier: Apache-2.0 */
/* See host_capacity.h. */
#include "sim/os/host_capacity.h"

#include <limits.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

static FILE *open_in(const char *directory, const char *name)
{
    char path[PATH_MAX];
    const int size = snprintf(path, sizeof path, "%s/%s", directory, name);
    return size < (int)sizeof path ? fopen(path, "re") : NULL;
}

/* The number after the first `label` in a small file. 0 for none, "max" and -1. */
static uint64_t read_number(const char *directory, const char *name, const char *label)
{
    char text[256];
    FILE *in = open_in(directory, name);
    if (!in)
        return 0;
    text[fread(text, 1, sizeof text - 1, in)] = 0;
    (void)fclose(in);
    const char *at = strstr(text, label);
    const long long number = at ? strtoll(at + strlen(label), NULL, 10) : 0;
    return number > 0 ? (uint64_t)number : 0;
}

static void limit_memory(struct muster_host_capacity *c, uint64_t bytes)
{
    if (bytes > 0 && bytes < c->memory)
        c->memory = bytes;
}

static void limit_processors(struct muster_host_capacity *c, uint64_t quota, uint64_t period)
{
    if (quota > 0 && period > 0 && (quota - 1) / period < c->processors)
        c->processors = (uint32_t)((quota - 1) / period + 1);
}

static void apply_group(struct muster_host_capacity *c, const char *group)
{
    limit_processors(c, read_number(group, "cpu.max", ""), read_number(group, "cpu.max", " "));
    limit_processors(c, read_number(group, "cpu.cfs_quota_us", ""),
                     read_number(group, "cpu.cfs_period_us", ""));
    limit_memory(c, read_number(group, "memory.max", ""));
    limit_memory(c, read_number(group, "memory.high", ""));
    limit_memory(c, read_number(group, "memory.limit_in_bytes", ""));
}

/* line: ID:CONTROLLERS:PATH. Each ancestor's limits apply, and a container sees only the top. */
static void apply_hierarchy(struct muster_host_capacity *c, const char *root, const char *line)
{
    char group[PATH_MAX];
    const char *controllers = strchr(line, ':');
    const char *path = controllers ? strchr(controllers + 1, ':') : NULL;
    if (!path)
        return;
    const int length = (int)strcspn(path + 1, "\n");
    const int size = snprintf(group, sizeof group, "%s/sys/fs/cgroup/%.*s%.*s", root,
                              (int)(path - controllers - 1), controllers + 1, length, path + 1);
    if (size >= (int)sizeof group)
        return;
    for (char *end = group + size; end; end = strrchr(group + size - length, '/')) {
        *end = 0;
        apply_group(c, group);
    }
}

struct muster_host_capacity muster_host_capacity(const char *root)
{
    char line[PATH_MAX];
    const long online = sysconf(_SC_NPROCESSORS_ONLN);
    struct muster_host_capacity c = {online > 1 ? (uint32_t)online : 1, UINT64_MAX};
#ifdef __linux__
    cpu_set_t allowed;
    if (sched_getaffinity(0, sizeof allowed, &allowed) == 0)
        c.processors = (uint32_t)CPU_COUNT(&allowed);
#endif
    limit_memory(&c, read_number(root, "proc/meminfo", "MemAvailable:") * 1024);
    FILE *in = open_in(root, "proc/self/cgroup");
    if (!in)
        return c;
    while (fgets(line, sizeof line, in))
        apply_hierarchy(&c, root, line);
    (void)fclose(in);
    return c;
}

uint64_t muster_largest_child_memory(void)
{
    struct rusage usage = {0};
    (void)getrusage(RUSAGE_CHILDREN, &usage);
#ifdef __APPLE__
    return (uint64_t)usage.ru_maxrss;
#else
    return (uint64_t)usage.ru_maxrss * 1024;
#endif
}
