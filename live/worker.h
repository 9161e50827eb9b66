/* SPDX-License-Identifier: Apache-2.0 */
/* A thread that does blocking work for a loop, one job at a time. libuv's pool is of no use to an
 * embedded member: the application's jobs can fill it, and it crashes a forked child in exit(). */
#ifndef MUSTER_LIVE_WORKER_H
#define MUSTER_LIVE_WORKER_H

#include "live/reserve.h"

#include <stdatomic.h>

struct live_worker {
    void (*work)(void *owner); /* on the thread */
    void (*done)(void *owner); /* on the loop, after each job */
    void *owner;

    uv_async_t ended;
    uv_thread_t thread;
    uv_sem_t begun;
    struct live_reserve *reserve;
    bool has_thread, must_end;
    atomic_bool has_result;
    void (*closed)(void *owner);
};

/* The first three fields are set, and the others zero. The thread starts with the first job. */
void live_worker_open(struct live_worker *w, uv_loop_t *loop);
/* Begin a job; the previous one is done. Returns 0, or libuv's error if there can be no thread. */
int live_worker_start(struct live_worker *w);
/* No job is running. The loop calls `closed`, after which w may be freed. */
void live_worker_close(struct live_worker *w, void (*closed)(void *owner));

#endif
