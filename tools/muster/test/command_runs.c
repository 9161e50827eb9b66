/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the command of `muster test` into scenarios, and runs them. */
#include "tools/muster/test/test_command.h"

#include "config/yaml/inert_text.h"
#include "reports/logs/wording.h"
#include "sim/campaign/nearby_stalls.h"
#include "sim/os/external_tool.h"
#include "sim/runner/budget.h"
#include "sim/runner/run_cache.h"
#include "sim/runner/snapshots.h"
#include "sim/scenario/stored/credentials.h"
#include "sim/scenario/stored/stored_finding.h"
#include "sim/secrets/redaction.h"
#include "tools/muster/cli/search_progress.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define SCENARIO_PATH "muster-test"
#define ROUNDS        256 /* seeds of each case that the workers get at a time */
#define WHOLE_EVERY   4   /* rounds; the whole command costs as much as all its tests */

#ifndef __linux__
extern char **environ;
#endif

/* ---- scenarios ---- */

/* The shell may have put a credential into a word. A finding gets it from its variable again. */
static const char *with_references(const char *word, struct muster_memory *m)
{
    for (char *const *variable = environ; *variable; variable++) {
        const size_t size = strspn(*variable, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_");
        const char *value = (*variable)[size] == '=' ? *variable + size + 1 : "";
        const char *at = value[0] ? strstr(word, value) : NULL;
        if (!at || (at > word && at[-1] == '$'))
            continue;
        const char *name = muster_memory_copy(m, *variable, size);
        struct credential_search x = {NULL, muster_redaction_new(m), m};
        credentials_add_variable(&x, name, value);
        if (muster_redaction_has_values(x.found))
            word = muster_tool_format(m, "%.*s$(%s)%s", (int)(at - word), word, name,
                                      at + strlen(value));
    }
    return word;
}

/* A scenario would replace $(NAME) by the value of that variable. */
static const struct muster_doc *literal(const char *word, struct muster_memory *m)
{
    const char *done = "";
    for (const char *at; (at = strstr(word, "$(")); word = at + 1) {
        const size_t size = strspn(at + 2, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_");
        const char *name = muster_memory_copy(m, at + 2, size);
        const bool is_set = at[size + 2] == ')' &&
                            (getenv(name) || strstr(name, "MUSTER_") == name);
        done = muster_tool_format(m, "%s%.*s%s", done, (int)(at - word), word, is_set ? "$$" : "$");
    }
    return muster_doc_scalar(with_references(muster_text_joined(done, word, m), m), true, m);
}

static const struct muster_doc *config_of(const struct test_search *x, const struct test_case *c,
                                          uint64_t seed, struct muster_memory *m)
{
    struct muster_doc *config = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    struct muster_doc *run = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    const char *program = x->request.command[0];
    const size_t size = strlen(x->directory);
    if (strncmp(program, x->directory, size) == 0 && program[size] == '/')
        program = muster_text_joined(".", program + size, m); /* for other checkouts */
    muster_doc_append(run, NULL, literal(program, m), m);
    for (char *const *word = x->request.command + 1; *word; word++)
        muster_doc_append(run, NULL, literal(*word, m), m);
    for (const char *const *word = c->arguments; *word; word++)
        muster_doc_append(run, NULL, literal(*word, m), m);
    muster_doc_append(config, "run", run, m);
    muster_doc_append_text(config, "test", "true", m);
    if (x->ignored && c == x->cases && seed != TEST_PLAIN_SEED)
        muster_doc_append(config, "ignored_tests", x->ignored, m);
    muster_doc_append(config, "directory", muster_doc_scalar(x->directory, true, m), m);
    return config;
}

static muster_time shared_until(const struct test_search *x, const struct test_case *c,
                                uint64_t seed)
{
    return c == x->cases && seed != TEST_PLAIN_SEED ? x->shared_until : 0;
}

uint64_t test_start_seed(const struct test_search *x, const struct test_case *c, uint64_t seed)
{
    const uint64_t position = (seed - TEST_PLAIN_SEED - 1) % TEST_SEEDS_PER_START;
    return shared_until(x, c, seed) > 0 ? seed - position : seed;
}

static void append_reseeding(struct muster_doc *root, muster_time at, uint64_t seed,
                             struct muster_memory *m)
{
    struct muster_doc *schedule = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    struct muster_doc *change = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    muster_doc_append(change, "at", muster_doc_of_duration(at, m), m);
    muster_doc_append(change, "seed", muster_doc_of_number(seed, m), m);
    muster_doc_append(schedule, NULL, change, m);
    muster_doc_append(root, "schedule", schedule, m);
}

struct muster_doc *test_scenario(const struct test_search *x, const struct test_case *c,
                                 uint64_t seed, struct muster_memory *m)
{
    struct muster_doc *root = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    struct muster_doc *cluster = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    muster_doc_append_text(cluster, "process", "command", m);
    muster_doc_append_text(cluster, "nodes", "1", m);
    muster_doc_append(cluster, "config", config_of(x, c, seed, m), m);
    muster_doc_append_text(root, "version", "2", m);
    muster_doc_append(root, "duration", muster_doc_of_duration(x->duration, m), m);
    muster_doc_append(root, "cluster", cluster, m);
    const muster_time from = shared_until(x, c, seed);
    if (from > 0)
        append_reseeding(root, from, seed, m);
    if (seed != TEST_PLAIN_SEED && x->request.max_stall > 0)
        muster_append_random_stalls(root, from, x->request.max_stall, m);
    return root;
}

struct muster_scenario *test_load(const struct test_search *x, const struct muster_doc *root)
{
    struct muster_memory m = {0};
    struct muster_diagnostics *d = muster_memory_take(&m, sizeof *d);
    struct muster_scenario *s =
        muster_scenario_of_text(SCENARIO_PATH, muster_doc_yaml(root, &m), x->registry, d);
    if (!s)
        muster_options_say("cannot run this command: %s", d->at[0].text);
    muster_memory_free(&m);
    return s;
}

/* ---- in a worker ---- */

struct batch {
    const struct test_search *search;
    struct muster_arena arena;
    /* Of a single run: */
    const struct muster_doc *root;
    struct test_audience audience;
    struct muster_run_result *result;
    /* Of seeds: */
    struct test_search *progress;
    muster_dur cpu_before;
    muster_time deadline;
    bool is_over;
};

/* It is copied to a snapshot's process, where only `registry` and `news` are valid addresses. */
struct seed_job {
    const struct muster_registry *registry;
    struct test_news *news;
    struct test_audience audience;
    struct muster_run_order order;
    uint64_t stalls;
    struct muster_run_result result;
};

static void print_record(const struct test_audience *a, const struct muster_record *r,
                         uint64_t seed, struct test_news *news)
{
    const bool is_error = r->arg[0] & (SERVICE_LINE_IS_STDERR | SERVICE_LINE_IS_STACK);
    FILE *out = r->kind == MUSTER_LOG_LINE && !is_error ? a->out : a->err;
    if (!out)
        return;
    if (r->kind == MUSTER_EVENT_NET_REFUSED || r->kind == MUSTER_EVENT_DNS_LOOKUP)
        news->may_have_clues = true;
    /* The command's own bytes are passed on, because `go test -json` and others parse them. */
    if (r->kind == MUSTER_LOG_LINE && r->data.size > 0)
        (void)fwrite(r->data.at, 1, r->data.size, out);
    if (r->kind == MUSTER_LOG_LINE && !(r->arg[0] & SERVICE_LINE_CONTINUES))
        (void)fputc('\n', out);
    /* Refused calls can explain only why the first run fails. */
    if ((r->kind == MUSTER_EVENT_OBSTACLE && seed == TEST_PLAIN_SEED) ||
        r->kind == MUSTER_EVENT_NOTE + MUSTER_SERVICE_WARNING)
        muster_inert_printf(out, "muster: note: %.*s\n", (int)r->data.size,
                            (const char *)r->data.at);
    (void)fflush(out);
}

static void on_record(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct seed_job *job = cookie;
    job->stalls += r->kind == MUSTER_EVENT_THREAD_STALLED;
    if (job->audience.sink)
        job->audience.sink(job->audience.cookie, w, r);
    if (!job->audience.out && !job->audience.err)
        return;
    static struct muster_redacted_streams streams;
    struct muster_memory m = {0};
    const struct muster_record shown =
        muster_redact_record(muster_world_scenario(w)->redaction, &streams, r, &m);
    print_record(&job->audience, &shown, muster_world_seed(w), job->news);
    muster_memory_free(&m);
}

static bool open_worker(void *cookie)
{
    return muster_arena_map(&((struct batch *)cookie)->arena, MUSTER_RUNNER_ARENA, NULL) == 0;
}

static void run_job(void *data, const char *text, struct muster_shared_start *start)
{
    struct seed_job *job = data;
    struct muster_run_order order = job->order;
    struct muster_verdict verdict;
    if (start) { /* this process ends after the run */
        order.scenario = muster_scenario_of_text(SCENARIO_PATH, text, job->registry, NULL);
        order.arena = start->arena;
        order.start = start;
    }
    order.cookie = job;
    job->stalls = 0;
    job->result = (struct muster_run_result){0};
    (void)muster_run_seed(&order, &verdict, &job->result);
}

/* An abandoned run would only take as long again. */
static bool needs_repeat(const void *data)
{
    const struct muster_run_result *result = &((const struct seed_job *)data)->result;
    return result->code != MUSTER_REPORT_PASSED && result->cause != MUSTER_CAUSE_INTERNAL;
}

static bool agrees(void *data, const void *from_snapshot)
{
    const struct seed_job *job = data, *other = from_snapshot;
    return job->result.hash == other->result.hash && job->result.code == other->result.code;
}

static void repeats(void *data, const void *from_snapshot)
{
    struct seed_job *job = data;
    job->order.purpose = MUSTER_FOR_REPEAT;
    job->order.is_kept = needs_repeat(from_snapshot);
}

static void run_seed(void *cookie, uint64_t seed, struct muster_run_result *result)
{
    struct batch *b = cookie;
    const struct test_search *x = b->search;
    const struct test_case *c = &x->cases[result->scenario];
    const muster_time before = muster_runner_now();
    struct muster_memory m = {0};
    const struct muster_doc *root = b->root ? b->root : test_scenario(x, c, seed, &m);
    struct muster_scenario *s = test_load(x, root);
    struct seed_job job = {x->registry, x->news, b->audience,
                           .order = {s, b->root ? seed : test_start_seed(x, c, seed), &b->arena,
                                     .sink = on_record, .patience = b->root ? 0 : x->patience}};
    const muster_time until = b->root ? 0 : shared_until(x, c, seed);
    const struct muster_snapshot_job order = {.scenario = until > 0 ? s : NULL,
                                              .text = muster_doc_yaml(root, &m),
                                              .seed = job.order.seed,
                                              .until = until,
                                              .run = run_job,
                                              .data = &job,
                                              .size = sizeof job,
                                              .needs_repeat = needs_repeat,
                                              .agrees = agrees,
                                              .repeats = repeats};
    if (s)
        (void)muster_snapshots_run(&order);
    else
        muster_run_result_fail(&job.result, MUSTER_CAUSE_INTERNAL, "scenario",
                               "it could not start");
    x->news->stalls += job.stalls;
    job.result.scenario = result->scenario;
    job.result.seed = seed;
    job.result.wall = muster_runner_now() - before;
    *result = job.result;
    muster_scenario_free(s);
    muster_memory_free(&m);
}

/* ---- a single run ---- */

static void keep_result(void *cookie, const struct muster_run_result *result)
{
    *((struct batch *)cookie)->result = *result;
}

bool test_run(const struct test_search *x, const struct muster_doc *root, uint64_t seed, FILE *out,
              FILE *err, struct muster_run_result *result)
{
    return test_run_watched(x, root, seed, &(struct test_audience){out, err}, result);
}

void test_show_output(const struct test_search *x, const struct muster_scenario *s, uint64_t seed)
{
    struct muster_run_result unused;
    struct muster_trace *t = muster_cache_find_trace(s, seed);
    for (size_t i = 0; t && i < t->count; i++)
        print_record(&(struct test_audience){stdout, stderr}, muster_trace_at(t, i), seed, x->news);
    if (!t)
        (void)test_run(x, s->root, seed, stdout, stderr, &unused);
    muster_trace_free(t);
}

bool test_run_watched(const struct test_search *x, const struct muster_doc *root, uint64_t seed,
                      const struct test_audience *audience, struct muster_run_result *result)
{
    struct batch b = {.search = x, .root = root, .audience = *audience, .result = result};
    const struct muster_jobs jobs = {.workers = 1,
                                     .ranges = &(struct muster_jobs_range){0, seed, seed},
                                     .count = 1,
                                     .say = muster_options_say,
                                     .cookie = &b,
                                     .open = open_worker,
                                     .work = run_seed,
                                     .done = keep_result};
    if (audience->err) /* a copy, because the standard error of a worker is redirected */
        b.audience.err = fdopen(fcntl(fileno(audience->err), F_DUPFD_CLOEXEC, 3), "w");
    const bool has_run = muster_jobs_run(&jobs) == MUSTER_JOBS_DONE;
    if (b.audience.err)
        (void)fclose(b.audience.err);
    return has_run;
}

/* ---- seeds ---- */

struct muster_report_run test_report_of(const struct muster_run_result *result)
{
    return (struct muster_report_run){.seed = result->seed,
                                      .hash = result->hash,
                                      .events = result->events,
                                      .simulated = result->simulated,
                                      .wall = result->wall,
                                      .done = true,
                                      .exercised = result->exercised};
}

static bool is_wanted(void *cookie, const struct muster_jobs_range *)
{
    struct batch *b = cookie;
    b->is_over |= muster_jobs_cpu() - b->cpu_before >= b->search->cpu_left ||
                  muster_runner_now() >= b->deadline || muster_budget_left() == 0;
    return !b->is_over;
}

static void add_run(struct test_case *c, uint64_t seed)
{
    struct muster_report_run *runs = realloc(c->runs, (c->run_count + 1) * sizeof *runs);
    if (!runs)
        muster_memory_short();
    c->runs = runs;
    runs[c->run_count++] = (struct muster_report_run){.seed = seed};
}

static void on_result(void *cookie, const struct muster_run_result *result)
{
    struct batch *b = cookie;
    struct test_search *x = b->progress;
    struct test_case *c = &x->cases[result->scenario];
    const uint64_t index = result->seed - x->request.seed_first;
    while (c->run_count <= index)
        add_run(c, x->request.seed_first + c->run_count);
    muster_search_progress_test(++x->runs, result->seed);
    if (result->code == MUSTER_REPORT_PASSED) {
        c->runs[index] = test_report_of(result);
    } else if (!c->failure || result->seed < c->failure->seed) {
        c->failure = memcpy(muster_memory_take(&x->memory, sizeof *result), result, sizeof *result);
        b->is_over = true;
    }
}

/* Round r has the r-th seed of each case. Returns how many runs of these rounds are still due. */
static size_t plan_rounds(const struct test_search *x, uint64_t first,
                          struct muster_jobs_range *ranges)
{
    const struct test_request *q = &x->request;
    size_t count = 0;
    for (uint64_t r = first; r < first + ROUNDS && q->seed_first + r <= q->seed_last; r++) {
        for (uint32_t i = 0; i < x->case_count; i++) {
            const uint64_t every = i == 0 && x->case_count > 1 ? WHOLE_EVERY : 1;
            const uint64_t seed = q->seed_first + r / every;
            if (!x->cases[i].failure && (r + 1) % every == 0 &&
                r / every >= x->cases[i].run_count)
                ranges[count++] = (struct muster_jobs_range){i, seed, seed};
        }
    }
    return count;
}

enum muster_jobs_end test_run_seeds(struct test_search *x)
{
    struct batch b = {.search = x, .progress = x, .cpu_before = muster_jobs_cpu(), .is_over = true};
    b.deadline = muster_time_add(muster_runner_now(), x->time_left);
    struct muster_jobs_range *ranges = muster_memory_need(sizeof *ranges * ROUNDS * x->case_count);
    struct muster_jobs jobs = {.workers = x->workers,
                               .ranges = ranges,
                               .say = muster_options_say,
                               .cookie = &b,
                               .open = open_worker,
                               .work = run_seed,
                               .wanted = is_wanted,
                               .done = on_result};
    enum muster_jobs_end end = MUSTER_JOBS_DONE;
    for (uint32_t i = 0; i < x->case_count; i++)
        b.is_over &= x->cases[i].failure != NULL;
    const bool has_snapshots = x->shared_until > 0 && !b.is_over &&
                               muster_snapshots_open(x->workers, x->registry, muster_options_say);
    for (uint64_t round = 0; end == MUSTER_JOBS_DONE && !b.is_over &&
                             x->request.seed_first + round <= x->request.seed_last;
         round += ROUNDS) {
        jobs.count = plan_rounds(x, round, ranges);
        end = muster_jobs_run(&jobs);
    }
    x->cpu_left = muster_time_since(x->cpu_left, muster_jobs_cpu() - b.cpu_before);
    x->time_left = muster_time_since(b.deadline, muster_runner_now());
    muster_search_progress_clear();
    if (has_snapshots)
        muster_snapshots_close();
    free(ranges);
    return end;
}
