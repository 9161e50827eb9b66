/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the results of a suite as JSON: an array of scenarios, each with its runs. */
#include "reports/coverage_report.h"
#include "reports/json_text.h"
#include "reports/number_totals.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define INDENTED JSON_INDENT(1)

static void put_hash(json_t *p, const char *key, uint64_t hash)
{
    char text[17];
    snprintf(text, sizeof text, "%016" PRIx64, hash);
    muster_json_put_text(p, key, text);
}

/* ---- numbers ---- */

/* Put a number under its name; a time ends in _ns. total: null for the number of one run. */
static void put_number(json_t *p, const struct muster_number_type *type, uint64_t value,
                       const struct muster_number_total *total)
{
    char key[128];
    snprintf(key, sizeof key, "%s%s", type->name, type->is_time ? "_ns" : "");
    if (!total) {
        muster_json_put_integer(p, key, value);
        return;
    }
    json_t *o = muster_json_put(p, key, json_object());
    muster_json_put_integer(o, "runs", total->runs);
    muster_json_put_integer(o, "p50", total->p50);
    muster_json_put_integer(o, "p99", total->p99);
    muster_json_put_integer(o, "worst", total->worst);
    muster_json_put_integer(o, "worst_seed", total->seed);
}

/* Put the numbers from `first` to before `last`. run: index of the run; NO_RUN: of all runs. */
#define NO_RUN UINT64_MAX
static void put_some(json_t *p, const struct muster_report_scenario *s, uint64_t run,
                     uint32_t first, uint32_t last)
{
    struct muster_number_type type;
    struct muster_number_total total;
    for (uint32_t i = first; i < last; i++) {
        if (!muster_number_describe(i, s->counters, &type))
            continue;
        uint64_t value = run == NO_RUN ? 0 : s->numbers[run].value[i];
        bool any = run == NO_RUN ? muster_number_sum(s, i, &total) : value > 0;
        if (any || i < MUSTER_NUMBER_RULES || i >= MUSTER_NUMBER_OWN)
            put_number(p, &type, value, run == NO_RUN ? &total : NULL);
    }
}

static void put_numbers(json_t *p, const struct muster_report_scenario *s, uint64_t run)
{
    if (!s->numbers)
        return;
    json_t *numbers = muster_json_put(p, "numbers", json_object());
    put_some(numbers, s, run, 0, MUSTER_NUMBER_RULES);
    put_some(muster_json_put(numbers, "held_back_by", json_object()), s, run, MUSTER_NUMBER_RULES,
             MUSTER_NUMBER_OWN);
    if (s->counters)
        put_some(muster_json_put(numbers, "counters", json_object()), s, run, MUSTER_NUMBER_OWN,
                 MUSTER_NUMBER_COUNT);
}

/* ---- the report ---- */

static void put_failure(json_t *p, const struct muster_report_failure *f)
{
    muster_json_put_text(p, "property", f->property);
    muster_json_put_text(p, "text", f->text);
    muster_json_put_if_any(p, "reason", muster_reason_name(f->evidence.reason));
    if (f->file[0]) {
        muster_json_put_text(p, "file", f->file);
        muster_json_put_integer(p, "line", f->line);
    }
    if (f->timed) {
        muster_json_put_integer(p, "failed_at_ns", f->at);
        muster_json_put_integer(p, "record", f->record);
    }
    muster_json_put_text(p, "reproduce", f->command);
    if (f->trace[0])
        muster_json_put_text(p, "trace", f->trace);
}

static json_t *run_json(const struct muster_report_scenario *s, uint64_t run)
{
    const struct muster_report_run *r = &s->runs[run];
    json_t *p = json_object();
    muster_json_put_integer(p, "seed", r->seed);
    muster_json_put_text(p, "verdict", muster_report_verdict(r->code));
    const char *outcome = r->failure ? muster_cause_traits(r->failure->cause).outcome : NULL;
    muster_json_put_text(p, "outcome", outcome ? outcome : muster_report_verdict(r->code));
    put_hash(p, "hash", r->hash);
    muster_json_put_integer(p, "events", r->events);
    muster_json_put_integer(p, "simulated_ns", r->simulated);
    if (muster_run_is_cut_short(s, run))
        muster_json_put(p, "cut_short", json_true());
    if (r->expected_failure && !r->failure)
        muster_json_put(p, "expected_failure", json_true());
    if (r->failure)
        put_failure(p, r->failure);
    put_numbers(p, s, run);
    return p;
}

static void put_warnings(json_t *p, const struct muster_report_scenario *s)
{
    if (s->warning_count == 0)
        return;
    json_t *list = muster_json_put(p, "warnings", json_array());
    for (uint32_t i = 0; i < s->warning_count; i++) {
        const struct muster_report_warning *w = &s->warnings[i];
        json_t *o = muster_json_put(list, NULL, json_object());
        muster_json_put_text(o, "text", w->text);
        muster_json_put_text(o, "file", w->file);
        muster_json_put_integer(o, "line", w->line);
        muster_json_put_if_any(o, "entry", w->entry);
    }
}

static void put_texts(json_t *p, const char *key, const char *const *texts)
{
    if (texts && texts[0])
        muster_json_put(p, key, muster_json_strings(texts));
}

/* All but its runs. */
static json_t *scenario_json(const struct muster_report_scenario *s)
{
    struct muster_report_total total;
    muster_report_sum(s, &total);
    json_t *p = json_object();
    muster_json_put_text(p, "name", s->name);
    muster_json_put_text(p, "path", s->path);
    if (s->change)
        muster_json_put_text(p, "with", s->change);
    if (s->process)
        muster_json_put_text(p, "process", s->process);
    if (s->real_traces)
        muster_json_put(p, "real", json_true());
    if (s->not_played)
        muster_json_put_text(p, "not_played", s->not_played);
    muster_json_put_text(p, "verdict", muster_report_total_verdict(&total));
    if (s->problem)
        muster_json_put_text(p, "error", s->problem);
    if (s->defends)
        muster_json_put_text(p, "defends", s->defends);
    muster_json_put_integer(p, "nodes", s->nodes);
    put_hash(p, "hash", total.hash);
    muster_json_put_integer(p, "simulated_ns", total.simulated);
    muster_json_put_integer(p, "wall_ns", total.wall);
    muster_json_put_integer(p, "not_run", total.not_run);
    if (total.runs > 0)
        put_numbers(p, s, NO_RUN);
    put_warnings(p, s);
    put_texts(p, "dropped", s->dropped);
    put_texts(p, "notes", s->notes);
    return p;
}

/* A scenario may have millions of runs, so only one is in memory at a time. */
static void print_scenario(FILE *out, const struct muster_report_scenario *s)
{
    bool has_runs = false;
    char *head = muster_json_dump(scenario_json(s), INDENTED);
    fprintf(out, "%.*s,\n \"runs\": [", (int)(strlen(head) - strlen("\n}")), head);
    free(head);
    for (uint64_t i = 0; s->runs && i <= s->seed_last - s->seed_first; i++) {
        if (!s->runs[i].done)
            continue;
        fputs(has_runs ? ",\n  " : "\n  ", out);
        muster_json_print(out, run_json(s, i), INDENTED, 2);
        has_runs = true;
    }
    fputs(has_runs ? "\n ]\n}" : "]\n}", out);
}

void muster_report_json(FILE *out, const struct muster_report_suite *suite)
{
    fputs("[", out);
    for (uint32_t i = 0; i < suite->count; i++) {
        fputs(i > 0 ? ",\n" : "\n", out);
        print_scenario(out, &suite->scenarios[i]);
    }
    if (suite->coverage || (suite->config_coverage && suite->config_coverage->count > 0)) {
        fputs(suite->count > 0 ? ",\n" : "\n", out);
        muster_coverage_json(out, suite->coverage, suite->config_coverage, false);
    }
    fputs("\n]\n", out);
}
