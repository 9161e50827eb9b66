/* SPDX-License-Identifier: Apache-2.0 */
/* See search_progress.h. */
#include "tools/muster/cli/search_progress.h"

#include "reports/report.h"
#include "sim/runner/run_costs.h"

#include <inttypes.h>
#include <stdarg.h>
#include <string.h>
#include <unistd.h>

#define TERMINAL_EVERY (200 * MUSTER_MILLISECOND)
#define LOG_EVERY      (10 * MUSTER_SECOND)
#define LINE_SIZE      256

static bool is_terminal;
static muster_time began;

__attribute__((constructor)) static void note_start(void)
{
    began = muster_runner_now();
}

static bool is_due(void)
{
    static muster_time next;
    const muster_time now = muster_runner_now();
    if (now < next)
        return false;
    const bool is_first = next == 0;
    is_terminal = isatty(STDERR_FILENO);
    next = now + (is_terminal ? TERMINAL_EVERY : LOG_EVERY);
    return is_terminal || !is_first;
}

void muster_search_progress_clear(void)
{
    if (is_terminal)
        fputs("\r\033[K", stderr);
}

/* A log gets a line only if more than the time has changed. */
static void show(const char *line)
{
    static char previous[LINE_SIZE];
    char elapsed[32];
    if (!is_terminal && strcmp(line, previous) == 0)
        return;
    snprintf(previous, sizeof previous, "%s", line);
    muster_report_duration(muster_runner_now() - began, elapsed, sizeof elapsed);
    const int width = (int)muster_report_width(stderr); /* a wrapped line cannot be erased */
    const int room = width - (int)strlen(elapsed) - (int)sizeof ": ";
    muster_search_progress_clear();
    fprintf(stderr, "%s: %.*s%s", elapsed, room > 0 ? room : LINE_SIZE, line,
            is_terminal ? "" : "\n");
}

static void show_shrinking(const struct muster_shrink_pool *pool, const char *what)
{
    const struct muster_shrink_stats *s = &pool->stats;
    char line[LINE_SIZE], sizes[96] = "";
    if (s->entries < s->entries_before)
        snprintf(sizes, sizeof sizes, ", %u of %u timeline entries left", (unsigned)s->entries,
                 (unsigned)s->entries_before);
    snprintf(line, sizeof line, "%s %s: run %" PRIu64 "%s",
             pool->is_sampling ? "measuring the rate of" : "shrinking", what, s->runs, sizes);
    show(line);
}

uint64_t muster_search_other_runs(const struct muster_fuzz *x)
{
    uint64_t all = 0;
    for (enum muster_purpose i = 0; i < MUSTER_PURPOSES; i++)
        all += muster_cost_of(i).runs;
    return muster_time_since(all, x->runs + x->file_runs);
}

static void show_campaign(const struct muster_fuzz *x)
{
    char line[LINE_SIZE], pass[48] = "";
    uint32_t cells = 0, left = 0;
    for (uint32_t i = 0; x->draws && i < x->frame_count; i++) {
        const struct muster_matrix *m = x->frames[i].matrix;
        const struct muster_matrix_totals totals =
            m ? muster_matrix_total(m) : (struct muster_matrix_totals){0};
        cells += totals.first_pass;
        left += totals.first_pass_left;
    }
    if (left > 0)
        snprintf(pass, sizeof pass, "first pass %" PRIu32 " of %" PRIu32 ", ", cells - left, cells);
    snprintf(line, sizeof line, "%s%s%" PRIu64 " %s with faults and %" PRIu64 " %s, %" PRIu64
             " failed", x->draws ? "" : "rerunning stored inputs, ", pass, x->runs,
             x->runs == 1 ? "run" : "runs", muster_search_other_runs(x),
             muster_search_other_runs(x) == 1 ? "other" : "others", x->failed);
    show(line);
}

void muster_search_progress_step(const char *format, ...)
{
    static muster_time first;
    char line[LINE_SIZE];
    va_list arguments;
    first = first ? first : muster_runner_now();
    if (muster_runner_now() - first < TERMINAL_EVERY || !is_due()) /* most steps are over by then */
        return;
    va_start(arguments, format);
    (void)vsnprintf(line, sizeof line, format, arguments);
    va_end(arguments);
    show(line);
}

void muster_search_progress_fuzz(const struct muster_fuzz *x,
                                 const struct muster_shrink_pool *shrinking)
{
    if (x->learns) {
        muster_search_progress_step("running %s without added faults",
                                    x->frames[x->frame_of[0]].name);
        return;
    }
    if (!is_due())
        return;
    if (shrinking && x->request.shrinks)
        show_shrinking(shrinking, x->findings[x->settled].property);
    else
        show_campaign(x);
}

void muster_search_progress_shrink(const struct muster_shrink_pool *pool)
{
    if (is_due())
        show_shrinking(pool, "the failure");
}

void muster_search_progress_test(uint64_t runs, uint64_t seed)
{
    char line[LINE_SIZE];
    snprintf(line, sizeof line, "searching: run %" PRIu64 ", seed %" PRIu64, runs, seed);
    if (is_due())
        show(line);
}
