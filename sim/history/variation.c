/* SPDX-License-Identifier: Apache-2.0 */
/* See variation.h. */
#include "sim/history/variation.h"

#include "sim/world/machines/network.h"

#define USUAL_RATE 2 /* that of `every` */

uint32_t variation_choose(const struct muster_world *w, const char *name, uint32_t count)
{
    struct muster_random r = muster_random_named(w->seed, name, UINT64_MAX);
    assert(count > 0);
    return w->scenario->workload->varies ? (uint32_t)muster_random_below(&r, count) : 0;
}

/* None is left out, because a run without reads or without writes would check nothing. */
uint64_t variation_weight(const struct muster_world *w, enum muster_function f)
{
    const uint64_t weight = w->scenario->workload->weight[f];
    return weight == 0 ? 0 : weight << 2 * variation_choose(w, muster_function_names[f], 3);
}

/* Operations are most of a run's cost, so high rates are rare. */
static uint32_t current_rate(const struct muster_world *w)
{
    static const uint32_t rates[] = {USUAL_RATE, 2, 2, 1, 1, 1, 4, 8};
    if (w->now >= w->scenario->workload->until)
        return USUAL_RATE;
    return rates[variation_choose(w, "workload.speed", sizeof rates / sizeof *rates)];
}

muster_dur variation_pause(const struct muster_world *w, muster_dur pause)
{
    const uint32_t rate = current_rate(w);
    return (pause * USUAL_RATE + rate - 1) / rate;
}

uint32_t variation_victim(struct muster_world *w)
{
    const uint32_t nodes = w->scenario->members;
    for (uint32_t p = 0, worst = 0; p < nodes; p++) {
        const struct process *x = &w->process[p];
        uint32_t harm = !x->running || x->paused ? 2 * nodes : x->slow > 0;
        for (uint32_t q = 0; w->blocked_ways > 0 && q < nodes; q++)
            harm += (uint32_t)(w->blocked[way(w, p, q)] > 0) + (w->blocked[way(w, q, p)] > 0);
        if (harm > worst) {
            worst = harm;
            w->recorder->victim = p + 1;
        }
    }
    return w->recorder->victim > 0 ? w->recorder->victim - 1 : MUSTER_ANY;
}

bool variation_skips(struct muster_world *w, uint32_t client)
{
    static const uint32_t follower_one_in[] = {1, 8, 16, 16};
    struct recorder *r = w->recorder;
    const struct history_client *c = &r->client[client];
    if (!w->scenario->workload->varies || w->now >= w->scenario->workload->until)
        return false;
    const bool leads = w->process[c->node].claim.leads;
    const bool is_victim = variation_victim(w) == c->node;
    r->has_leading_client |= leads;
    if (leads || !r->has_leading_client || c->prompted == w->now ||
        (is_victim && variation_choose(w, "workload.victim", 4) == 0))
        return false;
    struct muster_random random = workload_random(w, client);
    const uint32_t choice = variation_choose(w, "workload.followers",
                                             sizeof follower_one_in / sizeof *follower_one_in);
    const uint64_t turns = (uint64_t)follower_one_in[choice] * current_rate(w);
    return muster_random_below(&random, turns) >= USUAL_RATE;
}
