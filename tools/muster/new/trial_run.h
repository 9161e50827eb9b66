/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a draft of a scenario once, and observes its first node, or its first few. */
#ifndef MUSTER_TOOLS_MUSTER_NEW_TRIAL_RUN_H
#define MUSTER_TOOLS_MUSTER_NEW_TRIAL_RUN_H

#include "sim/scenario.h"
#include "sim/supervisor/listeners.h"
#include "tools/muster/new/known_servers.h"

#define TRIAL_LIST_MAX  16 /* later items of a list are dropped */
#define TRIAL_NAME_SIZE 128
#define TRIAL_NODES_MAX 32
#define TRIAL_SERVERS_MAX 12

/* All names are safe in YAML and in a shell, and are empty if they are unknown. */
struct trial {
    char failure[512]; /* empty: it has passed, or was cut short */
    bool is_slow;      /* it was cut short for taking too much CPU time */
    bool lacks_items;  /* it has failed because `read` omits acknowledged ids, or fails */
    bool repeats_items; /* it has failed because `read` prints an id twice */
    bool uses_queue;    /* a node has waited for messages or jobs in Redis or a database */
    muster_time reached; /* the virtual time at its end */
    /* CPU time: of the whole trial, of all programs, and of the commands of clients. */
    muster_dur cpu, programs_cpu, commands_cpu;
    uint32_t operations;
    muster_dur slowest[2]; /* that a successful write and read have taken */
    bool has_timed_out;    /* an operation has */
    muster_time ready; /* 0: never */
    struct trial_listener {
        struct muster_listener socket;
        muster_time since;
    } listener[TRIAL_LIST_MAX];
    struct muster_listener other[TRIAL_NODES_MAX]; /* by node, from 1: its lowest port, or 0 */
    struct trial_address {
        char host[TRIAL_NAME_SIZE]; /* "localhost", a node, or a name that does not resolve */
        uint16_t port;              /* 0 for such a name */
        uint32_t callers;           /* a bit for each node that has tried */
    } missed[TRIAL_LIST_MAX];       /* what those nodes have failed to reach */
    uint32_t listeners, misses;
    char unknown_host[TRIAL_NAME_SIZE]; /* the last name that another node could not resolve */
    bool has_written;     /* a write of any node was acknowledged, since the last fault */
    bool is_unprepared;   /* it has failed because the preparation did not end */
    muster_time prepared; /* when that ended; 0: it has not */
    char waited_for[200]; /* as the record of that says */
    bool has_sent;        /* a node that runs `write` and `read` has used the network */
    bool uses_store;      /* it has connected to the simulated Redis */
    bool has_leader;      /* any node was elected */
    char probe_error[200]; /* of a daemon that has not been healthy since; empty: none */
    char config_error[200]; /* the first that a daemon has printed; empty: none */
    unsigned http_status; /* of its last response; 0: it has sent none */
    bool has_exited;      /* it has failed because a program has ended */
    struct {
        uint32_t variables; /* a bit for each of its `variables` */
        bool socket;        /* the `output` of its `socket` */
    } printed[KNOWN_SERVERS_MAX]; /* by known server: what the output of those nodes has */
    char login[TRIAL_SERVERS_MAX][KNOWN_LOGINS][TRIAL_NAME_SIZE]; /* by server of the goal */
};

/* Provide muster_supervisor_listener. Without this call, no trial sees a listener. */
void muster_trial_runs_use(bool (*listener)(int node, size_t index, struct muster_listener *ret));

/* Set the CPU time in ns after which a trial is stopped. */
void muster_trial_runs_limit(muster_dur cpu_time);

struct trial_goal {
    bool only_starts; /* stop once the node has listeners, and has opened no more for a while */
    uint16_t port;    /* that must be among them; 0: any */
    bool only_prepares; /* stop at the end of the preparation */
    uint32_t others;     /* the nodes after the first whose listeners and attempts count, too */
    bool shares_network; /* they have the first one's localhost */
    muster_time until;   /* stop at this time; 0: no limit */
    const struct known_servers *known; /* may be null */
    struct {
        const struct known_server *kind; /* null: there are no more */
        uint16_t port;
    } server[TRIAL_SERVERS_MAX]; /* whose logins to watch */
};

/* Run `text` as if it were stored at `path`, as an experiment, and set *ret. A long trial prints
 * its progress on standard error. What *ret quotes has the values of the current directory's .env
 * masked, because a program may load that file. */
void muster_trial_run(const char *path, const char *text, const struct muster_registry *registry,
                      struct trial_goal goal, struct trial *ret);

#endif
