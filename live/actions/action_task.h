/* SPDX-License-Identifier: Apache-2.0 */
/* An action that the application carries out: the executor's side of struct muster_task
 * (live/instance.h). The two sides share a reference-counted state with a lock of its own, so the
 * application may finish a task on any thread, even after the executor is gone. */
#ifndef MUSTER_LIVE_ACTION_TASK_H
#define MUSTER_LIVE_ACTION_TASK_H

#include "live/instance.h"

#include <uv.h>

/* `tell` hands a new task to the application, or asks it to cancel one. It gets a reference, which
 * it gives up with muster_task_release. */
struct muster_task_sink {
    void (*tell)(void *cookie, struct muster_task *task, bool cancels);
    void *cookie;
};

/* The owner zeroes it and sets the first four fields. The callbacks come from the loop. */
struct muster_live_task {
    void *owner;
    void (*finished)(void *owner, enum muster_result result, uint64_t epoch); /* close it then */
    void (*abandoned)(void *owner); /* the wait after a cancel is over; `finished` may follow */
    struct muster_task_sink sink;

    struct task_state *state; /* null: it has not started, or is closed */
    bool is_cancel_told;
    uv_async_t wake;
    uv_timer_t timer;
    void (*closed)(void *owner);
};

/* Copies the fields. The task is cancelled at the earlier of two times of the lease clock. */
void muster_live_task_start(struct muster_live_task *t, uv_loop_t *loop,
                            const struct muster_task *fields, muster_time timeout_at,
                            muster_time lease_end);
/* Move the end of the lease. That cannot revive a task that is overdue. */
void muster_live_task_extend(struct muster_live_task *t, muster_time lease_end);
void muster_live_task_cancel(struct muster_live_task *t);
/* Cancel it, and report nothing more. Returns how many times the loop will call `closed`. */
uint32_t muster_live_task_close(struct muster_live_task *t, void (*closed)(void *owner));

/* For the receiver of `tell`, on any thread. */
bool muster_task_is_finished(struct muster_task *task);
void muster_task_release(struct muster_task *task);

#endif
