/* SPDX-License-Identifier: Apache-2.0 */
/* The memory that the supervisor shares with all its programs: the clock, our vDSO, and room for
 * the arguments of system calls that the supervisor makes in a program. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_CLOCK_PAGE_H
#define MUSTER_SIM_HOSTS_NATIVE_CLOCK_PAGE_H

#include "sim/supervisor/tracee/arch.h"
#include "sim/supervisor/tracee/fast_path_state.h"

#include <stdint.h>
#include <time.h>

#define MICROSECOND    INT64_C(1000)
#define MILLISECOND    INT64_C(1000000)
#define SECOND         INT64_C(1000000000)
#define MILLION        1000000
#define UPTIME         (1000 * SECOND) /* of the monotonic clocks at time 0 */
#define READING_COST   100             /* ns */
#define CALL_COST      MICROSECOND
#define READINGS_MAX   500
#define LOCKS_MAX      20000

/* Descriptors that every program has and cannot close. */
enum {
    SHARED_FD = 1021, /* struct sv_shared */
    COURIER_FD,       /* a Unix socket to the supervisor, for passing descriptors */
    DIRECTORY_FD,     /* MUSTER_SUPERVISOR_DIRECTORY */
};

/* The clocks of a node. */
struct sv_clock {
    int64_t since, reading; /* at time `since` the monotonic clock showed `reading` */
    int64_t ppm;            /* its drift since then */
    int64_t wall;           /* the wall clock minus the monotonic clock */
    int64_t reading_cost;   /* the time that a reading through the vDSO takes */
};

struct sv_shared {
    int64_t now;
    struct sv_clock clock; /* of the running node */
    int64_t free_readings; /* after so many a thread counts as spinning on the clock */
    int32_t free_locks;    /* likewise, of pthread_mutex_lock */
    /* The rest of this page is the stack of the fast path. */
    alignas(PAGE_BYTES) char vdso[STUBS_OFFSET - PAGE_BYTES - sizeof GATE_CODE];
    uint8_t gate[sizeof GATE_CODE]; /* code for a system call that the seccomp filter lets pass */
    char stubs[STUBS_BYTES];
    char path[2][PAGE_BYTES];
    char buffer[16 * PAGE_BYTES];
    struct sv_fast_path fast;
};

/* Negative ids are CPU-time clocks. */
static inline bool sv_is_clock(int id)
{
    return id <= CLOCK_BOOTTIME_ALARM || id == CLOCK_TAI;
}

static inline bool sv_is_cpu_clock(int id)
{
    return id < 0 || id == CLOCK_PROCESS_CPUTIME_ID || id == CLOCK_THREAD_CPUTIME_ID;
}

static inline bool sv_is_wall_clock(int id)
{
    return id == CLOCK_REALTIME || id == CLOCK_REALTIME_COARSE || id == CLOCK_TAI ||
           id == CLOCK_REALTIME_ALARM;
}

static inline int64_t sv_clock_at(const struct sv_clock *c, int id, int64_t time)
{
    const int64_t passed = time - c->since;
    const int64_t reading =
        c->reading + passed + passed / MILLION * c->ppm + passed % MILLION * c->ppm / MILLION;
    if (sv_is_cpu_clock(id)) /* only for timers */
        return reading - UPTIME;
    return sv_is_wall_clock(id) ? reading + c->wall : reading;
}

#endif
