/* SPDX-License-Identifier: Apache-2.0 */
/* A service with a member inside. The leader sends reports, and a broken node repairs itself.
 * See `muster docs embed-a-member`. */
#include "live/instance.h"

#include <inttypes.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static atomic_bool is_stopping;
static char broken[128]; /* this node is broken while a file of this name exists */

static const char *health(void *cookie)
{
    (void)cookie;
    return access(broken, F_OK) == 0 ? "{\"status\": \"DOWN\"}" : "{\"status\": \"UP\"}";
}

/* The repair has five slow steps, and must not go on after its timeout or the leader's lease. */
static void *repair(void *task)
{
    int step = 0;
    for (; step < 5 && !muster_task_is_cancelled(task); step++)
        usleep(200 * 1000);
    const bool is_done = step == 5 && unlink(broken) == 0;
    muster_task_finish(task, is_done ? MUSTER_RESULT_SUCCESS : MUSTER_RESULT_FAILED, 0);
    return NULL;
}

/* A callback must not block the member, so the task gets a thread. */
static void act(void *cookie, struct muster_task *task)
{
    pthread_t thread;
    (void)cookie;
    if (pthread_create(&thread, NULL, repair, task) == 0)
        pthread_detach(thread);
    else
        muster_task_finish(task, MUSTER_RESULT_FAILED, 0);
}

static void on_change(void *cookie, const struct muster_instance_status *s)
{
    (void)cookie;
    printf("%s %s, in epoch %" PRIu64 "\n", s->node, s->leads ? "leads" : "follows", s->epoch);
    if (s->has_stopped)
        is_stopping = true;
}

static void on_history(void *cookie, const struct muster_instance_history *h)
{
    (void)cookie;
    if (h->action[0])
        printf("%s %s for %s %s\n", h->kind, h->action, h->subject, h->result);
}

/* A real receiver would refuse a report with a lower epoch than it has seen. */
static void send_reports(struct muster_instance *member, uint64_t epoch)
{
    static unsigned sent;
    for (int i = 0; i < 10 && muster_instance_epoch(member) == epoch; i++) {
        printf("sent report %" PRIu64 ".%u\n", epoch, ++sent);
        usleep(300 * 1000);
    }
}

static void on_signal(int number)
{
    (void)number;
    is_stopping = true;
}

int main(int argc, char **argv)
{
    const struct muster_instance_options options = {
        .config = argc > 1 ? argv[1] : "reporter.yaml",
        .own_thread = true,
        .health = health,
        .actions = (const char *const[]){"safe_mode", NULL},
        .act = act,
        .on_change = on_change,
        .on_history = on_history};
    struct muster_instance *member;
    struct muster_instance_error error;
    (void)setvbuf(stdout, NULL, _IOLBF, 0);
    snprintf(broken, sizeof broken, "%s.broken", getenv("NODE") ? getenv("NODE") : "");
    signal(SIGTERM, on_signal);
    signal(SIGINT, on_signal);
    if (!muster_instance_start(&options, &member, &error)) {
        fprintf(stderr, "%s\n", error.text);
        return 1;
    }
    while (!is_stopping) {
        const uint64_t epoch = muster_instance_epoch(member);
        if (epoch != 0)
            send_reports(member, epoch);
        else
            usleep(300 * 1000);
    }
    muster_instance_close(member); /* lets a repair end, and hands the leadership on */
    return 0;
}
