/* SPDX-License-Identifier: Apache-2.0 */
/* Says what a campaign has tried, what had an effect, and whether more runs would show more. */
#include "tools/muster/fuzz/fuzz_command.h"

#include "config/yaml/inert_text.h"
#include "reports/coverage_report.h"
#include "sim/runner/budget.h"
#include "sim/runner/run_costs.h"
#include "tools/muster/cli/search_progress.h"

#include <inttypes.h>
#include <stdlib.h>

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

static const char *const unjudged_because[MUSTER_UNJUDGED_KINDS] = {
    [MUSTER_UNJUDGED_COST] = "it cost too much to finish",
    [MUSTER_UNJUDGED_FLOOD] = "its many retries may or may not be a bug",
    [MUSTER_UNJUDGED_UNPREPARED] = "a fault kept `prepare` from finishing",
    [MUSTER_UNJUDGED_SIGN] = "no further run has confirmed its signs of lasting damage",
    [MUSTER_UNJUDGED_WIPE] = "it lost items when Redis lost its data",
    [MUSTER_UNJUDGED_SIZE] = "its large writes also fail without faults",
    [MUSTER_UNJUDGED_LENGTH] = "so long a run also fails without faults",
    [MUSTER_UNJUDGED_BURST] = "so many writes also fail one after another",
    [MUSTER_UNJUDGED_DOUBT] = "a check could not decide",
};

void muster_fuzz_print_excused(const struct muster_fuzz *x)
{
    for (uint32_t i = 0; i < MUSTER_UNJUDGED_KINDS; i++) {
        const struct muster_fuzz_unjudged *e = &x->unjudged[i];
        if (e->count == 0)
            continue;
        muster_inert_printf(stdout, "%" PRIu64 " input%s %s (%s): %s%s%s", e->count,
                            plural(e->count),
                            muster_unjudged_kinds[i].consequence ? "excused" : "not judged",
                            muster_unjudged_kinds[i].name, unjudged_because[i],
                            e->path[0] ? "; see " : "", e->path);
        putchar('\n');
    }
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

static void put_point(json_t *growth, uint64_t runs, uint64_t behaviors)
{
    json_t *point = muster_json_put(growth, NULL, json_array());
    muster_json_put_integer(point, NULL, runs);
    muster_json_put_integer(point, NULL, behaviors);
}

json_t *muster_fuzz_search_json(const struct muster_fuzz_command *c)
{
    const struct muster_tally *t = &c->campaign.tally;
    const struct muster_growth g = muster_tally_growth(t);
    json_t *search = json_object();
    muster_json_put_integer(search, "idle_runs", t->idle_runs);
    muster_json_put(search, "still_growing", json_boolean(g.is_growing));
    muster_json_put(search, "leveled_off", json_boolean(g.is_level));
    json_t *faults = muster_json_put(search, "faults", json_array());
    for (uint32_t kind = 0; kind < MUSTER_FAULT_COUNT; kind++) {
        if (t->generated[kind] == 0)
            continue;
        json_t *fault = muster_json_put(faults, NULL, json_object());
        muster_json_put_text(fault, "kind", muster_fault_names[kind]);
        muster_json_put_integer(fault, "added", t->generated[kind]);
        muster_json_put_integer(fault, "effective", t->effective[kind]);
    }
    json_t *growth = muster_json_put(search, "growth", json_array());
    for (uint64_t i = 0; i << t->shift < t->runs; i++)
        put_point(growth, i << t->shift, t->sample[i]);
    put_point(growth, t->runs, t->behaviors);
    muster_fuzz_write_matrices(search, c);
    return search;
}

/* ---- costs ---- */

#define ROWS (MUSTER_PURPOSES + 1)

/* The last row is the time outside of runs, and of runs that were abandoned. Returns the sum. */
static muster_dur list_costs(struct muster_run_cost rows[static ROWS])
{
    muster_dur sum = 0;
    for (enum muster_purpose i = 0; i < MUSTER_PURPOSES; i++) {
        rows[i] = muster_cost_of(i);
        sum += rows[i].cpu;
    }
    rows[ROWS - 1] = (struct muster_run_cost){0, muster_time_since(muster_budget_own_cpu(), sum)};
    return sum + rows[ROWS - 1].cpu;
}

static const char *name_of_row(uint32_t i)
{
    return i < MUSTER_PURPOSES ? muster_purpose_names[i] : "other";
}

void muster_fuzz_print_other_runs(const struct muster_fuzz *x)
{
    const uint64_t others = muster_search_other_runs(x);
    if (muster_fuzz_has_real_programs(x) && others > x->runs && x->failed > 0)
        printf("%" PRIu64 " other runs learned what the system does, and confirmed, shrank and "
               "explained what failed\n", others);
}

void muster_fuzz_print_costs(void)
{
    struct muster_run_cost rows[ROWS];
    const muster_dur sum = list_costs(rows) + 1;
    printf("%-12s %11s %11s %6s\n", "spent on", "simulations", "CPU time", "share");
    for (uint32_t i = 0; i < ROWS; i++)
        if (rows[i].runs > 0 || i == ROWS - 1)
            printf("%-12s %11" PRIu64 " %9.1f s %5.0f%%\n", name_of_row(i), rows[i].runs,
                   (double)rows[i].cpu / MUSTER_SECOND, 100.0 * (double)rows[i].cpu / (double)sum);
}

void muster_fuzz_write_costs(json_t *object)
{
    struct muster_run_cost rows[ROWS];
    (void)list_costs(rows);
    json_t *costs = muster_json_put(object, "costs", json_object());
    for (uint32_t i = 0; i < ROWS; i++) {
        json_t *cost = muster_json_put(costs, name_of_row(i), json_object());
        muster_json_put_integer(cost, "runs", rows[i].runs);
        muster_json_put_integer(cost, "cpu_ns", rows[i].cpu);
    }
}
