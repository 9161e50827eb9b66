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

static long call_getrusage(struct sv_thread *t)
{
    return POKE(t, t->arg[1], (struct rusage){0});
}

static long call_times(struct sv_thread *t)
{
    POKE(t, t->arg[0], (struct tms){0});
    return sv_read_clock(t->node, CLOCK_MONOTONIC) / (10 * MILLISECOND);
}

static long call_getcpu(struct sv_thread *t)
{
    POKE(t, t->arg[0], (unsigned){0});
    return POKE(t, t->arg[1], (unsigned){0});
}

static long call_getaffinity(struct sv_thread *t)
{
    const uint64_t set = (UINT64_C(1) << sv.options.processors) - 1;
    if ((uint32_t)t->arg[1] < sizeof set)
        return -EINVAL;
    POKE(t, t->arg[2], set);
    return sizeof set;
}

static long call_getparam(struct sv_thread *t)
{
    return POKE(t, t->arg[1], (int){0});
}

static long call_getpriority(struct sv_thread *t)
{
    (void)t;
    return 20; /* the kernel's encoding of nice 0 */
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
    {SYS(sched_getaffinity), call_getaffinity},
    {SYS(sched_getparam), call_getparam},
    {SYS(getpriority), call_getpriority},
    {SYS(settimeofday), call_privileged},
    {SYS(clock_settime), call_privileged},
    {SYS(sethostname), call_privileged},
    /* The seed schedules threads, so these hints have no effect. */
    {SYS(sched_getscheduler), sv_succeed},
    {SYS(sched_setscheduler), sv_succeed},
    {SYS(sched_setparam), sv_succeed},
    {SYS(sched_setaffinity), sv_succeed},
    {SYS(setpriority), sv_succeed},
    {SYS(ioprio_get), sv_succeed},
    {SYS(ioprio_set), sv_succeed},
    {0},
};
