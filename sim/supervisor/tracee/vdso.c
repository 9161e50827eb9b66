/* SPDX-License-Identifier: Apache-2.0 */
/* Replaces the kernel's vDSO, so that programs, static ones too, read the virtual clock without a
 * ptrace stop. */
#include "sim/supervisor/tracee/clock_page.h"

#include <errno.h>
#include <sys/syscall.h>
#include <sys/time.h>

long vdso_clock_gettime(int id, struct timespec *out) __asm__(VDSO_PREFIX "clock_gettime");
long vdso_gettimeofday(struct timeval *out,
                       struct timezone *zone) __asm__(VDSO_PREFIX "gettimeofday");
time_t vdso_time(time_t *out) __asm__(VDSO_PREFIX "time");

static int64_t read_clock(int id)
{
    struct sv_shared *shared = (struct sv_shared *)SHARED_ADDRESS;
    if (--shared->free_readings < 0)
        sv_call_supervisor(SYS_sched_yield, 0, NULL);
    shared->now += shared->clock.reading_cost;
    return sv_clock_at(&shared->clock, id, shared->now);
}

long vdso_clock_gettime(int id, struct timespec *out)
{
    if (sv_is_cpu_clock(id))
        return sv_call_supervisor(SYS_clock_gettime, id, out);
    if (!sv_is_clock(id))
        return -EINVAL;
    const int64_t t = read_clock(id);
    *out = (struct timespec){t / SECOND, t % SECOND};
    return 0;
}

long vdso_gettimeofday(struct timeval *out, struct timezone *zone)
{
    const int64_t t = read_clock(CLOCK_REALTIME);
    if (out)
        *out = (struct timeval){t / SECOND, t % SECOND / MICROSECOND};
    if (zone)
        *zone = (struct timezone){0};
    return 0;
}

time_t vdso_time(time_t *out)
{
    const time_t t = read_clock(CLOCK_REALTIME) / SECOND;
    if (out)
        *out = t;
    return t;
}
