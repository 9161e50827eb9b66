/* SPDX-License-Identifier: Apache-2.0 */
/* What the host of real programs reports about a run, for the rules in this directory. The host
 * owns all that these structs point to. */
#ifndef MUSTER_SIM_JUDGE_PROGRAMS_PROGRAM_FACTS_H
#define MUSTER_SIM_JUDGE_PROGRAMS_PROGRAM_FACTS_H

#include "sim/judge/programs/census.h"
#include "trace/reasons.h"

/* A goal of scenarios whose `write` and `read` can reach a program only over the network. */
#define SERVICE_REQUEST_GOAL "a request reaches a server"

enum node_phase : uint8_t {
    NODE_IS_DOWN,
    NODE_WAITS, /* for another group */
    NODE_SETS_UP,
    NODE_RUNS,
    NODE_HAS_FINISHED, /* `ready.exits`: the program has succeeded, and the node stays up */
};

/* The state of one node. Texts are empty if there is nothing to say, unless they may be null. */
struct node_facts {
    uint32_t index;
    const char *name;
    enum node_phase phase;
    bool is_test, is_paused, will_restart;
    bool has_launched, is_ready, was_ready;
    bool is_probed;          /* its `ready` is a condition that a running program meets */
    bool awaits_init;        /* a Maelstrom node runs, and must answer that */
    bool has_met_disk_error; /* in this incarnation */
    bool is_in_crash_loop;
    uint32_t open_hook; /* the number of the `post_start` hook that keeps it from starting; or 0 */
    muster_time started;      /* its latest incarnation */
    muster_dur first_startup; /* from launch to ready */
    /* Why the latest probe has failed: as "; " and a clause, and as the parts of evidence. */
    const char *problem, *problem_detail, *problem_words;
    struct {
        const char *name; /* of the node that its start waits for; null: none */
        bool has_started, is_down;
    } blocker;

    /* Of the whole run, at the same time: */
    muster_time now;
    bool saw_fault, are_all_up;
};

/* An action whose task an application did not end in time after its cancellation. */
struct abandoned_action {
    const struct abandoned_action *next;
    const char *name;
    muster_time at; /* for the first time */
};

/* The first time that an application has kept its member from running, with no fault to blame. */
struct blocked_member {
    muster_time from;
    muster_dur length;
    const char *action; /* that was running in the cluster; empty: none */
};

/* What a node has met or done that may explain a failure. Each pointer may be null. */
struct node_symptoms {
    const char *missing_feature; /* a sentence about the latest one that the simulation lacks */
    bool has_ended_program, has_ended_command; /* soon after that */
    const char *spin, *endless_loop;           /* where, and a clause that says what it does */
    const char *logged_event, *log_file; /* it has logged one of `never` to a file */
    const struct abandoned_action *abandoned;
    const struct blocked_member *blocked;
};

constexpr uint32_t DEAD_THREADS_MAX = 8; /* names on one node */

/* What the signs of lasting damage need to know of a node, besides the census. */
struct node_kin {
    struct muster_member_set rivals; /* in its election */
    uint32_t group;
    bool can_lead, is_active, has_group_config;
    uint32_t dead_thread_count; /* that have died of an uncaught error after a fault */
    struct {
        const char *name, *error;
    } dead_threads[DEAD_THREADS_MAX];
};

/* The successes of one workload command or final check, on all its nodes. */
struct command_facts {
    const struct command_facts *next;
    const struct muster_doc *item;
    const char *name;
    bool is_load;                        /* and no final check */
    uint32_t lowest_status;              /* of HTTP; UINT32_MAX: it has had no reply */
    bool has_connected, has_run_cleanly; /* in at least one of them */
};

/* The `detail` of MUSTER_REASON_UNUSABLE_READ if `read` prints an id twice without faults. */
#define ITEMS_REPEATED "repeats"

/* What `workload.read` has got wrong. */
struct item_loss {
    uint32_t acknowledged, missing; /* of the read that lacked the most ids */
    bool has_duplicate;             /* a final one has printed an id twice, against `lists_once` */
};

/* What the programs of a control run do at its end. */
struct control_loops {
    struct muster_member_set loops;
    bool has_spun;
};

struct program_facts {
    bool saw_fault;
    const struct node_facts *nodes; /* by index, like the next two */
    const struct node_symptoms *symptoms;
    const struct node_kin *kin; /* null, like the census, if the run did not reach its end */
    const struct census *census;
    bool has_lost_node; /* one was down then, and would not have restarted */

    bool has_program; /* a node runs one, and does not only host commands */
    bool has_server, saw_request, has_remote_clients, has_own_checks;
    const struct command_facts *commands;
    struct item_loss items;

    struct {
        bool has_open_step;
        bool was_interrupted; /* a fault has hit that step, which still fails on ready nodes */
        const char *obstacle; /* a clause that says why the steps have not ended */
    } preparation;

    struct singleton_facts {
        bool has_failed; /* and has not clearly outlived its failures */
        bool has_run;    /* an incarnation has lasted */
        bool failed_early, is_looping, is_down;
        const char *last_exit; /* a clause */
        uint32_t daemon;       /* the node that ran it then */
    } singleton; /* the program of `while_leading` */
};

#endif
