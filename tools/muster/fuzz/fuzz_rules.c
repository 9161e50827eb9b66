/* SPDX-License-Identifier: Apache-2.0 */
/* Aims at the rules of musterd's config that are not covered, before the campaign. Each attempt is
 * an ordinary scenario. One that reaches its rule is shortened, gets an expectation, and must then
 * reach the rule again and pass. The campaign takes over those that violate a property. */
#include "tools/muster/fuzz/fuzz_command.h"

#include "config/yaml/inert_text.h"
#include "config/yaml/memory_format.h"
#include "sim/document/document_parts.h"
#include "sim/musterd/coverage/rule_timeline.h"
#include "sim/musterd/coverage/rule_watch.h"
#include "sim/os/atomic_file.h"
#include "sim/runner/budget.h"
#include "sim/runner/experiment.h"
#include "tools/muster/cli/search_progress.h"
#include "tools/muster/fuzz/rule_scenario.h"

#include <ctype.h>
#include <errno.h>

#define ROUND       (10 * MUSTER_SECOND)
#define FAILED_MAX  8 /* scenarios that the campaign takes over */
#define PRINTF(...) muster_tool_format(&x->memory, __VA_ARGS__)

struct search {
    struct muster_fuzz_command *command;
    struct muster_config_coverage *coverage;
    uint32_t rule; /* 0: the scenarios run as they are written; else it aims at rule - 1 */
    uint32_t failed;
    bool *is_unasserted; /* by covered rule: only scenarios saved for other rules reach it */
    enum muster_jobs_end end;
    int error;                   /* errno of a scenario that could not be saved */
    struct muster_memory memory; /* of one rule in one scenario */
    const char *running;         /* the latest draft, as a file among the findings; may be null */
};

/* One run. */
struct attempt {
    const struct muster_scenario_rules *rules;
    uint32_t target;
    muster_time from;     /* earlier effects of the target are not the attempt's */
    struct muster_record effect, action; /* of the target, and the next start; kind 0: none */
    bool *took_effect; /* by covered rule */
};

/* The data of its observer. */
struct observer {
    struct attempt attempt;
    struct muster_rule_watch watch;
    bool took_effect[];
};

/* ---- one run ---- */

static void on_effect(void *cookie, uint32_t rule, const struct muster_record *r)
{
    struct observer *o = cookie;
    struct attempt *a = &o->attempt;
    const uint32_t index = a->rules->index[rule];
    if (index == MUSTER_ANY)
        return;
    o->took_effect[index] = true;
    if (index == a->target && (a->effect.kind == 0 || a->effect.time < a->from))
        a->effect = *r;
}

static void on_record(void *cookie, const struct muster_world *, const struct muster_record *r)
{
    struct observer *o = cookie;
    struct attempt *a = &o->attempt;
    o->watch.cookie = o;
    muster_rule_watch_record(&o->watch, r);
    if (a->effect.kind != 0 && a->action.kind == 0 && r->time >= a->from &&
        r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_STARTED)
        a->action = *r;
}

static void tick(void *cookie)
{
    const struct search *x = cookie;
    if (!x->command->quiet)
        muster_search_progress_step("aiming at rule %u of the config", (unsigned)x->rule);
}

static bool has_stopped(struct search *x)
{
    if (muster_interrupted)
        x->end = MUSTER_JOBS_INTERRUPTED;
    return x->end != MUSTER_JOBS_DONE || x->error != 0;
}

/* A run that does not end has reached no rule. */
static void run(struct search *x, struct attempt *a, struct muster_run_result *result)
{
    const struct muster_scenario *s = a->rules->rules.scenario;
    const size_t size = sizeof(struct observer) + x->coverage->count * sizeof(bool);
    struct observer *o = muster_memory_take(&x->memory, size);
    const struct muster_experiment e = {s, s->seed_first, .observer = {on_record, o, size},
                                        .say = muster_options_say, .tick = tick, .cookie = x};
    a->effect.kind = a->action.kind = 0;
    a->took_effect = o->took_effect;
    o->attempt = *a;
    o->watch = (struct muster_rule_watch){&a->rules->rules, on_effect};
    if (!has_stopped(x))
        x->end = muster_experiment_run(&e, result);
    if (has_stopped(x) || result->cause == MUSTER_CAUSE_CRASH)
        memset(o, 0, size);
    else
        *a = o->attempt;
}

static void count(struct search *x, const struct attempt *a, enum muster_rule_reach reach)
{
    for (uint32_t i = 0; i < x->coverage->count; i++)
        if (a->took_effect[i])
            muster_config_coverage_add(x->coverage, i, reach);
}

/* ---- drafts ---- */

/* The scenario that is being written. */
struct draft {
    const struct muster_scenario *origin;
    const struct muster_covered_rule *rule;
    const char *name;
    bool includes_all;
    struct muster_rule_timeline timeline;
    muster_dur duration;
    const char *expect;
};

static const char *text_of(struct search *x, const struct draft *d, const char *file)
{
    char *about = PRINTF("%s:%u  %s", d->rule->path, (unsigned)d->rule->line, d->rule->name);
    muster_inert_comment(about);
    return PRINTF("# Written by `muster fuzz` to cover\n# %s\nversion: 2\nname: %s\nseeds: 1\n"
                  "duration: %s\n%s%s%s",
                  about, d->name, muster_doc_of_duration(d->duration, &x->memory)->text,
                  muster_rule_scenario_head(d->origin, d->includes_all, file, &x->memory),
                  d->timeline.text, d->expect);
}

/* Null if it is not valid. The sources are freed. */
static struct muster_scenario *load(struct search *x, const char *path,
                                    struct muster_sources *sources)
{
    struct muster_diagnostics *unheard = muster_memory_take(&x->memory, sizeof *unheard);
    struct muster_scenario *s =
        muster_scenario_load(path, sources, x->command->campaign.registry, unheard);
    muster_sources_free(sources);
    return s;
}

/* Returns false if the draft does not load, or lacks the target. */
static bool run_draft(struct search *x, const struct draft *d, struct attempt *a,
                      struct muster_run_result *result)
{
    const char *path = PRINTF("%s/%s.yaml", x->command->campaign.request.out, d->name);
    const char *text = text_of(x, d, path);
    struct muster_sources sources = {0};
    muster_source_add(&sources, path, text, strlen(text));
    struct muster_scenario *s = load(x, path, &sources);
    if (!s)
        return false;
    const struct muster_scenario_rules rules =
        muster_config_coverage_match(x->coverage, s, &x->memory);
    bool has_target = false;
    for (uint32_t i = 0; i < rules.rules.count; i++)
        has_target |= rules.index[i] == a->target;
    if (has_target) {
        x->running = text;
        a->rules = &rules;
        run(x, a, result);
        a->rules = NULL;
        count(x, a, MUSTER_BY_SEARCH);
    }
    muster_scenario_free(s);
    return has_target;
}

static bool is_finding(const struct muster_run_result *r)
{
    return r->code != 0 && r->cause != MUSTER_CAUSE_EXPECTATION &&
           r->cause != MUSTER_CAUSE_UNEXERCISED && r->cause != MUSTER_CAUSE_TIMELINE;
}

/* An existing file is never replaced: its owner may have edited it. */
static void save(struct search *x, struct draft *d, const struct attempt *a)
{
    const char *directory = x->command->new_scenarios, *stem = d->name;
    const char *path = PRINTF("%s/%s.yaml", directory, stem);
    for (unsigned number = 2; !muster_atomic_claim(path); number++) {
        d->name = PRINTF("%s-%u", stem, number);
        path = PRINTF("%s/%s.yaml", directory, d->name);
    }
    if (!muster_atomic_write(path, text_of(x, d, path))) {
        x->error = errno;
        return;
    }
    x->command->saved_scenarios++;
    for (uint32_t i = 0; i < x->coverage->count; i++)
        x->is_unasserted[i] |= a->took_effect[i] && !(x->coverage->reach[i] & MUSTER_BY_SCENARIO);
    x->is_unasserted[a->target] = false;
    count(x, a, MUSTER_BY_SCENARIO);
}

/* The draft has reached its rule. True if it passes, with an expectation and as short as may be. */
static bool confirm(struct search *x, struct draft *d, struct attempt *a,
                    struct muster_run_result *result)
{
    const muster_time effect = a->effect.time, full = d->duration;
    const muster_time end = muster_time_max(muster_time_max(effect, d->timeline.last),
                                            a->action.kind != 0 && a->action.time < effect + ROUND
                                                ? a->action.time : 0);
    if (a->action.time > end)
        a->action.kind = 0;
    d->expect = muster_rule_expectation(d->origin->config, &a->effect,
                                        a->action.kind != 0 ? &a->action : NULL,
                                        muster_time_min(a->from, effect - effect % MUSTER_SECOND),
                                        &x->memory);
    d->duration = (end / ROUND + 2) * ROUND;
    for (;; d->duration = full) {
        if (run_draft(x, d, a, result) && result->code == 0 && a->effect.kind != 0)
            return true;
        if (d->duration >= full || result->cause == MUSTER_CAUSE_VIOLATION ||
            result->cause == MUSTER_CAUSE_CRASH)
            return false;
    }
}

/* "thermal_fault step 2 (activate_cooling)" becomes "thermal_fault-step-2-activate_cooling". */
static const char *file_name_of(struct search *x, const char *rule)
{
    char *name = PRINTF("%.64s", rule), *end = name;
    for (const char *at = name; *at; at++)
        if (isalnum((unsigned char)*at) || *at == '_')
            *end++ = (char)tolower((unsigned char)*at);
        else if (end > name && end[-1] != '-')
            *end++ = '-';
    end[end[-1] == '-' ? -1 : 0] = 0;
    return name;
}

static void aim(struct search *x, const struct muster_scenario_rules *origin, uint32_t rule,
                struct muster_run_result *result)
{
    const struct muster_scenario *s = origin->rules.scenario;
    struct attempt a = {.target = origin->index[rule]};
    struct draft d = {s, &x->coverage->at[a.target], file_name_of(x, origin->rules.at[rule].name)};
    for (uint32_t i = 0; i < MUSTER_RULE_ATTEMPTS && !is_finding(result) && !has_stopped(x);) {
        const muster_time from = d.includes_all && s->entry_count > 0 ? s->duration : 0;
        if ((i > 0 && muster_budget_is_half_spent()) ||
            !muster_rule_timeline(s->config, origin->rules.at[rule].id, i, from, &x->memory,
                                  &d.timeline))
            return;
        d.duration = d.timeline.last + d.timeline.patience;
        d.expect = "";
        a.from = d.timeline.prepared;
        const bool has_run = run_draft(x, &d, &a, result);
        if (has_run && a.effect.kind != 0 && !is_finding(result) &&
            (!x->command->new_scenarios || confirm(x, &d, &a, result))) {
            if (x->command->new_scenarios)
                save(x, &d, &a);
            return;
        }
        if (!has_run && i == 0 && !d.includes_all)
            d.includes_all = true;
        else
            i++;
    }
}

/* The scenarios that an earlier search has saved need no second copy. */
static void count_saved(struct search *x)
{
    struct muster_paths paths = {0};
    (void)muster_paths_add_some(&paths, x->command->new_scenarios);
    for (size_t i = 0; i < paths.count && !has_stopped(x) && !muster_budget_is_half_spent(); i++) {
        struct muster_sources sources = {0};
        struct muster_scenario *s = load(x, paths.at[i], &sources);
        if (!s)
            continue;
        const struct muster_scenario_rules rules =
            muster_config_coverage_match(x->coverage, s, &x->memory);
        struct attempt a = {&rules, .target = MUSTER_ANY};
        struct muster_run_result result = {0};
        if (rules.rules.count > 0) {
            run(x, &a, &result);
            count(x, &a, MUSTER_BY_SCENARIO);
        }
        muster_scenario_free(s);
        muster_memory_free(&x->memory);
    }
    muster_paths_free(&paths);
}

/* ---- the search ---- */

/* An operand gets a scenario of its own, whose expectation fails if the operand is removed. */
static bool is_wanted(const struct search *x, const struct muster_scenario_rules *s, uint32_t rule)
{
    const uint8_t enough = x->command->new_scenarios ? MUSTER_BY_SCENARIO : UINT8_MAX;
    const uint32_t index = s->index[rule];
    return index != MUSTER_ANY && s->rules.at[rule].config == 0 &&
           (!(x->coverage->reach[index] & enough) ||
            (s->rules.at[rule].is_operand && x->is_unasserted[index]));
}

/* Several scenarios with the same config would only repeat the attempts. */
static bool was_tried(const struct search *x, uint32_t scenario, uint32_t rule)
{
    const struct muster_scenario_rules *all = x->coverage->scenarios, *s = &all[scenario];
    for (const struct muster_scenario_rules *other = all; other < s; other++) {
        if (rule >= other->rules.count || other->index[rule] != s->index[rule])
            continue;
        const struct muster_doc *a = muster_doc_get(other->rules.scenario->root, "cluster");
        const struct muster_doc *b = muster_doc_get(s->rules.scenario->root, "cluster");
        if (muster_doc_equals(muster_doc_get(a, "config"), muster_doc_get(b, "config")))
            return true;
    }
    return false;
}

/* The campaign confirms, shrinks and reports a failure like that of any stored input. */
static void hand_over(struct search *x)
{
    struct muster_fuzz_command *c = x->command;
    const char *path = PRINTF("%s/aimed-%08x.yaml", c->campaign.request.out,
                              (unsigned)muster_crc32c(0, x->running, strlen(x->running)));
    x->failed++;
    if (!muster_atomic_write(path, x->running))
        x->error = errno;
    else
        c->campaign.code =
            muster_more_severe(c->campaign.code, muster_paths_add(&c->merge, path));
}

static void run_as_written(struct search *x)
{
    const struct muster_config_coverage *c = x->coverage;
    bool has_counted_saved = false;
    for (uint32_t i = 0; i < c->scenario_count; i++) {
        struct attempt a = {&c->scenarios[i], .target = MUSTER_ANY};
        if (a.rules->rules.count == 0)
            continue;
        run(x, &a, &(struct muster_run_result){0});
        count(x, &a, MUSTER_BY_SCENARIO);
        if (x->command->new_scenarios && !has_counted_saved)
            count_saved(x);
        has_counted_saved = true;
        muster_memory_free(&x->memory);
    }
}

/* Aim at the current rule in each scenario. Returns whether the search goes on. */
static bool aim_in_all(struct search *x)
{
    const uint32_t rule = x->rule - 1;
    bool has_rule = false;
    for (uint32_t i = 0; i < x->coverage->scenario_count && !has_stopped(x); i++) {
        const struct muster_scenario_rules *s = &x->coverage->scenarios[i];
        struct muster_run_result result = {0};
        has_rule |= rule < s->rules.count;
        if (rule >= s->rules.count || !is_wanted(x, s, rule) || was_tried(x, i, rule))
            continue;
        x->command->lacks_time_for_rules = muster_budget_is_half_spent();
        if (x->command->lacks_time_for_rules)
            return false;
        x->running = NULL;
        aim(x, s, rule, &result);
        if (is_finding(&result) && x->running && x->failed < FAILED_MAX)
            hand_over(x);
        muster_memory_free(&x->memory);
    }
    return has_rule;
}

enum muster_jobs_end muster_fuzz_aim_at_rules(struct muster_fuzz_command *c)
{
    if (!c->rules || c->rules->count == 0)
        return MUSTER_JOBS_DONE;
    struct search x = {c, c->rules};
    struct muster_memory lasting = {0};
    x.is_unasserted = muster_memory_take(&lasting, c->rules->count * sizeof *x.is_unasserted);
    run_as_written(&x);
    for (x.rule = 1; aim_in_all(&x); x.rule++)
        continue;
    muster_search_progress_clear();
    if (x.error) {
        muster_options_say("cannot save a scenario for a rule of the config: %s",
                           strerror(x.error));
        c->campaign.code = muster_more_severe(c->campaign.code, MUSTER_EXIT_IO);
    }
    muster_memory_free(&x.memory);
    muster_memory_free(&lasting);
    return x.end;
}

void muster_fuzz_print_rules(const struct muster_fuzz_command *c)
{
    if (!c->rules)
        return;
    muster_config_coverage_print(stdout, c->rules);
    bool has_unsaved = false;
    for (uint32_t i = 0; i < c->rules->count; i++)
        has_unsaved |= c->rules->reach[i] == MUSTER_BY_SEARCH;
    if (c->lacks_time_for_rules)
        puts("some rules were not tried, because half of the budget was spent");
    if (c->new_scenarios)
        muster_inert_printf(stdout, "saved %u new %s in %s\n", (unsigned)c->saved_scenarios,
                            c->saved_scenarios == 1 ? "scenario" : "scenarios", c->new_scenarios);
    else if (has_unsaved)
        puts("to save a scenario for each rule that the search reached, add --new-scenarios DIR");
}
