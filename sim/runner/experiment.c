/* SPDX-License-Identifier: Apache-2.0 */
/* See experiment.h. */
#include "sim/runner/experiment.h"

#include "sim/control.h"
#include "sim/history/history_properties.h"
#include "sim/runner/snapshots.h"
#include "sim/scenario/spared_files.h"
#include "sim/scenario/stored/stored_finding.h"
#include "sim/world/scenario_hash.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#define SPARED_MAX 16384 /* bytes */

/* In shared memory. A run from a snapshot works on a copy. */
struct job {
    struct muster_experiment experiment;
    struct muster_run_result result;
    bool has_ended;
    /* For a keeper: the files of `options.spared`, each as its node and its name with a null. */
    struct muster_spared_files spared;
    char spared_list[SPARED_MAX];
    alignas(max_align_t) char data[]; /* the observer's */
};

/* ---- options ---- */

/* Only the history may end a trial. Retries cannot help while the servers are down. */
static void make_trial(struct muster_scenario *s, enum muster_trial trial, struct muster_memory *m)
{
    struct muster_entry *finals = muster_memory_take(m, (s->final_count + 1) * sizeof *finals);
    struct muster_property_use *rules = muster_memory_take(m, MUSTER_HISTORY_RULES * sizeof *rules);
    uint32_t count = 0;
    for (uint32_t i = 0; i < s->final_count; i++) {
        finals[i] = s->finals[i];
        finals[i].lasts = trial == MUSTER_TRIAL_STOPPED_SERVERS ? 0 : finals[i].lasts;
    }
    for (uint32_t i = 0; i < s->property_count && trial == MUSTER_TRIAL_LOST_DISKS; i++)
        for (uint32_t rule = 0; rule < MUSTER_HISTORY_RULES; rule++)
            if (s->properties[i].property == &muster_history_properties[rule])
                rules[count++] = s->properties[i];
    s->finals = finals;
    s->properties = rules;
    s->property_count = count;
    s->assumptions = UINT32_MAX;
    s->is_trial = true;
}

/* False if they do not fit. */
static bool pack_spared(struct job *job)
{
    const struct muster_spared_files *x = job->experiment.options.spared;
    char *to = job->spared_list;
    for (const struct muster_node_file *one = x->listed; one < x->listed + x->count; one++) {
        if (sizeof one->node + strlen(one->name) >= (size_t)(job->spared_list + SPARED_MAX - to))
            return false;
        memcpy(to, &one->node, sizeof one->node);
        to = stpcpy(to + sizeof one->node, one->name) + 1;
    }
    job->spared = *x;
    return true;
}

static const struct muster_spared_files *unpack_spared(const struct job *job,
                                                       struct muster_memory *m)
{
    struct muster_spared_files *x = muster_memory_take(m, sizeof *x);
    const char *from = job->spared_list;
    *x = job->spared;
    x->listed = muster_memory_take(m, (x->count + 1) * sizeof *x->listed);
    for (struct muster_node_file *one = x->listed; one < x->listed + x->count; one++) {
        memcpy(&one->node, from, sizeof one->node);
        from += sizeof one->node;
        one->name = muster_memory_copy(m, from, strlen(from));
        from += strlen(from) + 1;
    }
    return x;
}

static void apply_options(const void *data, struct muster_scenario *s, struct muster_memory *m)
{
    const struct job *job = data;
    const struct muster_experiment_options *o = &job->experiment.options;
    if (o->without_faults)
        *s = muster_without_faults(s, m);
    if (o->trial != MUSTER_NO_TRIAL)
        make_trial(s, o->trial, m);
    if (o->change)
        o->change(job->data, s, m);
    if (o->spared)
        s->spared = job->spared.listed ? unpack_spared(job, m) : o->spared;
}

/* ---- in the child ---- */

/* The process ends after this, so the arena stays mapped. */
static void simulate(void *data, const char *text, struct muster_shared_start *start)
{
    struct muster_memory memory = {0};
    struct muster_arena arena;
    struct job *job = data;
    const struct muster_experiment *e = &job->experiment;
    const struct muster_scenario *written =
        start ? muster_scenario_of_text(start->scenario.path, text, e->snapshot.registry, NULL)
              : e->scenario;
    assert(written);
    struct muster_scenario s = *written;
    apply_options(job, &s, &memory);
    if (!start && muster_arena_map(&arena, MUSTER_RUNNER_ARENA, NULL) != 0)
        muster_memory_short();
    struct muster_run_order order = {&s, e->seed, start ? start->arena : &arena, start,
                                     .sink = e->observer.on_record, .cookie = job->data,
                                     .purpose = e->purpose, .shortcuts = e->shortcuts};
    job->result = (struct muster_run_result){.seed = e->seed};
    if (e->observer.run)
        e->observer.run(job->data, &order, &job->result);
    else
        (void)muster_run_seed(&order, &(struct muster_verdict){0}, &job->result);
    job->has_ended = true;
    muster_memory_free(&memory);
}

static bool agrees(void *data, const void *from_snapshot)
{
    const struct job *a = data, *b = from_snapshot;
    return a->result.hash == b->result.hash && a->result.cause == b->result.cause &&
           memcmp(a->data, b->data, a->experiment.observer.size) == 0;
}

static void run_job(struct job *job)
{
    const struct muster_experiment *e = &job->experiment;
    const size_t size = sizeof *job + e->observer.size;
    const bool fits = e->snapshot.text && size <= MUSTER_SNAPSHOT_JOB_MAX &&
                      (!e->options.spared || pack_spared(job));
    struct muster_memory m = {0};
    struct muster_scenario s = *e->scenario;
    apply_options(job, &s, &m);
    /* A world chooses its properties when it is created. */
    const uint64_t variant = e->options.without_faults | (uint64_t)s.is_trial << 1;
    const struct muster_snapshot_job request = {
        fits ? &s : NULL,
        .text = e->snapshot.text,
        .seed = e->seed,
        .until = e->snapshot.at,
        .run = simulate,
        .data = job,
        .size = size,
        .agrees = agrees,
        .purpose = e->purpose,
        .is_costly = true,
        .adapt = apply_options,
        .variant = variant ? muster_hash_mix(variant, "", s.property_count) : 0};
    (void)muster_snapshots_run(&request);
    muster_memory_free(&m);
}

/* ---- as a worker ---- */

static void reset_data(struct job *job)
{
    if (job->experiment.observer.size > 0)
        memcpy(job->data, job->experiment.observer.data, job->experiment.observer.size);
}

static bool open_worker(void *job)
{
    reset_data(job); /* a worker that is killed from outside is replaced */
    return true;
}

static void work(void *job, uint64_t seed, struct muster_run_result *result)
{
    run_job(job);
    *result = ((struct job *)job)->result;
    result->seed = seed;
}

static void keep_result(void *job, const struct muster_run_result *result)
{
    ((struct job *)job)->result = *result;
}

static void tick(void *job)
{
    const struct muster_experiment *e = &((const struct job *)job)->experiment;
    if (e->tick)
        e->tick(e->cookie);
}

static enum muster_jobs_end run_in_worker(struct job *job)
{
    const uint64_t seed = job->experiment.seed;
    const struct muster_jobs jobs = {.workers = 1,
                                     .ranges = &(struct muster_jobs_range){0, seed, seed},
                                     .count = 1,
                                     .say = job->experiment.say,
                                     .cookie = job,
                                     .open = open_worker,
                                     .work = work,
                                     .done = keep_result,
                                     .tick = tick};
    return muster_jobs_run(&jobs);
}

/* ---- as a plain child ---- */

int muster_experiment_wait_interruptibly(void *, pid_t child)
{
    return muster_wait_unless_interrupted(child);
}

static enum muster_jobs_end run_in_child(struct job *job)
{
    const struct muster_experiment *e = &job->experiment;
    const pid_t child = muster_subprocess_fork(e->is_quiet);
    if (child < 0)
        return MUSTER_JOBS_FAILED;
    if (child == 0) {
#ifdef __linux__
        (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
#endif
        run_job(job);
        _exit(0);
    }
    if ((e->wait ? e->wait(e->cookie, child) : muster_subprocess_wait(child)) == -1)
        return MUSTER_JOBS_INTERRUPTED;
    if (!job->has_ended)
        muster_run_result_fail(&job->result, MUSTER_CAUSE_CRASH, "no_crash", "the run crashed");
    return MUSTER_JOBS_DONE;
}

enum muster_jobs_end muster_experiment_run(const struct muster_experiment *e,
                                           struct muster_run_result *result)
{
    const size_t size = sizeof(struct job) + e->observer.size;
    struct job *job = muster_subprocess_share(size);
    if (!job)
        muster_memory_short();
    job->experiment = *e;
    reset_data(job);
    const enum muster_jobs_end end = e->say ? run_in_worker(job) : run_in_child(job);
    const int error = errno;
    if (e->observer.size > 0)
        memcpy(e->observer.data, job->data, e->observer.size);
    if (result && end == MUSTER_JOBS_DONE)
        *result = job->result;
    muster_subprocess_unshare(job, size);
    errno = error;
    return end;
}
