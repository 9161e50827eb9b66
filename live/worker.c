/* SPDX-License-Identifier: Apache-2.0 */
/* A thread for blocking work: see worker.h. */
#include "live/worker.h"

#include <signal.h>

static void run_thread(void *worker)
{
    struct live_worker *w = worker;
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_BLOCK, &all, NULL);
    (void)live_reserve_use(w->reserve);
    for (uv_sem_wait(&w->begun); !w->must_end; uv_sem_wait(&w->begun)) {
        w->work(w->owner);
        atomic_store(&w->has_result, true);
        (void)uv_async_send(&w->ended);
    }
}

static void on_ended(uv_async_t *ended)
{
    struct live_worker *w = ended->data;
    if (!atomic_exchange(&w->has_result, false))
        return;
    uv_unref((uv_handle_t *)ended);
    w->done(w->owner);
}

void live_worker_open(struct live_worker *w, uv_loop_t *loop)
{
    (void)uv_async_init(loop, &w->ended, on_ended);
    uv_unref((uv_handle_t *)&w->ended); /* only a job keeps the loop running */
    (void)uv_sem_init(&w->begun, 0);
    w->ended.data = w;
    w->reserve = live_reserve_in_use();
}

int live_worker_start(struct live_worker *w)
{
    const int error = w->has_thread ? 0 : uv_thread_create(&w->thread, run_thread, w);
    if (error != 0)
        return error;
    w->has_thread = true;
    uv_ref((uv_handle_t *)&w->ended);
    uv_sem_post(&w->begun);
    return 0;
}

static void on_closed(uv_handle_t *ended)
{
    const struct live_worker *w = ended->data;
    w->closed(w->owner);
}

void live_worker_close(struct live_worker *w, void (*closed)(void *owner))
{
    w->must_end = true;
    uv_sem_post(&w->begun);
    if (w->has_thread)
        (void)uv_thread_join(&w->thread);
    uv_sem_destroy(&w->begun);
    w->closed = closed;
    uv_close((uv_handle_t *)&w->ended, on_closed);
}
