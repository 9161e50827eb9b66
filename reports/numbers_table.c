/* SPDX-License-Identifier: Apache-2.0 */
/* Prints the numbers of a scenario as a table: a line for each that is not 0 in all runs. */
#include "reports/number_totals.h"

#include <inttypes.h>

static void print_row(FILE *out, const struct muster_number_type *type, bool is_rule,
                      const struct muster_number_total *total)
{
    char p50[32], p99[32], worst[32];
    muster_percentiles_text(type, total, p50, p99);
    muster_number_text(type, total->worst, worst, sizeof worst);
    fprintf(out, "  %s%-*.*s %9s %9s %9s  %" PRIu64 "\n", is_rule ? "  " : "", is_rule ? 27 : 29,
            is_rule ? 27 : 29, type->label, p50, p99, worst, total->seed);
}

/* Say which runs the percentiles leave out. */
static void print_left_out(FILE *out, const struct muster_report_scenario *s)
{
    struct muster_number_total recovery;
    uint64_t done = 0, cut = 0;
    for (uint64_t i = 0; i <= s->seed_last - s->seed_first; i++) {
        done += s->runs[i].done;
        cut += muster_run_is_cut_short(s, i);
    }
    if (cut == done)
        fprintf(out, "  %s ended early at a failure, and so did these numbers\n",
                cut == 1 ? "the run" : "every run");
    else if (cut > 0)
        fprintf(out, "  p50 and p99 leave out %" PRIu64 " %s that ended early at a failure\n", cut,
                cut == 1 ? "run" : "runs");
    const uint64_t counted = cut == done ? done : done - cut;
    if (muster_number_sum(s, MUSTER_NUMBER_RECOVERY_LONGEST, &recovery) && recovery.runs < counted)
        fprintf(out, "  recovery times leave out %" PRIu64 " %s in which no member was unhealthy\n",
                counted - recovery.runs, counted - recovery.runs == 1 ? "run" : "runs");
}

void muster_report_numbers(FILE *out, const struct muster_report_scenario *s)
{
    struct muster_number_type type;
    struct muster_number_total total;
    bool any = false;
    for (uint32_t i = 0; i < MUSTER_NUMBER_COUNT; i++) {
        if (!muster_number_describe(i, s->counters, &type) || !muster_number_sum(s, i, &total))
            continue;
        if (!any)
            fprintf(out, "  %-29s %9s %9s %9s  %s\n", "", "p50", "p99", "worst", "in seed");
        any = true;
        print_row(out, &type, i >= MUSTER_NUMBER_RULES && i < MUSTER_NUMBER_OWN, &total);
    }
    if (any)
        print_left_out(out, s);
}
