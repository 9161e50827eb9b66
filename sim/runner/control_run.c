/* SPDX-License-Identifier: Apache-2.0 */
/* See control_run.h. */
#include "sim/runner/control_run.h"

#include "sim/history/workload.h"
#include "sim/hosts.h"
#include "sim/runner/experiment.h"
#include "sim/runner/run_judge.h"
#include "sim/runner/run_key.h"
#include "sim/runner/snapshots.h"
#include "sim/scenario/stored/stored_finding.h"
#include "sim/world/scenario_hash.h"

#include <assert.h>
#include <string.h>

/* ---- the run ---- */

struct inquiry {
    struct muster_question *question; /* null: the run only shows whether its scenario passes */
    struct muster_control_reply *reply;
};

static void find_answer(void *data, struct muster_run_order *order,
                        struct muster_run_result *)
{
    const struct muster_host *host = muster_host_of(order->scenario);
    struct muster_question *q = order->question = ((struct inquiry *)data)->question;
    struct muster_control_reply *reply = ((struct inquiry *)data)->reply;
    if (host->log_calls) { /* these watch the asking run */
        host->log_calls(NULL);
        host->log_files(NULL);
        host->collect(NULL);
    }
    struct muster_verdict v;
    if (!muster_judge_answer(order, &v))
        return;
    reply->run = muster_costs_describe(order, &v);
    if (!q)
        return;
    memcpy(reply->data, q->data, q->size);
    memcpy(reply->problem, q->problem, sizeof reply->problem);
    reply->answer = q->answer;
}

static void run_from_scratch(const struct muster_run_order *asker, const struct muster_scenario *s,
                             struct inquiry x)
{
    const muster_dur before = muster_jobs_cpu();
    const struct muster_experiment e = {s, asker->seed, MUSTER_FOR_CONTROL,
                                        .shortcuts = asker->shortcuts & MUSTER_SHORT_WAITS,
                                        .observer = {NULL, &x, sizeof x, find_answer}};
    (void)muster_experiment_run(&e, NULL);
    const int64_t cpu = (int64_t)muster_time_since(muster_jobs_cpu(), before);
    muster_costs_add_cpu(MUSTER_FOR_CONTROL, cpu);
    muster_costs_add_cpu(asker->purpose, -cpu);
}

/* ---- from a snapshot ---- */

/* A keeper loads the asker's text, and takes what a control may change from these copies. Their
 * pointers mean nothing there. */
struct job {
    const struct muster_run_order *asker;
    struct inquiry inquiry;
    struct muster_question question;
    struct muster_scenario scenario;
    muster_time load_until;
    muster_dur load_settle;
    struct change {
        uint32_t origin; /* the index among the entries of the text */
        enum muster_verb_kind verb;
        muster_time at;
        muster_dur lasts, every;
        uint32_t count;
        bool optional, until_progress;
    } entry[MUSTER_SHARED_ENTRIES_MAX];
    uint64_t seed;
    uint8_t shortcuts;
    alignas(max_align_t) char reply[]; /* its data begin as the question's */
};

static struct muster_control_reply *reply_of(const struct job *job)
{
    return (void *)(uintptr_t)job->reply;
}

static void apply_changes(const void *data, struct muster_scenario *s, struct muster_memory *m)
{
    const struct job *job = data;
    const struct muster_scenario *to = &job->scenario;
    struct muster_entry *all = muster_memory_take(m, (to->entry_count + 1) * sizeof *all);
    for (uint32_t i = 0; i < to->entry_count; i++) {
        const struct change *c = &job->entry[i];
        struct muster_entry *e = memcpy(&all[i], &s->timeline[c->origin], sizeof *all);
        e->verb = c->verb;
        e->at = c->at;
        e->lasts = c->lasts;
        e->every = c->every;
        e->count = c->count;
        e->optional = c->optional;
        e->until_progress = c->until_progress;
    }
    if (s->workload) {
        struct muster_workload *load = muster_memory_take(m, sizeof *load);
        *load = *s->workload;
        load->until = job->load_until;
        load->settle = job->load_settle;
        s->workload = load;
    }
    s->timeline = all;
    s->entry_count = to->entry_count;
    s->expect_count = to->expect_count;
    s->property_count = to->property_count;
    s->final_count = to->final_count;
    s->expect_failure = to->expect_failure ? s->expect_failure : NULL;
    s->recovery = to->recovery;
    s->duration = to->duration;
    s->events_max = to->events_max;
}

/* Fill job->entry. False if the changes do not turn the text into the job's scenario. */
static bool find_changes(struct job *job, const struct muster_scenario *loaded)
{
    const struct muster_scenario *s = &job->scenario;
    for (uint32_t i = 0, origin = 0; i < s->entry_count; i++, origin++) {
        const struct muster_entry *e = &s->timeline[i];
        while (origin < loaded->entry_count &&
               (loaded->timeline[origin].mark.line != e->mark.line ||
                loaded->timeline[origin].mark.column != e->mark.column))
            origin++;
        if (origin >= loaded->entry_count)
            return false;
        job->entry[i] = (struct change){origin,   e->verb,  e->at,       e->lasts,
                                        e->every, e->count, e->optional, e->until_progress};
    }
    struct muster_memory m = {0};
    struct muster_scenario changed = *loaded;
    apply_changes(job, &changed, &m);
    const bool is_same = muster_run_key(&changed, 0) == muster_run_key(s, 0);
    muster_memory_free(&m);
    return is_same;
}

static struct muster_scenario *load(const struct muster_shared_start *start, const char *text)
{
    return muster_scenario_of_text(start->scenario.path, text, muster_snapshots_registry(), NULL);
}

static void run_job(void *data, const char *text, struct muster_shared_start *start)
{
    struct job *job = data;
    struct muster_control_reply *reply = reply_of(job);
    if (!start) {
        run_from_scratch(job->asker, &job->scenario, job->inquiry);
        memcpy(reply, job->inquiry.reply, sizeof *reply + job->question.size);
        return;
    }
    struct muster_memory m = {0}; /* the branch ends after this run */
    struct muster_scenario *s = load(start, text);
    struct muster_question q = job->question;
    assert(s);
    apply_changes(job, s, &m);
    q.scenario = *s;
    q.data = memcpy(muster_memory_take(&m, q.size + 1), reply->data, q.size);
    find_answer(&(struct inquiry){job->inquiry.question ? &q : NULL, reply},
                &(struct muster_run_order){s, job->seed, start->arena, start,
                                           .shortcuts = job->shortcuts,
                                           .purpose = MUSTER_FOR_CONTROL},
                NULL);
}

static bool agrees(void *data, const void *from_snapshot)
{
    const struct muster_control_reply *a = reply_of(data), *b = reply_of(from_snapshot);
    return a->run.hash == b->run.hash && a->answer == b->answer;
}

/* A world chooses its checks when it is created. */
static uint64_t variant_of(const struct muster_scenario *s)
{
    const uint64_t fields[] = {s->property_count, s->final_count, s->expect_count, s->recovery,
                               s->expect_failure != NULL};
    uint64_t hash = 0;
    for (size_t i = 0; i < sizeof fields / sizeof *fields; i++)
        hash = muster_hash_mix(hash, "", fields[i]);
    return hash;
}

/* False if nothing has run, because the control cannot be described to a keeper. */
static bool run_like_asker(const struct muster_run_order *asker, const struct muster_scenario *s,
                           struct inquiry x)
{
    const struct muster_sources *sources = &asker->scenario->sources;
    const size_t reply_size = sizeof *x.reply + (x.question ? x.question->size : 0);
    const size_t size = sizeof(struct job) + reply_size;
    assert(size <= MUSTER_SNAPSHOT_JOB_MAX);
    if (!asker->start || !sources->sealed || sources->first != sources->last)
        return false;
    struct muster_memory m = {0};
    struct job *job = muster_memory_take(&m, size);
    *job = (struct job){asker, x, .scenario = *s, .seed = asker->seed,
                        .shortcuts = asker->shortcuts & MUSTER_SHORT_WAITS};
    memcpy(job->reply, x.reply, reply_size);
    if (s->workload) {
        job->load_until = s->workload->until;
        job->load_settle = s->workload->settle;
    }
    if (x.question) {
        job->question = *x.question;
        memcpy(reply_of(job)->data, x.question->data, x.question->size);
    }
    struct muster_scenario *loaded = load(asker->start, sources->first->text);
    const bool fits = loaded && find_changes(job, loaded);
    const struct muster_snapshot_job request = {s, sources->first->text, asker->seed,
                                                asker->start->until, .run = run_job, .data = job,
                                                .size = size, .agrees = agrees,
                                                .purpose = MUSTER_FOR_CONTROL, .is_costly = true,
                                                .adapt = apply_changes, .variant = variant_of(s)};
    if (fits) {
        (void)muster_snapshots_run(&request);
        memcpy(x.reply, job->reply, reply_size);
    }
    muster_scenario_free(loaded);
    muster_memory_free(&m);
    return fits;
}

void muster_control_run(const struct muster_run_order *asker, const struct muster_scenario *s,
                        struct muster_question *q, struct muster_control_reply *reply)
{
    const struct inquiry x = {q, reply};
    reply->run = (struct muster_simulation){0};
    if (!run_like_asker(asker, s, x))
        run_from_scratch(asker, s, x);
}
