/* SPDX-License-Identifier: Apache-2.0 */
/* Repeats a run with a change, as without its faults, to learn why something went wrong. */
#include "sim/hosts/native/native_workload.h"

#include "sim/world/run_order.h"
#include "sim/world/world_inside.h"

#include <errno.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <unistd.h>

static const struct native_variant *current;

const struct native_variant *native_current_variant(void)
{
    return current;
}

/* `exec` entries stay, since they may prepare or end what the commands need. */
struct muster_scenario native_without_faults(struct native_run *run)
{
    struct muster_scenario s = *run->scenario;
    struct muster_entry *kept = muster_memory_take(&run->memory, s.entry_count * sizeof *kept);
    uint32_t count = 0;
    for (uint32_t i = 0; i < s.entry_count; i++) {
        if (s.timeline[i].verb != MUSTER_DO_EXEC && s.timeline[i].verb != MUSTER_DO_NAME)
            continue;
        kept[count] = s.timeline[i];
        kept[count++].optional = true;
    }
    s.timeline = kept;
    s.entry_count = count;
    s.expect_count = s.property_count = s.final_count = 0;
    s.expect_failure = NULL;
    return s;
}

static _Noreturn void run_in_child(const struct native_run *run, const struct native_variant *v,
                                   void *ret)
{
    const struct muster_host *host = run->world->host;
    struct muster_arena arena;
    struct muster_verdict verdict;
    (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
    host->log_calls(NULL);
    host->log_files(NULL);
    host->collect(NULL);
    current = v;
    if (muster_arena_map(&arena, run->world->arena->size, NULL) != 0)
        _exit(1);
    const struct muster_run_order order = {v->scenario, run->world->first_seed, &arena};
    struct muster_world *w = muster_run_execute(&order, NULL).world;
    if (!w || !w->outside)
        _exit(1);
    memcpy(ret, v->result(w->outside), v->size);
    w->failed = true; /* nothing else about this run needs judging */
    muster_world_finish(w, &verdict);
    _exit(verdict.code == MUSTER_RUN_INTERNAL);
}

bool native_run_variant(const struct native_run *run, const struct native_variant *v, void *ret)
{
    int status = 1;
    void *shared = mmap(NULL, v->size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    const pid_t child = shared == MAP_FAILED ? -1 : fork();
    if (child == 0)
        run_in_child(run, v, shared);
    if (child > 0 && TEMP_FAILURE_RETRY(waitpid(child, &status, 0)) == child && status == 0)
        memcpy(ret, shared, v->size);
    else
        muster_outside_fail(run->world, MUSTER_CAUSE_MACHINE, "machine",
                            "the control run that shows what the faults have caused "
                            "could not be completed");
    if (shared != MAP_FAILED)
        (void)munmap(shared, v->size);
    return status == 0;
}
