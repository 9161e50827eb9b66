/* SPDX-License-Identifier: Apache-2.0 */
/* See run_key.h. */
#include "sim/runner/run_key.h"

#include "sim/control.h"
#include "sim/history/workload.h"
#include "sim/scenario/spared_files.h"
#include "sim/scenario/stored/finding_key.h"
#include "sim/world/scenario_hash.h"

/* These have no effect on a run, or only through the sections and fields that are hashed. */
static bool is_left_out(const char *section)
{
    static const char *const names[] = {
        "name",    "description",    "tags",     "seeds",   "finding", "must_reach", "timeline",
        "lenient", "expect_failure", "duration", "include", "env",     "parameters", "fuzz"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (strcmp(section, names[i]) == 0)
            return true;
    return false;
}

static uint64_t hash_spared(uint64_t hash, const struct muster_spared_files *x)
{
    for (uint32_t i = 0; i < x->count; i++)
        hash = muster_hash_mix(hash, x->listed[i].name, x->listed[i].node);
    return muster_hash_mix(hash, x->spares_listed ? "only" : "except", x->after);
}

uint64_t muster_run_key(const struct muster_scenario *s, uint64_t seed)
{
    const uint64_t fields[] = {muster_hash_sections(s->root, is_left_out),
                               s->duration,
                               s->workload ? s->workload->until : 0,
                               s->expect_count,
                               s->property_count,
                               s->final_count,
                               s->recovery,
                               s->lenient,
                               s->is_trial,
                               s->trace_payloads};
    uint64_t hash = muster_hash_mix(seed, s->expect_failure ? s->expect_failure->name : NULL, 0);
    const struct muster_finding finding = muster_finding_of(s->root);
    if (finding.hidden > 0)
        hash = muster_hash_mix(hash, finding.property, finding.hidden);
    if (s->spared && muster_has_faults(s)) /* so that experiments share their control run */
        hash = hash_spared(hash, s->spared);
    for (size_t i = 0; i < sizeof fields / sizeof *fields; i++)
        hash = muster_hash_mix(hash, "", fields[i]);
    /* Unless a scenario is self-contained, its meaning depends on its files and its directory. */
    for (const struct muster_source *one = s->sources.first; one && !s->sources.sealed;
         one = one->next)
        hash = muster_hash_mix(muster_hash_mix(hash, one->path, 0), one->text, 0);
    for (uint32_t i = 0; i < s->entry_count; i++)
        hash = muster_hash_entry(hash, s, i);
    return hash;
}
