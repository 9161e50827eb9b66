/* SPDX-License-Identifier: Apache-2.0 */
/* See nearby_search.h. */
#include "sim/campaign/nearby_search.h"

#include "sim/campaign/finding_file.h"
#include "sim/campaign/fuzz.h"
#include "sim/campaign/nearby_stalls.h"
#include "sim/check/handlers.h"
#include "sim/hosts.h"
#include "sim/judge/all_runs/must_reach.h"
#include "sim/scenario/stored/finding_key.h"
#include "sim/shrink/failure_rate.h"

#include <stdlib.h>

/* A search gets about as many runs as it took to find the failure, within these limits. */
#define PROGRAM_RUNS_MIN 10
#define COSTLY_RUNS_MIN  4 /* instead, for programs that cannot afford that many */
#define PROGRAM_RUNS_MAX 50
#define TEST_RUNS_MIN    20
#define MODEL_RUNS_MIN   100
#define RUNS_MAX         1000

bool muster_nearby_search_applies(const struct muster_scenario *s)
{
    return muster_finding_of(s->root).search_runs > 0 && !s->expect_failure &&
           (muster_host_of(s)->capabilities & MUSTER_HOST_VIRTUAL_TIME) &&
           (muster_finding_faults(s) != 0 || !muster_runner_confirms(s));
}

/* The finding without the fuzzer's faults. In a longer run they may also end later, in proportion,
 * so that the time to recover grows, too. */
static const char *write_base(const struct muster_scenario *s, struct muster_memory *m)
{
    static const char *const dropped[] = {"timeline", "schedule", "must_reach", "finding", "fuzz",
                                          "duration", "stretch", NULL};
    static const char *const settled[] = {"until", "surroundings", NULL};
    const struct muster_stretch stretch = muster_stretch_of(s->root);
    const muster_dur written = muster_stretch_undo(stretch, s->duration);
    const muster_dur duration =
        muster_time_max(muster_finding_of(s->root).search_duration, written);
    const struct muster_doc *own = muster_finding_own_entries(s->root, m);
    const struct muster_doc *given = muster_doc_get(s->root, "fuzz");
    struct muster_doc *root = muster_doc_without(muster_scenario_flat(s, m), dropped, m);
    muster_doc_append(root, "duration", muster_doc_of_duration(duration, m), m);
    if (own)
        muster_doc_append(root, "timeline", own, m);
    if (given) {
        struct muster_doc *bounds = muster_doc_without(given, settled, m);
        const muster_time until =
            muster_stretch_undo(stretch, s->fuzz.until) * (duration / written);
        if (until > 0)
            muster_doc_append(bounds, "until", muster_doc_of_duration(until, m), m);
        muster_doc_append(root, "fuzz", bounds, m);
    }
    return muster_doc_yaml(root, m);
}

/* The groups that faults of these kinds hit; all nodes if one does not name its victims. */
static struct muster_member_set find_victims(const struct muster_scenario *s,
                                             muster_fault_set kinds)
{
    struct muster_member_set victims = {{0}};
    for (const struct muster_entry *e = s->timeline; e < s->timeline + s->entry_count; e++) {
        if (!(kinds & muster_fault_only(muster_fault_of(e))))
            continue;
        const struct muster_selected *who = e->who.at;
        if (e->who.count != 1 || who->is_endpoint || who->selector.kind != MUSTER_SELECT_MEMBER)
            return muster_member_set_first(s->members);
        for (uint32_t node = 0; node < s->members; node++)
            if (muster_group_of(s, node) == muster_group_of(s, who->selector.index))
                muster_member_set_add(&victims, node);
    }
    return victims;
}

/* Shrinking may have weakened a fault to a kind that the bounds lack; then they stay as wide. */
static void narrow(struct muster_fuzz_bounds *b, const struct muster_scenario *finding)
{
    const muster_fault_set kinds = muster_finding_faults(finding);
    const struct muster_member_set victims =
        muster_member_set_common(b->named, find_victims(finding, kinds));
    if ((kinds & ~b->kinds) == 0)
        b->often_kinds = b->kinds = kinds;
    if (muster_member_set_count(victims) > 0)
        b->named = victims;
}

/* A campaign's advice is about the scenario that the user fuzzes. */
static void ignore(const char *, ...)
{
}

struct campaign {
    struct muster_fuzz fuzz;
    struct muster_plan_frame frame;
    struct muster_plan base;
    struct muster_turns turns;
    struct muster_fuzz_target target;
    struct muster_diagnostics diagnostics;
    struct muster_scenario *scenario; /* of the frame */
};

/* A finding of programs says this with `must_reach`. A model's has too few seeds for that. */
static bool is_unexercised(const struct campaign *c, const char *property)
{
    const uint32_t i = muster_scenario_property_index(c->scenario, property);
    return !c->frame.real_programs && i < c->scenario->property_count &&
           c->scenario->properties[i].named && c->turns.checked[i] == 0;
}

static enum muster_jobs_end run_campaign(struct muster_nearby_search *n, struct campaign *c)
{
    struct muster_fuzz *x = &c->fuzz;
    const struct muster_finding stored = muster_finding_of(n->finding->root);
    (void)muster_failure_key_read(n->finding, "", &c->target.key);
    c->target.aims_at_files = muster_aims_at_files(n->finding);
    c->turns.weight = 1;
    c->frame.finding = n->finding;
    /* A power failure instead of a kill could meet another bug, such as a missing sync. */
    const bool tears = muster_finding_faults(n->finding) & MUSTER_FAULT_SET(CRASH_TORN);
    c->frame.crash_variants &= MUSTER_CRASH_KILL | muster_crash_variants_used(n->finding) |
                               (tears ? MUSTER_CRASH_POWER_LOSS : 0);
    x->request = (struct muster_fuzz_request){.first = 1,
                                              .last = stored.search_runs,
                                              .shards = 1,
                                              .jobs = n->jobs,
                                              .stops_at_first = true};
    x->frames = &c->frame;
    x->turns = &c->turns;
    x->frame_count = 1;
    x->target = &c->target;
    x->say = ignore;
    const enum muster_jobs_end end = muster_fuzz_campaign(x, NULL, 0);
    n->runs = x->runs - x->invalid;
    n->others = c->target.others;
    n->deeper = c->target.deeper;
    n->result = c->target.result;
    if (c->target.text)
        n->found = muster_scenario_of_text(n->finding->path, c->target.text, x->registry,
                                           &c->diagnostics);
    if (!n->found && (c->target.text || end != MUSTER_JOBS_DONE || n->runs == 0))
        snprintf(n->problem, sizeof n->problem, "%s",
                 end == MUSTER_JOBS_INTERRUPTED ? "it was interrupted" : "its inputs did not run");
    else if (!n->found && is_unexercised(c, stored.property))
        n->is_unexercised = true;
    free(c->target.text);
    return end;
}

/* Returns null, or why there can be no campaign. Close it in either case. */
static const char *open_campaign(struct campaign *c, const struct muster_scenario *finding,
                                 const struct muster_registry *registry, struct muster_memory *m)
{
    const char *problem = c->diagnostics.at[0].text;
    c->fuzz.registry = registry;
    c->scenario =
        muster_scenario_of_text(finding->path, write_base(finding, m), registry, &c->diagnostics);
    if (!c->scenario)
        return problem;
    const struct muster_fuzz_bounds wide = c->scenario->fuzz;
    narrow(&c->scenario->fuzz, finding);
    if (muster_plan_frame_of(&c->frame, &c->base, c->scenario, &problem))
        return NULL;
    /* Only a pattern generates some faults, such as the keys of another cluster. */
    muster_plan_frame_free(&c->frame);
    c->scenario->fuzz = wide;
    return muster_plan_frame_of(&c->frame, &c->base, c->scenario, &problem) ? NULL : problem;
}

static void close_campaign(struct campaign *c)
{
    muster_plan_frame_free(&c->frame);
    muster_scenario_free(c->scenario);
}

enum muster_jobs_end muster_nearby_search_run(struct muster_nearby_search *n)
{
    struct muster_memory m = {0};
    struct campaign *c = muster_memory_take(&m, sizeof *c);
    const char *problem = open_campaign(c, n->finding, n->registry, &m);
    const enum muster_jobs_end end = problem ? MUSTER_JOBS_DONE : run_campaign(n, c);
    if (problem)
        snprintf(n->problem, sizeof n->problem, "%s", problem);
    close_campaign(c);
    muster_memory_free(&m);
    return end;
}

/* ---- a new finding ---- */

/* After a timeout has grown, the bug needs longer faults. But a run may only get longer if the
 * scenario sets no time for the end of the faults or for a check, as a script or a test may. */
static bool may_run_longer(const struct muster_scenario *s, const char *property)
{
    const uint32_t index = muster_scenario_property_index(s, property);
    return index < s->property_count &&
           s->properties[index].property->traits & MUSTER_HOLDS_IN_LONGER_RUN &&
           s->fuzz.until == 0 && s->entry_count == 0;
}

static bool can_search(const struct muster_doc *root, const struct muster_finding *key,
                       const struct muster_registry *registry)
{
    struct muster_memory m = {0};
    struct campaign *c = muster_memory_take(&m, sizeof *c);
    root = muster_finding_set(root, key, muster_finding_own_entries(root, &m), &m);
    struct muster_scenario *s =
        muster_scenario_of_text(MUSTER_SHRINK_PATH, muster_doc_yaml(root, &m), registry, NULL);
    const bool can = s && (muster_finding_faults(s) == 0 || !open_campaign(c, s, registry, &m));
    close_campaign(c);
    muster_scenario_free(s);
    muster_memory_free(&m);
    return can;
}

static uint32_t within(uint64_t runs, uint32_t least, uint32_t most)
{
    return (uint32_t)muster_time_min(muster_time_max(runs, least), most);
}

const struct muster_doc *muster_nearby_search_plan(const struct muster_finding_file *f,
                                                   const struct muster_scenario *s,
                                                   const struct muster_doc *root,
                                                   struct muster_finding *key)
{
    static const char *const sampled[] = {"config", "surroundings", NULL};
    const struct muster_doc *bounds = f->origin ? muster_doc_get(f->origin->root, "fuzz") : NULL;
    const bool has_programs = muster_runner_confirms(s);
    struct muster_finding planned = *key;
    /* `expect` is not checked under other faults. */
    if (!muster_cause_traits(f->failure.cause).is_bug ||
        f->failure.cause == MUSTER_CAUSE_EXPECTATION)
        return root;
    if (muster_nearby_stalls_apply(s)) {
        key->search_runs = within(TEST_RUNS_MIN + 3 * f->runs_needed, TEST_RUNS_MIN, RUNS_MAX);
        return root;
    }
    const uint32_t least =
        within(muster_affordable_runs(f->shrunk.outcome.work), COSTLY_RUNS_MIN, PROGRAM_RUNS_MIN);
    planned.search_runs = has_programs ? within(f->runs_needed, least, PROGRAM_RUNS_MAX)
                                       : within(f->runs_needed, MODEL_RUNS_MIN, RUNS_MAX);
    if (f->origin && has_programs && may_run_longer(f->origin, key->property))
        planned.search_duration = 2 * f->origin->duration;
    else if (f->origin && !has_programs && f->origin->duration > s->duration)
        planned.search_duration = f->origin->duration;
    const struct muster_doc *bounded =
        bounds && bounds->first && !muster_doc_get(root, "fuzz")
            ? muster_doc_with(root, "fuzz", muster_doc_without(bounds, sampled, f->memory),
                              f->memory)
            : root;
    if (!can_search(bounded, &planned, f->registry))
        return root;
    *key = planned;
    return bounded;
}
