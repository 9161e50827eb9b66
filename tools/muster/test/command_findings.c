/* SPDX-License-Identifier: Apache-2.0 */
/* Shrinks, reports and saves the failures of `muster test`. */
#include "tools/muster/test/test_command.h"

#include "config/yaml/inert_text.h"
#include "config/yaml/path_beside.h"
#include "reports/printed_text.h"
#include "reports/story/clues.h"
#include "sim/campaign/finding_file.h"
#include "sim/os/atomic_file.h"
#include "sim/os/external_tool.h"
#include "sim/scenario/stored/secret_values.h"
#include "sim/secrets/redaction.h"
#include "sim/shrink/failure_rate.h"
#include "tools/muster/cli/scenario_file.h"
#include "tools/muster/cli/search_progress.h"
#include "tools/muster/results/failure.h"
#include "tools/muster/results/repeat_run.h"

#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define SHRINK_TIME     (120 * MUSTER_SECOND) /* of CPU time */
#define SAMPLE_TIME     (60 * MUSTER_SECOND)
#define NAME_MAX_BYTES  80

static bool has_verdict(const struct muster_run_result *result)
{
    /* A crash is one of our worker. */
    return muster_cause_is_failed_check(result->cause) && result->cause != MUSTER_CAUSE_CRASH;
}

bool test_is_temporary(const char *program)
{
    return strstr(program, "/go-build") && muster_ends_with(program, ".test");
}

static const char *lasting_program(const char *program, struct muster_memory *m)
{
    return test_is_temporary(program) ? muster_text_joined("./", muster_path_name(program), m)
                                      : program;
}

/* ---- reporting ---- */

static void print_words(FILE *out, const char *const *words, const struct muster_redaction *secrets,
                        struct muster_memory *m)
{
    for (; *words; words++) {
        char *word = muster_memory_copy(m, *words, strlen(*words));
        muster_redact_text(secrets, word);
        (void)fputc(' ', out);
        muster_options_print_quoted(out, word);
    }
}

static void print_seed_command(FILE *out, struct test_search *x, const struct test_case *c,
                               uint64_t seed)
{
    const struct test_request *q = &x->request;
    muster_options_print_quoted(out, x->program);
    fprintf(out, " test --seed %" PRIu64, seed);
    if (seed != TEST_PLAIN_SEED)
        fprintf(out, " --max-stall %s", muster_doc_of_duration(q->max_stall, &x->memory)->text);
    if (seed != TEST_PLAIN_SEED || q->timeout)
        fprintf(out, " --timeout %s", muster_doc_of_duration(x->duration, &x->memory)->text);
    if (seed != TEST_PLAIN_SEED)
        fprintf(out, "%s%s", x->ignored ? " --keep-going" : "",
                q->starts_afresh ? " --fresh-starts" : "");
    struct muster_memory *m = &x->memory;
    const struct muster_redaction *secrets = secrets_load(
        test_scenario(x, c, seed, m), m, muster_memory_take(m, sizeof(struct muster_diagnostics)));
    print_words(out, (const char *[]){"--", lasting_program(q->command[0], m), NULL}, NULL, m);
    print_words(out, (const char *const *)q->command + 1, secrets, m);
    print_words(out, c->arguments, NULL, m);
}

/* Put a failure into *run. finding: its path, or null. Returns the command that reproduces it. */
static const char *keep_failure(struct test_search *x, const struct test_case *c,
                                const struct muster_run_result *result, const char *finding,
                                struct muster_report_run *run)
{
    char *command = NULL;
    size_t size;
    FILE *out = open_memstream(&command, &size);
    *run = test_report_of(result);
    run->code = (enum muster_report_code)result->code;
    run->failure =
        muster_failure_make(result, &(struct muster_failure_request){.program = "", .path = ""});
    if (!out || !run->failure)
        muster_memory_short();
    if (test_is_temporary(x->request.command[0])) {
        fputs("cd ", out);
        muster_options_print_quoted(out, x->directory);
        fputs(" && go test -c && ", out);
    }
    if (finding)
        muster_failure_print_run(out, x->program, finding);
    else
        print_seed_command(out, x, c, result->seed);
    if (fclose(out) != 0)
        muster_memory_short();
    free((void *)(uintptr_t)run->failure->command);
    run->failure->command = command;
    return command;
}

static void print_verdict(const char *word, const struct test_case *c, uint64_t seed,
                          const char *text)
{
    const bool names_node = strncmp(text, "n1 ", strlen("n1 ")) == 0;
    const char *advice = strstr(text, ", or use 'time: real'"); /* that is for scenarios */
    text += names_node ? strlen("n1") : 0;
    muster_inert_printf(stderr, "%s  %s  seed %" PRIu64 "%s: %s%.*s\n", word, c->name, seed,
                        seed == TEST_PLAIN_SEED ? ", without stalls" : "", names_node ? "it" : "",
                        advice ? (int)(advice - text) : (int)strlen(text), text);
}

static void print_clues(const struct test_search *x, const struct muster_doc *root, uint64_t seed)
{
    if (!x->news->may_have_clues || muster_interrupted)
        return; /* spare the run for a trace */
    struct muster_scenario *s = test_load(x, root);
    struct muster_trace *t = s ? muster_repeat_trace(s, seed, MUSTER_NEVER) : NULL;
    if (t)
        muster_clues_print(stderr, t);
    muster_trace_free(t);
    muster_scenario_free(s);
}

int test_report_failure(struct test_search *x, const struct test_case *c,
                        const struct muster_run_result *result, struct muster_report_run *run)
{
    muster_printed_begin(stderr, MUSTER_PRINTED_SUMMARY, true);
    print_verdict(has_verdict(result) ? "FAILED" : "NO VERDICT", c, result->seed, result->text);
    if (has_verdict(result))
        print_clues(x, test_scenario(x, c, result->seed, &x->memory),
                    test_start_seed(x, c, result->seed));
    muster_inert_printf(stderr, "  reproduce: %s\n", keep_failure(x, c, result, NULL, run));
    muster_printed_end();
    return has_verdict(result) ? TEST_EXIT_FAILED : TEST_EXIT_NO_VERDICT;
}

int test_report_strict(struct test_search *x, const struct muster_run_result *result,
                       struct muster_report_run *run)
{
    muster_printed_begin(stderr, MUSTER_PRINTED_SUMMARY, true);
    muster_inert_printf(stderr, "FAILED  %s  %s: %s\n", x->cases->name, result->property,
                        result->text);
    muster_printed_end();
    (void)keep_failure(x, x->cases, result, NULL, run);
    return result->code;
}

static void print_stalls(const struct muster_scenario *s, const struct muster_shrink_result *r,
                         struct muster_memory *m)
{
    char rate[MUSTER_RATE_TEXT_SIZE];
    muster_dur sum = 0;
    for (uint32_t i = 0; i < s->entry_count; i++)
        sum += s->timeline[i].stall.by;
    if (s->entry_count == 0)
        fputs("  needs no stalls, only another schedule or other random numbers\n", stderr);
    else if (!s->timeline[0].stall.place)
        fputs("  needs this seed's stalls, which could not be listed\n", stderr);
    else
        fprintf(stderr, "  needs %u %s, %s in all%s\n", (unsigned)s->entry_count,
                s->entry_count == 1 ? "stall" : "stalls", muster_doc_of_duration(sum, m)->text,
                r->stats.complete ? "" : "; `muster shrink` may remove more");
    for (uint32_t i = 0; i < s->entry_count && s->timeline[i].stall.place; i++)
        muster_inert_printf(stderr, "    %s at %s, pass %u\n",
                            muster_doc_of_duration(s->timeline[i].stall.by, m)->text,
                            s->timeline[i].stall.place, (unsigned)s->timeline[i].stall.pass);
    muster_rate_describe(&r->rate, rate);
    fprintf(stderr, "  rate: %s\n", rate);
}

/* ---- findings ---- */

static const char *file_name_of(const struct test_case *c, struct muster_memory *m)
{
    char *name = muster_memory_copy(m, c->name, strnlen(c->name, NAME_MAX_BYTES));
    for (char *at = name; *at; at++)
        if (!isalnum((unsigned char)*at) && *at != '-')
            *at = '_';
    return name;
}

/* Stalls that are set at the end of start-up would come too late once that gets shorter. */
static void stall_from_the_beginning(struct muster_finding_file *f)
{
    struct muster_memory *m = f->memory;
    struct muster_scenario *s = muster_scenario_of_text(f->path, f->text, f->registry, NULL);
    struct muster_doc *timeline = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    struct muster_finding_file moved = *f;
    assert(s); /* it has run */
    const struct muster_doc *old = muster_doc_get(s->root, "timeline");
    for (const struct muster_doc *entry = muster_doc_child(old, 0); entry; entry = entry->next)
        muster_doc_append(timeline, NULL,
                          muster_doc_with(entry, "at", muster_doc_of_duration(0, m), m), m);
    if (old && !muster_doc_equals(old, timeline)) {
        const char *body = muster_doc_yaml(muster_doc_with(s->root, "timeline", timeline, m), m);
        moved.text = muster_text_joined(muster_text_heading(f->text, m), body, m);
        moved.failure.hash = 0; /* it is another run */
        if (muster_finding_confirm(&moved) && !muster_interrupted)
            f->text = moved.text;
    }
    muster_scenario_free(s);
}

/* False if the failure does not repeat. */
static bool shrink(struct test_search *x, const struct test_case *c,
                   struct muster_finding_file *file)
{
    const char *name = file_name_of(c, &x->memory);
    struct muster_shrink_pool pool = {.jobs = x->request.shared.jobs,
                                      .deadline = MUSTER_NEVER,
                                      .cpu_deadline = muster_jobs_cpu() + SHRINK_TIME,
                                      .sample_time = SAMPLE_TIME,
                                      .on_run = muster_search_progress_shrink};
    file->path = muster_finding_unused_path(
        muster_tool_format(&x->memory, "%s/%s", x->request.findings, name), &x->memory);
    muster_finding_describe(file, "test", test_scenario(x, c, c->failure->seed, &x->memory), name,
                            NULL);
    const bool fails = muster_finding_shrink(file, &pool, name, NULL) == MUSTER_SHRUNK;
    muster_search_progress_clear();
    if (fails)
        stall_from_the_beginning(file);
    else
        muster_atomic_release(file->path);
    return fails;
}

static bool save(const struct test_search *x, struct muster_finding_file *f)
{
    const char *program = x->request.command[0];
    for (const char *at; test_is_temporary(program) && (at = strstr(f->text, program));)
        f->text = muster_tool_format(f->memory, "%.*s%s%s", (int)(at - f->text), f->text,
                                     lasting_program(program, f->memory), at + strlen(program));
    return muster_finding_save(f) == 0;
}

/* Run a finding with its output, and learn what it needs. */
static void show(struct test_search *x, const struct test_case *c, struct muster_finding_file *f)
{
    struct muster_scenario *s = muster_scenario_of_text(f->path, f->text, x->registry, NULL);
    assert(s); /* it has run */
    if (!muster_interrupted)
        test_show_output(x, s, f->failure.seed);
    muster_printed_begin(stderr, MUSTER_PRINTED_SUMMARY, true);
    print_verdict("FLAKY", c, c->failure->seed, f->failure.text);
    print_clues(x, s->root, f->failure.seed);
    print_stalls(s, &f->shrunk, &x->memory);
    muster_printed_end();
    if (x->request.shared.html && !muster_interrupted) {
        snprintf(c->failure->trace, sizeof c->failure->trace, "%s",
                 muster_finding_trace_path(f->path, f->memory));
        if (muster_repeat_save(s, f->failure.seed, c->failure->trace, false) == MUSTER_TRACE_LOST)
            c->failure->trace[0] = 0;
    }
    f->variables = test_needed_variables(x, s, &f->failure);
    muster_printed_begin(stderr, MUSTER_PRINTED_SUMMARY, true);
    for (const struct muster_doc *name = f->variables->first; name; name = name->next)
        muster_inert_printf(stderr, "  needs the variable %s\n", name->text);
    muster_printed_end();
    muster_scenario_free(s);
}

/* Whether a test that has passed among the others fails alone, with several plain schedules. */
static bool needs_other_tests(struct test_search *x, const struct test_case *c)
{
    const struct muster_doc *root = test_scenario(x, c, TEST_PLAIN_SEED, &x->memory);
    struct muster_run_result result;
    bool fails = c != x->cases && c->failure->seed == x->request.seed_first;
    for (uint64_t seed = 1; fails && seed <= MUSTER_RATE_FAILURES; seed++)
        fails = test_run(x, root, seed, NULL, NULL, &result) && has_verdict(&result);
    return fails;
}

int test_explain(struct test_search *x, struct test_case *c)
{
    struct muster_report_run *run = &c->runs[c->failure->seed - x->request.seed_first];
    if (!has_verdict(c->failure))
        return test_report_failure(x, c, c->failure, run);
    if (needs_other_tests(x, c)) {
        muster_options_say("note: %s fails alone%s", c->name,
                           x->cases->failure ? " without stalls, so it is left out"
                                             : ", so it runs only with the other tests");
        return 0;
    }
    struct muster_finding_file file = {.registry = x->registry,
                                       .program = x->program,
                                       .say = muster_options_say,
                                       .memory = &x->memory,
                                       .runs_needed = c->failure->seed - x->request.seed_first + 1,
                                       .failure = *c->failure};
    file.failure.seed = test_start_seed(x, c, c->failure->seed);
    muster_options_say("%s fails with seed %" PRIu64 "; shrinking it", c->name, c->failure->seed);
    if (!shrink(x, c, &file)) {
        if (!muster_interrupted)
            muster_finding_reject(&file);
        file.failure.seed = c->failure->seed;
        return test_report_failure(x, c, &file.failure, run);
    }
    show(x, c, &file);
    const bool is_saved = save(x, &file);
    muster_printed_begin(stderr, MUSTER_PRINTED_SUMMARY, true);
    muster_inert_printf(stderr, "  reproduce: %s\n",
                        keep_failure(x, c, c->failure, is_saved ? file.path : NULL, run));
    muster_printed_end();
    return TEST_EXIT_FAILED;
}
