/* SPDX-License-Identifier: Apache-2.0 */
/* A member of a cluster inside your own program, called an instance. It is in libmusterd
 * (`pkg-config musterd`), and musterd is built on it. It reads musterd's config file, which chooses
 * the coordinator and the state directory, and it has the same log, history and admin API.
 *
 * Threads. Every function may be called from any thread and from any callback, unless its comment
 * says otherwise. Callbacks come one at a time, from muster_instance_dispatch, from
 * muster_instance_close or on the instance's own thread. The member is stalled during a callback,
 * so a slow one costs it the lease. Pointers that a callback gets are valid until it returns,
 * except for a task.
 *
 * The process. An instance installs no signal handler and changes no disposition. Its threads block
 * signals, its writes raise none, and it waits only for its own children. Instances share nothing
 * but the registered policies, and use no thread pool.
 *
 * In a child of fork() an instance has stopped: its descriptors are closed, its epoch is 0, its
 * tasks are cancelled, and no call affects the parent's member.
 *
 * If an allocation fails, the member stops as in a crash, without releasing its lease. Its last
 * status has `not_ready` "out of memory". Close it, and start another. */
#ifndef MUSTER_LIVE_INSTANCE_H
#define MUSTER_LIVE_INSTANCE_H

#include "core/config.h"
#include "core/port.h"

#ifdef __cplusplus
extern "C" {
#endif

struct muster_instance;

/* Why a call has failed, for people. It may have several lines, and has no final line break. */
struct muster_instance_error {
    char text[4096];
};

/* ---- tasks ---- */

/* One attempt of a recovery action or of a work item, or a seal. It stays valid until you finish
 * it, even after muster_instance_close. No text is null. */
struct muster_task {
    const char *action;
    const char *subject;    /* the member that it is for, or the ID of a work item */
    const char *reason;
    const char *parameters; /* of the config or the work item; often empty */
    const char *metadata;   /* of the anomaly, as a JSON object; often empty */
    uint64_t epoch;         /* the fencing token for your target; 0: the action is local */
    uint64_t intent;        /* the same in every attempt, so that a target can deduplicate */
    uint64_t attempt;       /* from 1; 0: a seal */
    void *data;             /* yours; null at first */
};

/* Whether the task must stop: its timeout has passed, the lease that it depends on has ended, or
 * the member has cancelled it. Ask before each step. This reads the clock, so it is right even if
 * the member has stalled. Once true, it stays true. */
bool muster_task_is_cancelled(struct muster_task *task);

/* End a task and free it. Call it exactly once, in `act` or at any later time.
 * result: MUSTER_RESULT_SUCCESS, _FAILED, _FENCED (the target knows a higher epoch) or _UNKNOWN.
 * Give up a cancelled task with _FAILED, which is recorded as `timed_out` or `cancelled`.
 * target_epoch: the highest epoch that the target knows; 0: it has not said.
 *
 * The member waits for a cancelled task for one second. It then records `unknown`, only logs a
 * later result, and fails new attempts of that action for that subject until this call. */
void muster_task_finish(struct muster_task *task, enum muster_result result, uint64_t target_epoch);

/* ---- what a member knows ---- */

/* Words are those of the admin API. Pointers in these structs point to constants. */
struct muster_instance_status {
    char node[MUSTER_NODE_NAME_MAX + 1];
    char leader[MUSTER_NODE_NAME_MAX + 1]; /* empty: none is known */
    uint64_t epoch;                        /* of that leader; 0: none is known */
    bool leads; /* it may be outdated when you read it: before acting, ask muster_instance_epoch */
    const char *mode;                /* "PRIMARY", "HEURISTIC", "SAFE" or "UNKNOWN" */
    char phase[MUSTER_NAME_MAX + 1]; /* empty: the orchestrator has no phases */
    bool is_paused, is_dry_run;
    const char *not_ready; /* why it does not take its full part in the cluster; null: it does */
    bool has_stopped;
};

struct muster_instance_node {
    char name[MUSTER_NODE_NAME_MAX + 1];
    const char *liveness; /* "live", "suspect", "gone" or "unknown" */
    char phase[MUSTER_NAME_MAX + 1]; /* as it has last published it; empty: none is known */
    bool leads, is_voter;
    bool has_health;    /* false: ignore the score */
    uint32_t score_ppm; /* from 0 to 1,000,000 */
};

struct muster_instance_consensus {
    const char *outcome;        /* "none", "decided", "no_quorum" or "split_brain" */
    const char *circuit, *mode; /* "UNKNOWN" unless decided */
    uint32_t voting, needed;    /* numbers of voters */
    uint32_t agreement_ppm;
};

/* An event of the history, as in `musterctl history`. It need not be on disk yet. A text that does
 * not apply is empty, and a number 0. */
struct muster_instance_history {
    const char *kind; /* "started", "ended", "skipped", "leader", "mode", "work" or "command" */
    const char *action;
    const char *subject; /* a member, or the ID of a work item */
    const char *result, *reason;
    uint64_t epoch, intent;
};

/* ---- starting and stopping ---- */

/* Only `config` is required. The instance copies all but the cookie. */
struct muster_instance_options {
    const char *config; /* the path of the file; a scenario puts its own in its place */
    bool own_thread;    /* false: you call muster_instance_dispatch */
    int log_fd;         /* for the JSON log without `log.file`; 0: standard error; -1: none */
    void *cookie;       /* the first argument of these callbacks */

    /* Return the present health as the JSON of a health file, such as {"status": "UP"}, or null if
     * it is unknown. The text is copied. `health` in the config replaces this callback. */
    const char *(*health)(void *cookie);

    /* The actions that `act` carries out, ending with null; "default" stands for all others. A
     * command of the same name under `actions` in the config replaces one. */
    const char *const *actions;
    /* Begin a task. It is never called in dry run, or for a task that is already cancelled. */
    void (*act)(void *cookie, struct muster_task *task);
    /* Interrupt a task for which muster_task_is_cancelled has become true. You still finish it.
     * Another thread may be doing that now; the task then stays valid until this returns. */
    void (*cancel)(void *cookie, struct muster_task *task);
    /* Before a new leader acts: make the target of task->action refuse epochs below task->epoch,
     * do nothing else, and finish the task. Null: your targets are not sealed. */
    void (*seal)(void *cookie, struct muster_task *task);

    /* Called with the first status, and whenever it has changed. The last one has_stopped. */
    void (*on_change)(void *cookie, const struct muster_instance_status *status);
    void (*on_history)(void *cookie, const struct muster_instance_history *entry);
};

/* Load the config, lock the state directory, and join the cluster in the background. *ret_instance
 * is set before any callback. False, with *ret_instance null, if the config is invalid or something
 * that it names cannot be used. An unreachable Redis is no error. error may be null, here and
 * below. */
bool muster_instance_start(const struct muster_instance_options *options,
                           struct muster_instance **ret_instance,
                           struct muster_instance_error *error);

/* Without own_thread: the descriptor for your poll(), epoll or event library. Whenever it is
 * readable, call muster_instance_dispatch. It needs no timer. Neither read nor close it. */
int muster_instance_fd(const struct muster_instance *m);
/* Do the work that is due, and make the callbacks. It does not wait for events. Call it on one
 * thread at a time, and not from a callback. False: the member has stopped. */
bool muster_instance_dispatch(struct muster_instance *m);

/* Begin a graceful stop, in which running tasks end and the lease is released. Returns at once.
 * It may be called again, and from a signal handler. */
void muster_instance_stop(struct muster_instance *m);
/* Stop, wait until the member has stopped, and free it. A task delays this until its timeout at
 * most; if your loop finishes tasks, dispatch until that returns false first. Do not call it from a
 * callback, or while another thread uses m. m may be null. */
void muster_instance_close(struct muster_instance *m);

/* ---- questions ---- */

/* The epoch in which this member leads; 0 if it does not, or is handing over or stopping. This
 * compares the lease with the clock and never waits for the member, so it is right even if that has
 * stalled. Your thread can be paused right afterwards, so give the epoch to a fencing target. */
uint64_t muster_instance_epoch(struct muster_instance *m);

void muster_instance_status(struct muster_instance *m, struct muster_instance_status *ret_status);
/* Fill in at most `room` members, in the config's order. Returns how many there are, which is at
 * most MUSTER_MEMBERS_MAX. */
uint32_t muster_instance_nodes(struct muster_instance *m, struct muster_instance_node *ret_nodes,
                               uint32_t room);
void muster_instance_consensus(struct muster_instance *m,
                               struct muster_instance_consensus *ret_consensus);
/* The metrics in the text format of Prometheus, for free(). Null if memory is short. */
char *muster_instance_metrics(struct muster_instance *m);

/* ---- events and work ---- */

/* Gets the outcome of a call that has returned true, exactly once: "done", "refused", "failed",
 * "unknown", or "pending" after 30 s or at a stop. Without this callback, any outcome but "done"
 * goes to the log. */
struct muster_instance_reply {
    void (*done)(void *cookie, const char *outcome, const char *message);
    void *cookie;
};

/* Give the member an event: any command of the admin API, such as "anomaly", "trigger", "phase" or
 * "reload", with its fields as a JSON object, such as {"type": "power_fault", "severity": 0.9}.
 * fields and reply may be null. False if the event is malformed, the member has stopped, or memory
 * is short. */
bool muster_instance_handle_event(struct muster_instance *m, const char *event, const char *fields,
                                  const struct muster_instance_reply *reply,
                                  struct muster_instance_error *error);

struct muster_instance_work {
    const char *id, *action;
    const char *parameters; /* may be null */
    bool is_idempotent;     /* it may run again after an unknown outcome */
};

/* Submit a work item, which the leader assigns to a member. The config needs `work_items`. "done"
 * means that it is journaled; its result comes to on_history, as the kind "work". Returns as
 * muster_instance_handle_event does. */
bool muster_instance_assign_work(struct muster_instance *m, const struct muster_instance_work *work,
                                 const struct muster_instance_reply *reply,
                                 struct muster_instance_error *error);

#ifdef __cplusplus
}
#endif

#endif
