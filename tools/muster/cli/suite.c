/* SPDX-License-Identifier: Apache-2.0 */
/* Loads scenarios and prints their errors. */
#include "config/yaml/path_beside.h"
#include "config/yaml/secrets.h"
#include "reports/printed_text.h"
#include "reports/report.h"
#include "sim/hosts.h"
#include "sim/runner/watchdog.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/cli/standard_input.h"
#include "tools/muster/cli/suite.h"

#include <stdlib.h>
#include <string.h>

#define TEXT_MAX 8192 /* a path, a position and an error */

static bool has_wanted_tag(const struct muster_scenario *s,
                           const struct muster_suite_request *request)
{
    if (!request->tags[0])
        return true;
    for (const char *const *wanted = request->tags; *wanted; wanted++)
        for (const char *const *tag = s->tags; tag && *tag; tag++)
            if (strcmp(*tag, *wanted) == 0)
                return true;
    return false;
}

/* name: of the scenario; null if it did not load. */
static bool has_wanted_name(const char *path, const char *name,
                            const struct muster_suite_request *request)
{
    if (!request->names[0])
        return true;
    for (const char *const *wanted = request->names; *wanted; wanted++)
        if (strcasestr(path, *wanted) || (name && strcasestr(name, *wanted)))
            return true;
    return false;
}

static bool selects_any(const struct muster_suite *s, const char *tag, const char *name)
{
    const struct muster_suite_request one = {.tags = {tag}, .names = {name}};
    for (const struct muster_suite_entry *e = s->at; e < s->at + s->count; e++)
        if (has_wanted_name(e->path, e->scenario ? e->scenario->name : NULL, &one) &&
            (!e->scenario || has_wanted_tag(e->scenario, &one)))
            return true;
    muster_options_say("warning: the %s '%s' selects no scenario", tag ? "tag" : "name",
                       tag ? tag : name);
    return false;
}

bool muster_suite_check_filters(const struct muster_suite *s,
                                const struct muster_suite_request *request)
{
    bool all = true;
    for (const char *const *tag = request->tags; *tag; tag++)
        all &= selects_any(s, *tag, NULL);
    for (const char *const *name = request->names; *name; name++)
        all &= selects_any(s, NULL, *name);
    return all;
}

/* The first error with its position, for reports. */
static char *first_problem(const struct muster_diagnostics *d)
{
    for (uint32_t i = 0; i < d->count; i++) {
        const struct muster_diagnostic *one = &d->at[i];
        char text[TEXT_MAX];
        if (one->severity != MUSTER_SEVERITY_ERROR)
            continue;
        if (one->mark.source && one->mark.line > 0)
            snprintf(text, sizeof text, "%s:%u:%u: %s", one->mark.source->path,
                     (unsigned)one->mark.line, (unsigned)one->mark.column, one->text);
        else
            snprintf(text, sizeof text, "%s%s%s", one->place, one->place[0] ? ": " : "", one->text);
        return strdup(text);
    }
    return strdup("the file is invalid");
}

/* Copy all errors, for reports. Those without a position belong to the scenario's file. */
static void keep_problems(struct muster_suite_entry *e, const struct muster_diagnostics *d)
{
    e->problems = calloc(d->count + 1, sizeof *e->problems);
    for (uint32_t i = 0; e->problems && i < d->count; i++) {
        const struct muster_diagnostic *one = &d->at[i];
        if (one->severity != MUSTER_SEVERITY_ERROR)
            continue;
        const char *file = one->mark.source ? one->mark.source->path : e->path;
        struct muster_report_problem p = {strdup(file), strdup(one->text), one->mark.line,
                                          one->mark.column};
        if (p.file && p.text) {
            e->problems[e->problem_count++] = p;
            continue;
        }
        free((void *)(uintptr_t)p.file);
        free((void *)(uintptr_t)p.text);
    }
}

static void free_problems(struct muster_suite_entry *e)
{
    for (uint32_t i = 0; i < e->problem_count; i++) {
        free((void *)(uintptr_t)e->problems[i].file);
        free((void *)(uintptr_t)e->problems[i].text);
    }
    free(e->problems);
}

/* The name for a scenario's traces: unique in the suite, without characters that are special to
 * shells or file systems. */
static char *make_trace_name(const struct muster_suite *s, const char *name)
{
    char *base = strdup(name);
    for (char *c = base; c && *c; c++)
        if (!strchr("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-", *c) ||
            (c == base && (*c == '.' || *c == '-')))
            *c = '_';
    char *unique = base ? strdup(base) : NULL;
    for (uint32_t copy = 2, i = 0; unique && i < s->count;) {
        if (!s->at[i].trace_name || strcmp(s->at[i].trace_name, unique) != 0) {
            i++;
            continue;
        }
        free(unique);
        if (asprintf(&unique, "%s.%u", base, (unsigned)copy++) < 0)
            unique = NULL;
        i = 0;
    }
    free(base);
    return unique;
}

/* A script that replaces another is loaded as if it stood beside the scenario; complaints are to
 * name the file that was given. `given` must outlive them. */
static void name_script(struct muster_diagnostics *d, const char *script,
                        struct muster_source *given)
{
    for (uint32_t i = 0; i < d->count; i++) {
        struct muster_mark *mark = &d->at[i].mark;
        if (!mark->source ||
            strcmp(muster_path_name(mark->source->path), muster_path_name(script)) != 0)
            continue;
        *given = *mark->source;
        given->path = (char *)(uintptr_t)script;
        mark->source = given;
    }
}

/* Free a scenario but keep its sources, into which the errors point. */
static void reject(struct muster_scenario *s, struct muster_sources *sources)
{
    *sources = s->sources;
    s->sources = (struct muster_sources){0};
    muster_scenario_free(s);
}

struct muster_scenario *muster_suite_load_one(const struct muster_suite_item *item,
                                              struct muster_sources *sources,
                                              const struct muster_suite_request *request,
                                              struct muster_diagnostics *d)
{
    const char *path = item->path;
    if (item->process && !muster_scenario_replace_process(path, item->process, sources, d))
        return NULL;
    if (item->change) /* the scenario's own file comes first among the sources */
        if (!muster_source_open(sources, path, d, (struct muster_mark){0}) ||
            !muster_scenario_change_config(item->change, sources, d))
            return NULL;
    if (!muster_time_option_add(request->time, path, sources, d) ||
        !muster_time_option_add(request->search, path, sources, d))
        return NULL;
    struct muster_scenario *s = muster_scenario_load(path, sources, request->registry, d);
    if (s && request->runs_own_seeds && item->seed_count == 0 &&
        s->seed_last - s->seed_first >= MUSTER_SUITE_SEEDS_MAX) {
        muster_refuse(d, muster_doc_get(s->root, "seeds")->mark,
                      "at most 10,000,000 seeds can run at once; narrow the range");
        reject(s, sources);
        return NULL;
    }
    if (s && (item->process || item->change || request->changes))
        s->expect_failure = NULL; /* expected of the scenario as it stands only */
    return s;
}

static void add_scenario(struct muster_suite *s, const struct muster_suite_item *item,
                         struct muster_scenario *scenario)
{
    const char *change = item->change;
    char *name = NULL;
    if (asprintf(&name, "%s%s%s", scenario->name, change ? " with " : "", change ? change : "") < 0)
        name = NULL;
    s->at[s->count++] =
        (struct muster_suite_entry){.path = item->path,
                                    .scenario = scenario,
                                    .name = name,
                                    .trace_name = name ? make_trace_name(s, name) : NULL};
}

/* Say which value of --with a scenario has refused, but not the value of a secret. */
static void name_change(const char *path, const char *change, const struct muster_sources *sources)
{
    size_t size = strlen(change);
    if (muster_secret_find(change, change + size).begin)
        size = strcspn(change, "=");
    for (const struct muster_source *s = sources->first; s; s = s->next)
        if (s->is_secret && strstr(s->path, MUSTER_SOURCE_WITH) == s->path)
            size = strcspn(change, "=");
    muster_options_say("%s cannot be run with %.*s:", path, (int)size, change);
}

static void load_one(struct muster_suite *s, const struct muster_suite_item *item,
                     const struct muster_suite_request *request)
{
    const char *path = item->path;
    struct muster_diagnostics *d = calloc(1, sizeof *d);
    struct muster_sources sources = {0};
    struct muster_source script;
    if (!d) {
        s->code = muster_more_severe(s->code, MUSTER_EXIT_INTERNAL);
        muster_options_say("out of memory");
        return;
    }
    muster_input_add(&sources, path);
    muster_watchdog_load(path);
    struct muster_scenario *scenario = muster_suite_load_one(item, &sources, request, d);
    muster_watchdog_end();
    if (scenario && request->lint)
        muster_scenario_lint(scenario, d);
    if (item->process)
        name_script(d, item->process, &script);
    if (!has_wanted_name(path, scenario ? scenario->name : NULL, request)) {
        muster_scenario_free(scenario);
        if (!scenario)
            muster_sources_free(&sources);
        free(d);
        return;
    }
    struct muster_warnings warnings = {NULL, 0};
    if (scenario && !has_wanted_tag(scenario, request)) {
        muster_scenario_free(scenario);
        free(d);
        return;
    }
    if (scenario && !request->only_reads && !muster_host_prepare(scenario, d)) {
        reject(scenario, &sources);
        scenario = NULL;
    }
    if (!scenario && item->change)
        name_change(path, item->change, &sources);
    muster_warnings_add(&warnings, d);
    muster_warnings_drop_repeats(d, &s->said);
    if (!request->hushed || !scenario)
        muster_diagnostics_print(d, stderr);
    muster_printed_diagnostics(d);
    if (!scenario) {
        s->at[s->count++] = (struct muster_suite_entry){.path = path,
                                                        .problem = first_problem(d),
                                                        .warnings = warnings,
                                                        .unreadable = d->io};
        keep_problems(&s->at[s->count - 1], d);
        s->code = muster_more_severe(s->code, d->io ? MUSTER_EXIT_IO : MUSTER_EXIT_INVALID);
        muster_sources_free(&sources);
    } else {
        add_scenario(s, item, scenario);
        s->at[s->count - 1].warnings = warnings;
    }
    free(d);
}

/* Load an item, and keep its options. change: its name in reports; null: nothing is changed. */
static void load_item(struct muster_suite *s, struct muster_suite_item item, const char *change,
                      const struct muster_suite_request *request)
{
    const uint32_t before = s->count;
    if (item.change && strcmp(item.change, MUSTER_SUITE_UNCHANGED) == 0)
        item.change = NULL;
    load_one(s, &item, request);
    if (s->count == before)
        return;
    struct muster_suite_entry *e = &s->at[before];
    e->change = change;
    e->process = item.process;
    e->seeds = item.seeds;
    e->seed_count = item.seed_count;
}

/* CI services keep only one test of a name, and `muster new` gives every scenario the same. */
static void tell_namesakes_apart(struct muster_suite *s)
{
    for (struct muster_suite_entry *e = s->at; e < s->at + s->count; e++) {
        bool has_namesake = false;
        for (const struct muster_suite_entry *k = s->at; e->name && k < s->at + s->count; k++)
            has_namesake |= k->scenario && strcmp(k->scenario->name, e->scenario->name) == 0 &&
                            strcmp(k->path, e->path) != 0;
        char *name;
        if (!has_namesake)
            continue;
        if (asprintf(&name, "%s%s", e->path, e->name + strlen(e->scenario->name)) < 0)
            muster_memory_short();
        free(e->name);
        e->name = name;
    }
}

static void free_entries(struct muster_suite *s)
{
    for (uint32_t i = 0; i < s->count; i++) {
        if (s->at[i].scenario)
            muster_scenario_free(s->at[i].scenario);
        free(s->at[i].problem);
        free_problems(&s->at[i]);
        free(s->at[i].name);
        free(s->at[i].trace_name);
        muster_warnings_free(&s->at[i].warnings);
    }
    muster_warnings_free(&s->said);
    free(s->at);
    s->at = NULL;
    s->count = 0;
}

void muster_suite_load(struct muster_suite *s, const struct muster_suite_request *request)
{
    size_t changes = 0;
    while (request->changes && request->changes[changes])
        changes++;
    free_entries(s);
    s->at = calloc(request->item_count + s->paths.count * (changes > 0 ? changes : 1) + 1,
                   sizeof *s->at);
    if (!s->at) {
        muster_options_say("out of memory");
        s->code = MUSTER_EXIT_INTERNAL;
        return;
    }
    for (size_t i = 0; request->items && i < request->item_count; i++)
        load_item(s, request->items[i], request->items[i].change, request);
    for (size_t i = 0; !request->items && i < s->paths.count; i++) {
        struct muster_suite_item item = {.path = s->paths.at[i], .process = request->process};
        if (changes == 0)
            load_item(s, item, NULL, request);
        for (size_t k = 0; k < changes; k++) {
            item.change = request->changes[k];
            load_item(s, item, item.change, request);
        }
    }
    tell_namesakes_apart(s);
}

void muster_suite_free(struct muster_suite *s)
{
    free_entries(s);
    muster_paths_free(&s->paths);
    memset(s, 0, sizeof *s);
}
