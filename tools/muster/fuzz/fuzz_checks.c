/* SPDX-License-Identifier: Apache-2.0 */
/* Says what a campaign has checked, so that a pass is not taken for more than it is: how many runs
 * exercised each check, which checks were dropped, and all warnings. */
#include "tools/muster/fuzz/fuzz_command.h"

#include "config/yaml/fields.h"
#include "config/yaml/inert_text.h"
#include "reports/json_text.h"
#include "sim/history/workload.h"
#include "sim/builtin/registry.h"
#include "sim/hosts/command/command_matches.h"
#include "sim/world/merge_mistakes.h"
#include "sim/world/overtime.h"
#include "tools/muster/found_warnings.h"

#include <inttypes.h>
#include <stdarg.h>

/* These describe the scenario's own timeline, and need not hold under other faults. */
static const char *const dropped_keys[] = {"expect", "must_reach", NULL};

static bool has_key(const struct muster_scenario *s, const char *key)
{
    const struct muster_doc *list = muster_field_value(s->root, key);
    return list && list->first;
}

/* Built-in configs are not the user's scenarios. */
static uint32_t count_scenarios(const struct muster_fuzz_command *c)
{
    return c->suite.count > 0 ? c->campaign.frame_count : 0;
}

static bool has_checking_command(const struct muster_scenario *s)
{
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (s->timeline[i].verb == MUSTER_DO_EXEC && !s->timeline[i].exec.may_fail)
            return true;
    return false;
}

/* Whether the user relies on a check, as opposed to a default one that may not apply. */
static bool is_expected(const struct muster_scenario *s, const struct muster_turns *t, uint32_t i)
{
    const struct muster_property *p = s->properties[i].property;
    return s->properties[i].named || t->check[i].was_missed || p == &muster_recovery_property ||
           (strcmp(p->name, "commands_succeed") == 0 && has_checking_command(s));
}

/* ---- warnings and the exit code ---- */

void muster_fuzz_warn(struct muster_fuzz_command *c, const char *format, ...)
{
    char text[512];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    muster_options_say("warning: %s", text);
    muster_warnings_put(&c->warnings, (struct muster_mark){0}, text, NULL);
}

__attribute__((format(printf, 2, 3))) static void fail(struct muster_fuzz_command *c,
                                                       const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(c->campaign.problem, sizeof c->campaign.problem, format, arguments);
    va_end(arguments);
    muster_inert_printf(stdout, "FAILED  %s\n", c->campaign.problem);
    c->campaign.code = muster_report_graver(c->campaign.code, MUSTER_REPORT_UNMET);
}

/* A campaign does not pass if the runs of one of its scenarios could not have failed. */
static void judge_scenario(struct muster_fuzz_command *c, uint32_t frame, bool would_pass)
{
    const struct muster_scenario *s = c->campaign.frames[frame].scenario;
    const struct muster_turns *t = &c->campaign.turns[frame];
    const char *note = muster_cause_traits(MUSTER_CAUSE_UNEXERCISED).note;
    bool has_other_checks = false;
    if (t->runs == 0) {
        muster_fuzz_warn(c, "%s got no run; raise '--runs' or '--time'", s->name);
        return;
    }
    for (uint32_t i = 0; i < s->property_count; i++) {
        const struct muster_property *p = s->properties[i].property;
        has_other_checks |= t->check[i].runs > 0 && p != &muster_recovery_property &&
                            strcmp(p->name, "service_runs") != 0;
        if (t->check[i].runs > 0 || !is_expected(s, t, i))
            continue;
        if (p == &muster_finally_property && would_pass && t->exercised)
            fail(c, "%s%s: `finally` could start in no run; `muster run` says why", s->name, note);
        else if (p == &muster_workload_runs && would_pass && t->exercised)
            fail(c, "%s%s: a workload command never succeeded; `muster run` says why", s->name,
                 note);
        else
            muster_fuzz_warn(c, "%s: %s was never exercised", s->name, p->name);
    }
    if (has_key(s, "expect") && !has_other_checks && would_pass)
        muster_fuzz_warn(c, "%s: `expect` is its only check, and a campaign drops it; write a "
                            "property or `finally` instead", s->name);
    if (!t->exercised && would_pass)
        fail(c, "%s%s: no run checked a property under `always` or `eventually`%s", s->name, note,
             s->final_count > 0 ? ", or started `finally`" : "");
}

static void warn_of_goals(struct muster_fuzz_command *c)
{
    struct muster_warnings missed = {0};
    muster_goals_list(c->campaign.runner.goals, &missed);
    for (uint32_t i = 0; i < missed.count; i++) {
        bool is_unused = count_scenarios(c) > 0;
        for (uint32_t k = 0; is_unused && k < count_scenarios(c); k++)
            is_unused =
                service_matches_is_unused(c->campaign.frames[k].scenario, missed.at[i].text);
        if (!is_unused)
            muster_fuzz_warn(c, "%s", missed.at[i].text);
    }
    muster_warnings_free(&missed);
}

/* They were printed when the files were loaded. */
static void add_lint_warnings(struct muster_fuzz_command *c, const struct muster_warnings *lint)
{
    for (uint32_t i = 0; i < lint->count; i++) {
        const struct muster_source file = {.path = lint->at[i].file};
        const struct muster_mark mark = {&file, lint->at[i].line, lint->at[i].column};
        muster_warnings_put(&c->warnings, mark, lint->at[i].text, NULL);
    }
}

void muster_fuzz_judge(struct muster_fuzz_command *c, bool is_complete)
{
    struct muster_fuzz *x = &c->campaign;
    const bool would_pass = x->runs > 0 && x->failed == 0 && is_complete;
    const bool has_searched = x->runs > 0 && !(x->request.stops_at_first && x->failed > 0);
    char text[400];
    for (uint32_t i = 0; i < c->suite.count; i++)
        add_lint_warnings(c, &c->suite.at[i].warnings);
    /* Under --strict these have failed their runs, and may be known findings. */
    for (uint32_t i = 0; i < x->mistakes.count && !c->strict; i++)
        muster_fuzz_warn(c, "%s", muster_mistake_describe(&x->mistakes.at[i], text, sizeof text));
    if (x->runner.goals && has_searched)
        warn_of_goals(c);
    for (uint32_t i = 0; has_searched && i < count_scenarios(c); i++)
        judge_scenario(c, i, would_pass);
    if (would_pass && x->tally.runs > 0 && x->tally.idle_runs == x->tally.runs)
        muster_fuzz_warn(c, "no added fault had an effect; allow other kinds under `fuzz`, or add "
                            "a workload");
    if (would_pass && x->invalid >= x->runs)
        x->code = muster_report_graver(x->code, MUSTER_EXIT_INVALID);
    if (c->strict && c->warnings.count > 0 && x->code == 0)
        fail(c, "strict: %s", c->warnings.at[0].text);
}

/* ---- output ---- */

static void print_scenario(const struct muster_scenario *s, const struct muster_turns *t)
{
    uint32_t listed = 0, built_in = 0;
    muster_inert_printf(stdout, "%s: runs that exercised each check:", s->name);
    for (uint32_t i = 0; i < s->property_count; i++) {
        const struct muster_property *p = s->properties[i].property;
        if (is_expected(s, t, i) || (t->check[i].runs > 0 && !muster_property_is_of_musterd(p)))
            muster_inert_printf(stdout, "%s %s %" PRIu64, listed++ > 0 ? "," : "", p->name,
                                t->check[i].runs);
        else
            built_in += t->check[i].runs > 0;
    }
    if (built_in > 0)
        printf(" (%" PRIu32 " more with --json)", built_in);
    puts(listed + built_in > 0 ? "" : " none");
    for (const char *const *key = dropped_keys; *key; key++)
        if (has_key(s, *key))
            muster_inert_printf(stdout, "%s: not checked: `%s`, which added faults may break\n",
                                s->name, *key);
    if (s->recovery == MUSTER_RECOVERY_WAIVED)
        muster_inert_printf(stdout, "%s: not checked: `recovery`, which is false\n", s->name);
}

void muster_fuzz_print_checks(const struct muster_fuzz_command *c)
{
    for (uint32_t i = 0; i < count_scenarios(c); i++)
        if (c->campaign.turns[i].runs > 0)
            print_scenario(c->campaign.frames[i].scenario, &c->campaign.turns[i]);
}

static void write_scenario(FILE *out, const struct muster_scenario *s, const struct muster_turns *t)
{
    uint32_t checks = 0, dropped = 0;
    fputs("{\"name\": ", out);
    muster_json_text(out, s->name);
    fprintf(out, ", \"runs\": %" PRIu64 ", \"exercised\": {", t->runs);
    for (uint32_t i = 0; i < s->property_count; i++) {
        if (t->check[i].runs == 0 && !is_expected(s, t, i))
            continue;
        fputs(checks++ > 0 ? ", " : "", out);
        muster_json_text(out, s->properties[i].property->name);
        fprintf(out, ": %" PRIu64, t->check[i].runs);
    }
    fputs("}, \"dropped\": [", out);
    for (const char *const *key = dropped_keys; *key; key++)
        if (has_key(s, *key))
            fprintf(out, "%s\"%s\"", dropped++ > 0 ? ", " : "", *key);
    if (s->recovery == MUSTER_RECOVERY_WAIVED)
        fprintf(out, "%s\"recovery\"", dropped > 0 ? ", " : "");
    fputs("]}", out);
}

void muster_fuzz_write_checks(FILE *out, const struct muster_fuzz_command *c)
{
    fputs(",\n \"scenarios\": [", out);
    for (uint32_t i = 0; i < count_scenarios(c); i++) {
        fputs(i > 0 ? ",\n  " : "\n  ", out);
        write_scenario(out, c->campaign.frames[i].scenario, &c->campaign.turns[i]);
    }
    fputs("],\n \"warnings\": [", out);
    for (uint32_t i = 0; i < c->warnings.count; i++) {
        fputs(i > 0 ? ",\n  {\"text\": " : "\n  {\"text\": ", out);
        muster_json_text(out, c->warnings.at[i].text);
        fputs(", \"file\": ", out);
        muster_json_text(out, c->warnings.at[i].file);
        fprintf(out, ", \"line\": %" PRIu32 "}", c->warnings.at[i].line);
    }
    fputc(']', out);
}
