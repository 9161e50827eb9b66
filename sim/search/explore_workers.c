/* SPDX-License-Identifier: Apache-2.0 */
/* The workers of `muster explore`: see explore_workers.h. Parent and worker share a desk. A byte on
 * their socket hands it over: while a worker is busy, the parent only sets two flags. */
#include "sim/search/explore_workers.h"

#include "sim/explore/drawn_runs.h"
#include "sim/judge/all_runs/merge_mistakes.h"
#include "sim/runner/experiment.h"
#include "sim/runner/jobs.h"
#include "sim/runner/watchdog.h"
#include "trace/failure_evidence.h"

#include <assert.h>
#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#define LOOK_EVERY_MS 20 /* at limits, and for a trail to split */
/* Past a limit, a run may still end for so long and for so many states. Then it breaks off. */
#define GRACE_TIME    (100 * MUSTER_MILLISECOND)
#define GRACE_STATES  4096
#define TRAIL_SIZE    muster_trail_size(MUSTER_TRAIL_DEPTH_MAX)
#define ORDER_SIZE    muster_order_size(MUSTER_TRAIL_DEPTH_MAX)

struct desk {
    _Atomic bool pause, hurry; /* after its run; within it */
    uint64_t states_max; /* the worker pauses by itself when it has counted so many */
    struct muster_walk_counts counts;
    enum muster_walk_end end;
    struct muster_run_result result; /* if the run has failed */
    muster_dur cpu;                  /* of the worker, when it last paused */
};

struct worker {
    pid_t pid; /* 0: none */
    int socket;
    bool busy;
    struct desk *desk;
    struct muster_trail *trail;
    struct muster_order_found *order;
};

struct muster_explore_pool {
    struct muster_walk_setup setup;
    const struct worker *finder;
    muster_message_sink say;
    uint32_t count;
    struct worker worker[];
};

/* ---- trails ---- */

void muster_exploration_add(struct muster_exploration *x, const struct muster_trail *t)
{
    struct muster_trail **more =
        realloc((void *)x->trail, (x->trail_count + 1) * sizeof(struct muster_trail *));
    if (!more)
        muster_memory_short();
    x->trail = more;
    more[x->trail_count] = muster_memory_need(muster_trail_size(t->depth));
    memcpy(more[x->trail_count++], t, muster_trail_size(t->depth));
}

void muster_exploration_free(struct muster_exploration *x)
{
    while (x->trail_count > 0)
        free(x->trail[--x->trail_count]);
    free((void *)x->trail);
    x->trail = NULL;
}

/* ---- in a worker ---- */

struct shift {
    struct desk *desk;
    const struct muster_seen *seen;
    bool has_moved; /* each trail gets one move at least, so that the search always advances */
};

static bool goes_on(void *cookie)
{
    struct shift *s = cookie;
    if (!s->has_moved)
        return s->has_moved = true;
    return !atomic_load_explicit(&s->desk->pause, memory_order_relaxed) &&
           s->desk->counts.states < s->desk->states_max &&
           !(s->seen && muster_seen_is_crowded(s->seen));
}

static bool breaks_off(void *cookie)
{
    const struct desk *desk = ((struct shift *)cookie)->desk;
    return atomic_load_explicit(&desk->hurry, memory_order_relaxed) ||
           muster_time_since(desk->counts.states, desk->states_max) > GRACE_STATES;
}

static void take_verdict(struct muster_world *w, struct muster_run_result *result)
{
    struct muster_verdict verdict;
    muster_world_finish(w, &verdict);
    muster_run_result_set(result, &verdict);
}

/* Repeat the failed run from the start, as `muster run` will, and shorten its order. */
static void confirm_failure(const struct muster_walk_setup *setup, struct worker *me,
                            struct muster_world *failed, struct muster_arena *arena)
{
    struct muster_memory memory = {0};
    struct muster_run_result *result = &me->desk->result;
    const uint64_t hash = muster_world_hash(failed);
    take_verdict(failed, result);
    muster_order_of_trail(me->trail, me->order);
    me->desk->end = MUSTER_WALK_FAILED; /* the finding stands if a further run ends the worker */
    struct muster_world *again = muster_order_run(setup, me->order, arena, &memory);
    if (again && muster_world_hash(again) == hash) {
        muster_order_shorten(setup, me->order, result->property, arena);
        take_verdict(muster_order_run(setup, me->order, arena, &memory), result);
    } else {
        muster_run_result_fail(result, MUSTER_CAUSE_DIVERGED, "determinism",
                               "a run has failed in the search, but differs when rerun from the "
                               "start: does the process keep state outside of its memory?");
    }
    muster_memory_free(&memory);
}

static bool receive_byte(int socket)
{
    char byte;
    return muster_subprocess_receive(socket, &byte, 1);
}

/* A worker searches, or draws runs. It creates its world with its first trail. */
struct runner {
    struct muster_walk *walk;
    struct muster_drawn_runs *draws;
    struct muster_world *w;
};

static enum muster_walk_end run_trail(struct runner *r, const struct muster_walk_setup *setup,
                                      struct muster_arena *arena, struct muster_trail *t)
{
    static struct muster_memory memory; /* a leak checker finds it until the end */
    if (!r->w && setup->draws > 0 && (r->draws = muster_drawn_runs_create(setup, arena, &memory)))
        r->w = muster_drawn_runs_world(r->draws);
    if (!r->w && setup->draws == 0 && (r->walk = muster_walk_create(setup, arena, &memory)))
        r->w = muster_walk_world(r->walk);
    if (!r->w)
        muster_memory_short();
    return r->draws ? muster_drawn_runs_run(r->draws, t) : muster_walk_run(r->walk, t);
}

/* Ends by exit(), so that a coverage build can write its counts. */
static _Noreturn void work(struct muster_walk_setup setup, struct worker *me)
{
    struct muster_arena arena;
    struct runner runner = {0};
    struct shift shift = {.desk = me->desk, .seen = setup.seen};
    setup.counts = &me->desk->counts;
    setup.cookie = &shift;
    setup.goes_on = goes_on;
    setup.breaks_off = breaks_off;
    if (muster_arena_map(&arena, MUSTER_RUNNER_ARENA, NULL) != 0)
        muster_memory_short();
    while (receive_byte(me->socket)) {
        muster_watchdog_begin(&arena);
        shift.has_moved = false;
        const enum muster_walk_end end = run_trail(&runner, &setup, &arena, me->trail);
        if (end == MUSTER_WALK_FAILED)
            confirm_failure(&setup, me, runner.w, &arena);
        me->desk->end = end;
        me->desk->cpu = muster_jobs_cpu();
        muster_watchdog_end();
        if (!muster_subprocess_send(me->socket, "", 1))
            break;
    }
    exit(0);
}

/* ---- starting and ending ---- */

muster_dur muster_explore_pool_cpu(const struct muster_explore_pool *pool)
{
    muster_dur sum = 0;
    for (const struct worker *w = pool->worker; w < pool->worker + pool->count; w++)
        sum += w->pid ? w->desk->cpu : 0;
    return sum;
}

static bool start_worker(struct muster_explore_pool *pool, struct worker *w)
{
    w->desk = muster_subprocess_share(sizeof *w->desk);
    w->trail = muster_subprocess_share(TRAIL_SIZE);
    w->order = muster_subprocess_share(ORDER_SIZE);
    if (!w->desk || !w->trail || !w->order)
        return false;
    const pid_t pid = muster_subprocess_fork_worker(&w->socket);
    if (pid == 0) {
        for (const struct worker *other = pool->worker; other < w; other++)
            close(other->socket);
        signal(SIGTERM, SIG_IGN); /* it may reach the whole process group; the parent reacts */
        work(pool->setup, w);
    }
    w->pid = pid > 0 ? pid : 0;
    return pid > 0;
}

struct muster_explore_pool *muster_explore_pool_open(const struct muster_walk_setup *setup,
                                                     uint32_t workers, muster_message_sink say)
{
    struct muster_explore_pool *pool = calloc(1, sizeof *pool + workers * sizeof *pool->worker);
    if (!pool)
        muster_memory_short();
    pool->setup = *setup;
    pool->say = say;
    while (pool->count < workers) {
        if (start_worker(pool, &pool->worker[pool->count++]))
            continue;
        pool->say("cannot start a worker: %s", strerror(errno));
        muster_explore_pool_close(pool);
        return NULL;
    }
    return pool;
}

static int end_worker(struct worker *w)
{
    if (w->busy)
        kill(w->pid, SIGKILL);
    close(w->socket);
    const int status = muster_subprocess_wait(w->pid);
    w->pid = 0;
    return status;
}

void muster_explore_pool_close(struct muster_explore_pool *pool)
{
    for (uint32_t i = 0; pool && i < pool->count; i++) {
        struct worker *w = &pool->worker[i];
        if (w->pid)
            end_worker(w);
        muster_subprocess_unshare(w->desk, sizeof *w->desk);
        muster_subprocess_unshare(w->trail, TRAIL_SIZE);
        muster_subprocess_unshare(w->order, ORDER_SIZE);
    }
    free(pool);
}

/* ---- handing out and taking back ---- */

static uint32_t count_busy(const struct muster_explore_pool *pool)
{
    uint32_t busy = 0;
    for (uint32_t i = 0; i < pool->count; i++)
        busy += pool->worker[i].busy;
    return busy;
}

static void hand_out(struct worker *w, struct muster_exploration *x, uint64_t states_max)
{
    struct muster_trail *t = x->trail[--x->trail_count];
    memcpy(w->trail, t, muster_trail_size(t->depth));
    free(t);
    w->desk->counts = (struct muster_walk_counts){0};
    w->desk->states_max = states_max;
    w->desk->end = MUSTER_WALK_PAUSED;
    atomic_store(&w->desk->pause, false);
    atomic_store(&w->desk->hurry, false);
    w->busy = true;
    (void)muster_subprocess_send(w->socket, "", 1); /* if the worker is dead, reading shows it */
}

static void add_counts(struct muster_walk_counts *sum, const struct muster_walk_counts *c)
{
    sum->states += c->states;
    sum->merged += c->merged;
    sum->skipped += c->skipped;
    sum->runs += c->runs;
    sum->depth = c->depth > sum->depth ? c->depth : sum->depth;
    sum->open_weight += c->open_weight;
    sum->closed_weight += c->closed_weight;
    for (uint32_t i = 0; i < MUSTER_EXERCISED_WORDS; i++)
        sum->exercised[i] |= c->exercised[i];
    muster_mistakes_merge(&sum->mistakes, &c->mistakes);
}

struct suspect {
    const struct muster_walk_setup *setup;
    const struct muster_order_found *order;
};

static void run_suspect(void *data, struct muster_run_order *run, struct muster_run_result *)
{
    const struct suspect *x = data;
    struct muster_memory memory = {0};
    muster_watchdog_shorten();
    muster_watchdog_begin(run->arena);
    muster_order_run(x->setup, x->order, run->arena, &memory);
}

/* Whether the run of an order ends a process also without a search around it. */
static bool dies_from_the_start(const struct muster_walk_setup *setup,
                                const struct muster_order_found *order)
{
    struct suspect x = {setup, order};
    struct muster_run_result result;
    const struct muster_experiment e = {setup->scenario, setup->seed, .is_quiet = true,
                                        .observer = {NULL, &x, sizeof x, run_suspect}};
    return muster_experiment_run(&e, &result) != MUSTER_JOBS_DONE || result.code != 0;
}

/* A worker has died. The run on its trail violates `no_crash`, unless the cause lies elsewhere. */
static enum muster_explore_end judge_death(const struct muster_explore_pool *pool, struct worker *w)
{
    char death[96], text[160];
    const int status = end_worker(w);
    if (w->desk->end == MUSTER_WALK_FAILED)
        return MUSTER_EXPLORE_FOUND;
    if (muster_subprocess_hit_filter(status)) {
        pool->say("stopped by a problem of this machine: %s", MUSTER_FILTER_KILLED_WORKER);
        return MUSTER_EXPLORE_BROKEN;
    }
    muster_subprocess_death(status, death, sizeof death);
    if (WIFSIGNALED(status) ? WTERMSIG(status) == SIGKILL
                            : WEXITSTATUS(status) == MUSTER_EXIT_INTERNAL) {
        pool->say("a worker has ended with %s; if memory is short, lower '--memory'", death);
        return MUSTER_EXPLORE_BROKEN;
    }
    muster_order_of_trail(w->trail, w->order);
    if (!dies_from_the_start(&pool->setup, w->order)) {
        pool->say("a worker has ended with %s, but its run alone does not; if a "
                  "`digest` is at fault, '--no-merge' gets by without it",
                  death);
        return MUSTER_EXPLORE_BROKEN;
    }
    snprintf(text, sizeof text, "the run has ended with %s", death);
    muster_run_result_fail(&w->desk->result, MUSTER_CAUSE_CRASH, "no_crash", text);
    w->desk->result.evidence = *EVIDENCE(CRASHED, .status = &status);
    return MUSTER_EXPLORE_FOUND;
}

/* PAUSED: the search goes on. */
static enum muster_explore_end take_back(struct muster_explore_pool *pool, struct worker *w,
                                         struct muster_exploration *x)
{
    const bool split = count_busy(pool) + x->trail_count < pool->count; /* a worker is idle */
    const bool alive = receive_byte(w->socket);
    w->busy = false;
    add_counts(&x->totals.counts, &w->desk->counts);
    if (!alive)
        return judge_death(pool, w);
    if (w->desk->end == MUSTER_WALK_FAILED)
        return MUSTER_EXPLORE_FOUND;
    if (w->desk->end == MUSTER_WALK_TOO_DEEP) {
        pool->say("a run has more than %u steps between '--from' and '--until'; choose a "
                  "shorter span",
                  (unsigned)MUSTER_TRAIL_DEPTH_MAX);
        return MUSTER_EXPLORE_BROKEN;
    }
    if (w->desk->end == MUSTER_WALK_DONE)
        return MUSTER_EXPLORE_PAUSED;
    struct muster_trail *half = muster_memory_need(muster_trail_size(w->trail->depth));
    if (split && muster_trail_split(w->trail, half))
        muster_exploration_add(x, half);
    muster_exploration_add(x, w->trail);
    free(half);
    return MUSTER_EXPLORE_PAUSED;
}

/* Ask so many of the busy workers to pause. */
static void ask_to_pause(struct muster_explore_pool *pool, uint32_t count, bool hurry)
{
    for (uint32_t i = 0; i < pool->count && count > 0; i++) {
        if (!pool->worker[i].busy)
            continue;
        atomic_store(&pool->worker[i].desk->pause, true);
        atomic_store(&pool->worker[i].desk->hurry, hurry);
        count--;
    }
}

/* Wait a moment for workers to report. PAUSED: the search goes on. */
static enum muster_explore_end await_workers(struct muster_explore_pool *pool,
                                             struct muster_exploration *x)
{
    struct pollfd waits[MUSTER_JOBS_MAX];
    for (uint32_t i = 0; i < pool->count; i++)
        waits[i] = (struct pollfd){pool->worker[i].busy ? pool->worker[i].socket : -1, POLLIN, 0};
    if (poll(waits, pool->count, LOOK_EVERY_MS) <= 0)
        return MUSTER_EXPLORE_PAUSED;
    for (uint32_t i = 0; i < pool->count; i++) {
        if (!waits[i].revents)
            continue;
        const enum muster_explore_end end = take_back(pool, &pool->worker[i], x);
        pool->finder = &pool->worker[i];
        if (end != MUSTER_EXPLORE_PAUSED)
            return end;
    }
    return MUSTER_EXPLORE_PAUSED;
}

enum muster_explore_end muster_explore_pool_run(struct muster_explore_pool *pool,
                                                struct muster_exploration *x,
                                                const struct muster_explore_limits *limits)
{
    const muster_time began = muster_runner_now();
    const uint64_t states_before = x->totals.counts.states;
    enum muster_explore_end end = MUSTER_EXPLORE_PAUSED;
    while (end == MUSTER_EXPLORE_PAUSED) {
        const uint64_t states = x->totals.counts.states - states_before;
        const bool over = muster_interrupted || states >= limits->states ||
                          muster_runner_now() >= limits->deadline;
        const bool crowded = x->seen && muster_seen_is_crowded(x->seen);
        for (uint32_t i = 0; i < pool->count && x->trail_count > 0 && !over && !crowded; i++)
            if (!pool->worker[i].busy)
                hand_out(&pool->worker[i], x, (limits->states - states - 1) / pool->count + 1);
        const uint32_t busy = count_busy(pool);
        if (busy > 0) {
            ask_to_pause(pool, over || crowded ? busy : pool->count - busy,
                         muster_interrupted ||
                             muster_time_since(muster_runner_now(), limits->deadline) > GRACE_TIME);
            end = await_workers(pool, x);
        } else if (crowded) {
            muster_seen_grow(x->seen);
        } else if (x->trail_count == 0) {
            end = MUSTER_EXPLORE_DONE;
        } else {
            break;
        }
    }
    x->totals.wall += muster_runner_now() - began;
    return end;
}

const struct muster_run_result *muster_explore_pool_finding(const struct muster_explore_pool *pool,
                                                            const struct muster_order_found **ret)
{
    assert(pool->finder);
    *ret = pool->finder->order;
    return &pool->finder->desk->result;
}
