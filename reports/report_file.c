/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the parts of a report: see report_file.h. */
#include "reports/printed_text.h"
#include "reports/report_file.h"
#include "config/yaml/path_beside.h"
#include "core/version.h"
#include "reports/html_report.h"
#include "reports/node_states.h"
#include "reports/recordings.h"
#include "reports/run_json.h"
#include "reports/viewer_data/view_tables.h"
#include "sim/runner/guards.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

struct muster_report_file {
    json_t *index; /* the part "report", without its suite */
    struct muster_html *html;
    const char *path;
    const struct muster_registry *registry;
    muster_message_sink say;
    size_t size;
    uint32_t count;
    struct muster_wordings *baseline; /* for the next run; may be null */
};

struct muster_report_file *muster_report_file_create(const char *path,
                                                     const struct muster_registry *registry,
                                                     muster_message_sink say)
{
    struct muster_html *html = muster_html_create(path);
    if (!html) {
        say("cannot write '%s': %s", path, strerror(errno));
        return NULL;
    }
    struct muster_report_file *f = muster_memory_need(sizeof *f);
    *f = (struct muster_report_file){.html = html, .path = path, .registry = registry, .say = say};
    f->index = json_object();
    muster_json_put_text(f->index, "muster", MUSTER_VERSION);
    muster_json_put(f->index, "runs", json_array());
    return f;
}

/* Not a property, but what a run can fail for, too. */
static const struct muster_property expectation = {
    .name = "expect",
    .rule = "What the scenario expects happens, and in time.",
    .explain = "The expectation is listed under `expect` in the scenario. An unmet expectation "
               "is not necessarily unsafe: the steps show what prevented it."};

static const struct muster_property *find_property(const struct muster_report_file *f,
                                                   const char *name)
{
    for (const struct muster_property *const *p = f->registry->properties; name && *p; p++)
        if (strcmp((*p)->name, name) == 0)
            return *p;
    for (size_t i = 0; name && i < MUSTER_GUARDS; i++)
        if (strcmp(muster_guards[i].name, name) == 0)
            return &muster_guards[i];
    return name && strcmp(name, expectation.name) == 0 ? &expectation : NULL;
}

/* The name of a scenario's file, without its ending. */
static void name_of_file(const char *path, char *name, size_t size)
{
    snprintf(name, size, "%s", muster_path_name(path));
    char *dot = strrchr(name, '.');
    if (dot && dot != name)
        *dot = 0;
}

void muster_report_file_baseline(struct muster_report_file *f, struct muster_wordings *baseline)
{
    free(f->baseline);
    f->baseline = baseline;
}

uint32_t muster_report_file_add(struct muster_report_file *f, const struct muster_trace *t,
                                const char *command, const struct muster_report_suite *suite,
                                uint32_t scenario)
{
    char name[256], part[32];
    struct muster_story *story = muster_story_tell(t);
    story->baseline = f->baseline;
    for (const struct muster_process *const *p = f->registry->processes; p && *p; p++)
        if (t->process && strcmp((*p)->name, t->process) == 0)
            story->message_names = (*p)->message_names;
    name_of_file(t->scenario, name, sizeof name);
    struct muster_record_choice choice = muster_records_choose(story);
    const struct muster_run_json run = {.story = story,
                                        .choice = &choice,
                                        .scenario = suite ? suite->scenarios[scenario].name : name,
                                        .command = command,
                                        .recorded = muster_trace_is_recording(t),
                                        .property = find_property(f, t->property)};
    json_t *head =
        muster_json_put(json_object_get(f->index, "runs"), NULL, muster_run_json_head(&run));
    if (suite)
        muster_json_put_integer(head, "of", scenario);
    muster_run_json_all(muster_html_begin(f->html), &run);
    snprintf(part, sizeof part, "run-%u", (unsigned)f->count);
    f->size += muster_html_end(f->html, part);
    muster_run_json_trace(muster_html_begin(f->html), &run);
    snprintf(part, sizeof part, "trace-%u", (unsigned)f->count);
    f->size += muster_html_end(f->html, part);
    if (muster_trace_has_programs(t)) {
        muster_view_payloads_write(muster_html_begin(f->html), story, &choice);
        snprintf(part, sizeof part, "payloads-%u", (unsigned)f->count);
        f->size += muster_html_end(f->html, part);
    }
    muster_record_choice_free(&choice);
    size_t focus = t->count;
    for (uint32_t i = 0; i < story->step_count; i++)
        focus = story->step[i].hot ? story->step[i].record : focus;
    muster_node_states_write(muster_html_begin(f->html), t, focus, f->registry);
    snprintf(part, sizeof part, "states-%u", (unsigned)f->count);
    f->size += muster_html_end(f->html, part);
    muster_story_free(story);
    muster_report_file_baseline(f, NULL);
    return f->count++;
}

size_t muster_report_file_size(const struct muster_report_file *f)
{
    return f->size;
}

void muster_report_file_set_campaign(struct muster_report_file *f, uint64_t runs,
                                     muster_dur simulated, json_t *search)
{
    json_t *campaign = muster_json_put(f->index, "campaign", json_object());
    muster_json_put_integer(campaign, "runs", runs);
    muster_json_put_integer(campaign, "simulated_ns", simulated);
    muster_json_put(f->index, "search", json_incref(search));
}

int muster_report_file_close(struct muster_report_file *f, const struct muster_report_suite *suite,
                             json_t *causes)
{
    FILE *out = muster_html_begin(f->html);
    if (suite)
        muster_json_put(f->index, "causes", causes);
    muster_json_put(f->index, "printed", muster_printed_json());
    fputc('{', out);
    muster_json_print(out, f->index, JSON_COMPACT | JSON_EMBED, 0);
    if (suite) {
        fputs(",\"suite\":", out);
        muster_report_json(out, suite);
    }
    fputs("}", out);
    muster_html_end(f->html, "report");
    int error = muster_html_close(f->html);
    if (error)
        f->say("cannot write '%s': %s", f->path, strerror(-error));
    free(f);
    return error ? MUSTER_EXIT_IO : 0;
}
