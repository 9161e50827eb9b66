/* SPDX-License-Identifier: Apache-2.0 */
/* See budget.h.
 *
 * Each kind of work has its own rule for the limit:
 *
 *   the scenario's own seeds, and the trials of its checks   tools/muster/fuzz/fuzz_written.c
 *   repeats for determinism, and costly inputs               sim/campaign/fuzz_costs.c
 *   runs that are in progress at the limit                   sim/campaign/fuzz_window.c
 *   shrinking                                                sim/campaign/fuzz_shrink.c
 *
 * The first seed, the baseline, the first new input, a run of a model, a finding's confirmation and
 * trace, and the reports are never cut short. A note says if they have exceeded the limit. */
#include "sim/runner/budget.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define GRACE_MIN      (5 * MUSTER_SECOND)
#define MEASURED_EVERY (200 * MUSTER_MILLISECOND)
#define LATE_START     (2 * MUSTER_SECOND) /* a search may overrun so much into what follows it */
#define FIRST_TIME     14 /* the fields utime, stime, cutime and cstime of /proc/PID/stat */
#define LAST_TIME      17
#define RESIDENT_PAGES 24

enum clock { REAL, CPU, CLOCKS };

static struct {
    pid_t owner; /* 0: there is no budget */
    muster_dur limit[CLOCKS], start[CLOCKS];
    muster_dur half[CLOCKS], before_search[CLOCKS], in_search[CLOCKS], reserved[CLOCKS];
    muster_dur cpu; /* the latest measurement … */
    muster_time next_measurement;
    muster_dur owner_cpu; /* … and the owner's count of finished runs, for systems without /proc */
} budget;
static _Atomic muster_dur *exempted; /* by clock, in shared memory; null: nothing is */

/* ---- CPU time, including that of runs in progress ---- */

static char *read_line(const char *path)
{
    char *line = NULL;
    FILE *in = fopen(path, "re");
    if (!in)
        return NULL;
    const bool has_line = getline(&line, &(size_t){0}, in) > 0;
    (void)fclose(in);
    if (has_line)
        return line;
    free(line);
    return NULL;
}

struct usage {
    uint64_t ticks, most_pages;
};

static void add_process(struct usage *sum, long pid)
{
    char path[64];
    (void)snprintf(path, sizeof path, "/proc/%ld/stat", pid);
    char *line = read_line(path);
    const char *at = line ? strrchr(line, ')') : NULL; /* the end of the second field */
    for (int field = 3; at && field <= RESIDENT_PAGES; field++) {
        at = strchr(at + 1, ' ');
        if (at && field >= FIRST_TIME && field <= LAST_TIME)
            sum->ticks += strtoull(at, NULL, 10);
        if (at && field == RESIDENT_PAGES)
            sum->most_pages = muster_time_max(sum->most_pages, strtoull(at, NULL, 10));
    }
    free(line);
}

/* A parent is read first, so a child that it reaps meanwhile is not counted twice. The child of
 * another thread than the main one counts once it has ended. */
static void add_tree(struct usage *sum, long pid)
{
    char path[96];
    add_process(sum, pid);
    (void)snprintf(path, sizeof path, "/proc/%ld/task/%ld/children", pid, pid);
    char *children = read_line(path), *rest = children;
    for (long child; rest && (child = strtol(rest, &rest, 10)) > 0;)
        add_tree(sum, child);
    free(children);
}

static muster_dur cpu_of_tree(pid_t root)
{
    struct usage sum = {0};
    add_tree(&sum, root);
    return sum.ticks * (MUSTER_SECOND / (muster_dur)sysconf(_SC_CLK_TCK));
}

uint64_t muster_budget_largest_process(void)
{
    struct usage sum = {0};
    add_tree(&sum, getpid());
    return sum.most_pages * (uint64_t)sysconf(_SC_PAGESIZE);
}

static muster_dur orphans_cpu;

muster_dur muster_budget_own_cpu(void)
{
    return muster_time_max(muster_jobs_cpu(), cpu_of_tree(getpid())) + orphans_cpu;
}

void muster_budget_keep_cpu(muster_dur before)
{
    orphans_cpu += muster_time_since(before, muster_budget_own_cpu());
}

static muster_dur measure_cpu(void)
{
    muster_dur finished = muster_jobs_cpu();
    if (getpid() == budget.owner)
        budget.owner_cpu = finished;
    else
        finished += budget.owner_cpu;
    return muster_time_max(finished, cpu_of_tree(budget.owner)) + orphans_cpu;
}

/* ---- one-time costs ---- */

static muster_dur one_time_cost(enum clock clock)
{
    return exempted ? exempted[clock] : 0;
}

struct muster_expense muster_budget_mark(void)
{
    /* This may wrap in a process that has not paid those costs, but differences stay right. */
    return (struct muster_expense){muster_runner_now() - one_time_cost(REAL),
                                   muster_jobs_cpu() - one_time_cost(CPU)};
}

static muster_dur difference(muster_dur later, muster_dur earlier)
{
    return (int64_t)(later - earlier) > 0 ? later - earlier : 0;
}

struct muster_expense muster_budget_since(struct muster_expense mark)
{
    const struct muster_expense now = muster_budget_mark();
    return (struct muster_expense){difference(now.time, mark.time), difference(now.cpu, mark.cpu)};
}

void muster_budget_exempt(struct muster_expense mark)
{
    const struct muster_expense cost = muster_budget_since(mark);
    if (!exempted)
        return;
    exempted[REAL] += cost.time;
    exempted[CPU] += cost.cpu;
}

/* ---- limits ---- */

static muster_dur spent(enum clock clock)
{
    const muster_time now = muster_runner_now();
    if (clock == CPU && now >= budget.next_measurement) {
        budget.cpu = muster_time_max(budget.cpu, measure_cpu());
        budget.next_measurement = now + MEASURED_EVERY;
    }
    if (clock == CPU && getpid() == budget.owner) /* a run that has just ended counts at once */
        budget.cpu = muster_time_max(budget.cpu, muster_jobs_cpu() + orphans_cpu);
    return difference((clock == CPU ? budget.cpu : now) - one_time_cost(clock),
                      budget.start[clock]);
}

static muster_dur part_of(struct muster_expense work, enum clock clock)
{
    return clock == CPU ? work.cpu : work.time;
}

static muster_dur grace(enum clock clock)
{
    return muster_time_max(budget.limit[clock] / 10, GRACE_MIN);
}

void muster_budget_set(muster_dur time, muster_dur cpu_time)
{
    budget.limit[REAL] = time == MUSTER_NEVER ? 0 : time;
    budget.limit[CPU] = cpu_time == MUSTER_NEVER ? 0 : cpu_time;
    if (!exempted)
        exempted = muster_subprocess_share(CLOCKS * sizeof *exempted);
    if (budget.owner || (budget.limit[REAL] == 0 && budget.limit[CPU] == 0))
        return;
    budget.owner = getpid();
    budget.start[REAL] = muster_runner_now() - one_time_cost(REAL);
    budget.start[CPU] = measure_cpu() - one_time_cost(CPU);
    for (enum clock clock = 0; clock < CLOCKS; clock++)
        budget.half[clock] = budget.limit[clock] / 2;
}

void muster_budget_close(muster_message_sink say, const char *work)
{
    for (enum clock clock = 0; clock < CLOCKS; clock++) {
        const muster_dur limit = budget.limit[clock];
        if (limit > 0 && muster_time_since(spent(clock), limit) > grace(clock))
            say("note: this took %" PRIu64 " s more than '%s', because %s are never cut short",
                (spent(clock) - limit) / MUSTER_SECOND, clock == CPU ? "--cpu-time" : "--time",
                work);
    }
    memset(&budget, 0, sizeof budget);
}

bool muster_budget_is_half_spent(void)
{
    for (enum clock clock = 0; clock < CLOCKS; clock++)
        if (budget.limit[clock] > 0 && spent(clock) >= budget.half[clock] + budget.in_search[clock])
            return true;
    return muster_budget_overrun() > LATE_START;
}

muster_dur muster_budget_limit(void)
{
    muster_dur least = MUSTER_NEVER;
    for (enum clock clock = 0; clock < CLOCKS; clock++)
        if (budget.limit[clock] > 0)
            least = muster_time_min(least, budget.limit[clock]);
    return least;
}

bool muster_budget_affords(struct muster_expense work, uint32_t parts)
{
    for (enum clock clock = 0; clock < CLOCKS; clock++)
        if (budget.limit[clock] > 0 && part_of(work, clock) > budget.limit[clock] / parts)
            return false;
    return true;
}

bool muster_budget_is_spent(void)
{
    for (enum clock clock = 0; clock < CLOCKS; clock++)
        if (budget.limit[clock] > 0 && spent(clock) > budget.limit[clock])
            return true;
    return false;
}

void muster_budget_begin_search(void)
{
    for (enum clock clock = 0; clock < CLOCKS; clock++)
        budget.before_search[clock] = budget.limit[clock] > 0 ? spent(clock) : 0;
}

void muster_budget_end_search(void)
{
    budget.next_measurement = 0;
    for (enum clock clock = 0; clock < CLOCKS; clock++) {
        if (budget.limit[clock] > 0)
            budget.in_search[clock] = muster_time_since(spent(clock), budget.before_search[clock]);
        budget.reserved[clock] = 0;
    }
}

void muster_budget_reserve(struct muster_expense divisible, struct muster_expense whole)
{
    for (enum clock clock = 0; clock < CLOCKS; clock++) {
        const muster_dur room = muster_time_since(budget.half[clock], budget.before_search[clock]);
        budget.reserved[clock] =
            muster_time_min(part_of(divisible, clock), room) + part_of(whole, clock);
    }
}

static muster_dur unreserved(enum clock clock)
{
    return muster_time_since(budget.limit[clock], budget.reserved[clock]);
}

muster_dur muster_budget_overrun(void)
{
    muster_dur most = 0;
    for (enum clock clock = 0; clock < CLOCKS; clock++)
        if (budget.limit[clock] > 0)
            most = muster_time_max(most, muster_time_since(spent(clock), unreserved(clock)));
    return most;
}

/* A third of the grace is kept for the reports, and for errors of estimates. */
muster_dur muster_budget_left(void)
{
    muster_dur least = MUSTER_NEVER;
    for (enum clock clock = 0; clock < CLOCKS; clock++) {
        const muster_dur end = muster_time_add(unreserved(clock), grace(clock) / 3 * 2);
        if (budget.limit[clock] > 0)
            least = muster_time_min(least, muster_time_since(end, spent(clock)));
    }
    return least;
}
