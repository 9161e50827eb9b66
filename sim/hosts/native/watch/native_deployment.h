/* SPDX-License-Identifier: Apache-2.0 */
/* What a run knows about the machines that have a daemon (command_daemon.h): their traffic, the
 * actions that the daemons run, and whether those repair anything. A machine is named by its first
 * node, which is its service if it has one beside the daemon.
 *
 * native_daemon.c reads the daemons' logs, and calls the functions here. All of those that take a
 * run do nothing if it has no daemons. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_DEPLOYMENT_H
#define MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_DEPLOYMENT_H

#include "sim/hosts/native/native_run.h"

struct native_machine {
    const struct native_node *daemon; /* null: this is no such machine */
    uint64_t bytes[2];                /* of traffic, in the current period and the one before */
    const struct abandoned_action *abandoned; /* by the application of `daemon` */
    const struct blocked_member *blocked;     /* likewise */
    struct native_hang {
        muster_time since; /* of a pause that has no end; 0: none is open */
        bool is_of_primary;
        bool has_shown;                    /* in its health */
        bool is_noticed;                   /* an action has been considered for it */
        char action[64];                   /* the latest that has started for it; empty: none */
        bool has_result, is_blocked;       /* an action has ended; a rule has held one back */
        enum muster_result result;         /* of the latest that has ended */
        const struct native_node *stopped; /* the service that an action has tried to stop */
    } hang;
};

/* In the run's memory. */
struct native_deployment {
    struct native_machine machine[MUSTER_MEMBERS_MAX];
    uint64_t period;     /* of the traffic */
    bool has_replicas;   /* the services talk to each other */
    bool uses_systemctl; /* an action does, and the simulation has no systemd */
    bool has_actions;           /* the daemons have loaded some */
    bool has_health_action;     /* failed health starts one */
    bool repairs_subject;       /* it runs on the failed member's machine */
    bool has_probe;             /* as opposed to a health file */
    char output[200];           /* of the latest command that has failed, until its action ends */
    muster_time faults_changed; /* when the timeline last began or ended an entry */
    char action[64];            /* the latest that any daemon has started, … */
    muster_time action_ended;   /* … and its end; MUSTER_NEVER: it runs */
    struct native_singleton *singleton; /* null: no daemon has started one */
    struct native_action *runs; /* the latest first, like the next */
    struct native_outcome *outcomes;
};

/* A line of a daemon's log about an action. */
struct native_action_line {
    uint16_t kind; /* of its record */
    const char *name;
    uint64_t intent;
    uint32_t subject; /* a machine, or MUSTER_ANY */
    enum muster_result result;
};

/* ---- native_daemon.c ---- */

void native_deployment_open(struct native_run *run);
/* Whether the daemon of such a machine runs, and reports no trouble with its service. */
bool native_machine_is_healthy(const struct native_machine *m);

/* ---- native_singleton.c: the program of `while_leading`, on whichever machine it runs ---- */

struct recovery_status;

/* A daemon has logged a note about it. code: its exit code as in a shell, if it has ended. */
void native_singleton_take(struct native_node *daemon, uint16_t kind, uint64_t code);
bool native_singleton_is_in_crash_loop(const struct native_run *run);
void native_singleton_check_recovery(const struct native_run *run, struct recovery_status *status);
/* Fill in the facts about it. */
void native_singleton_report(struct native_run *run);

/* ---- native_services.c ---- */

void native_services_see(struct native_run *run, const struct muster_supervisor_event *e);
/* As `find_service` in struct muster_host. */
uint32_t native_find_service(void *self, enum muster_service_role role);

/* ---- native_actions.c: notes about useless actions, and clues with all results ---- */

void native_actions_take(struct native_node *daemon, const struct native_action_line *line);
/* Call this when health has changed. is_disturbed: a timeline entry begins or ends
 * instead, so no later improvement is due to an earlier action. */
void native_actions_review(struct native_run *run, bool is_disturbed);
/* is_complete: the run has not ended early. */
void native_actions_finish(struct native_run *run, bool is_complete);

/* ---- native_repairs.c ---- */

/* Call these when the timeline pauses or resumes a node, and when it kills one. */
void native_repairs_pause(struct native_node *n, bool paused);
void native_repairs_forget(struct native_node *n);
/* stopped: a service that the action has tried to stop, or null. */
void native_repairs_take(struct native_run *run, const struct native_action_line *line,
                         const struct native_node *stopped);
/* As `check_repairs` in struct muster_host. */
void native_check_repairs(void *self, struct recovery_status *status);

#endif
