/* SPDX-License-Identifier: Apache-2.0 */
/* Both sides of a task: see action_task.h. */
#include "live/actions/action_task.h"

#include "live/forks.h"
#include "live/os/clock.h"
#include "live/port_memory.h"

#include <assert.h>
#include <pthread.h>
#include <stdatomic.h>
#include <string.h>

#define ABANDON_MS 1000 /* from a cancel */

struct task_state {
    struct muster_task fields; /* first, so that the application's pointer leads here */
    struct muster_memory memory;
    atomic_uint references;
    uint64_t process; /* in a forked child the task is cancelled, and its lock may be taken */

    pthread_mutex_t lock; /* for the rest */
    uv_async_t *wake;     /* null: the executor no longer listens */
    muster_time timeout_at, lease_end;
    enum muster_result given_up; /* TIMED_OUT or CANCELLED; SUCCESS: it may go on */
    bool is_finished;
    enum muster_result result;
    uint64_t epoch;
};

/* Take the lock, and bring `given_up` up to date. */
static struct task_state *lock(struct muster_task *task)
{
    struct task_state *s = (struct task_state *)task;
    pthread_mutex_lock(&s->lock);
    if (s->given_up == MUSTER_RESULT_SUCCESS &&
        muster_live_clock() >= muster_time_min(s->timeout_at, s->lease_end))
        s->given_up =
            s->timeout_at <= s->lease_end ? MUSTER_RESULT_TIMED_OUT : MUSTER_RESULT_CANCELLED;
    return s;
}

/* ---- any thread ---- */

static bool is_forked(const struct muster_task *task)
{
    return ((const struct task_state *)task)->process != live_process_id();
}

void muster_task_release(struct muster_task *task)
{
    struct task_state *s = (struct task_state *)task;
    if (atomic_fetch_sub(&s->references, 1) > 1)
        return;
    pthread_mutex_destroy(&s->lock);
    muster_memory_free(&s->memory);
    free(s);
}

bool muster_task_is_cancelled(struct muster_task *task)
{
    if (is_forked(task))
        return true;
    struct task_state *s = lock(task);
    const bool is_cancelled = s->given_up != MUSTER_RESULT_SUCCESS;
    pthread_mutex_unlock(&s->lock);
    return is_cancelled;
}

bool muster_task_is_finished(struct muster_task *task)
{
    struct task_state *s = lock(task);
    const bool is_finished = s->is_finished;
    pthread_mutex_unlock(&s->lock);
    return is_finished;
}

void muster_task_finish(struct muster_task *task, enum muster_result result, uint64_t target_epoch)
{
    if (is_forked(task))
        return;
    struct task_state *s = lock(task);
    assert(!s->is_finished);
    if (result != MUSTER_RESULT_SUCCESS && result != MUSTER_RESULT_FENCED &&
        result != MUSTER_RESULT_UNKNOWN)
        result = s->given_up != MUSTER_RESULT_SUCCESS ? s->given_up : MUSTER_RESULT_FAILED;
    s->is_finished = true;
    s->result = result;
    s->epoch = target_epoch <= MUSTER_INTEGER_MAX ? target_epoch : 0;
    if (s->wake)
        (void)uv_async_send(s->wake);
    pthread_mutex_unlock(&s->lock);
    muster_task_release(task);
}

/* ---- the loop ---- */

static void tell(struct muster_live_task *t, bool cancels)
{
    (void)atomic_fetch_add(&t->state->references, 1);
    t->sink.tell(t->sink.cookie, &t->state->fields, cancels);
}

/* The result no longer changes once the task is finished. */
static void on_wake(uv_async_t *wake)
{
    struct muster_live_task *t = wake->data;
    if (t->state && muster_task_is_finished(&t->state->fields))
        t->finished(t->owner, t->state->result, t->state->epoch);
}

static void on_wait_over(uv_timer_t *timer)
{
    struct muster_live_task *t = timer->data;
    if (!muster_task_is_finished(&t->state->fields))
        t->abandoned(t->owner);
}

void muster_live_task_cancel(struct muster_live_task *t)
{
    if (t->is_cancel_told)
        return;
    t->is_cancel_told = true;
    struct task_state *s = lock(&t->state->fields);
    if (s->given_up == MUSTER_RESULT_SUCCESS)
        s->given_up = MUSTER_RESULT_CANCELLED;
    pthread_mutex_unlock(&s->lock);
    tell(t, true);
    uv_timer_start(&t->timer, on_wait_over, ABANDON_MS, 0);
}

/* The limit may have moved since the timer was set. Only this side writes it. */
static void watch_limit(uv_timer_t *timer)
{
    struct muster_live_task *t = timer->data;
    const muster_time limit = muster_time_min(t->state->timeout_at, t->state->lease_end);
    const muster_dur left = muster_time_since(limit, muster_live_clock());
    if (left == 0)
        muster_live_task_cancel(t);
    else
        uv_timer_start(timer, watch_limit, left / MUSTER_MILLISECOND + 1, 0);
}

void muster_live_task_extend(struct muster_live_task *t, muster_time lease_end)
{
    struct task_state *s = lock(&t->state->fields);
    if (s->given_up == MUSTER_RESULT_SUCCESS)
        s->lease_end = muster_time_max(s->lease_end, lease_end);
    pthread_mutex_unlock(&s->lock);
}

void muster_live_task_start(struct muster_live_task *t, uv_loop_t *loop,
                            const struct muster_task *fields, muster_time timeout_at,
                            muster_time lease_end)
{
    struct task_state *s = t->state = live_alloc(sizeof *s);
    struct muster_task *f = &s->fields;
    *f = *fields;
    const char **texts[] = {&f->action, &f->subject, &f->reason, &f->parameters, &f->metadata};
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        *texts[i] = muster_memory_copy(&s->memory, *texts[i], strlen(*texts[i]));
    atomic_init(&s->references, 2); /* this side's, and the one that finishing gives up */
    pthread_mutex_init(&s->lock, NULL);
    s->process = live_process_id();
    s->wake = &t->wake;
    s->timeout_at = timeout_at;
    s->lease_end = lease_end;
    (void)uv_async_init(loop, &t->wake, on_wake);
    (void)uv_timer_init(loop, &t->timer);
    t->wake.data = t->timer.data = t;
    tell(t, false);
    watch_limit(&t->timer);
}

static void on_closed(uv_handle_t *handle)
{
    const struct muster_live_task *t = handle->data;
    t->closed(t->owner);
}

uint32_t muster_live_task_close(struct muster_live_task *t, void (*closed)(void *owner))
{
    if (!t->state)
        return 0;
    struct task_state *s = lock(&t->state->fields);
    const bool is_finished = s->is_finished;
    s->wake = NULL;
    pthread_mutex_unlock(&s->lock);
    if (!is_finished)
        muster_live_task_cancel(t);
    muster_task_release(&s->fields);
    t->state = NULL;
    t->closed = closed;
    uv_close((uv_handle_t *)&t->wake, on_closed);
    uv_close((uv_handle_t *)&t->timer, on_closed);
    return 2;
}
