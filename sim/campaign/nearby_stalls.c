/* SPDX-License-Identifier: Apache-2.0 */
/* See nearby_stalls.h. */
#include "sim/campaign/nearby_stalls.h"

#include "sim/document/document_parts.h"
#include "sim/judge/all_runs/check_tally.h"
#include "sim/scenario/group_changes.h"
#include "sim/scenario/stored/finding_key.h"
#include "sim/scenario/stored/stored_finding.h"
#include "sim/shrink/known_finding.h"
#include "sim/world/timeline/stall_places.h"

#include <err.h>
#include <string.h>
#include <sys/param.h>

#define FRESH_SEEDS_MIN 50
#define FRESH_SEEDS_MAX 600
#define FRESH_PER_SAVED 3 /* the rarer a failure, the more seeds its finding lists */

struct stall_search {
    struct muster_nearby_search *nearby;
    struct muster_runner runner;
    struct muster_scenario *scenario;
    struct muster_failure_key key;
    uint64_t failed_seed; /* the lowest; UINT64_MAX: none */
    bool replays;         /* the saved faults, so any violation counts, as with the saved seeds */
};

void muster_append_random_stalls(struct muster_doc *root, muster_time from, muster_dur longest,
                                 struct muster_memory *m)
{
    struct muster_doc *timeline = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    struct muster_doc *entry = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    muster_doc_append(entry, "at", muster_doc_of_duration(from, m), m);
    muster_doc_append_text(entry, "stall", "all", m);
    muster_doc_append_text(entry, "places", "random", m);
    muster_doc_append(entry, "by", muster_doc_of_duration(longest, m), m);
    muster_doc_append(timeline, NULL, entry, m);
    muster_doc_append(root, "timeline", timeline, m);
}

bool muster_nearby_stalls_apply(const struct muster_scenario *s)
{
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (!muster_stalls_at_places(&s->timeline[i]) || !s->timeline[i].stall.by)
            return false;
    for (uint32_t g = 0; g <= s->group_count; g++)
        if (muster_doc_get(muster_group_keys(s, g), "test"))
            return true;
    return false;
}

static struct muster_scenario *load_variant(const struct muster_nearby_search *n, bool samples,
                                            uint64_t seed, struct muster_memory *m)
{
    static const char *const dropped[] = {"timeline", "must_reach", "finding", "seeds", NULL};
    static const char *const seeded[] = {"schedule", "must_reach", "finding", "seeds", NULL};
    const struct muster_scenario *s = n->finding;
    struct muster_doc *root =
        muster_doc_without(muster_scenario_flat(s, m), samples ? dropped : seeded, m);
    muster_dur longest = MUSTER_USUAL_STALL;
    for (uint32_t i = 0; i < s->entry_count; i++)
        longest = muster_time_max(longest, s->timeline[i].stall.by);
    if (samples)
        muster_append_random_stalls(root, 0, longest, m);
    muster_doc_append(root, "seeds", muster_doc_of_number(seed, m), m);
    return muster_scenario_of_text(s->path, muster_doc_yaml(root, m), n->registry, NULL);
}

static bool open_worker(void *cookie)
{
    return muster_runner_open(&((struct stall_search *)cookie)->runner);
}

static void run_seed(void *cookie, uint64_t seed, struct muster_run_result *result)
{
    struct stall_search *x = cookie;
    muster_runner_run(&x->runner, x->scenario, seed, NULL, result);
}

static bool is_wanted(void *cookie, const struct muster_jobs_range *range)
{
    return range->first < ((struct stall_search *)cookie)->failed_seed;
}

static void on_result(void *cookie, const struct muster_run_result *result)
{
    struct stall_search *x = cookie;
    struct muster_failure_key key;
    muster_failure_key_make(x->scenario, MUSTER_FAILURE_OF(result), &key);
    x->nearby->runs++;
    if (!muster_failure_resembles(&x->key, &key) &&
        !(x->replays && result->code == MUSTER_REPORT_VIOLATED)) {
        x->nearby->others += result->code != MUSTER_REPORT_PASSED;
    } else if (result->seed < x->failed_seed) {
        x->failed_seed = result->seed;
        x->nearby->result = *result;
    }
}

/* samples: random stalls replace the timeline. */
static enum muster_jobs_end run_seeds(struct muster_nearby_search *n, bool samples, uint64_t first,
                                      uint32_t count)
{
    struct muster_memory m = {0};
    struct stall_search x = {.nearby = n,
                             .scenario = load_variant(n, samples, 1, &m),
                             .failed_seed = UINT64_MAX,
                             .replays = !samples && muster_runner_confirms(n->finding)};
    struct muster_jobs_range *ranges = muster_memory_take(&m, count * sizeof *ranges);
    for (uint32_t i = 0; i < count; i++)
        ranges[i] = (struct muster_jobs_range){0, first + i, first + i};
    (void)muster_failure_key_read(n->finding, "", &x.key);
    const size_t tally_size = muster_check_tally_size(x.scenario ? x.scenario : n->finding);
    x.runner.tally = muster_subprocess_share(tally_size);
    if (!x.runner.tally)
        muster_memory_short();
    x.runner.tally->scenario = x.scenario;
    const struct muster_jobs jobs = {.workers = n->jobs,
                                     .ranges = ranges,
                                     .count = x.scenario ? count : 0,
                                     .say = warnx,
                                     .cookie = &x,
                                     .open = open_worker,
                                     .work = run_seed,
                                     .wanted = is_wanted,
                                     .done = on_result};
    const enum muster_jobs_end end = muster_jobs_run(&jobs);
    if (x.failed_seed != UINT64_MAX)
        n->found = load_variant(n, samples, x.failed_seed, &m);
    else if (n->runs < count)
        (void)snprintf(n->problem, sizeof n->problem, "not all of its seeds ran");
    else if (samples && !(x.runner.tally->deeds[0] & MUSTER_ENTRY_ACTED))
        (void)snprintf(n->problem, sizeof n->problem,
                       "no thread stalls any more; check that the test has the variables that it "
                       "had under `muster test`, and debug information");
    muster_subprocess_unshare(x.runner.tally, tally_size);
    muster_scenario_free(x.scenario);
    muster_memory_free(&m);
    return end;
}

enum muster_jobs_end muster_nearby_stalls_run(struct muster_nearby_search *n)
{
    return run_seeds(n, muster_nearby_stalls_apply(n->finding), 1,
                     muster_finding_of(n->finding->root).search_runs);
}

enum muster_jobs_end muster_nearby_seeds_run(struct muster_nearby_search *n)
{
    const struct muster_scenario *s = n->finding;
    const uint64_t wanted = FRESH_PER_SAVED * (s->seed_last - s->seed_first + 1);
    const uint32_t count = (uint32_t)MIN(MAX(wanted, FRESH_SEEDS_MIN), FRESH_SEEDS_MAX);
    return run_seeds(n, false, s->seed_first > count ? 1 : s->seed_last + 1, count);
}
