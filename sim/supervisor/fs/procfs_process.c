/* SPDX-License-Identifier: Apache-2.0 */
/* The files in /proc/PID. Every process shows the same memory use and no CPU time. */
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#include <sys/resource.h>

#define RESIDENT_BYTES (INT64_C(16) << 20)
#define RESIDENT_PAGES (RESIDENT_BYTES / (int64_t)HOST_PAGE_BYTES)

/* The real process's file, or a path that does not exist. Before its first execve, a process is a
 * copy of the supervisor. */
static const char *real_file(const struct sv_process *p, const char *name)
{
    return sv_format("/proc/%d/%s", p->has_ended || !p->executable ? 0 : p->real_pid, name);
}

static const char *command_of(const struct sv_process *p)
{
    char name[32];
    FILE *in = fopen(real_file(p, "comm"), "re");
    const bool is_known = in && fgets(name, sizeof name, in);
    if (in)
        (void)fclose(in);
    if (!is_known)
        return p->real_pid ? "program" : "init";
    return sv_format("%.*s", (int)strcspn(name, "\n"), name);
}

static int count_threads(const struct sv_process *p, bool only_running)
{
    const struct sv_thread *t;
    int count = 0;
    TAILQ_FOREACH (t, &p->node->threads, in_node)
        count += t->process == p && (!only_running || t->wait == RUNNABLE || t->wait == FOR_CPU);
    return count;
}

static const char *state_of(const struct sv_process *p)
{
    if (p->has_ended || p->is_stopped)
        return p->has_ended ? "Z (zombie)" : "T (stopped)";
    return count_threads(p, true) ? "R (running)" : "S (sleeping)";
}

static void write_stat(FILE *out, const struct sv_process *p)
{
    enum { CPU = 14, PRIORITY = 18, THREADS = 20, START_TICKS = 22, BYTES, PAGES, LAST = 52 };
    const int64_t fields[LAST + 1] = {[CPU] = p->cpu_time / CLOCK_TICK,
                                      [PRIORITY] = 20,
                                      [THREADS] = count_threads(p, false),
                                      [START_TICKS] = p->started_at / CLOCK_TICK,
                                      [BYTES] = RESIDENT_BYTES,
                                      [PAGES] = RESIDENT_PAGES};
    fprintf(out, "%d (%s) %c %d %d %d", p->id, command_of(p), state_of(p)[0], sv_parent_id(p),
            p->group, p->session);
    for (size_t i = 7; i < COUNT(fields); i++)
        fprintf(out, " %ld", fields[i]);
    fputc('\n', out);
}

static void write_statm(FILE *out, const struct sv_process *)
{
    fprintf(out, "%ld %ld 0 0 0 0 0\n", RESIDENT_PAGES, RESIDENT_PAGES);
}

static void write_credentials(FILE *out, const struct sv_credentials *c)
{
    fprintf(out, "Uid:\t%u\t%u\t%u\t%u\nGid:\t%u\t%u\t%u\t%u\nGroups:\t", c->uid.real,
            c->uid.effective, c->uid.saved, c->uid.effective, c->gid.real, c->gid.effective,
            c->gid.saved, c->gid.effective);
    for (uint32_t i = 0; i < c->groups.count; i++)
        fprintf(out, "%u ", c->groups.id[i]);
    fprintf(out, "\nCapInh:\t%016x\nCapPrm:\t%016x\nCapEff:\t%016x\n", c->inheritable, c->permitted,
            c->effective);
    fprintf(out, "CapBnd:\t%016x\nCapAmb:\t%016x\n", c->bounding, c->ambient);
}

static void write_status(FILE *out, const struct sv_process *p)
{
    static const char *const sizes[] = {"VmPeak", "VmSize", "VmHWM", "VmRSS", "RssAnon", "VmData"};
    fprintf(out, "Name:\t%s\nState:\t%s\nTgid:\t%d\nPid:\t%d\nPPid:\t%d\nTracerPid:\t0\n",
            command_of(p), state_of(p), p->id, p->id, sv_parent_id(p));
    write_credentials(out, &p->user);
    for (size_t i = 0; i < COUNT(sizes); i++)
        fprintf(out, "%s:\t%8ld kB\n", sizes[i], RESIDENT_BYTES / 1024);
    fprintf(out, "VmSwap:\t       0 kB\nThreads:\t%d\nSigIgn:\t%016lx\nSigCgt:\t%016lx\n",
            count_threads(p, false), p->actions.ignored, p->actions.caught);
    fprintf(out, "Cpus_allowed:\t%lx\nCpus_allowed_list:\t0-%d\n",
            (UINT64_C(1) << sv.options.processors) - 1, sv.options.processors - 1);
    fputs("Mems_allowed:\t00000001\nMems_allowed_list:\t0\n"
          "voluntary_ctxt_switches:\t0\nnonvoluntary_ctxt_switches:\t0\n",
          out);
}

static void write_command(FILE *out, const struct sv_process *p)
{
    fprintf(out, "%s\n", command_of(p));
}

static void write_command_line(FILE *out, const struct sv_process *p)
{
    sv_copy_file(out, real_file(p, "cmdline"));
}

static void write_environment(FILE *out, const struct sv_process *p)
{
    sv_copy_file(out, real_file(p, "environ"));
}

/* Only the limits that the supervisor sets; the others depend on the host. */
static void write_limits(FILE *out, const struct sv_process *p)
{
    static const struct {
        int resource;
        const char *name, *unit;
    } limits[] = {{RLIMIT_STACK, "Max stack size", "bytes"},
                  {RLIMIT_CORE, "Max core file size", "bytes"},
                  {RLIMIT_NOFILE, "Max open files", "files"}};
    fprintf(out, "%-25s %-20s %-20s %-10s\n", "Limit", "Soft Limit", "Hard Limit", "Units");
    for (size_t i = 0; i < COUNT(limits) && p->real_pid && !p->has_ended; i++) {
        struct rlimit limit = {0};
        prlimit(p->real_pid, limits[i].resource, NULL, &limit);
        fprintf(out, "%-25s %-20lu %-20lu %-10s\n", limits[i].name, (unsigned long)limit.rlim_cur,
                (unsigned long)limit.rlim_max, limits[i].unit);
    }
}

static void write_auxiliary_vector(FILE *out, const struct sv_process *p)
{
    const struct sv_thread *t = sv_thread_of(p->node, p->id);
    uint64_t entry[2] = {1}, at = p->auxiliary_vector;
    for (; t && entry[0] && sv_try_peek(t, at, entry, sizeof entry); at += sizeof entry)
        fwrite(entry, sizeof entry, 1, out);
}

/* Without real paths, devices and inode numbers. */
static void write_mappings(FILE *out, const struct sv_process *p, const char *details)
{
    char line[PATH_MAX + 128];
    FILE *in = fopen(real_file(p, "maps"), "re");
    if (!in)
        return;
    for (int head = 0, tail = 0; fgets(line, sizeof line, in);) {
        line[strcspn(line, "\n")] = 0;
        (void)sscanf(line, "%*s %*s %*s%n %*s %*s %n", &head, &tail);
        const bool is_file = line[tail] == '/';
        const char *name = is_file ? sv_name_of_real(p->node, line + tail) : line + tail;
        name = name ? name : "/dev/zero (deleted)";
        fprintf(out, "%.*s 00:0%d %lu %s\n%s", head, line, is_file,
                is_file ? sv_inode_number_by_name(name) : 0, name, details);
    }
    (void)fclose(in);
}

static void write_maps(FILE *out, const struct sv_process *p)
{
    write_mappings(out, p, "");
}

#if ARCH_HAS_SMAPS
static void write_smaps(FILE *out, const struct sv_process *p)
{
    write_mappings(out, p, sv_format("Shared_Dirty:   %8lu kB\n", HOST_PAGE_BYTES / 1024));
}
#endif

static void write_mount(FILE *out, int id, dev_t number, const char *name, const char *type,
                        const char *access)
{
    const char *device = strcmp(type, "ext4") == 0 ? "/dev/root" : type;
    if (id)
        fprintf(out, "%d %d %u:%u / ", id, id > 1, major(number), minor(number));
    else
        fprintf(out, "%s ", device);
    for (; *name; name++)
        fprintf(out, strchr(" \t\n\\", *name) ? "\\%03o" : "%c", *name);
    if (id)
        fprintf(out, " %s,noatime - %s %s rw\n", access, type, device);
    else
        fprintf(out, " %s %s,noatime 0 0\n", type, access);
}

static void write_mount_table(FILE *out, const struct sv_node *n, bool has_ids)
{
    int id = 0;
    for (const struct sv_mount *m = n->mounts; m; m = m->next) {
        const char *type = m->device != ROOT_DEVICE || m == n->mounts ? "ext4" : NULL;
        if (m->kind == MOUNT_MEMORY || strcmp(m->name, "/dev") == 0)
            type = "tmpfs";
        if (m->kind == MOUNT_PROCFS)
            type = strcmp(m->name, "/proc") == 0 ? "proc" : "sysfs";
        if (type && !m->is_unlisted)
            write_mount(out, has_ids ? ++id : 0, m->device, m->name[0] ? m->name : "/", type,
                        m->is_read_only ? "ro" : "rw");
    }
    write_mount(out, has_ids ? id + 1 : 0, CGROUP_DEVICE, "/sys/fs/cgroup", "cgroup2", "rw");
}

static void write_mounts(FILE *out, const struct sv_process *p)
{
    write_mount_table(out, p->node, false);
}

static void write_mountinfo(FILE *out, const struct sv_process *p)
{
    write_mount_table(out, p->node, true);
}

const struct sv_generated sv_process_files[] = {
    {"/proc/self/auxv", .describe = write_auxiliary_vector},
    {"/proc/self/cgroup", .text = "0::/\n"},
    {"/proc/self/cmdline", .describe = write_command_line},
    {"/proc/self/comm", .describe = write_command},
    {"/proc/self/environ", .describe = write_environment},
    {"/proc/self/io", .text = "rchar: 0\nwchar: 0\nsyscr: 0\nsyscw: 0\nread_bytes: 0\n"
                              "write_bytes: 0\ncancelled_write_bytes: 0\n"},
    {"/proc/self/limits", .describe = write_limits},
    {"/proc/self/maps", .describe = write_maps},
    {"/proc/self/mountinfo", .describe = write_mountinfo},
    {"/proc/self/mounts", .describe = write_mounts},
#if ARCH_HAS_SMAPS
    {"/proc/self/smaps", .describe = write_smaps},
#endif
    {"/proc/self/stat", .describe = write_stat},
    {"/proc/self/statm", .describe = write_statm},
    {"/proc/self/status", .describe = write_status},
    {0},
};
