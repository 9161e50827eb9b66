/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the results of a suite as JSON: an array of scenarios, each with its runs. */
#include "reports/coverage_report.h"
#include "reports/json_text.h"
#include "reports/number_totals.h"

#include <inttypes.h>

/* The current position in the JSON. */
struct place {
    FILE *out;
    int depth;  /* number of open objects and arrays */
    bool empty; /* the innermost one is still empty */
};

/* ---- pieces ---- */

/* Start a new line for the next value. key: null in an array. */
static void begin_piece(struct place *p, const char *key)
{
    fprintf(p->out, "%s\n%*s", p->empty ? "" : ",", p->depth, "");
    p->empty = false;
    if (key)
        fprintf(p->out, "\"%s\": ", key);
}

static void open_piece(struct place *p, char bracket)
{
    fputc(bracket, p->out);
    p->depth++;
    p->empty = true;
}

static void close_piece(struct place *p, char bracket)
{
    p->depth--;
    if (!p->empty)
        fprintf(p->out, "\n%*s", p->depth, "");
    fputc(bracket, p->out);
    p->empty = false;
}

static void put_text(struct place *p, const char *key, const char *text)
{
    begin_piece(p, key);
    muster_json_text(p->out, text);
}

static void put_hash(struct place *p, const char *key, uint64_t hash)
{
    begin_piece(p, key);
    fprintf(p->out, "\"%016" PRIx64 "\"", hash);
}

/* Limited to the largest signed 64-bit integer, which readers can hold. */
static void put_integer(struct place *p, const char *key, uint64_t value)
{
    begin_piece(p, key);
    fprintf(p->out, "%" PRIu64, value <= INT64_MAX ? value : INT64_MAX);
}

/* ---- numbers ---- */

/* Put a number under its name; a time ends in _ns. total: null for the number of one run. */
static void put_number(struct place *p, const struct muster_number_type *type, uint64_t value,
                       const struct muster_number_total *total)
{
    char key[128];
    snprintf(key, sizeof key, "%s%s", type->name, type->is_time ? "_ns" : "");
    if (!total) {
        put_integer(p, key, value);
        return;
    }
    begin_piece(p, key);
    open_piece(p, '{');
    put_integer(p, "p50", total->p50);
    put_integer(p, "p99", total->p99);
    put_integer(p, "worst", total->worst);
    put_integer(p, "worst_seed", total->seed);
    close_piece(p, '}');
}

/* Put the numbers from `first` to before `last`. run: index of the run; NO_RUN: of all runs. */
#define NO_RUN UINT64_MAX
static void put_some(struct place *p, const struct muster_report_scenario *s, uint64_t run,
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

static void put_numbers(struct place *p, const struct muster_report_scenario *s, uint64_t run)
{
    if (!s->numbers)
        return;
    begin_piece(p, "numbers");
    open_piece(p, '{');
    put_some(p, s, run, 0, MUSTER_NUMBER_RULES);
    begin_piece(p, "held_back_by");
    open_piece(p, '{');
    put_some(p, s, run, MUSTER_NUMBER_RULES, MUSTER_NUMBER_OWN);
    close_piece(p, '}');
    if (s->counters) {
        begin_piece(p, "counters");
        open_piece(p, '{');
        put_some(p, s, run, MUSTER_NUMBER_OWN, MUSTER_NUMBER_COUNT);
        close_piece(p, '}');
    }
    close_piece(p, '}');
}

/* ---- the report ---- */

static void put_failure(struct place *p, const struct muster_report_failure *f)
{
    put_text(p, "property", f->property);
    put_text(p, "text", f->text);
    if (f->file[0]) {
        put_text(p, "file", f->file);
        put_integer(p, "line", f->line);
    }
    if (f->timed) {
        put_integer(p, "failed_at_ns", f->at);
        put_integer(p, "record", f->record);
    }
    put_text(p, "reproduce", f->command);
    if (f->trace[0])
        put_text(p, "trace", f->trace);
}

static void put_run(struct place *p, const struct muster_report_scenario *s, uint64_t run)
{
    const struct muster_report_run *r = &s->runs[run];
    begin_piece(p, NULL);
    open_piece(p, '{');
    put_integer(p, "seed", r->seed);
    put_text(p, "verdict", muster_report_verdict(r->code));
    const char *outcome = r->failure ? muster_cause_traits(r->failure->cause).outcome : NULL;
    put_text(p, "outcome", outcome ? outcome : muster_report_verdict(r->code));
    put_hash(p, "hash", r->hash);
    put_integer(p, "events", r->events);
    put_integer(p, "simulated_ns", r->simulated);
    if (r->expected_failure && !r->failure) {
        begin_piece(p, "expected_failure");
        fputs("true", p->out);
    }
    if (r->failure)
        put_failure(p, r->failure);
    put_numbers(p, s, run);
    close_piece(p, '}');
}

static void put_warnings(struct place *p, const struct muster_report_scenario *s)
{
    if (s->warning_count == 0)
        return;
    begin_piece(p, "warnings");
    open_piece(p, '[');
    for (uint32_t i = 0; i < s->warning_count; i++) {
        const struct muster_report_warning *w = &s->warnings[i];
        begin_piece(p, NULL);
        open_piece(p, '{');
        put_text(p, "text", w->text);
        put_text(p, "file", w->file);
        put_integer(p, "line", w->line);
        if (w->entry)
            put_text(p, "entry", w->entry);
        close_piece(p, '}');
    }
    close_piece(p, ']');
}

static void put_texts(struct place *p, const char *key, const char *const *texts)
{
    if (!texts || !texts[0])
        return;
    begin_piece(p, key);
    open_piece(p, '[');
    for (const char *const *text = texts; *text; text++)
        put_text(p, NULL, *text);
    close_piece(p, ']');
}

static void put_scenario(struct place *p, const struct muster_report_scenario *s)
{
    struct muster_report_total total;
    muster_report_sum(s, &total);
    open_piece(p, '{');
    put_text(p, "name", s->name);
    put_text(p, "path", s->path);
    if (s->change)
        put_text(p, "with", s->change);
    if (s->process)
        put_text(p, "process", s->process);
    if (s->real_traces) {
        begin_piece(p, "real");
        fputs("true", p->out);
    }
    if (s->not_played)
        put_text(p, "not_played", s->not_played);
    put_text(p, "verdict", muster_report_total_verdict(&total));
    if (s->problem)
        put_text(p, "error", s->problem);
    if (s->defends)
        put_text(p, "defends", s->defends);
    put_integer(p, "nodes", s->nodes);
    put_hash(p, "hash", total.hash);
    put_integer(p, "simulated_ns", total.simulated);
    put_integer(p, "wall_ns", total.wall);
    put_integer(p, "not_run", total.not_run);
    if (total.runs > 0)
        put_numbers(p, s, NO_RUN);
    put_warnings(p, s);
    put_texts(p, "dropped", s->dropped);
    put_texts(p, "notes", s->notes);
    begin_piece(p, "runs");
    open_piece(p, '[');
    for (uint64_t i = 0; s->runs && i <= s->seed_last - s->seed_first; i++)
        if (s->runs[i].done)
            put_run(p, s, i);
    close_piece(p, ']');
    close_piece(p, '}');
}

void muster_report_json(FILE *out, const struct muster_report_suite *suite)
{
    fputs("[", out);
    for (uint32_t i = 0; i < suite->count; i++) {
        struct place p = {.out = out};
        fputs(i > 0 ? ",\n" : "\n", out);
        put_scenario(&p, &suite->scenarios[i]);
    }
    if (suite->coverage) {
        fputs(suite->count > 0 ? ",\n" : "\n", out);
        muster_coverage_json(out, suite->coverage, 0);
    }
    fputs("\n]\n", out);
}
