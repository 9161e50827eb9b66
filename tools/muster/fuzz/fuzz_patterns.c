/* SPDX-License-Identifier: Apache-2.0 */
/* Reports which patterns have made a campaign's inputs, and what those have found. */
#include "tools/muster/fuzz/fuzz_command.h"

#include <inttypes.h>

static unsigned count_findings(const struct muster_fuzz *x, uint32_t pattern)
{
    unsigned count = 0;
    for (const struct muster_fuzz_finding *f = x->findings; f < x->findings + x->finding_count; f++)
        count += !f->same && !f->known && f->pattern == pattern;
    return count;
}

void muster_fuzz_print_patterns(const struct muster_fuzz *x)
{
    if (x->runs > 0)
        printf("%-24s %6s %6s %8s\n", "pattern", "inputs", "failed", "findings");
    for (uint32_t i = 0; x->runs > 0 && i < muster_pattern_count; i++)
        if (x->patterns[i].runs > 0)
            printf("%-24s %6" PRIu64 " %6" PRIu64 " %8u\n", muster_patterns[i].name,
                   x->patterns[i].runs, x->patterns[i].failed, count_findings(x, i));
}

/* Of the pattern or the strategy with that name. Leaves the object open. */
static json_t *totals_json(const struct muster_fuzz *x, const char *name, bool is_strategy)
{
    struct muster_pattern_totals sum = {0};
    unsigned findings = 0;
    for (uint32_t i = 0; i < muster_pattern_count; i++) {
        if (strcmp(name, is_strategy ? muster_patterns[i].strategy : muster_patterns[i].name) != 0)
            continue;
        sum.runs += x->patterns[i].runs;
        sum.faults += x->patterns[i].faults;
        sum.effective_faults += x->patterns[i].effective_faults;
        sum.new_coverage += x->patterns[i].new_coverage;
        sum.failed += x->patterns[i].failed;
        findings += count_findings(x, i);
    }
    json_t *totals = json_object();
    muster_json_put_text(totals, "name", name);
    muster_json_put_integer(totals, "runs", sum.runs);
    muster_json_put_integer(totals, "faults", sum.faults);
    muster_json_put_integer(totals, "effective_faults", sum.effective_faults);
    muster_json_put_integer(totals, "new_coverage", sum.new_coverage);
    muster_json_put_integer(totals, "failed", sum.failed);
    muster_json_put_integer(totals, "findings", findings);
    return totals;
}

void muster_fuzz_write_patterns(json_t *object, const struct muster_fuzz *x)
{
    json_t *strategies = muster_json_put(object, "strategies", json_array());
    for (uint32_t i = 0; muster_strategy_names[i]; i++)
        muster_json_put(strategies, NULL, totals_json(x, muster_strategy_names[i], true));
    json_t *patterns = muster_json_put(object, "patterns", json_array());
    for (uint32_t i = 0; i < muster_pattern_count; i++) {
        json_t *totals = totals_json(x, muster_patterns[i].name, false);
        muster_json_put_text(totals, "strategy", muster_patterns[i].strategy);
        muster_json_put(patterns, NULL, totals);
    }
    json_t *first = muster_json_put(object, "first_inputs", json_array());
    for (uint32_t i = 0; i < MUSTER_FUZZ_FIRST_INPUTS && x->first_patterns[i]; i++)
        muster_json_put_text(first, NULL, muster_patterns[x->first_patterns[i]].name);
}
