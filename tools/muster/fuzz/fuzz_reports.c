/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the results of a campaign as JSON, JUnit XML and HTML. For the last two, it becomes
 * a suite: a scenario with one run for each finding, and for each fuzzed scenario without any.
 *
 * In the JSON, `stopped` counts the inputs that flooded themselves, `postponed` those that were
 * stopped for their cost, and `repeated` those that ran a second time from scratch. `problem` is
 * the message of a failure without a finding. A rate has `same_setup` in place of `percent` if its
 * runs continued from one start-up. */
#include "tools/muster/fuzz/fuzz_command.h"

#include "sim/runner/budget.h"
#include "tools/muster/results/failure.h"

#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#define NAME_SIZE 256

static bool is_distinct(const struct muster_fuzz_finding *f)
{
    return !f->same && !f->known;
}

static struct muster_report_failure *make_failure(const struct muster_fuzz *x, const char *path,
                                                  const struct muster_run_result *result)
{
    const struct muster_failure_request request = {.path = path, .program = x->program};
    struct muster_report_failure *failure = muster_failure_make(result, &request);
    if (!failure)
        muster_memory_short();
    return failure;
}

static struct muster_report_failure *failure_of(const struct muster_fuzz *x,
                                                const struct muster_fuzz_finding *f)
{
    struct muster_run_result result = {.seed = f->seed};
    muster_run_result_fail(&result, f->cause, f->property, f->message);
    result.evidence = f->evidence;
    memcpy(result.difference, f->difference, sizeof result.difference);
    struct muster_memory m = {0};
    if (f->path[0] && !f->is_trace_lost)
        snprintf(result.trace, sizeof result.trace, "%s", muster_finding_trace_path(f->path, &m));
    muster_memory_free(&m);
    if (access(result.trace, R_OK) != 0)
        result.trace[0] = 0;
    struct muster_report_failure *failure =
        make_failure(x, f->path[0] ? f->path : f->aside, &result);
    muster_failure_set_story(failure, strdup(f->clues));
    return failure;
}

/* ---- JSON ---- */

/* The same for the same symptom in every campaign, so that a CI server can follow it. */
static uint32_t id_of(const char *symptom, bool needs_wipe)
{
    return muster_crc32c(needs_wipe, symptom, strlen(symptom));
}

static uint32_t id_of_finding(const struct muster_fuzz_finding *f)
{
    return id_of(f->symptom, f->had_wipe && (f->faults & MUSTER_STORE_WIPES));
}

static uint32_t id_of_known(const struct muster_known_finding *known)
{
    const bool adapts = !plan_generators_of(muster_system_of(known->scenario));
    return id_of(known->key.symptom,
                 adapts && (muster_finding_faults(known->scenario) & MUSTER_STORE_WIPES));
}

static void put_faults(json_t *o, muster_fault_set faults)
{
    json_t *names = muster_json_put(o, "faults", json_array());
    for (muster_fault_set left = faults; left; left &= left - 1)
        muster_json_put_text(names, NULL, muster_fault_names[muster_fault_first(left)]);
}

/* Append an object that begins with its count. */
static json_t *put_counted(json_t *array, uint64_t count)
{
    json_t *o = muster_json_put(array, NULL, json_object());
    muster_json_put_integer(o, "count", count);
    return o;
}

static void put_variants(json_t *finding, const struct muster_fuzz_finding *f)
{
    json_t *variants = muster_json_put(finding, "variants", json_array());
    for (uint32_t i = 0; i < f->variant_count; i++) {
        json_t *o = put_counted(variants, f->variants[i].count);
        put_faults(o, f->variants[i].faults);
        muster_json_put_if_any(o, "path", f->variants[i].path);
    }
}

static void put_finding(json_t *findings, const struct muster_fuzz *x,
                        const struct muster_fuzz_finding *f)
{
    struct muster_report_failure *failure = failure_of(x, f);
    const char *outcome = muster_cause_traits(f->cause).outcome;
    const char *path = f->path[0] ? f->path : f->aside;
    char id[9];
    snprintf(id, sizeof id, "%08x", (unsigned)id_of_finding(f));
    json_t *o = put_counted(findings, f->count);
    muster_json_put_integer(o, "seed", f->seed);
    muster_json_put(o, "shrunk", json_boolean(f->shrunk[0]));
    muster_json_put_if_any(o, "property", f->property);
    muster_json_put_if_any(o, "outcome", outcome ? outcome : muster_report_verdict(f->code));
    muster_json_put_if_any(o, "text", f->message);
    muster_json_put_if_any(o, "reason", muster_reason_name(f->evidence.reason));
    muster_json_put_if_any(o, "identity", f->identity);
    muster_json_put_if_any(o, "strategy", muster_patterns[f->pattern].strategy);
    muster_json_put_if_any(o, "pattern", muster_patterns[f->pattern].name);
    muster_json_put_if_any(o, "path", path);
    muster_json_put_if_any(o, "trace", failure->trace);
    muster_json_put_if_any(o, "reproduce", path[0] && !f->unrepeatable ? failure->command : NULL);
    muster_json_put_text(o, "id", id);
    put_faults(o, f->faults);
    put_variants(o, f);
    if (f->needs_first_start)
        muster_json_put(o, "needs_first_start", json_true());
    if (f->rate.runs > 0) {
        json_t *rate = muster_json_put(o, "rate", json_object());
        muster_json_put_integer(rate, "failed", f->rate.failed);
        muster_json_put_integer(rate, "runs", f->rate.runs);
        muster_json_put_integer(rate, "seeds", f->rate.seeds);
        if (f->rate.shares_setup) /* the chance for seeds with their own setups is not measured */
            muster_json_put(rate, "same_setup", json_true());
        else
            muster_json_put_integer(rate, "percent", f->rate.percent);
    }
    muster_failure_free(failure);
}

static void put_known(json_t *root, const struct muster_fuzz *x)
{
    json_t *known = muster_json_put(root, "known", json_array());
    for (uint32_t i = 0; i < x->known_count; i++) {
        json_t *o = put_counted(known, x->known[i].count);
        muster_json_put_if_any(o, "property", x->known[i].key.property);
        muster_json_put_if_any(o, "path", x->known[i].path);
        muster_json_put(o, "still_fails", json_boolean(x->known[i].still_fails));
    }
}

static void put_excused(json_t *root, const struct muster_fuzz *x)
{
    json_t *excused = muster_json_put(root, "excused", json_array());
    for (uint32_t i = 0; i < MUSTER_UNJUDGED_KINDS; i++) {
        if (x->unjudged[i].count == 0)
            continue;
        json_t *o = put_counted(excused, x->unjudged[i].count);
        muster_json_put_if_any(o, "reason", muster_unjudged_kinds[i].name);
        muster_json_put_if_any(o, "text", x->unjudged[i].text);
        muster_json_put_if_any(o, "path", x->unjudged[i].path);
    }
}

static int write_json(const struct muster_fuzz_command *c, const char *path, int code)
{
    const struct muster_fuzz *x = &c->campaign;
    FILE *out = muster_output_open(path);
    if (!out)
        return MUSTER_EXIT_IO;
    json_t *root = json_object();
    muster_json_put(root, "exit_code", json_integer(code));
    muster_json_put_integer(root, "runs", x->runs);
    muster_json_put_integer(root, "failed", x->failed);
    muster_json_put_integer(root, "invalid", x->invalid);
    muster_json_put_integer(root, "coverage_points", x->cells);
    muster_json_put_integer(root, "corpus", x->kept_count);
    muster_json_put_integer(root, "simulated_ns", x->simulated);
    muster_json_put_integer(root, "wall_ns", muster_runner_now() - c->began);
    muster_json_put_integer(root, "cpu_ns", muster_budget_own_cpu());
    json_t *findings = muster_json_put(root, "findings", json_array());
    for (uint32_t i = 0; i < x->finding_count; i++)
        if (is_distinct(&x->findings[i]))
            put_finding(findings, x, &x->findings[i]);
    muster_fuzz_write_patterns(root, x);
    put_known(root, x);
    muster_json_put(root, "search", muster_fuzz_search_json(c));
    muster_json_put_integer(root, "repeated", x->repeated);
    muster_json_put_integer(root, "postponed", x->postponed);
    muster_json_put_integer(root, "stopped", x->unjudged[MUSTER_UNJUDGED_FLOOD].count);
    put_excused(root, x);
    muster_fuzz_write_costs(root);
    muster_fuzz_write_checks(root, c);
    muster_fuzz_write_shards(root, c);
    if (c->rules && c->rules->count > 0)
        muster_json_put(root, "config", muster_config_coverage_json(c->rules, false));
    muster_json_put_if_any(root, "problem", x->problem);
    muster_json_print(out, root, JSON_INDENT(1), 0);
    fputc('\n', out);
    return muster_output_close(out, path);
}

void muster_fuzz_write_refusal(FILE *out, const struct muster_report_suite *suite)
{
    json_t *root = json_object();
    muster_json_put(root, "exit_code", json_integer(suite->scenarios->broken));
    muster_json_put_integer(root, "runs", 0);
    muster_json_put(root, "findings", json_array());
    muster_json_put_text(root, "problem", suite->scenarios->problem);
    muster_json_print(out, root, JSON_INDENT(1), 0);
    fputc('\n', out);
}

/* ---- as a suite ---- */

struct rows {
    struct muster_memory memory;
    struct muster_report_scenario *at;
    uint32_t count;
};

/* `run` stands for `count` runs of the campaign. */
static void add_row(struct rows *rows, const char *name, const char *what, const char *path,
                    uint64_t count, struct muster_report_run run)
{
    char *runs = muster_memory_take(&rows->memory, NAME_SIZE);
    char *label = muster_memory_take(&rows->memory, NAME_SIZE);
    struct muster_report_scenario *s = &rows->at[rows->count++];
    snprintf(label, NAME_SIZE, "%s: %s", name, what);
    snprintf(runs, NAME_SIZE, "%" PRIu64 " %s", count, count == 1 ? "run" : "runs");
    *s = (struct muster_report_scenario){.name = label,
                                         .path = path,
                                         .defends = runs,
                                         .seed_first = run.seed,
                                         .seed_last = run.seed,
                                         .runs = muster_memory_take(&rows->memory, sizeof run)};
    *s->runs = run;
}

/* Name the test case of the last row. Its seed would not do, because inputs share seeds. */
static void name_case(struct rows *rows, uint32_t id)
{
    char *name = muster_memory_take(&rows->memory, NAME_SIZE);
    snprintf(name, NAME_SIZE, "finding %08x", (unsigned)id);
    rows->at[rows->count - 1].case_name = name;
}

/* The exit code also depends on things that are no findings, and a report must not pass then. */
static void add_error(struct rows *rows, int code, const char *problem)
{
    rows->at[rows->count++] = (struct muster_report_scenario){
        .name = "campaign",
        .path = "",
        .broken = code == MUSTER_EXIT_IO ? MUSTER_REPORT_IO : MUSTER_REPORT_INVALID,
        .problem = code == MUSTER_EXIT_INTERRUPTED ? "the campaign was interrupted"
                   : problem[0]                    ? problem
                                                   : "the campaign had an error; see its output"};
}

/* Unlike a frame's own name, this tells namesakes and the values of `--with` apart. */
static const char *name_of(const struct muster_fuzz_command *c, uint32_t frame)
{
    for (uint32_t i = 0; i < c->suite.count; i++)
        if (c->suite.at[i].name && c->suite.at[i].scenario == c->campaign.frames[frame].scenario)
            return c->suite.at[i].name;
    return c->campaign.frames[frame].name;
}

/* The findings of namesakes may have one name, too. */
static const char *name_of_known(const struct muster_fuzz *x, const struct muster_known_finding *k)
{
    for (uint32_t i = 0; i < x->frame_count; i++)
        if (x->subjects[i].label && muster_fuzz_known_is_of_frame(x, k, i))
            return x->subjects[i].label;
    return k->scenario->name;
}

/* Give the last row the notes of a scenario. */
static void add_notes(struct rows *rows, const struct muster_fuzz_command *c, uint32_t frame)
{
    if (c->checks && frame < c->campaign.frame_count)
        rows->at[rows->count - 1].notes = muster_checks_notes(&c->checks[frame], &rows->memory);
}

static void make_rows(const struct muster_fuzz_command *c, int code, struct rows *rows)
{
    const struct muster_fuzz *x = &c->campaign;
    const size_t most =
        (size_t)x->finding_count + x->known_count + MUSTER_UNJUDGED_KINDS + x->frame_count + 1;
    int explained = 0;
    rows->at = muster_memory_take(&rows->memory, most * sizeof *rows->at);
    for (uint32_t i = 0; i < x->finding_count; i++) {
        const struct muster_fuzz_finding *f = &x->findings[i];
        if (!is_distinct(f))
            continue;
        const bool is_of_frame =
            f->frame < x->frame_count && strcmp(f->scenario, x->frames[f->frame].name) == 0;
        const char *name = is_of_frame ? name_of(c, f->frame) : f->scenario; /* a stored input's */
        explained = muster_more_severe(explained, f->code);
        add_row(rows, name, f->property, f->path[0] ? f->path : f->aside,
                f->count, (struct muster_report_run){
                    .seed = f->seed, .code = f->code, .done = true, .failure = failure_of(x, f)});
        name_case(rows, id_of_finding(f));
        add_notes(rows, c, f->frame);
    }
    for (uint32_t i = 0; i < x->known_count; i++) {
        if (x->known[i].count == 0)
            continue;
        add_row(rows, name_of_known(x, &x->known[i]), "known", x->known[i].path, x->known[i].count,
                (struct muster_report_run){.seed = x->request.first});
        name_case(rows, id_of_known(&x->known[i]));
    }
    for (uint32_t i = 0; i < MUSTER_UNJUDGED_KINDS; i++) {
        const struct muster_fuzz_unjudged *e = &x->unjudged[i];
        if (e->count == 0)
            continue;
        add_row(rows, name_of(c, e->frame), "excused", e->path, e->count,
                (struct muster_report_run){.seed = x->request.first});
        rows->at[rows->count - 1].case_name = muster_unjudged_kinds[i].name;
    }
    for (uint32_t i = 0; i < x->frame_count; i++) {
        const struct muster_turns *t = &x->turns[i];
        if (t->failed > 0)
            continue;
        const struct muster_report_run run = {.seed = x->request.first, .done = t->exercised};
        add_row(rows, name_of(c, i), "fuzzing", "", t->runs, run);
        add_notes(rows, c, i);
        const char *problem = muster_fuzz_problem_of(c, x->frames[i].scenario);
        if (!problem)
            continue;
        struct muster_report_scenario *row = &rows->at[rows->count - 1];
        row->runs = NULL;
        row->case_name = "checks";
        row->broken = MUSTER_REPORT_UNMET;
        row->problem = problem;
        explained = muster_more_severe(explained, MUSTER_REPORT_UNMET);
    }
    if (code != explained)
        add_error(rows, code, x->problem);
}

int muster_fuzz_write_reports(const struct muster_fuzz_command *c, int code)
{
    const struct muster_fuzz *x = &c->campaign;
    const char *json = c->shared.json;
    struct rows rows = {0};
    int error = json ? write_json(c, json, code) : 0;
    error = muster_more_severe(error, muster_cobertura_write(c->cobertura, c->rules));
    make_rows(c, code, &rows);
    rows.at[0].warnings = c->warnings.at;
    rows.at[0].warning_count = c->warnings.count;
    const struct muster_search_results results = {
        .suite = {rows.at, rows.count, .wall = muster_runner_now() - c->began,
                  .config_coverage = c->rules},
        .registry = x->registry,
        .runs = x->runs,
        .simulated = x->simulated,
        .search = muster_fuzz_search_json(c)};
    error = muster_more_severe(error, muster_results_report(&c->shared, &results));
    for (uint32_t i = 0; i < rows.count; i++)
        muster_failure_free(rows.at[i].runs ? rows.at[i].runs->failure : NULL);
    muster_memory_free(&rows.memory);
    json_decref(results.search);
    return error;
}
