/* SPDX-License-Identifier: Apache-2.0 */
/* A least-recently-used cache of snapshots, shared by all workers: see snapshots.h. */
#include "sim/runner/snapshots.h"

#include "sim/world/world_inside.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#define SPARE_KEEPERS 3
#define REFUSALS_MAX  64 /* after so many, no scenario gets a snapshot */
#define CHECKED_RUN   3  /* late enough to see what earlier runs have left behind */
#define FALLBACK      "runs are slower without a start-up snapshot: "
#define PATH          "snapshot.yaml"

struct keeper {
    pid_t pid;
    int socket;
    _Atomic bool is_taken; /* by a worker; permanently if that or the keeper has died */
    _Atomic uint64_t key, until, last_use, cpu;
    /* The request; its text follows on the socket. */
    uint64_t seed;
    void (*run)(void *data, const char *text, struct muster_shared_start *start);
    _Alignas(max_align_t) char data[MUSTER_SNAPSHOT_JOB_MAX];
};

struct refusal {
    _Atomic uint64_t family; /* 0: not written yet */
    char reason[256];
};

/* In shared memory. */
static struct keepers {
    const struct muster_registry *registry;
    muster_message_sink say;
    pid_t parent;
    size_t size;
    bool checks_all;
    _Atomic uint64_t requests, used, equal, missed;
    _Atomic uint32_t refusal_count;
    uint32_t reported, count;
    struct refusal refusals[REFUSALS_MAX];
    struct keeper at[];
} *keepers;


static bool is_refused(uint64_t family, uint32_t among)
{
    for (uint32_t i = 0; i < among; i++)
        if (i == REFUSALS_MAX || keepers->refusals[i].family == family)
            return true;
    return false;
}

static void refuse(const struct muster_scenario *s, const char *reason)
{
    if (is_refused(muster_shared_start_family(s), keepers->refusal_count))
        return;
    const uint32_t i = keepers->refusal_count++;
    if (i >= REFUSALS_MAX)
        return;
    snprintf(keepers->refusals[i].reason, sizeof keepers->refusals[i].reason, "%s", reason);
    keepers->refusals[i].family = muster_shared_start_family(s);
}

/* ---- in a keeper ---- */

struct snapshot {
    struct keeper *keeper;
    struct muster_arena arena;
    uint64_t key;
    struct muster_scenario *scenario;
    struct muster_shared_start start; /* without a world if the key has no snapshot */
    bool is_missed;                   /* because no instant was suitable */
    muster_dur hidden_cpu;            /* that the kernel adds to ours when the world ends */
    char *text;                       /* of the current request */
    struct muster_diagnostics diagnostics;
};

/* problem: null, or why these programs cannot have snapshots. */
static void discard(struct snapshot *x, const char *problem)
{
    struct muster_verdict unused;
    if (problem)
        refuse(x->scenario, problem);
    if (x->start.world) {
        world_fail(x->start.world, MUSTER_CAUSE_INTERNAL, "snapshot", "", (struct muster_mark){0});
        muster_world_finish(x->start.world, &unused);
    }
    muster_memory_free(&x->start.memory);
    muster_scenario_free(x->scenario);
    x->scenario = NULL;
    x->start.world = NULL;
    x->hidden_cpu = 0;
}

static void take(struct snapshot *x)
{
    struct muster_sources sources = {.sealed = true};
    const char *problem = NULL;
    discard(x, NULL);
    x->key = x->keeper->key;
    x->is_missed = false;
    memset(&x->diagnostics, 0, sizeof x->diagnostics);
    muster_source_add(&sources, PATH, x->text, strlen(x->text));
    x->scenario = muster_scenario_load(PATH, &sources, keepers->registry, &x->diagnostics);
    muster_sources_free(&sources);
    /* Clearing the old arena would make all its pages resident, and each fork slower. */
    muster_arena_unmap(&x->arena);
    if (muster_arena_map(&x->arena, MUSTER_RUNNER_ARENA, NULL) != 0)
        _exit(MUSTER_EXIT_INTERNAL);
    if (!x->scenario)
        return;
    muster_shared_start_begin(&x->start, &x->arena, x->scenario, x->keeper->seed, x->keeper->until);
    struct muster_world *w = x->start.world;
    if (w && w->host->freeze(w, x->start.until, &problem))
        return;
    x->is_missed = w && !w->failed && !problem;
    discard(x, problem);
}

static void run_in_branch(void *cookie)
{
    struct snapshot *x = cookie;
    x->keeper->run(x->keeper->data, x->text, &x->start);
}

static bool serve(struct snapshot *x)
{
    if (x->key != x->keeper->key)
        take(x);
    const struct muster_world *w = x->start.world;
    const char *problem = w ? w->host->branch(w->outside, run_in_branch, x, &x->hidden_cpu) : NULL;
    if (problem)
        discard(x, problem);
    keepers->missed += x->is_missed;
    x->keeper->cpu = muster_jobs_cpu() + x->hidden_cpu;
    return w && !problem;
}

static _Noreturn void become_keeper(struct keeper *k, int socket)
{
    struct snapshot *x = calloc(1, sizeof *x);
    const int null = open("/dev/null", O_WRONLY | O_CLOEXEC);
    signal(SIGTERM, SIG_DFL);
    if (!x || null < 0 || muster_arena_map(&x->arena, MUSTER_RUNNER_ARENA, NULL) != 0)
        _exit(MUSTER_EXIT_INTERNAL);
    if (!keepers->checks_all) /* whatever goes wrong here happens again from scratch */
        dup2(null, STDERR_FILENO);
    x->keeper = k;
    for (size_t size; muster_subprocess_receive(socket, &size, sizeof size); free(x->text)) {
        x->text = muster_memory_need(size);
        const bool has_run = muster_subprocess_receive(socket, x->text, size) && serve(x);
        (void)muster_subprocess_send(socket, &has_run, sizeof has_run);
    }
    discard(x, NULL);
    _exit(0);
}

/* ---- in a worker ---- */

/* The free keeper with the latest snapshot that fits, else the least recently used one. Sets *until
 * to the time of that snapshot, or leaves it. */
static struct keeper *choose(const struct muster_snapshot_job *job, muster_time *until)
{
    struct keeper *fitting = NULL, *oldest = NULL;
    for (struct keeper *k = keepers->at; k < keepers->at + keepers->count; k++) {
        const muster_time time = k->until;
        if (k->is_taken)
            continue;
        if (!oldest || k->last_use < oldest->last_use)
            oldest = k;
        if (time > 0 && time >= (fitting ? *until : job->until - job->slack) &&
            k->key == muster_shared_start_key(job->scenario, job->seed, time)) {
            fitting = k;
            *until = time;
        }
    }
    return fitting ? fitting : oldest;
}

static struct keeper *borrow(const struct muster_snapshot_job *job)
{
    for (;;) {
        muster_time until = job->until;
        struct keeper *k = choose(job, &until);
        const uint64_t key = muster_shared_start_key(job->scenario, job->seed, until);
        if (!k || !key)
            return NULL;
        if (atomic_exchange(&k->is_taken, true))
            continue;
        k->key = key;
        k->until = until;
        k->last_use = ++keepers->requests;
        return k;
    }
}

static bool run_in_keeper(const struct muster_snapshot_job *job, void *result)
{
    assert(job->size <= MUSTER_SNAPSHOT_JOB_MAX);
    if (!keepers || is_refused(muster_shared_start_family(job->scenario), keepers->refusal_count))
        return false;
    const size_t size = strlen(job->text) + 1;
    struct keeper *k = borrow(job);
    bool has_run = false;
    if (!k)
        return false;
    k->seed = job->seed;
    k->run = job->run;
    memcpy(k->data, job->data, job->size);
    if (!muster_subprocess_send(k->socket, &size, sizeof size) ||
        !muster_subprocess_send(k->socket, job->text, size) ||
        !muster_subprocess_receive(k->socket, &has_run, sizeof has_run)) {
        refuse(job->scenario, "the process that held it was killed, or ran out of memory");
        return false;
    }
    if (has_run)
        memcpy(result, k->data, job->size);
    k->is_taken = false;
    return has_run;
}

static void note_comparison(const struct muster_scenario *s, bool is_equal)
{
    char reason[sizeof keepers->refusals[0].reason];
    snprintf(reason, sizeof reason,
             "%.100s ran differently from it than from scratch, which is a limit of muster, not a "
             "bug in the programs",
             s->name);
    keepers->equal += is_equal;
    if (!is_equal)
        refuse(s, reason);
}

bool muster_snapshots_run(const struct muster_snapshot_job *job)
{
    static _Alignas(max_align_t) char result[MUSTER_SNAPSHOT_JOB_MAX];
    const bool has_branched = job->scenario && run_in_keeper(job, result);
    if (has_branched && ++keepers->used != CHECKED_RUN && !keepers->checks_all &&
        !(job->needs_repeat && job->needs_repeat(result))) {
        memcpy(job->data, result, job->size);
        return true;
    }
    job->run(job->data, job->text, NULL);
    if (has_branched)
        note_comparison(job->scenario, job->agrees(job->data, result));
    return has_branched;
}

/* ---- in the parent ---- */

bool muster_snapshots_open(uint32_t workers, const struct muster_registry *registry,
                           muster_message_sink say)
{
    const char *setting = getenv("MUSTER_SNAPSHOTS");
    const uint32_t count = workers + workers / 2 + SPARE_KEEPERS;
    const size_t size = sizeof *keepers + count * sizeof keepers->at[0];
    if (keepers || (setting && strcmp(setting, "off") == 0))
        return false;
    keepers = muster_subprocess_share(size);
    if (!keepers)
        muster_memory_short();
    keepers->registry = registry;
    keepers->say = say;
    keepers->parent = getpid();
    keepers->size = size;
    keepers->checks_all = setting && strcmp(setting, "check") == 0;
    if (setting && setting[0] && !keepers->checks_all)
        say("MUSTER_SNAPSHOTS is ignored: it must be 'off' or 'check'");
    for (struct keeper *k = keepers->at; k < keepers->at + count; k++, keepers->count++) {
        int socket;
        const pid_t pid = muster_subprocess_fork_worker(&socket);
        if (pid == 0)
            become_keeper(k, socket);
        if (pid < 0)
            break; /* starting the workers will report it */
        k->pid = pid;
        k->socket = socket;
    }
    return true;
}

void muster_snapshots_report(void)
{
    if (!keepers || keepers->parent != getpid())
        return;
    for (; keepers->reported < REFUSALS_MAX; keepers->reported++) {
        const struct refusal *r = &keepers->refusals[keepers->reported];
        if (!r->family)
            return;
        if (!is_refused(r->family, keepers->reported))
            keepers->say(FALLBACK "%s", r->reason);
    }
}

void muster_snapshots_close(void)
{
    assert(keepers && keepers->parent == getpid());
    muster_snapshots_report();
    if (keepers->missed > keepers->used)
        keepers->say(FALLBACK "a process was starting or receiving a signal at its time");
    if (keepers->checks_all)
        keepers->say("%" PRIu64 " runs started from a snapshot; %" PRIu64 " match from scratch",
                     (uint64_t)keepers->used, (uint64_t)keepers->equal);
    for (const struct keeper *k = keepers->at; k < keepers->at + keepers->count; k++) {
        if (k->is_taken)
            kill(k->pid, SIGKILL);
        shutdown(k->socket, SHUT_RDWR); /* later keepers have inherited it */
        close(k->socket);
    }
    for (const struct keeper *k = keepers->at; k < keepers->at + keepers->count; k++)
        muster_subprocess_wait(k->pid);
    muster_subprocess_unshare(keepers, keepers->size);
    keepers = NULL;
}

muster_dur muster_snapshots_cpu(void)
{
    muster_dur cpu = 0;
    if (!keepers || keepers->parent != getpid())
        return 0;
    for (uint32_t i = 0; i < keepers->count; i++)
        cpu += keepers->at[i].cpu;
    return cpu;
}

uint64_t muster_snapshots_used(void)
{
    return keepers ? keepers->used : 0;
}
