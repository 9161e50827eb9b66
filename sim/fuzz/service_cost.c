/* SPDX-License-Identifier: Apache-2.0 */
/* Bounds the share of a campaign that bursts and long outages take: see services.h.
 *
 * Such an input costs between two and over ten plain runs, mostly in the programs' own retries. */
#include "sim/fuzz/services.h"

/* Work is counted in waits, which take about 0.4 ms of CPU time each. Executing a client such as
 * curl takes 30 ms, and a node's own program, such as a small Python service, 170 ms in all. */
#define WAITS_PER_PROGRAM 100
#define WAITS_PER_RESTART 300
#define COSTLY_ONE_IN     4 /* of the work, for bursts and long outages together */
/* Hardly any campaign is shorter than this, about 20 CPU seconds. Without it, an outage that costs
 * next to nothing would be put off only because the other runs cost even less. */
#define CAMPAIGN_WORK_MIN 50000

enum muster_input_cost plan_cost_kind(const struct muster_plan *p,
                                      const struct muster_plan_frame *f)
{
    if (plan_has_burst(p))
        return MUSTER_COST_BURST;
    const bool is_long = plan_is_stretched(p, f) && p->stretch.by > PLAN_MINUTE_STRETCH;
    return is_long ? MUSTER_COST_OUTAGE : MUSTER_COST_PLAIN;
}

void plan_charge_run(struct muster_guide *g, const struct muster_plan *p,
                     const struct muster_plan_frame *f, uint64_t waits,
                     const struct muster_operations *seen)
{
    struct muster_cost_account *account = &g->cost[plan_cost_kind(p, f)];
    account->runs++;
    /* A snapshot saves what precedes the period for faults, such as a database's setup. */
    account->work += muster_time_since(waits, f->baseline->waits_until_first) +
                     seen->programs * WAITS_PER_PROGRAM + seen->restarts * WAITS_PER_RESTART;
}

/* Never 0, so that runs which do nothing still count. */
static uint64_t mean_work(const struct muster_cost_account *account)
{
    return 1 + account->work / muster_time_max(account->runs, 1);
}

/* Inputs that are still in the window count with the mean of their kind. So does half of the next
 * one, which puts the share as often below its bound as above. */
bool plan_can_afford(const struct muster_guide *g, enum muster_input_cost kind)
{
    const struct muster_cost_account *own = &g->cost[kind];
    if (kind == MUSTER_COST_PLAIN || own->made == 0)
        return true;
    if (own->runs == 0)
        return false;
    uint64_t total = mean_work(own) / 2, sharers = 0;
    for (uint32_t i = 0; i < MUSTER_COST_KINDS; i++) {
        total += g->cost[i].made * mean_work(&g->cost[i]);
        sharers += i != MUSTER_COST_PLAIN && g->cost[i].made > 0;
    }
    const uint64_t spent = own->made * mean_work(own) + mean_work(own) / 2;
    return spent * sharers * COSTLY_ONE_IN <= muster_time_max(total, CAMPAIGN_WORK_MIN);
}
