/* SPDX-License-Identifier: Apache-2.0 */
/* Builds what reports say of a failed run, with the command that reproduces it. */
#include "tools/muster/cli/options.h"
#include "tools/muster/cli/scenario_file.h"
#include "tools/muster/cli/standard_input.h"
#include "tools/muster/results/failure.h"
#include "tools/muster/results/repeat_run.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

void muster_failure_print_run(FILE *out, const char *program, const char *path)
{
    muster_options_print_quoted(out, program);
    bool file = path[0] == '-' && !muster_input_is(path);
    fputs(file ? " run ./" : " run ", out);
    muster_options_print_quoted(out, path);
}

char *muster_failure_command(const struct muster_failure_request *request, uint64_t seed,
                             bool check)
{
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    if (!out)
        return NULL;
    muster_failure_print_run(out, request->program, request->path);
    if (request->seeds_before > 0)
        fprintf(out, " --seeds %" PRIu64 "..%" PRIu64, seed - request->seeds_before, seed);
    else if (!request->needs_search)
        fprintf(out, " --seed %" PRIu64, seed);
    if (request->strict)
        fputs(" --strict", out);
    if (request->max_events)
        fprintf(out, " --max-events %" PRIu64, request->max_events);
    if (request->process) {
        fputs(" --process ", out);
        muster_options_print_quoted(out, request->process);
    }
    if (request->change) {
        fputs(" --with ", out);
        muster_options_print_quoted(out, request->change);
    }
    if (request->time)
        fprintf(out, "%s --clock%s", strstr(request->time, "--real") ? " --real" : "",
                strrchr(request->time, ' '));
    if (request->real && !request->time)
        fputs(" --real", out);
    if (check)
        fputs(" --check-determinism", out);
    return fclose(out) == 0 ? text : NULL;
}

/* Find the line that names a property in `always`, `eventually` or `expect_failure`. */
static void find_name(struct muster_report_failure *f, const struct muster_scenario *s)
{
    static const char *const sections[] = {"always", "eventually", "expect_failure"};
    const struct muster_doc *found = NULL;
    for (size_t i = 0; s && !found && i < sizeof sections / sizeof *sections; i++) {
        const struct muster_doc *section = muster_doc_get(s->root, sections[i]);
        const struct muster_doc *one = section ? section->first : NULL;
        while (one && (!one->text || strcmp(one->text, f->property) != 0))
            one = one->next;
        found = one;
    }
    bool placed = found && found->mark.source;
    f->named_in = strdup(placed ? found->mark.source->path : "");
    f->named_line = placed ? found->mark.line : 0;
}

struct muster_report_failure *muster_failure_make(const struct muster_run_result *result,
                                                  const struct muster_failure_request *request)
{
    struct muster_report_failure *f = calloc(1, sizeof *f);
    bool parted = result->code == MUSTER_REPORT_DIVERGED;
    if (!f)
        return NULL;
    f->property = strdup(result->property);
    f->text = strdup(result->text);
    f->file = strdup(result->file);
    f->line = result->line;
    f->column = result->column;
    f->cause = result->cause;
    f->evidence = result->evidence;
    f->identity = strdup(result->identity);
    f->timed = result->timed;
    f->at = result->failed_at;
    f->record = result->failed_record;
    f->command = muster_failure_command(request, result->seed, parted);
    f->trace = strdup(result->trace);
    f->difference = strdup(result->difference);
    f->story = strdup("");
    find_name(f, request->scenario);
    if (f->property && f->text && f->file && f->command && f->trace && f->difference && f->story &&
        f->named_in && f->identity)
        return f;
    muster_failure_free(f);
    return NULL;
}

/* Replace a text and free the old one. text: from the heap; null keeps the old one. */
static void replace_text(const char **place, char *text)
{
    if (!text)
        return;
    free((void *)(uintptr_t)*place);
    *place = text;
}

/* Whether the scenario's file and a seed are all that the run needs. */
static bool is_as_written(const struct muster_failure_request *r)
{
    return muster_may_be_scenario(r->path) && !r->found && !r->change && !r->process && !r->time &&
           !r->max_events;
}

int muster_failure_repeat(struct muster_report_failure *f, uint64_t seed,
                          const struct muster_failure_request *request, const char *trace,
                          bool compact, const struct muster_story_look *look)
{
    const struct muster_scenario *s = request->found ? request->found : request->scenario;
    const enum muster_trace_saving saving =
        trace ? muster_repeat_save(s, seed, trace, compact) : MUSTER_TRACE_SAVED;
    if (trace && saving != MUSTER_TRACE_LOST)
        replace_text(&f->trace, strdup(trace));
    const char *whole = f->trace[0] && saving == MUSTER_TRACE_SAVED ? f->trace : NULL;
    struct muster_run_source source = {request->program, whole, .rerun = f->command};
    if (!whole && is_as_written(request)) {
        source.path = request->path;
        source.names_seed = seed != s->seed_first;
    }
    if (look)
        replace_text(&f->story, muster_repeat_story(s, seed, whole, look, &source));
    return saving == MUSTER_TRACE_LOST ? MUSTER_EXIT_IO : 0;
}

void muster_failure_set_story(struct muster_report_failure *f, char *story)
{
    replace_text(&f->story, story);
}

void muster_failure_free(struct muster_report_failure *f)
{
    if (!f)
        return;
    free((void *)(uintptr_t)f->property);
    free((void *)(uintptr_t)f->text);
    free((void *)(uintptr_t)f->file);
    free((void *)(uintptr_t)f->difference);
    free((void *)(uintptr_t)f->story);
    free((void *)(uintptr_t)f->command);
    free((void *)(uintptr_t)f->trace);
    free((void *)(uintptr_t)f->named_in);
    free((void *)(uintptr_t)f->identity);
    free(f);
}
