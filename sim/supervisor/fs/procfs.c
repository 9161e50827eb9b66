/* SPDX-License-Identifier: Apache-2.0 */
/* /proc and /sys: the files that describe the machine, and the shape of both trees. Nothing of the
 * host shows through. The values agree with those of kernel/sys_machine.c. */
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/net/network_files.h"

#include <ctype.h>

#define SELF "/proc/self"
#define CPUS "/sys/devices/system/cpu"

/* ---- Content ---- */

static void write_processors(FILE *out, struct sv_thread *)
{
    fprintf(out, "0-%d\n", sv.options.processors - 1);
}

static void write_cpuinfo(FILE *out, struct sv_thread *t)
{
    (void)t;
    for (int i = 0; i < sv.options.processors; i++)
        fprintf(out,
                "processor\t: %d\nmodel name\t: virtual\ncpu MHz\t\t: 1000.000\nphysical id\t: %d\n"
                "siblings\t: 1\ncore id\t\t: 0\ncpu cores\t: 1\n" ARCH_CPU_INFO "\n",
                i, i);
}

static int64_t uptime_ticks(const struct sv_thread *t)
{
    return sv_read_clock(t->node, CLOCK_MONOTONIC) / (10 * MILLISECOND);
}

/* Computation takes no virtual time, so the processors have always been idle. */
static void write_cpu_times(FILE *out, struct sv_thread *t)
{
    fprintf(out, "cpu  0 0 0 %ld 0 0 0 0 0 0\n", uptime_ticks(t) * sv.options.processors);
    for (int i = 0; i < sv.options.processors; i++)
        fprintf(out, "cpu%d 0 0 0 %ld 0 0 0 0 0 0\n", i, uptime_ticks(t));
    fprintf(out, "intr 0\nctxt 0\nbtime %ld\nprocesses 1\nprocs_running 1\nprocs_blocked 0\n",
            t->node->clock.wall / SECOND);
}

static void write_uptime(FILE *out, struct sv_thread *t)
{
    const int64_t up = uptime_ticks(t), idle = up * sv.options.processors;
    fprintf(out, "%ld.%02ld %ld.%02ld\n", up / 100, up % 100, idle / 100, idle % 100);
}

static void write_meminfo(FILE *out, struct sv_thread *t)
{
    static const char *const unused[] = {"Buffers",  "Cached",    "SwapCached",   "Active",
                                         "Inactive", "SwapTotal", "SwapFree",     "Dirty",
                                         "Shmem",    "Slab",      "SReclaimable", "Committed_AS"};
    (void)t;
    fprintf(out, "MemTotal: %lu kB\nMemFree: %lu kB\nMemAvailable: %lu kB\n", MEMORY_BYTES >> 10,
            MEMORY_BYTES >> 11, MEMORY_BYTES >> 11);
    for (size_t i = 0; i < COUNT(unused); i++)
        fprintf(out, "%s: 0 kB\n", unused[i]);
    fputs("HugePages_Total: 0\nHugePages_Free: 0\nHugepagesize: 2048 kB\n", out);
}

static void write_uuid_of(FILE *out, const uint64_t bits[2])
{
    fprintf(out, "%08lx-%04lx-4%03lx-8%03lx-%012lx\n", bits[0] >> 32, bits[0] >> 16 & 0xffff,
            bits[0] & 0xfff, bits[1] & 0xfff, bits[1] >> 16);
}

static void write_uuid(FILE *out, struct sv_thread *t)
{
    uint64_t bits[2];
    sv_fill_random(t->node, bits, sizeof bits);
    write_uuid_of(out, bits);
}

/* It looks random throughout, because programs may compare only a prefix. */
static void write_boot_id(FILE *out, struct sv_thread *t)
{
    struct muster_random random = {.state = (uint64_t)t->node->index << 32 | t->node->boots};
    const uint64_t first = muster_random_next(&random);
    write_uuid_of(out, (uint64_t[2]){first, muster_random_next(&random)});
}

static const struct sv_generated machine_files[] = {
    {"/proc/cmdline", .text = "root=/dev/root\n"},
    {"/proc/cpuinfo", write_cpuinfo},
    {"/proc/diskstats", .text = ""},
    {"/proc/filesystems", .text = "nodev\tsysfs\nnodev\ttmpfs\nnodev\tproc\n\text4\n"},
    {"/proc/loadavg", .text = "0.00 0.00 0.00 1/1 1\n"},
    {"/proc/meminfo", write_meminfo},
    {"/proc/net/dev", sv_write_net_dev},
    {"/proc/net/if_inet6", sv_write_net_if_inet6},
    {"/proc/net/route", sv_write_net_route},
    {"/proc/net/tcp", sv_write_net_tcp},
    {"/proc/net/tcp6", sv_write_net_tcp6},
    {"/proc/net/udp", sv_write_net_udp},
    {"/proc/net/udp6", sv_write_net_udp6},
    {"/proc/net/unix", sv_write_net_unix},
    {"/proc/stat", write_cpu_times},
    {"/proc/swaps", .text = "Filename\tType\tSize\tUsed\tPriority\n"},
    {"/proc/sys/fs/file-max", .text = "1048576\n"},
    {"/proc/sys/fs/file-nr", .text = "0\t0\t1048576\n"},
    {"/proc/sys/fs/inotify/max_queued_events", .text = "16384\n"},
    {"/proc/sys/fs/inotify/max_user_instances", .text = "1048576\n"},
    {"/proc/sys/fs/inotify/max_user_watches", .text = "1048576\n"},
    {"/proc/sys/fs/nr_open", .text = "1048576\n"},
    {"/proc/sys/fs/pipe-max-size", .text = "1048576\n"},
    {"/proc/sys/kernel/cap_last_cap", .text = "40\n"},
    {"/proc/sys/kernel/core_pattern", .text = "core\n"},
    {"/proc/sys/kernel/hostname", sv_write_hostname},
    {"/proc/sys/kernel/ngroups_max", .text = "65536\n"},
    {"/proc/sys/kernel/osrelease", .text = KERNEL_RELEASE "\n"},
    {"/proc/sys/kernel/ostype", .text = "Linux\n"},
    {"/proc/sys/kernel/pid_max", .text = "268435456\n"},
    {"/proc/sys/kernel/random/boot_id", write_boot_id},
    {"/proc/sys/kernel/random/entropy_avail", .text = "256\n"},
    {"/proc/sys/kernel/random/uuid", write_uuid},
    {"/proc/sys/kernel/threads-max", .text = "32768\n"},
    {"/proc/sys/net/core/rmem_max", .text = "212992\n"},
    {"/proc/sys/net/core/somaxconn", .text = "4096\n"},
    {"/proc/sys/net/core/wmem_max", .text = "212992\n"},
    {"/proc/sys/net/ipv4/ip_local_port_range", .text = "32768\t60999\n"},
    {"/proc/sys/net/ipv4/tcp_keepalive_intvl", .text = "75\n"},
    {"/proc/sys/net/ipv4/tcp_keepalive_probes", .text = "9\n"},
    {"/proc/sys/net/ipv4/tcp_keepalive_time", .text = "7200\n"},
    {"/proc/sys/net/ipv4/tcp_retries2", .text = "15\n"},
    {"/proc/sys/net/ipv6/bindv6only", .text = "0\n"},
    {"/proc/sys/vm/max_map_count", .text = "1048576\n"},
    {"/proc/sys/vm/overcommit_memory", .text = "1\n"},
    {"/proc/sys/vm/swappiness", .text = "0\n"},
    {"/proc/uptime", write_uptime},
    {"/proc/version", .text = "Linux version " KERNEL_RELEASE " (muster) #1\n"},
    {"/proc/vmstat", .text = "pgpgin 0\npgpgout 0\npswpin 0\npswpout 0\npgfault 0\npgmajfault 0\n"},
    {"/sys/class/net/eth0/address", sv_write_hardware_address},
    {"/sys/class/net/eth0/ifindex", .text = "2\n"},
    {"/sys/class/net/eth0/mtu", .text = "1500\n"},
    {"/sys/class/net/eth0/operstate", .text = "up\n"},
    {"/sys/class/net/lo/address", .text = "00:00:00:00:00:00\n"},
    {"/sys/class/net/lo/ifindex", .text = "1\n"},
    {"/sys/class/net/lo/mtu", .text = "65536\n"},
    {"/sys/class/net/lo/operstate", .text = "unknown\n"},
    {CPUS "/cpu0/online", .text = "1\n"},
    {CPUS "/online", write_processors},
    {CPUS "/possible", write_processors},
    {CPUS "/present", write_processors},
    {"/sys/fs/cgroup/cgroup.controllers", .text = "cpu memory\n"},
    {"/sys/fs/cgroup/cpu.max", .text = "max 100000\n"},
    {"/sys/fs/cgroup/memory.max", .text = "max\n"},
    {"/sys/kernel/mm/transparent_hugepage/defrag", .text = "always madvise [never]\n"},
    {"/sys/kernel/mm/transparent_hugepage/enabled", .text = "always madvise [never]\n"},
    {0},
};

static const struct sv_generated *const tables[] = {machine_files, sv_process_files};

/* ---- The trees ---- */

/* If `path` is `prefix`, a number and perhaps more components, return those. Else null. */
static const char *after_number(const char *path, const char *prefix, int *number)
{
    const size_t size = strlen(prefix);
    char *end;
    if (strncmp(path, prefix, size) != 0 || !isdigit((unsigned char)path[size]))
        return NULL;
    const long value = strtol(path + size, &end, 10);
    *number = (int)MIN(value, INT_MAX);
    return !*end || *end == '/' ? end : NULL;
}

/* The parents of orphans and of programs can be looked up, but have no real process. */
static const struct sv_process *process_with(struct sv_node *n, pid_t id)
{
    const struct sv_thread *t = sv_thread_of(n, id);
    if (id == INIT_ID && sv_entrypoint_of(n))
        return sv_entrypoint_of(n);
    if (id != INIT_ID && id != LAUNCHER_ID)
        return t ? t->process : sv_process_of(n, id);
    struct sv_process *p = sv_scratch(sizeof *p);
    *p = (struct sv_process){.node = n, .id = id, .group = id, .session = id};
    return p;
}

/* The path under which the tables have a name: every process and thread is "self", and every
 * processor "cpu0". Null if there is no such process or thread. */
static const char *table_path(struct sv_node *n, const char *name, const struct sv_process **p)
{
    int id = sv.current ? sv.current->id : 0, cpu;
    const char *rest = after_number(name, CPUS "/cpu", &cpu);
    if (rest)
        return cpu < sv.options.processors ? sv_format(CPUS "/cpu0%s", rest) : NULL;
    rest = sv_below(name, "/proc/thread-self"); /* no link: realpath must keep $MUSTER_STATE */
    if (!rest)
        rest = after_number(name, "/proc/", &id);
    if (!rest)
        return name;
    *p = process_with(n, id);
    const char *in_task = after_number(rest, "/task/", &id);
    if (!*p || (in_task && (process_with(n, id) != *p || sv_below(in_task, "/task"))))
        return NULL;
    rest = in_task ? in_task : rest;
    return sv_format("%s%s", sv_below(rest, "/net") ? "/proc" : SELF, rest);
}

static void set_link(struct sv_place *p, const char *target)
{
    p->mode = S_IFLNK | 0777;
    p->real = SELF; /* for lstat */
    p->target = target[0] ? target : "/";
}

/* `link`: "/cwd", "/exe" or "/fd/N". */
static void find_open_file(struct sv_place *p, const char *link, int fd)
{
    const struct sv_process *owner = p->process;
    const char *real = sv_format("/proc/%d%s", owner->real_pid, link);
    const char *target = owner->has_ended ? NULL : sv_link_target(real);
    struct stat status;
    if (!target || stat(real, &status) != 0)
        return;
    const char *name = sv_name_of_real(owner->node, target);
    if (strcmp(link, "/exe") == 0 && owner->executable && !sv_below(target, sv.directory))
        name = owner->executable;
    p->file = fd >= 0 && fd < owner->file_slots ? owner->files[fd] : NULL;
    if (p->file && strchr(target, '['))
        target = sv_format("%.*s[%lu]", (int)strcspn(target, "["), target, p->file->inode);
    set_link(p, name ? name : target);
    p->real = real;
    p->is_opaque = !name || p->file || !status.st_nlink;
}

/* The kernel keeps the names of threads, and lets the others of the process change them. */
static bool find_thread_name(const struct sv_node *n, struct sv_place *p)
{
    const pid_t id = (pid_t)strtol(basename(sv_parent_of(p->name)), NULL, 10);
    const struct sv_thread *t = id ? sv_thread_of(n, id) : sv.current;
    if (!t || !sv.current || t->process != sv.current->process)
        return false;
    p->real = sv_format("/proc/%d/task/%d/comm", t->process->real_pid, t->real_id);
    p->mode = S_IFREG | 0644;
    p->is_opaque = true;
    return true;
}

static bool is_directory(const char *path)
{
    for (size_t i = 0; i < COUNT(tables); i++)
        for (const struct sv_generated *row = tables[i]; row->path; row++)
            if (sv_below(row->path, path))
                return true;
    return strcmp(path, SELF "/fd") == 0 || strcmp(path, SELF "/task") == 0;
}

void sv_procfs_find(struct sv_node *n, struct sv_place *p)
{
    const char *path = table_path(n, p->name, &p->process);
    int fd = -1;
    p->real = sv_source_path(p->mount, p->name);
    if (!path || (strcmp(path, SELF "/comm") == 0 && find_thread_name(n, p)))
        return;
    for (size_t i = 0; i < COUNT(tables); i++)
        if (sv_generated_find(tables[i], path, p))
            return;
    if (strcmp(p->name, SELF) == 0)
        set_link(p, sv_format("%d", sv.current ? sv.current->process->id : 0));
    else if (strcmp(path, "/proc/mounts") == 0)
        set_link(p, "self/mounts");
    else if (strcmp(path, SELF "/root") == 0)
        set_link(p, "/");
    else if (p->process && (strcmp(path, SELF "/cwd") == 0 || strcmp(path, SELF "/exe") == 0 ||
                            after_number(path, SELF "/fd/", &fd)))
        find_open_file(p, path + strlen(SELF), fd);
    else if (is_directory(path))
        p->mode = S_IFDIR | 0555;
}

static void list_process(const struct sv_process *p, const char *path, struct sv_bytes *list)
{
    static const char fixed[] = "cwd\0exe\0fd\0net\0root\0task";
    struct sv_bytes descriptors = {0};
    const struct sv_thread *t;
    if (strcmp(path, SELF) == 0)
        sv_bytes_add(list, fixed, sizeof fixed);
    TAILQ_FOREACH (t, &p->node->threads, in_node)
        if (t->process == p && strcmp(path, SELF "/task") == 0)
            sv_list_add(list, sv_format("%d", t->id));
    if (strcmp(path, SELF "/fd") == 0 && !p->has_ended)
        sv_list_real(&descriptors, sv_format("/proc/%d/fd", p->real_pid));
    FOR_EACH_ENTRY (entry, descriptors) {
        const long fd = strtol(entry, NULL, 10);
        if (fd < SHARED_FD || fd > DIRECTORY_FD)
            sv_list_add(list, entry);
    }
    sv_free(descriptors.at);
}

void sv_procfs_list(struct sv_node *n, const char *name, struct sv_bytes *list)
{
    const struct sv_process *p = NULL;
    const char *path = table_path(n, name, &p);
    if (!path)
        return;
    for (size_t i = 0; i < COUNT(tables); i++) {
        for (const struct sv_generated *row = tables[i]; row->path; row++) {
            const char *rest = sv_below(row->path, path);
            if (rest && rest[0])
                sv_list_add(list, sv_format("%.*s", (int)strcspn(rest + 1, "/"), rest + 1));
        }
    }
    for (int i = 1; i < sv.options.processors && strcmp(path, CPUS) == 0; i++)
        sv_list_add(list, sv_format("cpu%d", i));
    if (p)
        list_process(p, path, list);
    if (strcmp(path, "/proc") != 0)
        return;
    sv_list_add(list, "mounts");
    sv_list_add(list, "thread-self");
    TAILQ_FOREACH (p, &n->processes, in_node)
        sv_list_add(list, sv_format("%d", p->id));
}
