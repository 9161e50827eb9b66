/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps repeats and costly inputs of real programs from using up a short campaign.
 *
 * Costs are counted, but their thresholds follow from the budget and from the CPU time of the first
 * run. So only a campaign without a time limit has the same inputs on every machine. */
#include "sim/campaign/fuzz.h"

#include "sim/runner/budget.h"

#include <inttypes.h>

/* The first inputs are the likeliest to find a bug, so none of them waits for a repeat. */
#define FIRST_CHECKED 7
#define REPEATS_SHARE 8  /* all repeats of inputs that pass get the budget divided by this */
#define INPUT_SHARE   10 /* so does one input while cheap cells are due … */
#define COST_MIN      4  /* … but at least so many times the baseline */

/* ---- repeats ---- */

static bool is_due_for_repeat(const struct muster_fuzz *x, uint64_t position)
{
    const struct muster_fuzz_request *r = &x->request;
    const bool is_last = x->entered + 1 == r->runs || r->last - x->next + 1 < r->shards;
    if (x->checked == 0)
        return x->entered >= FIRST_CHECKED || is_last;
    return position >= MUSTER_FUZZ_CHECKED_EVERY &&
           muster_fuzz_is_due(position, MUSTER_FUZZ_CHECKED_EVERY);
}

static void plan_repeat(struct muster_fuzz *x, uint32_t input)
{
    struct muster_fuzz_order *order = &x->orders[input];
    const muster_dur cost = (x->checked + 1) * x->run_cost;
    const bool fits = muster_budget_affords((struct muster_expense){cost, cost}, REPEATS_SHARE);
    order->is_checked = fits && is_due_for_repeat(x, muster_fuzz_position(x, x->plans[input].seed));
    x->checked += order->is_checked;
    order->may_test_snapshot = x->checked > 0;
}

/* ---- costly inputs ---- */

static bool has_cheap_cell(const struct muster_matrix *m)
{
    for (uint32_t i = 0; m && i < m->cell_count; i++)
        if (m->cell[i].state == MUSTER_CELL_DUE && !m->cell[i].is_costly)
            return true;
    return false;
}

/* Without a limit, the input would only have to run again. */
static uint32_t cost_limit(const struct muster_fuzz *x, uint32_t input)
{
    const muster_dur limit = muster_budget_limit();
    if (limit == MUSTER_NEVER || x->target || !has_cheap_cell(x->frames[x->frame_of[input]].matrix))
        return 0;
    if (x->entered == 0 && limit / 3 < COST_MIN * x->run_cost)
        return 0; /* no other input might get a turn */
    const uint64_t baselines = limit / INPUT_SHARE / (x->run_cost + 1);
    return (uint32_t)muster_time_min(muster_time_max(baselines, COST_MIN), UINT16_MAX);
}

void muster_fuzz_limit_costs(struct muster_fuzz *x, uint32_t input)
{
    if (!x->frames[x->frame_of[input]].real_programs) {
        x->orders[input].is_checked = muster_fuzz_is_due(
            muster_fuzz_position(x, x->plans[input].seed), MUSTER_FUZZ_CHECKED_EVERY);
        return;
    }
    plan_repeat(x, input);
    x->orders[input].cost_max = cost_limit(x, input);
}

/* The cost is counted, not timed, so that it does not depend on the machine's load. Either starting
 * or working may be nearly all of the baseline's cost. A wait takes a fraction of a millisecond. */
bool muster_fuzz_is_too_costly(const struct muster_fuzz *x, uint32_t input, uint32_t starts,
                               struct muster_run_work work)
{
    const struct muster_fuzz_baseline *b = &x->baselines[x->frame_of[input]];
    const uint64_t most = x->orders[input].cost_max;
    const uint64_t usual = muster_time_max(b->work.units, x->run_cost / (MUSTER_MILLISECOND / 10));
    return most > 0 && (starts > most * muster_time_max(b->starts, 1) || work.units > most * usual);
}

void muster_fuzz_postpone(struct muster_fuzz *x, uint32_t input)
{
    const struct muster_plan *p = &x->plans[input];
    muster_matrix_judge(x->frames[x->frame_of[input]].matrix, p,
                        (struct muster_cell_result){.is_too_costly = true});
    x->postponed_cpu += x->seen[input].spent;
    if (x->postponed++ == 0)
        x->say("note: input %" PRIu64 " of %s was stopped, because it costs over %" PRIu32
               " times a run without faults; its faults wait until the cheaper ones are done",
               p->seed, muster_fuzz_label(x, x->frame_of[input]), x->orders[input].cost_max);
}
