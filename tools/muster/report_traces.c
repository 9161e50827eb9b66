/* SPDX-License-Identifier: Apache-2.0 */
/* `muster report` makes one HTML file of traces. */
#include "config/yaml/memory.h"
#include "reports/recordings.h"
#include "reports/report.h"
#include "reports/report_file.h"
#include "reports/shown_path.h"
#include "sim/scenario/stored/relocate.h"
#include "sim/scenario/time_option.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/cli/output_checks.h"
#include "tools/muster/cli/paths.h"
#include "tools/muster/cli/trace_file.h"
#include "tools/muster/results/code_coverage.h"
#include "tools/muster/results/failure.h"

#include <stdlib.h>
#include <string.h>

/* The report begins with the first trace that can be read: without any there is none. */
struct output {
    const char *path;
    const struct muster_registry *registry;
    struct muster_report_file *file;
    struct muster_trace **recording; /* of members: they are joined at the end */
    size_t recordings;
};

static const struct muster_option options[] = {
    {"--output", "FILE", "write the report here; - is standard output [report.html]", "-o",
     MUSTER_OPTION_INTO(TEXT, output, path), .path = MUSTER_PATH_REPORT},
    {NULL},
};

/* The texts behind a word, such as "--with ", in the names of a trace's sources, with commas
 * between them. From the heap; null: there is none. */
static char *join_options(const struct muster_trace *t, const char *word)
{
    const size_t length = strlen(word);
    struct muster_memory m = {0};
    char *joined = NULL;
    for (const struct muster_source *s = t->sources.first; s; s = s->next) {
        char *longer = NULL;
        if (strncmp(s->path, word, length) != 0)
            continue;
        if (asprintf(&longer, "%s%s%s", joined ? joined : "", joined ? "," : "",
                     muster_source_shown_name(s, &m) + length) < 0)
            muster_memory_short();
        free(joined);
        joined = longer;
    }
    muster_memory_free(&m);
    return joined;
}

/* The command that repeats the run of a trace, from the heap; null: members have recorded it. */
static char *make_command(const struct muster_trace *t)
{
    if (muster_trace_is_recording(t))
        return NULL;
    char *process = join_options(t, MUSTER_SOURCE_PROCESS),
         *change = join_options(t, MUSTER_SOURCE_WITH);
    muster_shown_text_keep(t->scenario);
    muster_shown_text_keep(process ? process : "");
    muster_shown_text_keep(change ? change : "");
    const struct muster_failure_request request = {
        .path = t->scenario,
        .program = "muster",
        .time = muster_time_option_of(&t->sources),
        .process = process,
        .change = change,
    };
    char *command = muster_failure_command(&request, t->seed, false);
    free(process);
    free(change);
    return command;
}

/* Add a trace to the report. Returns 0, or an exit code after a message. */
static int add_run(struct output *x, const struct muster_trace *t)
{
    if (!x->file)
        x->file = muster_report_file_create(x->path, x->registry, muster_options_say);
    if (!x->file)
        return MUSTER_EXIT_IO;
    char *command = make_command(t);
    muster_report_file_add(x->file, t, command, NULL, 0);
    free(command);
    return 0;
}

static struct muster_diagnostics *new_diagnostics(void)
{
    return memset(muster_memory_need(sizeof(struct muster_diagnostics)), 0,
                  sizeof(struct muster_diagnostics));
}

/* Add a trace to the report, print *d, and free both. t: null after an error in *d. Returns 0 or an
 * exit code. */
static int add_and_free(struct output *x, struct muster_trace *t, struct muster_diagnostics *d)
{
    int code = t ? add_run(x, t) : 0;
    if (!t || !muster_trace_verify(t, d))
        code = muster_trace_file_code(d);
    muster_diagnostics_print(d, stderr);
    muster_trace_free(t);
    free(d);
    return code;
}

static bool is_lcov(const char *path)
{
    const char *suffix = strrchr(path, '.');
    return suffix && (strcmp(suffix, ".info") == 0 || strcmp(suffix, ".lcov") == 0);
}

static int read_coverage(struct output *x, const char *path)
{
    const int code = muster_code_coverage_read(path);
    if (code == 0 && !x->file)
        x->file = muster_report_file_create(x->path, x->registry, muster_options_say);
    return code || x->file ? code : MUSTER_EXIT_IO;
}

/* Read a trace, and add it or, if a member has recorded it, keep it. Returns 0, or an exit code
 * after a message. */
static int read_trace(struct output *x, const char *path)
{
    struct muster_diagnostics *d = new_diagnostics();
    struct muster_trace *t = muster_trace_file_verified(path, d);
    if (t)
        muster_trace_file_warn_of_cut(t, d);
    if (!t || !muster_trace_is_recording(t))
        return add_and_free(x, t, d);
    x->recording[x->recordings++] = t;
    muster_diagnostics_print(d, stderr);
    free(d);
    return 0;
}

/* Add the recordings: those of one cluster as one run. */
static int add_recordings(struct output *x)
{
    int code = 0;
    for (size_t first = 0; first < x->recordings && code == 0;) {
        size_t end = first + 1;
        for (size_t i = end; i < x->recordings; i++) {
            struct muster_trace *t = x->recording[i];
            if (!muster_recording_fits(x->recording[first], t))
                continue;
            x->recording[i] = x->recording[end];
            x->recording[end++] = t;
        }
        struct muster_diagnostics *d = new_diagnostics();
        code = add_and_free(x, muster_recordings_join(x->recording + first, end - first, d), d);
        first = end;
    }
    for (size_t i = 0; i < x->recordings; i++)
        muster_trace_free(x->recording[i]);
    return code;
}

static int write_report(struct output *x, const struct muster_options *o)
{
    int code = 0;
    x->recording = muster_memory_need((size_t)o->operand_count * sizeof(struct muster_trace *));
    for (int i = 0; i < o->operand_count; i++) {
        const char *path = muster_options_operand(o, i);
        code = muster_more_severe(code, (is_lcov(path) ? read_coverage : read_trace)(x, path));
    }
    code = muster_more_severe(code, add_recordings(x));
    free(x->recording);
    if (x->file)
        code = muster_more_severe(code, muster_report_file_close(x->file, NULL, NULL));
    return code;
}

static int run(struct muster_options *o, const struct muster_registry *registry)
{
    struct output x = {.path = "report.html", .registry = registry};
    if (muster_options_read(o, &x, NULL) != 0)
        return MUSTER_EXIT_USAGE;
    if (!o->operand)
        return muster_options_usage(o, "no trace given");
    for (int i = 0; i < o->operand_count; i++) /* the default is not on the command line */
        if (muster_is_same_file(muster_options_operand(o, i), x.path))
            return muster_options_usage(o, "'%s' is the trace itself: name another file", x.path);
    const int code = muster_outputs_check(o);
    return code ? code : write_report(&x, o);
}

const struct muster_command muster_command_report = {
    .name = "report",
    .operands = "TRACE…",
    .summary = "write a single-file HTML report of traces, and of coverage in .info files",
    .options = options,
    .run = run,
};
