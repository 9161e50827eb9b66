/* SPDX-License-Identifier: Apache-2.0 */
/* See nearby_search.h. */
#include "sim/runner/nearby_search.h"

#include "config/yaml/document_write.h"
#include "sim/hosts.h"
#include "sim/runner/fuzz.h"
#include "sim/scenario/finding_key.h"

#include <stdlib.h>

bool muster_nearby_search_applies(const struct muster_scenario *s)
{
    return muster_finding_of(s->root).search_runs > 0 && !s->expect_failure &&
           (muster_host_of(s)->capabilities & MUSTER_HOST_VIRTUAL_TIME) &&
           muster_added_faults(s, NULL) != 0;
}

/* The finding without the fuzzer's faults. In a longer run they may also end later, in proportion,
 * so that the time to recover grows, too. */
static const char *write_base(const struct muster_scenario *s, struct muster_memory *m)
{
    static const char *const dropped[] = {"timeline", "schedule", "must_reach", "finding", "fuzz",
                                          "duration", NULL};
    static const char *const settled[] = {"until", "surroundings", NULL};
    const muster_dur duration =
        muster_time_max(muster_finding_of(s->root).search_duration, s->duration);
    const struct muster_doc *own = muster_finding_own_entries(s->root, m);
    const struct muster_doc *given = muster_doc_get(s->root, "fuzz");
    struct muster_doc *root = muster_doc_without(s->root, dropped, m);
    size_t size;
    muster_doc_append(root, "duration", muster_doc_of_duration(duration, m), m);
    if (own)
        muster_doc_append(root, "timeline", own, m);
    if (given) {
        struct muster_doc *bounds = muster_doc_without(given, settled, m);
        const muster_time until = s->fuzz.until * (duration / s->duration);
        if (until > 0)
            muster_doc_append(bounds, "until", muster_doc_of_duration(until, m), m);
        muster_doc_append(root, "fuzz", bounds, m);
    }
    return muster_document_write(root, &(struct muster_document_style){0}, m, &size);
}

/* Nodes outside any group are in group `group_count`. */
static uint32_t group_of(const struct muster_scenario *s, uint32_t node)
{
    uint32_t g = 0;
    while (g < s->group_count &&
           (node < s->groups[g].first || node >= s->groups[g].first + s->groups[g].count))
        g++;
    return g;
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
            if (group_of(s, node) == group_of(s, who->selector.index))
                muster_member_set_add(&victims, node);
    }
    return victims;
}

/* Shrinking may have weakened a fault to a kind that the bounds lack; then they stay as wide. */
static void narrow(struct muster_fuzz_bounds *b, const struct muster_scenario *finding)
{
    const muster_fault_set kinds = muster_added_faults(finding, NULL);
    const struct muster_member_set victims =
        muster_member_set_common(b->named, find_victims(finding, kinds));
    if ((kinds & ~b->kinds) == 0)
        b->often_kinds = b->kinds = kinds;
    if (muster_member_set_count(victims) > 0)
        b->named = victims;
}

/* A campaign's advice is about the scenario that the user fuzzes. */
static void ignore(const char *format, ...)
{
    (void)format;
}

struct campaign {
    struct muster_fuzz fuzz;
    struct muster_plan_frame frame;
    struct muster_plan base;
    struct muster_turns turns;
    struct muster_fuzz_target target;
    struct muster_diagnostics diagnostics;
};

static enum muster_jobs_end run_campaign(struct muster_nearby_search *n, struct campaign *c)
{
    struct muster_fuzz *x = &c->fuzz;
    const struct muster_finding stored = muster_finding_of(n->finding->root);
    muster_failure_key_make(n->finding, stored.property, stored.message, &c->target.key);
    c->target.aims_at_files = muster_aims_at_files(n->finding);
    c->turns.weight = 1;
    c->frame.crash_variants &= MUSTER_CRASH_WAYS | muster_crash_variants_used(n->finding);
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
        n->found = muster_fuzz_load_text(x, n->finding->path, c->target.text, &c->diagnostics);
    if (!n->found && (c->target.text || end != MUSTER_JOBS_DONE || n->runs == 0))
        snprintf(n->problem, sizeof n->problem, "%s",
                 end == MUSTER_JOBS_INTERRUPTED ? "it was interrupted" : "its inputs did not run");
    free(c->target.text);
    return end;
}

enum muster_jobs_end muster_nearby_search_run(struct muster_nearby_search *n)
{
    struct muster_memory m = {0};
    struct campaign *c = muster_memory_take(&m, sizeof *c);
    enum muster_jobs_end end = MUSTER_JOBS_DONE;
    const char *problem = c->diagnostics.at[0].text;
    c->fuzz.registry = n->registry;
    struct muster_scenario *base = muster_fuzz_load_text(
        &c->fuzz, n->finding->path, write_base(n->finding, &m), &c->diagnostics);
    if (base)
        narrow(&base->fuzz, n->finding);
    if (base && muster_plan_frame_of(&c->frame, &c->base, base, &problem))
        end = run_campaign(n, c);
    else
        snprintf(n->problem, sizeof n->problem, "%s", problem);
    muster_plan_frame_free(&c->frame);
    muster_scenario_free(base);
    muster_memory_free(&m);
    return end;
}
