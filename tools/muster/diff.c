/* SPDX-License-Identifier: Apache-2.0 */
/* `muster diff` shows the first record in which two traces differ; of runs with different seeds,
 * the first event. */
#include "config/yaml/inert_text.h"
#include "reports/diff_runs.h"
#include "reports/report.h"
#include "sim/trace/trace.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/cli/trace_file.h"

#include <stdlib.h>

static const struct muster_option options[] = {{NULL, NULL, NULL}};

/* One of the two traces. */
struct operand {
    struct muster_trace *trace; /* null: it could not be opened */
    struct muster_diagnostics diagnostics;
};

/* Returns 0, or the exit code for what is wrong with either trace. */
static int verify_both(struct operand both[static 2])
{
    int code = 0;
    for (int i = 0; i < 2; i++)
        if (!both[i].trace || !muster_trace_verify(both[i].trace, &both[i].diagnostics))
            code = muster_more_severe(code, muster_trace_file_code(&both[i].diagnostics));
    return code;
}

/* line: empty if the trace has no further record. */
static void print_side(const struct muster_trace *t, const char *line)
{
    muster_inert_printf(stdout, "  %s: %s\n", t->path,
                        line[0]       ? line
                        : t->complete ? "(nothing)"
                                      : MUSTER_DIFF_CUT_WORDS);
}

static int print_divergence(const struct muster_trace *a, const struct muster_trace *b,
                            const struct muster_divergence *d)
{
    if (!d->found) {
        printf("same: %zu records\n", a->count);
        return 0;
    }
    printf("%s\n", d->text);
    if (d->number) {
        print_side(a, d->expected);
        print_side(b, d->actual);
    }
    return MUSTER_REPORT_DIVERGED;
}

/* Records are compared while the traces are read for the first time. */
static int compare(struct operand both[static 2])
{
    const struct muster_trace *a = both[0].trace, *b = both[1].trace;
    const bool by_records = a && b && !muster_diff_is_of_runs(a, b);
    struct muster_divergence d;
    if (by_records)
        muster_trace_diff(a, b, &d);
    int code = verify_both(both);
    if (code)
        return code;
    for (int i = 0; i < 2; i++)
        muster_trace_file_warn_of_cut(both[i].trace, &both[i].diagnostics);
    if (by_records)
        return print_divergence(a, b, &d);
    const bool differ = muster_diff_runs(stdout, a, b);
    code = verify_both(both);
    return code == 0 && differ ? MUSTER_REPORT_DIVERGED : code;
}

static int run(struct muster_options *o, const struct muster_registry *)
{
    char *path[2];
    int count;
    if (!muster_options_operands(o, 2, 2, path, &count))
        return MUSTER_EXIT_USAGE;
    struct operand *both = calloc(2, sizeof *both);
    if (!both)
        return MUSTER_EXIT_INTERNAL;
    for (int i = 0; i < 2; i++)
        both[i].trace = muster_trace_file_open(path[i], &both[i].diagnostics);
    const int code = compare(both);
    for (int i = 0; i < 2; i++) {
        muster_diagnostics_print(&both[i].diagnostics, stderr);
        muster_trace_free(both[i].trace);
    }
    free(both);
    return code;
}

const struct muster_command muster_command_diff = {
    .name = "diff",
    .operands = "TRACE TRACE",
    .summary = "show the first differing record of two runs, or major event across seeds or "
               "scenarios",
    .options = options,
    .run = run,
};
