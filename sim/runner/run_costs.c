/* SPDX-License-Identifier: Apache-2.0 */
/* See run_costs.h. */
#include "sim/runner/run_costs.h"

#include "sim/os/subprocess.h"
#include "sim/runner/run_key.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

const char *const muster_purpose_names[MUSTER_PURPOSES] = {
    [MUSTER_FOR_SEED] = "written",    [MUSTER_FOR_BASELINE] = "baseline",
    [MUSTER_FOR_INPUT] = "inputs",    [MUSTER_FOR_REPEAT] = "repeats",
    [MUSTER_FOR_CONTROL] = "controls", [MUSTER_FOR_SHRINKING] = "shrinking",
    [MUSTER_FOR_RATE] = "rates",      [MUSTER_FOR_REPORT] = "reports",
};

/* In shared memory. */
static struct {
    _Atomic uint64_t runs[MUSTER_PURPOSES];
    _Atomic int64_t cpu[MUSTER_PURPOSES];
} *totals;
static const char *log_path;

void muster_costs_open(void)
{
    if (!totals)
        totals = muster_subprocess_share(sizeof *totals);
    log_path = getenv("MUSTER_RUN_LOG");
}

struct muster_simulation muster_costs_describe(const struct muster_run_order *order,
                                               const struct muster_verdict *v)
{
    const uint64_t key = log_path ? muster_run_key(order->scenario, order->seed) : 0;
    return (struct muster_simulation){order->purpose, key, v->hash, v->ended};
}

void muster_costs_add_run(const struct muster_simulation *run)
{
    if (totals)
        totals->runs[run->purpose]++;
    FILE *log = log_path ? fopen(log_path, "ae") : NULL;
    if (!log)
        return;
    fprintf(log, "%s %016" PRIx64 " %016" PRIx64 " %" PRIu64 "\n",
            muster_purpose_names[run->purpose], run->key, run->hash,
            run->length / MUSTER_MILLISECOND);
    (void)fclose(log);
}

void muster_costs_add_cpu(enum muster_purpose purpose, int64_t cpu)
{
    if (totals)
        totals->cpu[purpose] += cpu;
}

struct muster_run_cost muster_cost_of(enum muster_purpose purpose)
{
    if (!totals)
        return (struct muster_run_cost){0};
    const int64_t cpu = totals->cpu[purpose]; /* negative while a control's run is under way */
    return (struct muster_run_cost){totals->runs[purpose], cpu > 0 ? (muster_dur)cpu : 0};
}
