/* SPDX-License-Identifier: Apache-2.0 */
/* See failure_rate.h.
 *
 * A small sample may overestimate the rate, so failed / runs is not used as it is. If all seeds are
 * alike, the chance that the next one passes, too, is taken as (passes + 1) / (runs + 1), counting
 * those before it. That is the beta-binomial prediction with one extra pass as its prior. */
#include "sim/shrink/failure_rate.h"

#include <assert.h>
#include <stdio.h>

#define CONFIDENCE    99 /* percent */
#define SEEDS_MAX     200
#define SEEDS_UNKNOWN 20 /* if the sample has no failure or is too small */
#define ONE           UINT64_C(1000000000)

/* For costly runs. */
#define WORK_MAX       UINT64_C(250000) /* of all seeds together; about 10 CPU seconds of etcd */
#define CONFIDENCE_MIN 95
#define SEEDS_MIN      4 /* in place of SEEDS_UNKNOWN; as many as a certain failure gets */

static struct muster_shrink_rate choose_seeds(uint32_t failed, uint32_t runs, uint32_t affordable)
{
    struct muster_shrink_rate r = {.failed = failed, .runs = runs};
    uint64_t all_pass = ONE;
    assert(failed <= runs);
    while (r.percent < (r.seeds < affordable ? CONFIDENCE : CONFIDENCE_MIN) &&
           r.seeds < (failed > 0 ? SEEDS_MAX : SEEDS_UNKNOWN)) {
        r.seeds++;
        all_pass = all_pass * (runs - failed + r.seeds) / (runs + r.seeds);
        r.percent = (uint32_t)((ONE - all_pass) * 100 / ONE);
    }
    return r;
}

struct muster_shrink_rate muster_rate_of(uint32_t failed, uint32_t runs)
{
    const struct muster_shrink_rate r = choose_seeds(failed, runs, SEEDS_MAX);
    /* A sample that was cut short may be tiny, and cannot show that a failure is too rare. */
    const bool is_complete = failed >= MUSTER_RATE_FAILURES || runs >= MUSTER_RATE_RUNS;
    if (!is_complete && (runs < MUSTER_RATE_FAILURES || r.percent < CONFIDENCE))
        return (struct muster_shrink_rate){.seeds = SEEDS_UNKNOWN};
    return r;
}

uint32_t muster_affordable_runs(uint64_t work)
{
    return (uint32_t)(WORK_MAX / (work > 0 ? work : 1));
}

struct muster_shrink_rate muster_rate_limit(struct muster_shrink_rate r, uint64_t work)
{
    const uint32_t affordable = muster_affordable_runs(work);
    if (r.seeds <= affordable)
        return r;
    if (r.failed > 0)
        return choose_seeds(r.failed, r.runs, affordable);
    r.seeds = affordable > SEEDS_MIN ? affordable : SEEDS_MIN;
    return r;
}

void muster_rate_describe(const struct muster_shrink_rate *r,
                          char text[static MUSTER_RATE_TEXT_SIZE])
{
    const size_t size = MUSTER_RATE_TEXT_SIZE;
    const char *start = r->shares_setup ? " after the same setup" : "";
    if (r->seeds == 0)
        text[0] = 0;
    else if (r->runs == 0)
        snprintf(text, size, "failure rate not measured in time; `muster shrink` measures it");
    else if (r->failed == 0)
        snprintf(text, size,
                 "0 of %u fresh seeds fail%s: too rare for a regression test; any edit may hide it",
                 (unsigned)r->runs, start);
    else
        snprintf(text, size, "%u of %u fresh seeds fail%s%s", (unsigned)r->failed,
                 (unsigned)r->runs, start,
                 muster_rate_of(r->failed, r->runs).percent < CONFIDENCE
                     ? ": too rare for a regression test"
                     : "");
}
