/* SPDX-License-Identifier: Apache-2.0 */
/* Runs commands over and over during the faults: those under `workload.commands`, and those of an
 * Antithesis test template. Each is started like the command of an `exec` entry.
 * native_workload.c and native_template.c are one mechanism. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_LOAD_NATIVE_WORKLOAD_H
#define MUSTER_SIM_HOSTS_NATIVE_LOAD_NATIVE_WORKLOAD_H

#include "sim/history/workload.h"
#include "sim/hosts/native/native_run.h"

/* All but the last are prefixes of a template's commands. */
enum worker_role {
    WORKER_FIRST,
    WORKER_PARALLEL,
    WORKER_SERIAL,
    WORKER_SINGLETON,
    WORKER_ANYTIME,
    WORKER_EVENTUALLY,
    WORKER_FINALLY,
    WORKER_LOAD,
};
#define WORKER_BIT(role) (1U << WORKER_##role)
#define WORKER_DRIVERS   (WORKER_BIT(PARALLEL) | WORKER_BIT(SERIAL) | WORKER_BIT(SINGLETON))
#define WORKER_CHECKS    (WORKER_BIT(EVENTUALLY) | WORKER_BIT(FINALLY))

/* Runs one copy of a command at a time, on one node. It lives in the run's memory. */
struct native_worker {
    struct native_worker *next;
    struct muster_entry entry;
    uint32_t node, command; /* the latter numbers it in records */
    enum worker_role role;
    const char *test_template;       /* null: WORKER_LOAD */
    muster_dur pause_min, pause_max; /* 0: it runs once */
    muster_time due;                 /* MUSTER_NEVER: it is not scheduled */
    bool is_running, has_started, has_succeeded, was_killed;
    /* For native_invariants.c: */
    struct native_run *run;
    struct identified_test displaced; /* one that decides its current run, of very many tests */
    bool has_run_tests;
};

enum workload_stage {
    WORKLOAD_STARTING, /* until the nodes are ready, or until `setup_complete` */
    WORKLOAD_PREPARING,
    WORKLOAD_RUNNING,
    WORKLOAD_DRAINING, /* after `duration` */
    WORKLOAD_CHECKING,
};

struct native_workload {
    enum workload_stage stage;
    struct native_worker *workers;
    uint32_t commands;
    uint64_t draws;
    struct {
        bool is_on[MUSTER_MEMBERS_MAX], is_present, is_set_up;
        const char *support;         /* a real directory with what the environment provides */
        struct native_worker *check; /* the chosen `eventually_` or `finally_`, or null */
        muster_time quiet_until;     /* as the programs have asked */
    } test;
};

/* ---- native_workload.c: only `open` may be called while run->workload is null ---- */

void native_workload_open(struct native_run *run); /* once the nodes are added */
void native_workload_tick(struct native_run *run);
void native_workload_finish(struct native_run *run); /* the run has reached its end */
/* A node has become ready. What succeeded before that does not show its recovery. */
void native_workload_note_ready(const struct native_node *n);
/* Report commands that are still running as a reason to wait. */
void native_workload_check_recovery(const struct native_node *n, struct recovery_status *status);
/* The worker that owns an entry; null if there is none, or no workload. */
struct native_worker *native_worker_of(const struct native_run *run, const struct muster_entry *e);
void native_worker_ended(struct native_run *run, struct native_worker *x, bool has_succeeded);
struct native_worker *native_worker_add(struct native_run *run, const struct native_worker *x);
/* A command that succeeds in no run causes a warning. */
void native_worker_declare_goal(struct native_run *run, const struct native_worker *x);
/* Start it as soon as its role allows, after a pause if it has one. */
void native_worker_schedule(struct native_run *run, struct native_worker *x);
/* Kill the running commands of some roles, given as bits. That is not their failure. */
void native_workers_kill(struct native_run *run, uint32_t roles);
struct muster_random native_workload_random(struct native_run *run);

/* ---- native_invariants.c ---- */

/* A failure of a workload command that its `invariants` forbid. */
struct broken_invariant {
    char identity[MUSTER_IDENTITY_SIZE]; /* empty for an exit code */
    char quote[360];                     /* the test and its assertion; empty for an exit code */
};

/* These three are for a worker of the role WORKER_LOAD, and its current command. */
void native_invariants_start(struct native_run *run, struct native_worker *x,
                             struct native_command *c);
bool native_invariants_count_assertions(const struct native_worker *x);
void native_invariants_printed(const struct native_worker *x, const char *line);
/* The command has ended, and its quote has its reports. status: null if it was killed. Returns
 * whether it has broken an invariant, and then fills in *ret. Other failed assertions get a note.
 */
bool native_invariants_judge(struct native_worker *x, const struct native_command *c,
                             const int *status, struct broken_invariant *ret);
/* The run has reached its end: report the assertions that cannot have been seen. */
void native_invariants_finish(struct native_run *run);

/* ---- native_template.c ---- */

/* Whether a node's config gives it a test directory. */
bool native_template_is_on(const struct native_node *n);
void native_template_open(struct native_run *run);
/* Give a node's programs what Antithesis' environment does, if the run has a template. */
void native_template_environment(const struct native_node *n, struct service_environment *e);
/* Take an object that a program has written for the SDK; ignores all but two kinds. */
void native_template_read(struct native_node *n, const struct json_t *object);
/* Choose the commands for the current stage. Returns whether the workload may begin. */
bool native_template_tick(struct native_run *run);
/* The run has reached its end: fail it if the template could not run. */
void native_template_finish(struct native_run *run);

/* ---- native_exec.c ---- */

/* Whether the node has this command. It loses it when it goes down. */
bool native_exec_has(const struct native_node *n, const struct muster_entry *e);
void native_exec_kill(struct native_node *n, const struct muster_entry *e, const char *reason);

#endif
