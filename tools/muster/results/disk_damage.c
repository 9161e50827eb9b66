/* SPDX-License-Identifier: Apache-2.0 */
/* See disk_damage.h. */
#include "tools/muster/results/disk_damage.h"

#include "config/yaml/inert_text.h"
#include "config/yaml/path_beside.h"
#include "reports/report.h"
#include "reports/story/clues.h"
#include "reports/story/impossible_read.h"
#include "reports/story/suspect_files.h"
#include "sim/os/external_tool.h"
#include "tools/muster/cli/options.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define SHOWN_MAX 25 /* all that one crash can report */

static bool is_damage(const struct muster_trace *t, const struct muster_record *r,
                      muster_time until)
{
    return r->kind == MUSTER_EVENT_DISK_DAMAGED && r->process < t->name_count &&
           r->data.size > 0 && r->time <= until;
}

void muster_disk_damage_print(FILE *out, const struct muster_trace *t)
{
    const struct muster_record *r;
    struct muster_record last = {.process = MUSTER_NOBODY};
    const muster_time until = muster_time_of_failure(t);
    struct muster_memory m = {0};
    size_t total = 0;
    for (size_t i = 0; t->property && (r = muster_trace_at(t, i)); i++)
        total += is_damage(t, r, until);
    for (size_t i = 0, left = total; left > 0 && (r = muster_trace_at(t, i)); i++) {
        char time[32];
        if (!is_damage(t, r, until) || left-- > SHOWN_MAX)
            continue;
        muster_report_instant(r->time, time, sizeof time);
        if (r->process != last.process || r->time != last.time)
            muster_inert_printf(out, "\n    What the disk of %s lost at %s:\n",
                                t->names[r->process], time);
        muster_inert_printf(out, "      %s\n", muster_damage_words(r->data, &m));
        last = *r;
    }
    muster_memory_free(&m);
    if (total > SHOWN_MAX)
        fprintf(out, "    The trace has %zu earlier `disk.damaged` events.\n", total - SHOWN_MAX);
}

/* The record of the crash that has damaged the first file in the summary, or null. */
static const struct muster_record *find_blamed(const struct muster_trace *t,
                                               struct muster_memory *m)
{
    enum muster_blame_state state;
    const struct muster_damaged_files named = muster_damaged_files_named(t, m, &state);
    if (named.count == 0 || (state != MUSTER_BLAME_CONFIRMED && muster_clues_blame_dependency(t)))
        return NULL;
    struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_DISK_DAMAGED);
    muster_kinds_add(&kinds, MUSTER_EVENT_CRASH);
    for (size_t i = 0; (i = muster_trace_find(t, &kinds, i)) != MUSTER_NO_RECORD; i++) {
        const struct muster_record *r = muster_trace_at(t, i);
        if (r->process == named.at->node && r->time >= named.at->damaged)
            return r;
    }
    return NULL;
}

/* The instant is a record, because `--at` with the time of a fault stops before that fault. */
static void print_replay(FILE *out, const struct muster_trace *t, const struct muster_record *r,
                         const struct muster_run_source *source, struct muster_memory *m)
{
    const char *name = muster_path_name(source->path);
    muster_options_print_quoted(out, source->program);
    fputs(source->path[0] == '-' ? " replay ./" : " replay ", out);
    muster_options_print_quoted(out, source->path);
    if (source->names_seed)
        fprintf(out, " --seed %" PRIu64, t->seed);
    fprintf(out, " --at %" PRIu64 " --node ", r->number);
    muster_options_print_quoted(out, t->names[r->process]);
    fputs(" --copy ", out);
    muster_options_print_quoted(out,
                                muster_tool_format(m, "disk-%.*s", (int)strcspn(name, "."), name));
}

void muster_disk_damage_print_copy(FILE *out, const struct muster_trace *t,
                                   const struct muster_run_source *source)
{
    struct muster_memory m = {0};
    const struct muster_record *r = t->property && t->text ? find_blamed(t, &m) : NULL;
    char *command = NULL, time[32];
    size_t size;
    FILE *text = r ? open_memstream(&command, &size) : NULL;
    if (text) {
        if (source->path)
            print_replay(text, t, r, source, &m);
        else
            fprintf(text, "%s --trace-dir traces", source->rerun);
        if (fclose(text) != 0)
            muster_memory_short();
        muster_report_instant(r->time, time, sizeof time);
        muster_inert_printf(out, "    to copy the disk of %s after the crash at %s%s:\n",
                            t->names[r->process], time, source->path ? "" : ", first save a trace");
        muster_inert_printf(out, "      %s\n", command);
    }
    free(command);
    muster_memory_free(&m);
}
