/* SPDX-License-Identifier: Apache-2.0 */
/* Writes JUnit XML: a test suite for each scenario, a test case for each run. */
#include "config/yaml/inert_text.h"
#include "reports/report.h"
#include "reports/xml_text.h"

#include <inttypes.h>
#include <string.h>

static void print_seconds(FILE *out, const char *name, muster_dur d)
{
    fprintf(out, " %s=\"%" PRIu64 ".%03" PRIu64 "\"", name, d / MUSTER_SECOND,
            d % MUSTER_SECOND / MUSTER_MILLISECOND);
}

/* An error, unlike a failure, leaves open whether the code under test is correct. */
static bool is_error(const struct muster_report_run *r)
{
    return !muster_cause_is_failed_check(r->failure->cause);
}

static void print_failure(FILE *out, const struct muster_report_run *r)
{
    const struct muster_report_failure *f = r->failure;
    const char *tag = is_error(r) ? "error" : "failure";
    char instant[48];
    fprintf(out, "      <%s", tag);
    muster_xml_attribute(out, "type", f->property);
    muster_xml_attribute(out, "message", f->text);
    fputc('>', out);
    if (f->file[0]) {
        muster_xml_text(out, f->file, false);
        fprintf(out, ":%" PRIu32 ":%" PRIu32 "\n", f->line, f->column);
    }
    if (f->timed) {
        muster_report_instant(f->at, instant, sizeof instant);
        fprintf(out, "at %s (record %" PRIu64 ")\n", instant, f->record);
    }
    muster_xml_text(out, f->text, false);
    fputc('\n', out);
    muster_xml_text(out, f->difference, false);
    muster_xml_text(out, f->story, false);
    if (muster_cause_traits(f->cause).outcome)
        fprintf(out, "outcome: %s\n", muster_cause_traits(f->cause).outcome);
    fputs("reproduce: ", out);
    muster_xml_text(out, f->command, false);
    if (f->trace[0]) {
        fputs("\ntrace: ", out);
        muster_xml_text(out, f->trace, false);
    }
    fprintf(out, "</%s>\n", tag);
}

static void print_run(FILE *out, const struct muster_report_scenario *s,
                      const struct muster_report_run *r, bool files)
{
    char name[48];
    snprintf(name, sizeof name, "seed %" PRIu64, r->seed);
    fputs("    <testcase", out);
    muster_xml_attribute(out, "classname", s->name);
    muster_xml_attribute(out, "name", s->case_name ? s->case_name : name);
    if (files)
        muster_xml_attribute(out, "file", s->path);
    print_seconds(out, "time", r->wall);
    if (r->done && !r->failure) {
        fputs("/>\n", out);
        return;
    }
    fputs(">\n", out);
    if (r->failure)
        print_failure(out, r);
    else
        fputs("      <skipped/>\n", out);
    fputs("    </testcase>\n", out);
}

static void print_broken(FILE *out, const struct muster_report_scenario *s, bool files)
{
    fputs("  <testsuite", out);
    muster_xml_attribute(out, "name", s->name);
    fputs(" tests=\"1\" failures=\"0\" errors=\"1\" skipped=\"0\" time=\"0.000\">\n    <testcase",
          out);
    muster_xml_attribute(out, "classname", s->name);
    muster_xml_attribute(out, "name", s->case_name ? s->case_name : "load");
    if (files)
        muster_xml_attribute(out, "file", s->path);
    fputs(">\n      <error", out);
    muster_xml_attribute(out, "type", muster_report_verdict(s->broken));
    muster_xml_attribute(out, "message", s->problem ? s->problem : "");
    fputs("/>\n    </testcase>\n  </testsuite>\n", out);
}

struct tally {
    uint64_t tests, failures, errors, skipped;
    muster_dur time;
};

static struct tally count_runs(const struct muster_report_scenario *s)
{
    struct tally t = {0};
    if (!s->runs)
        return (struct tally){.tests = 1, .errors = 1};
    t.tests = s->seed_last - s->seed_first + 1;
    for (uint64_t i = 0; i < t.tests; i++) {
        const struct muster_report_run *r = &s->runs[i];
        t.skipped += !r->done;
        t.failures += r->failure && !is_error(r);
        t.errors += r->failure && is_error(r);
        t.time += r->wall;
    }
    return t;
}

static void print_tally(FILE *out, const struct tally *t)
{
    fprintf(out, " tests=\"%" PRIu64 "\" failures=\"%" PRIu64 "\" errors=\"%" PRIu64 "\"", t->tests,
            t->failures, t->errors);
    print_seconds(out, "time", t->time);
}

static void print_warnings(FILE *out, const struct muster_report_scenario *s)
{
    if (s->warning_count == 0 && !(s->notes && s->notes[0]))
        return;
    fputs("    <system-err>", out);
    for (uint32_t i = 0; i < s->warning_count; i++) {
        const struct muster_report_warning *w = &s->warnings[i];
        muster_xml_text(out, w->file, false);
        if (w->file[0])
            fprintf(out, ":%" PRIu32 ":%" PRIu32 ": ", w->line, w->column);
        fputs("warning: ", out);
        muster_xml_text(out, w->text, false);
        fputc('\n', out);
    }
    for (const char *const *note = s->notes; note && *note; note++) {
        fputs("note: ", out);
        muster_xml_text(out, *note, false);
        fputc('\n', out);
    }
    fputs("</system-err>\n", out);
}

static void print_suite(FILE *out, const struct muster_report_scenario *s, bool files)
{
    struct tally t = count_runs(s);
    if (!s->runs) {
        print_broken(out, s, files);
        return;
    }
    fputs("  <testsuite", out);
    muster_xml_attribute(out, "name", s->name);
    print_tally(out, &t);
    fprintf(out, " skipped=\"%" PRIu64 "\">\n", t.skipped);
    for (uint64_t i = 0; i < t.tests; i++)
        print_run(out, s, &s->runs[i], files);
    print_warnings(out, s);
    fputs("  </testsuite>\n", out);
}

void muster_report_junit(FILE *out, const struct muster_report_suite *suite)
{
    struct tally all = {0};
    for (uint32_t i = 0; i < suite->count; i++) {
        struct tally t = count_runs(&suite->scenarios[i]);
        all.tests += t.tests;
        all.failures += t.failures;
        all.errors += t.errors;
        all.time += t.time;
    }
    fputs("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"muster\"", out);
    print_tally(out, &all);
    fputs(">\n", out);
    for (uint32_t i = 0; i < suite->count; i++)
        print_suite(out, &suite->scenarios[i], suite->junit_files);
    fputs("</testsuites>\n", out);
}
