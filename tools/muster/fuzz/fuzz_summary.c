/* SPDX-License-Identifier: Apache-2.0 */
/* Says what a campaign has tried, what had an effect, and whether more runs would show more. */
#include "tools/muster/fuzz/fuzz_command.h"

#include "reports/coverage_report.h"

#include <inttypes.h>

static const char *plural(uint64_t count)
{
    return count == 1 ? "" : "s";
}

static void print_faults(const struct muster_tally *t)
{
    char text[MUSTER_FAULT_COUNT][80], label[96];
    const char *items[MUSTER_FAULT_COUNT + 1] = {NULL};
    uint64_t generated = 0, effective = 0;
    for (uint32_t kind = 0, count = 0; kind < MUSTER_FAULT_COUNT; kind++) {
        if (t->generated[kind] == 0)
            continue;
        generated += t->generated[kind];
        effective += t->effective[kind];
        snprintf(text[kind], sizeof text[kind], "%s %" PRIu64 "/%" PRIu64, muster_fault_names[kind],
                 t->effective[kind], t->generated[kind]);
        items[count++] = text[kind];
    }
    snprintf(label, sizeof label, "%" PRIu64 " of %" PRIu64 " added fault%s had an effect:",
             effective, generated, plural(generated));
    muster_coverage_list(stdout, label, items);
    if (t->idle_runs > 0)
        printf("in %" PRIu64 " run%s no added fault had an effect\n", t->idle_runs,
               plural(t->idle_runs));
}

void muster_fuzz_print_search(const struct muster_fuzz *x)
{
    const struct muster_growth g = muster_tally_growth(&x->tally);
    if (x->tally.runs == 0)
        return;
    print_faults(&x->tally);
    const char *trend = g.is_growing ? "coverage was still growing"
                        : g.is_level ? "coverage had leveled off"
                                     : "too few runs to judge coverage";
    printf("%s: the last %" PRIu64 " run%s added %" PRIu64 " of %" PRIu64 " distinct behaviors\n",
           trend, g.runs, plural(g.runs), g.behaviors, x->tally.behaviors);
}

const char *muster_fuzz_search_json(const struct muster_fuzz *x, struct muster_memory *m)
{
    const struct muster_tally *t = &x->tally;
    const size_t room = 256 + MUSTER_FAULT_COUNT * 128 + MUSTER_TALLY_SAMPLES * 48;
    char *text = muster_memory_take(m, room);
    FILE *out = fmemopen(text, room, "w");
    if (!out)
        muster_memory_short();
    const struct muster_growth g = muster_tally_growth(t);
    fprintf(out, "{\"idle_runs\": %" PRIu64 ", \"still_growing\": %s, \"leveled_off\": %s, ",
            t->idle_runs, g.is_growing ? "true" : "false", g.is_level ? "true" : "false");
    fputs("\"faults\": [", out);
    for (uint32_t kind = 0, count = 0; kind < MUSTER_FAULT_COUNT; kind++)
        if (t->generated[kind] > 0)
            fprintf(out, "%s{\"kind\": \"%s\", \"added\": %" PRIu64 ", \"effective\": %" PRIu64 "}",
                    count++ > 0 ? ", " : "", muster_fault_names[kind], t->generated[kind],
                    t->effective[kind]);
    fputs("], \"growth\": [", out);
    for (uint64_t i = 0; i << t->shift < t->runs; i++)
        fprintf(out, "[%" PRIu64 ", %" PRIu64 "], ", i << t->shift, t->sample[i]);
    fprintf(out, "[%" PRIu64 ", %" PRIu64 "]]}", t->runs, t->behaviors);
    if (fclose(out) != 0)
        muster_memory_short();
    return text;
}
