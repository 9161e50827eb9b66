/* SPDX-License-Identifier: Apache-2.0 */
/* Uses live/instance.h as an application does: embedding_cases CASE loop|thread CONFIG…
 * test_embedding.py writes the configs. A failed check aborts. */
#include "live/instance.h"

#include <assert.h>
#include <dirent.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define APPS_MAX 3
#define AWAIT(condition)                                                                           \
    for (const double end = seconds() + 20; !(condition); pass_time())                             \
    assert(seconds() < end && #condition)

struct app {
    struct muster_instance *member;
    bool is_stalled;               /* its loop does not dispatch */
    atomic_bool is_blocked;        /* its health callback does not return */
    _Atomic(const char *) health;
    _Atomic(struct muster_task *) task;
    pthread_mutex_t lock;
    char heard[1 << 16]; /* a line for each callback */
};

static struct app apps[APPS_MAX];
static bool own_thread;
static int log_fd;
static char **configs;

static double seconds(void)
{
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    return (double)t.tv_sec + (double)t.tv_nsec / 1e9;
}

/* It dispatches only on readiness, so a timer that fails to wake the descriptor shows. */
static void pass_time(void)
{
    struct pollfd fds[APPS_MAX];
    for (int i = 0; i < APPS_MAX; i++) {
        const bool polls = apps[i].member && !own_thread && !apps[i].is_stalled;
        fds[i] = (struct pollfd){polls ? muster_instance_fd(apps[i].member) : -1, POLLIN, 0};
    }
    (void)poll(fds, APPS_MAX, 5);
    for (int i = 0; i < APPS_MAX; i++)
        if (fds[i].revents)
            (void)muster_instance_dispatch(apps[i].member);
}

static void wait_for(double time)
{
    const double until = seconds() + time;
    AWAIT(seconds() > until);
}

static void hear(struct app *a, const char *first, const char *second, const char *third,
                 const char *fourth)
{
    pthread_mutex_lock(&a->lock);
    const size_t used = strlen(a->heard);
    snprintf(a->heard + used, sizeof a->heard - used, "%s %s %s %s\n", first, second, third,
             fourth);
    fputs(a->heard + used, stderr);
    pthread_mutex_unlock(&a->lock);
}

static bool heard(struct app *a, const char *text)
{
    pthread_mutex_lock(&a->lock);
    const bool has = strstr(a->heard, text);
    pthread_mutex_unlock(&a->lock);
    return has;
}

/* ---- callbacks ---- */

static const char *health(void *cookie)
{
    struct app *a = cookie;
    while (a->is_blocked)
        usleep(1000);
    return a->health;
}

static void act(void *cookie, struct muster_task *task)
{
    struct app *a = cookie;
    hear(a, "act", task->action, task->subject, task->parameters);
    a->task = task;
}

static void cancel(void *cookie, struct muster_task *task)
{
    assert(muster_task_is_cancelled(task));
    hear(cookie, "cancel", task->action, "", "");
}

static void seal(void *cookie, struct muster_task *task)
{
    assert(task->attempt == 0 && task->epoch > 0);
    hear(cookie, "seal", task->action, "", "");
    muster_task_finish(task, MUSTER_RESULT_SUCCESS, task->epoch);
}

static void on_change(void *cookie, const struct muster_instance_status *s)
{
    struct app *a = cookie;
    free(muster_instance_metrics(a->member)); /* a callback may call the instance */
    hear(a, s->has_stopped ? "stopped" : s->leads ? "leads" : "follows", s->mode, s->phase, "");
}

static void on_history(void *cookie, const struct muster_instance_history *h)
{
    hear(cookie, h->kind, h->action, h->subject, h->result);
}

static void on_reply(void *cookie, const char *outcome, const char *message)
{
    hear(cookie, "reply", outcome, message, "");
}

/* ---- steps ---- */

static struct muster_instance_options options_of(int i)
{
    static const char *const actions[] = {"safe_mode", "cache_purge", NULL};
    return (struct muster_instance_options){configs[i], own_thread, log_fd, &apps[i],  health,
                                            actions,    act,        cancel, seal,      on_change,
                                            on_history};
}

static struct app *start(int i)
{
    const struct muster_instance_options options = options_of(i);
    struct muster_instance_error error;
    apps[i].health = "{\"system\": {\"status\": \"HEALTHY\", \"failed_components\": 0},"
                     "\"circuit_breaker\": \"CLOSED\", \"retry\": {\"failures_1h\": 0}}";
    if (muster_instance_start(&options, &apps[i].member, &error))
        return &apps[i];
    puts(error.text);
    exit(3);
}

static struct app *start_leader(void)
{
    struct app *a = start(0);
    AWAIT(muster_instance_epoch(a->member) != 0 && heard(a, "leads PRIMARY"));
    return a;
}

static void finish(struct app *a)
{
    muster_instance_close(a->member);
    a->member = NULL;
    assert(heard(a, "stopped"));
}

static void send_event(struct app *a, const char *event, const char *fields)
{
    const struct muster_instance_reply reply = {on_reply, a};
    const bool is_taken = muster_instance_handle_event(a->member, event, fields, &reply, NULL);
    assert(is_taken);
}

static struct muster_task *await_task(struct app *a)
{
    AWAIT(a->task);
    return atomic_exchange(&a->task, NULL);
}

static struct muster_task *trigger(struct app *a)
{
    send_event(a, "trigger", "{\"action\": \"safe_mode\", \"reason\": \"test\"}");
    return await_task(a);
}

static void *succeed(void *task)
{
    muster_task_finish(task, MUSTER_RESULT_SUCCESS, 0);
    return NULL;
}

static void succeed_on_a_thread(struct muster_task *task)
{
    pthread_t thread;
    pthread_create(&thread, NULL, succeed, task);
    pthread_join(thread, NULL);
}

static void stall(struct app *a, bool stalls)
{
    a->is_stalled = stalls;
    a->is_blocked = stalls && own_thread;
}

static int count_descriptors(void)
{
    int count = 0;
    DIR *folder = opendir("/proc/self/fd");
    while (readdir(folder))
        count++;
    closedir(folder);
    return count;
}

/* ---- cases ---- */

static void questions(void)
{
    struct muster_instance_status status;
    struct muster_instance_node node;
    struct muster_instance_consensus votes;
    struct muster_instance_error error;
    struct app *a = start_leader();
    muster_instance_status(a->member, &status);
    assert(status.leads && strcmp(status.leader, "n1") == 0 && !status.not_ready);
    assert(status.epoch == muster_instance_epoch(a->member));
    AWAIT(muster_instance_nodes(a->member, &node, 1) == 1 && node.has_health);
    assert(node.leads && strcmp(node.name, "n1") == 0 && node.score_ppm > 500000);
    muster_instance_consensus(a->member, &votes);
    assert(votes.needed == 1);
    char *metrics = muster_instance_metrics(a->member);
    assert(strstr(metrics, "# TYPE muster_"));
    free(metrics);
    assert(!muster_instance_handle_event(a->member, "triger", NULL, NULL, &error));
    assert(strstr(error.text, "'trigger'"));
    assert(!muster_instance_handle_event(a->member, "trigger", "{}", NULL, &error));
    assert(strstr(error.text, "'action' is missing"));
    send_event(a, "reload", NULL);
    AWAIT(heard(a, "reply done no key has changed"));
    a->health = "{\"system\": {\"status\": \"FAILED\", \"failed_components\": 3}}";
    succeed_on_a_thread(await_task(a));
    AWAIT(heard(a, "ended safe_mode n1 success") && heard(a, "leads SAFE"));
    muster_instance_stop(a->member);
    AWAIT(heard(a, "stopped"));
    muster_instance_status(a->member, &status);
    assert(status.has_stopped && !status.leads && muster_instance_epoch(a->member) == 0);
    assert(!muster_instance_handle_event(a->member, "pause", NULL, NULL, &error));
    finish(a);
}

static void phases(void)
{
    struct app *a = start_leader();
    send_event(a, "phase", "{\"name\": \"DEPLOYMENT\"}");
    AWAIT(heard(a, "leads PRIMARY DEPLOYMENT") && heard(a, "reply done"));
    struct muster_instance_node node;
    AWAIT(muster_instance_nodes(a->member, &node, 1) && strcmp(node.phase, "DEPLOYMENT") == 0);
    send_event(a, "phase", "{\"name\": \"NONSENSE\"}");
    AWAIT(heard(a, "reply refused"));
    send_event(a, "dry-run", "{\"enabled\": true}");
    send_event(a, "trigger", "{\"action\": \"safe_mode\"}");
    AWAIT(heard(a, "skipped_dry_run"));
    assert(!a->task);
    finish(a);
}

static void long_task(void)
{
    struct app *a = start_leader();
    struct muster_task *task = trigger(a);
    assert(task->epoch == muster_instance_epoch(a->member) && task->attempt == 1);
    assert(heard(a, "seal safe_mode") && strstr(task->reason, "test"));
    wait_for(2); /* longer than a lease */
    muster_instance_stop(a->member); /* which waits for it */
    AWAIT(muster_instance_epoch(a->member) == 0);
    assert(!muster_task_is_cancelled(task) && !heard(a, "stopped"));
    succeed_on_a_thread(task);
    finish(a);
    assert(heard(a, "ended safe_mode n1 success"));
}

static void timeout(void)
{
    struct app *a = start_leader();
    struct muster_task *task = trigger(a);
    AWAIT(heard(a, "cancel safe_mode"));
    muster_task_finish(task, MUSTER_RESULT_FAILED, 0);
    AWAIT(heard(a, "ended safe_mode n1 timed_out") && heard(a, "reply failed"));
    finish(a);
}

static void late_result(void)
{
    struct app *a = start_leader();
    struct muster_task *task = trigger(a);
    AWAIT(heard(a, "ended safe_mode n1 unknown"));
    wait_for(0.05); /* the cooldown */
    send_event(a, "trigger", "{\"action\": \"safe_mode\"}");
    AWAIT(heard(a, "ended safe_mode n1 failed"));
    assert(!a->task);
    succeed_on_a_thread(task);
    wait_for(0.2);
    assert(!heard(a, "ended safe_mode n1 success"));
    task = trigger(a);
    finish(a);
    assert(muster_task_is_cancelled(task) && strcmp(task->action, "safe_mode") == 0);
    succeed_on_a_thread(task); /* after the instance has been freed */
}

static void stalled_loop(void)
{
    struct app *a = start_leader();
    struct muster_task *task = trigger(a);
    stall(a, true);
    AWAIT(muster_instance_epoch(a->member) == 0);
    AWAIT(muster_task_is_cancelled(task));
    assert(!heard(a, "cancel") && !heard(a, "lost")); /* the member has not noticed */
    muster_task_finish(task, MUSTER_RESULT_FAILED, 0);
    stall(a, false);
    AWAIT(heard(a, "ended safe_mode n1 cancelled") && muster_instance_epoch(a->member) != 0);
    finish(a);
}

static struct app *find_leader(void)
{
    struct app *leader = NULL;
    for (struct app *a = apps; a < apps + APPS_MAX; a++)
        if (muster_instance_epoch(a->member) != 0) {
            assert(!leader || muster_instance_epoch(leader->member) == 0);
            leader = a;
        }
    return leader;
}

static bool has_decided(struct app *a)
{
    struct muster_instance_consensus votes;
    muster_instance_consensus(a->member, &votes);
    return strcmp(votes.outcome, "decided") == 0 && votes.voting == 3 && votes.needed == 2;
}

static void cluster(void)
{
    const struct muster_instance_work work = {"job1", "cache_purge", "size=3"};
    struct muster_instance_node nodes[APPS_MAX];
    struct app *first, *next, *worker = apps;
    for (int i = 0; i < APPS_MAX; i++)
        (void)start(i);
    AWAIT((first = find_leader()) && has_decided(first));
    assert(muster_instance_nodes(first->member, nodes, APPS_MAX) == 3 && nodes[first - apps].leads);
    assert(muster_instance_assign_work(apps[1].member, &work, NULL, NULL));
    AWAIT((worker = apps + (worker - apps + 1) % APPS_MAX)->task);
    assert(heard(worker, "act cache_purge job1 size=3"));
    succeed_on_a_thread(await_task(worker));
    AWAIT(heard(&apps[1], "work  job1 success"));
    AWAIT((first = find_leader()));
    stall(first, true);
    AWAIT((next = find_leader()) && next != first);
    assert(muster_instance_epoch(first->member) == 0);
    stall(first, false);
    for (int i = 0; i < APPS_MAX; i++)
        finish(&apps[i]);
}

static void state_lock(void)
{
    struct app *a = start_leader();
    struct muster_instance_options options = options_of(0);
    struct muster_instance *second;
    struct muster_instance_error error;
    assert(!muster_instance_start(&options, &second, &error) && !second);
    puts(error.text);
    finish(a);
    const int descriptors = count_descriptors();
    a->heard[0] = 0;
    finish(start_leader());
    assert(count_descriptors() == descriptors);
}

/* The log is a pipe without a reader, and the config has a command for cache_purge. */
static void signals(void)
{
    struct sigaction before[NSIG] = {0}, after = {0};
    sigset_t mask;
    int ends[2];
    signal(SIGPIPE, SIG_DFL);
    signal(SIGCHLD, own_thread ? SIG_IGN : SIG_DFL);
    for (int number = 1; number < NSIG; number++)
        (void)sigaction(number, NULL, &before[number]);
    assert(pipe(ends) == 0);
    log_fd = ends[1];
    struct app *a = start(0);
    close(ends[0]);
    AWAIT(muster_instance_epoch(a->member) != 0);
    send_event(a, "trigger", "{\"action\": \"cache_purge\"}");
    AWAIT(heard(a, "ended cache_purge n1 success"));
    assert(!a->task);
    pthread_sigmask(SIG_BLOCK, NULL, &mask);
    for (int number = 1; number < NSIG; number++) {
        assert(sigaction(number, NULL, &after) || after.sa_handler == before[number].sa_handler);
        assert(sigismember(&mask, number) != 1);
    }
    sigaddset(&mask, SIGUSR2); /* it would end the process if a thread of the instance took it */
    pthread_sigmask(SIG_BLOCK, &mask, NULL);
    kill(getpid(), SIGUSR2);
    finish(a);
    assert(sigwaitinfo(&mask, NULL) == SIGUSR2);
}

int main(int argc, char **argv)
{
#define CASE(name) {#name, name}
    static const struct {
        const char *name;
        void (*run)(void);
    } cases[] = {CASE(questions),    CASE(phases),  CASE(long_task),  CASE(timeout),
                 CASE(late_result),  CASE(cluster), CASE(state_lock), CASE(signals),
                 CASE(stalled_loop)};
    assert(argc >= 4);
    own_thread = strcmp(argv[2], "thread") == 0;
    configs = argv + 3;
    for (int i = 0; i < APPS_MAX; i++)
        pthread_mutex_init(&apps[i].lock, NULL);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        if (strcmp(cases[i].name, argv[1]) == 0) {
            cases[i].run();
            return 0;
        }
    }
    return 2;
}
