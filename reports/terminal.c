/* SPDX-License-Identifier: Apache-2.0 */
/* Prints results for people, at a terminal or in the log of a CI job. */
#include "config/yaml/inert_text.h"
#include "reports/report.h"

#include <inttypes.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#define RED   "\033[31m"
#define GREEN "\033[32m"
#define AMBER "\033[33m"
#define BOLD  "\033[1m"
#define PLAIN "\033[0m"

#define SHOWN_MAX  3  /* failures of one scenario that are printed in full */
#define LISTED_MAX 20 /* further seeds that are listed */
#define SPANS_MAX  4  /* parts of a range of seeds that are listed */

static const char *style(bool color, const char *code)
{
    return color ? code : "";
}

uint32_t muster_report_width(FILE *out)
{
    struct winsize size;
    bool known = isatty(fileno(out)) && ioctl(fileno(out), TIOCGWINSZ, &size) == 0;
    return known ? size.ws_col : 0;
}

static void make_span(char *text, size_t size, uint64_t first, uint64_t last)
{
    if (first == last)
        snprintf(text, size, "%" PRIu64, first);
    else
        snprintf(text, size, "%" PRIu64 "..%" PRIu64, first, last);
}

/* Write the seeds that ran if some did not: "1..64, 97..103 of ". */
static void make_spans(char *text, size_t size, const struct muster_report_scenario *s)
{
    uint64_t count = s->seed_last - s->seed_first + 1;
    uint32_t spans = 0;
    size_t n = 0;
    for (uint64_t i = 0; i < count && spans <= SPANS_MAX; i++) {
        if (!s->runs[i].done)
            continue;
        char span[48];
        uint64_t first = i;
        while (i + 1 < count && s->runs[i + 1].done)
            i++;
        make_span(span, sizeof span, s->runs[first].seed, s->runs[i].seed);
        n += (size_t)snprintf(text + n, size - n, "%s%s", spans > 0 ? ", " : "",
                              spans < SPANS_MAX ? span : "…");
        spans++;
    }
    snprintf(text + n, size - n, " of ");
}

static void write_seeds(char *text, size_t size, const struct muster_report_scenario *s,
                        const struct muster_report_total *total)
{
    char ran[256] = "", whole[48];
    if (total->not_run > 0)
        make_spans(ran, sizeof ran, s);
    make_span(whole, sizeof whole, s->seed_first, s->seed_last);
    snprintf(text, size, "%s %s%s", s->seed_first == s->seed_last ? "seed" : "seeds", ran, whole);
}

/* How many times faster than real time the runs were. Each takes at least a microsecond. */
static uint64_t speed(const struct muster_report_total *total)
{
    muster_dur wall = total->wall > MUSTER_MICROSECOND ? total->wall : MUSTER_MICROSECOND;
    return total->simulated / wall;
}

/* Print how often the expected failure came: "as expected, one_leader fails in 12 of 20". */
static void print_expected(FILE *out, const struct muster_report_scenario *s,
                           const struct muster_report_total *total)
{
    uint64_t failed = 0;
    for (uint64_t i = 0; s->expected && i <= s->seed_last - s->seed_first; i++)
        failed += s->runs[i].expected_failure;
    if (failed > 0)
        fprintf(out, "  as expected, %s fails in %" PRIu64 " of %" PRIu64, s->expected, failed,
                total->runs);
}

/* Print the columns behind the seeds. `room`: of the terminal's line; 0: as much as they take. A
 * narrow terminal gets fewer of them: the speed goes first, and the hash last. */
static void print_columns(FILE *out, const struct muster_report_scenario *s,
                          const struct muster_report_total *total, uint32_t room)
{
    enum { NODES, TIMES, SPEED, HASH, COLUMNS };
    static const uint8_t dispensable[] = {SPEED, NODES, TIMES, HASH};
    char column[COLUMNS][80], simulated[32], wall[32];
    size_t size = 0;
    muster_report_duration(total->simulated, simulated, sizeof simulated);
    muster_report_duration(total->wall, wall, sizeof wall);
    snprintf(column[NODES], sizeof column[0], "  %2" PRIu32 " %s", s->nodes,
             s->nodes == 1 ? "node " : "nodes");
    snprintf(column[TIMES], sizeof column[0], "  %8s in %7s", simulated, wall);
    snprintf(column[SPEED], sizeof column[0], "  %7" PRIu64 "x", speed(total));
    snprintf(column[HASH], sizeof column[0], "  %016" PRIx64, total->hash);
    if (s->real_traces) { /* no such run is like another */
        column[SPEED][0] = 0;
        snprintf(column[HASH], sizeof column[0], "  real processes");
    }
    for (uint32_t i = 0; i < COLUMNS; i++)
        size += strlen(column[i]);
    for (uint32_t i = 0; room > 0 && size > room && i < COLUMNS; i++) {
        size -= strlen(column[dispensable[i]]);
        column[dispensable[i]][0] = 0;
    }
    for (uint32_t i = 0; i < COLUMNS; i++)
        fputs(column[i], out);
}

void muster_report_line(FILE *out, const struct muster_report_scenario *s, int name_width,
                        bool color)
{
    struct muster_report_total total;
    char seeds[320];
    muster_report_sum(s, &total);
    bool passed = total.code == MUSTER_REPORT_PASSED;
    const char *word = passed ? "passed" : "FAILED", *tone = passed ? GREEN : RED;
    if (passed && total.not_run > 0) {
        word = "partly";
        tone = AMBER;
    }
    if (s->not_played) {
        fprintf(out, "%sskipped%s", style(color, AMBER), style(color, PLAIN));
        muster_inert_printf(out, " %-*s  %s\n", name_width, s->name, s->not_played);
        return;
    }
    fprintf(out, "%s%s%s", style(color, tone), word, style(color, PLAIN));
    muster_inert_printf(out, "  %-*s", name_width, s->name);
    if (!s->runs) {
        fprintf(out, "  the file %s\n",
                s->broken == MUSTER_REPORT_IO ? "cannot be read" : "is invalid");
        return;
    }
    write_seeds(seeds, sizeof seeds, s, &total);
    int printed = 8 + name_width + fprintf(out, "  %-13s", seeds);
    int width = (int)muster_report_width(out);
    print_columns(out, s, &total,
                  width == 0        ? 0
                  : width > printed ? (uint32_t)(width - printed)
                                    : 1);
    print_expected(out, s, &total);
    fputc('\n', out);
}

/* Print a text with every line indented. */
static void print_indented(FILE *out, const char *text, const char *indent)
{
    while (*text) {
        size_t length = strcspn(text, "\n");
        muster_inert_printf(out, "%s%.*s\n", indent, (int)length, text);
        text += length + (text[length] == '\n');
    }
}

static void print_failure(FILE *out, const struct muster_report_run *r, bool color)
{
    const struct muster_report_failure *f = r->failure;
    char instant[48];
    fprintf(out, "  %sseed %" PRIu64 ": %s%s", style(color, BOLD), r->seed, f->property,
            style(color, PLAIN));
    if (f->file[0])
        muster_inert_printf(out, " %s:%" PRIu32 ":%" PRIu32, f->file, f->line, f->column);
    fputs(!muster_cause_is_failed_check(f->cause) ? muster_cause_traits(f->cause).note
          : muster_cause_traits(f->cause).code == MUSTER_REPORT_VIOLATED ? " violated"
                                                                         : " not met",
          out);
    if (f->timed) {
        muster_report_instant(f->at, instant, sizeof instant);
        fprintf(out, " at %s (record %" PRIu64 ")", instant, f->record);
    }
    fputc('\n', out);
    print_indented(out, f->text, "    ");
    if (f->identity && f->identity[0])
        muster_inert_printf(out, "    identity: %s\n", f->identity);
    if (f->difference[0]) {
        fputs("    the two runs differ here:\n", out);
        print_indented(out, f->difference, "    ");
    }
    if (f->story[0])
        fprintf(out, "\n%s\n", f->story);
    if (f->command[0])
        muster_inert_printf(out, "    reproduce: %s\n", f->command);
    if (f->trace[0])
        muster_inert_printf(out, "    trace: %s\n", f->trace);
}

static void print_how_often(FILE *out, const struct muster_report_scenario *s)
{
    struct muster_report_total total;
    muster_report_sum(s, &total);
    fprintf(out,
            "  %" PRIu64 " of %" PRIu64
            " %s failed. A seed picks the faults, but real processes keep "
            "their own\n  time: another run may differ.\n",
            total.failed, total.runs, total.runs == 1 ? "run" : "runs");
}

void muster_report_failures(FILE *out, const struct muster_report_scenario *s, bool color)
{
    uint64_t shown = 0, listed = 0, failed = 0;
    uint64_t count = s->runs ? s->seed_last - s->seed_first + 1 : 0;
    for (uint64_t i = 0; i < count; i++)
        failed += s->runs[i].failure != NULL;
    for (uint64_t i = 0; i < count; i++) {
        if (!s->runs[i].failure)
            continue;
        if (shown < SHOWN_MAX) {
            shown++;
            print_failure(out, &s->runs[i], color);
            if (shown == SHOWN_MAX && failed > shown)
                fprintf(out, "  %" PRIu64 " more %s", failed - shown,
                        failed - shown == 1 ? "run failed: seed" : "runs failed: seeds");
        } else if (listed++ < LISTED_MAX) {
            fprintf(out, "%s%" PRIu64, listed == 1 ? " " : ", ", s->runs[i].seed);
        }
    }
    if (failed > SHOWN_MAX)
        fprintf(out, "%s\n", listed > LISTED_MAX ? ", …" : "");
    if (failed > 0 && s->real_traces)
        print_how_often(out, s);
}

void muster_report_summary(FILE *out, const struct muster_report_suite *suite, bool color)
{
    uint64_t runs = 0, passed = 0, failed = 0, partly = 0, skipped = 0, invalid = 0, unread = 0;
    char wall[32];
    for (uint32_t i = 0; i < suite->count; i++) {
        struct muster_report_total total;
        muster_report_sum(&suite->scenarios[i], &total);
        runs += total.runs;
        if (!suite->scenarios[i].runs) {
            invalid += total.code == MUSTER_REPORT_INVALID;
            unread += total.code == MUSTER_REPORT_IO;
            continue;
        }
        bool good = total.code == MUSTER_REPORT_PASSED;
        failed += total.runs > 0 && !good;
        passed += good && total.not_run == 0;
        partly += good && total.runs > 0 && total.not_run > 0;
        skipped += good && total.runs == 0;
    }
    muster_report_duration(suite->wall, wall, sizeof wall);
    const char *tone = failed + invalid + unread > 0 ? RED : partly + skipped > 0 ? AMBER : GREEN;
    fprintf(out, "%s%" PRIu32 " %s, %" PRIu64 " %s: %" PRIu64 " passed, %" PRIu64 " failed",
            style(color, tone), suite->count, suite->count == 1 ? "scenario" : "scenarios", runs,
            runs == 1 ? "run" : "runs", passed, failed);
    if (invalid > 0)
        fprintf(out, ", %" PRIu64 " invalid", invalid);
    if (unread > 0)
        fprintf(out, ", %" PRIu64 " unreadable", unread);
    if (partly > 0)
        fprintf(out, ", %" PRIu64 " partly run", partly);
    if (skipped > 0)
        fprintf(out, ", %" PRIu64 " not run", skipped);
    fprintf(out, "%s (%s)\n", style(color, PLAIN), wall);
}
