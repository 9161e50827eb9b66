/* SPDX-License-Identifier: Apache-2.0 */
/* Gives an input its verdict. If its failure is known or not judged, the input runs again for
 * each other check that has failed or was left out, so that the first hides none of them. */
#include "sim/campaign/fuzz_known.h"

#include <assert.h>

static void add_new(struct muster_hidden_failures *all, const struct muster_hidden_failures *more)
{
    for (const struct muster_hidden_failure *x = more->at; x < more->at + more->count; x++) {
        uint32_t i = 0;
        while (i < all->count &&
               (all->at[i].from != x->from || strcmp(all->at[i].property, x->property) != 0))
            i++;
        if (i == all->count && i < MUSTER_HIDDEN_FAILURES_MAX)
            all->at[all->count++] = *x;
    }
}

/* A failure that turns out to be new needs the repeat and the full waits of a finding. */
static struct muster_known_finding *simulate(struct muster_fuzz *x, uint32_t input,
                                             struct muster_run_result *result)
{
    x->seen[input].needs_power = false;
    struct muster_known_finding *known = muster_fuzz_simulate(x, input, result);
    if (!known || !muster_fuzz_needs_power(x, input, known, result))
        return known;
    x->seen[input].needs_power = true;
    return muster_fuzz_simulate(x, input, result);
}

void muster_fuzz_run(struct muster_fuzz *x, uint32_t input, struct muster_run_result *result)
{
    static struct muster_fuzz_observations first;
    struct muster_plan *p = &x->plans[input];
    struct muster_fuzz_observations *seen = &x->seen[input];
    struct muster_known_finding *known = simulate(x, input, result);
    if ((!known && !result->unjudged) || seen->hidden.count == 0)
        return;
    memcpy(&first, seen, sizeof first);
    if (result->unjudged) /* its checks count for nothing */
        memset(first.judged, 0, sizeof first.judged);
    struct muster_hidden_failures hidden = first.hidden;
    for (uint32_t i = 0; i < hidden.count; i++) {
        struct muster_run_result other = {.scenario = result->scenario, .seed = result->seed};
        p->hidden = hidden.at[i];
        const bool is_known = simulate(x, input, &other);
        assert(other.cause != MUSTER_CAUSE_INVALID);
        if (!is_known && !other.unjudged && strcmp(other.property, p->hidden.property) == 0) {
            *result = other;
            seen->hiding = known;
            memcpy(seen->judged, first.judged, sizeof seen->judged);
            return;
        }
        add_new(&hidden, &seen->hidden);
    }
    p->hidden.from = 0;
    memcpy(seen, &first, sizeof first);
}
