/* SPDX-License-Identifier: Apache-2.0 */
/* The state of an instance (live/instance.h), and what musterd needs beyond the public header. The
 * files of this directory are one mechanism.
 *
 * The member runs on a private libuv loop, in turns that never wait. A turn holds `lock`, so any
 * thread may read the member between two turns. A turn only queues the application's callbacks;
 * they are made afterwards, without the lock, so that they may call the instance. */
#ifndef MUSTER_LIVE_INSTANCE_INSTANCE_INSIDE_H
#define MUSTER_LIVE_INSTANCE_INSTANCE_INSIDE_H

#include "config/yaml/memory.h"
#include "core/base/effect_ids.h"
#include "live/admin/admin_api.h"
#include "live/admin/admin_request.h"
#include "live/admin/admin_snapshot.h"
#include "live/disk/exit_evidence.h"
#include "live/disk/history_table.h"
#include "live/forks.h"
#include "live/instance.h"
#include "live/log/recovery_log.h"
#include "live/reserve.h"

#include <pthread.h>
#include <signal.h>

#define INSTANCE_NO_MEMORY "out of memory"
#define INSTANCE_FORKED    "this is a forked child; the member runs in its parent"

/* For a client that owns the process. The hooks are called during a turn, and may be null. */
struct muster_instance_owner {
    bool ignores_write_signals; /* SIGPIPE and SIGXFSZ, so that a turn need not block them */
    void (*record)(void *cookie, const struct muster_record *r);
    struct muster_reload_hooks reload;
};

/* A callback that waits for the end of the turn. */
struct instance_call {
    struct instance_call *next;
    void (*make)(struct muster_instance *m, struct instance_call *call);
    union {
        struct muster_task *task; /* holds a reference */
        struct muster_instance_status status;
        struct muster_live_history_line line;
        struct admin_request *request;
    };
};

struct muster_instance {
    struct muster_instance_options options;
    struct muster_instance_owner owner;
    const struct muster_live_config *config; /* of the start; `reload` has the newest */
    struct muster_live_config *own_config;   /* the same, if the instance has loaded it */
    struct muster_live_application application;
    struct muster_memory memory; /* for the strings of `application` */
    uv_thread_t thread;
    uint64_t process;             /* that has created it */
    struct live_reserve *reserve; /* null: muster owns the process */

    /* These stay open until the instance is freed, and make the loop's descriptor readable. */
    int wake_fd, timer_fd;
    atomic_bool must_stop;

    pthread_mutex_t lease_lock; /* for the next two alone; never held during a system call */
    uint64_t epoch;             /* 0: it does not lead */
    muster_time lease_until;

    pthread_mutex_t lock; /* for all that follows */
    uv_loop_t loop;
    uv_poll_t wake, timer; /* open if their `data` is set */
    uint64_t timer_due; /* in ms of the loop's clock; 0: timer_fd is not set */
    struct muster_live_log log;
    struct muster_live_host *host;
    struct muster_live_tell *tell;         /* null: the FIFO cannot be used */
    struct muster_live_recorder *recorder; /* null: not recording */
    struct muster_live_reload *reload;
    struct muster_admin *admin;
    struct muster_exit_evidence exit_evidence;
    uint64_t incarnation;                    /* its lower half */
    char policy_work[MUSTER_LIVE_WORK_ROOM]; /* as it was last logged */
    bool is_stopping, has_stopped;
    bool has_run_short;         /* it has stopped for lack of memory */
    bool is_closed;             /* the parts above are gone, and … */
    struct admin_snapshot last; /* … this answers questions */
    struct muster_node_report report; /* after the newest input */

    struct instance_call *calls, **calls_end;
    struct muster_instance_status told; /* to on_change */
    struct instance_intent {
        uint64_t intent;
        char subject[MUSTER_NODE_NAME_MAX + 1];
    } intents[MUSTER_RUNS_MAX]; /* the subjects of open actions, which their last note lacks */
    bool has_health;            /* `health` has returned, with … */
    char *health;               /* … this text, or null */
};

/* Whether this is a forked child. There the member has no threads and no descriptors, and its locks
 * may be taken for ever. */
static inline bool instance_is_forked(const struct muster_instance *m)
{
    return m->process != live_process_id();
}

/* ---- instance_life.c ---- */

/* Open all parts, but run nothing yet. config outlives the instance, and options->config is not
 * used. Returns null after an error, which is also in the log. */
struct muster_instance *muster_instance_open(const struct muster_live_config *config,
                                             const struct muster_instance_options *options,
                                             const struct muster_instance_owner *owner,
                                             struct muster_instance_error *error);
/* Start the member of an open instance. */
void muster_instance_begin(struct muster_instance *m);
/* Free an instance that has no thread, without releasing its lease. Commands are killed. */
void muster_instance_discard(struct muster_instance *m);
/* Fill *error, which may be null. Returns false. */
bool instance_fail(struct muster_instance_error *error, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* ---- instance_parts.c; all need the lock ---- */

/* False after an error. Close the parts in either case. */
bool instance_parts_open(struct muster_instance *m, struct muster_instance_error *error);
void instance_parts_begin(struct muster_instance *m);
/* Runs the loop until all its handles are closed. */
void instance_parts_close(struct muster_instance *m);
/* Open the log file again, after it was renamed. */
void muster_instance_reopen_log(struct muster_instance *m);

/* ---- instance_loop.c ---- */

/* Create the loop and its descriptors. Returns 0, or libuv's error with nothing left open. */
int instance_loop_open(struct muster_instance *m);
/* After instance_parts_close. */
void instance_loop_free(struct muster_instance *m);
/* Make the descriptor readable. Needs no lock, and is async-signal-safe. */
void instance_wake(struct muster_instance *m);
/* Dispatch until the member has stopped. */
void instance_run(struct muster_instance *m);

/* The calling thread's signals while it runs the member. All are blocked, so that new threads
 * inherit that, and those that a failed write raises are discarded afterwards. */
struct instance_shield {
    bool is_up;
    sigset_t mask, pending; /* as they were before */
    struct live_reserve *reserve; /* likewise */
};
/* Take the lock for a change of the member, and give it back. Meanwhile the thread uses the
 * member's reserve, and fork() waits. */
void instance_enter(struct muster_instance *m, struct instance_shield *ret_shield);
void instance_leave(struct muster_instance *m, const struct instance_shield *shield);

/* ---- instance_calls.c; all but the last need the lock ---- */

/* Queue a zeroed call. */
struct instance_call *instance_call_add(struct muster_instance *m,
                                        void (*make)(struct muster_instance *m,
                                                     struct instance_call *call));
/* Hooks of the ports. cookie: the instance. */
void instance_ask_health(void *cookie);
void instance_tell_task(void *cookie, struct muster_task *task, bool cancels);
/* line: the record's line of the history; null: it has none. */
void instance_tell_history(struct muster_instance *m, const struct muster_record *r,
                           const struct muster_live_history_line *line);
void instance_tell_change(struct muster_instance *m);
void instance_calls_make(struct muster_instance *m);

/* ---- instance_questions.c; all need the lock ---- */

/* The member has handled an input. A lease that has ended is withdrawn at once, before Redis or the
 * log hear of it. */
void instance_lease_check(struct muster_instance *m);
/* The turn is over: a new lease, which the log has by now, becomes visible. */
void instance_lease_publish(struct muster_instance *m);
void instance_status_read(struct muster_instance *m, struct muster_instance_status *ret_status);

#endif
