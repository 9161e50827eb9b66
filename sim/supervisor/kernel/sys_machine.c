/* SPDX-License-Identifier: Apache-2.0 */
/* What a program can learn about its machine, and randomness: the same in every run. */
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#include <sys/resource.h>
#include <sys/sysinfo.h>
#include <sys/times.h>
#include <sys/utsname.h>

#define RANDOM_BYTES_MAX (32 << 20) /* in one call */

void sv_fill_random(struct sv_node *n, void *to, size_t size)
{
    for (size_t done = 0; done < size; done += sizeof(uint64_t)) {
        const uint64_t word = muster_random_next(&n->entropy);
        memcpy((char *)to + done, &word, MIN(sizeof word, size - done));
    }
}

static long call_getrandom(struct sv_thread *t)
{
    const size_t size = MIN(t->arg[1], RANDOM_BYTES_MAX);
    char *bytes = sv_scratch(size);
    sv_fill_random(t->node, bytes, size);
    sv_poke(t, t->arg[0], bytes, size);
    return (long)size;
}

static long call_uname(struct sv_thread *t)
{
    struct utsname names = {"Linux", "", KERNEL_RELEASE, "#1", ARCH_NAME, ""};
    snprintf(names.nodename, sizeof names.nodename, "%s", t->node->name);
    if (t->node->container.domain)
        snprintf(names.domainname, sizeof names.domainname, "%s", t->node->container.domain);
    return POKE(t, t->arg[0], names);
}

static long call_sysinfo(struct sv_thread *t)
{
    static struct sysinfo info = {.totalram = MEMORY_BYTES,
                                  .freeram = MEMORY_BYTES / 2,
                                  .mem_unit = 1};
    info.uptime = sv_read_clock(t->node, CLOCK_MONOTONIC) / SECOND;
    return POKE(t, t->arg[0], info);
}

long sv_poke_usage(const struct sv_thread *t, uint64_t to, int64_t cpu_time)
{
    const struct rusage usage = {.ru_utime = {cpu_time / SECOND, cpu_time % SECOND / MICROSECOND}};
    return POKE(t, to, usage);
}

static long call_getrusage(struct sv_thread *t)
{
    switch ((int)t->arg[0]) {
    case RUSAGE_SELF:
        return sv_poke_usage(t, t->arg[1], t->process->cpu_time);
    case RUSAGE_THREAD:
        return sv_poke_usage(t, t->arg[1], t->cpu_time);
    case RUSAGE_CHILDREN:
        return sv_poke_usage(t, t->arg[1], t->process->children_cpu_time);
    default:
        return -EINVAL;
    }
}

static long call_times(struct sv_thread *t)
{
    const struct tms used = {.tms_utime = t->process->cpu_time / CLOCK_TICK,
                             .tms_cutime = t->process->children_cpu_time / CLOCK_TICK};
    POKE(t, t->arg[0], used);
    return sv_read_clock(t->node, CLOCK_MONOTONIC) / CLOCK_TICK;
}

static long call_getcpu(struct sv_thread *t)
{
    POKE(t, t->arg[0], (unsigned){0});
    return POKE(t, t->arg[1], (unsigned){0});
}

/* Programs expect this error, which they also get in a container. */
static long call_privileged(struct sv_thread *t)
{
    return sv_unsupported(t, NULL, EPERM);
}

const struct sv_syscall sv_machine_calls[] = {
    {SYS(getrandom), call_getrandom},
    {SYS(uname), call_uname},
    {SYS(sysinfo), call_sysinfo},
    {SYS(getrusage), call_getrusage},
    {SYS(times), call_times},
    {SYS(getcpu), call_getcpu},
    {SYS(settimeofday), call_privileged},
    {SYS(clock_settime), call_privileged},
    {SYS(sethostname), call_privileged},
    {SYS(setdomainname), call_privileged},
    {0},
};
