/* SPDX-License-Identifier: Apache-2.0 */
/* The wait for recovery, in runs with programs, Lua or a workload's clients. No entry fires
 * after `duration`, but the run goes on while one of these is open, in this order:
 *
 *   0. progress without the nodes that are away (majority_wait.h), and then the repair of
 *      services that hang (repair_wait.h);
 *   1. the nodes, `recovers_when` and the final operations of a history;
 *   2. the commands under `finally`;
 *   3. `eventually`, requests that must succeed again (request_wait.h), and the end of tight loops.
 *      They come last so that waiting for them does not change what `finally` sees;
 *   4. a property that has its own limit (recovery_wait_watch).
 *
 * Programs and the clients of a history are probed, unless `recovery` is false. Other systems are
 * only waited for. This is one mechanism with final_checks.c and final_operations.c.
 *
 * The outcome is reported only when the run ends, and after all other properties: a system that has
 * lost data and also hangs fails for the lost data. */
#ifndef MUSTER_SIM_JUDGE_RECOVERY_RECOVERY_WAIT_H
#define MUSTER_SIM_JUDGE_RECOVERY_RECOVERY_WAIT_H

#include "sim/judge/recovery/majority_wait.h"
#include "sim/judge/recovery/repair_wait.h"
#include "sim/judge/recovery/request_wait.h"
#include "sim/world/world_hooks.h"
#include "trace/failure_evidence.h"

#define RECOVERY_TEXT_SIZE 1024 /* more than a verdict holds, which marks where it cuts */

/* In ascending order of severity. */
enum recovery_level {
    RECOVERY_DONE,
    RECOVERY_UNCERTAIN, /* worth waiting for, but no evidence of a bug */
    RECOVERY_STUCK,     /* a failure if it lasts */
    RECOVERY_LOOPING,   /* the same, and the likely reason why others are stuck */
};

/* Zeroed: nothing is wrong. */
struct recovery_status {
    enum recovery_level level;
    bool is_inexcusable;           /* even by a node that is down, or has lost data */
    bool has_program;              /* a node that was asked runs one, and is not idle */
    char text[RECOVERY_TEXT_SIZE]; /* a clause such as "n1 is not ready" */
    struct muster_evidence evidence;
};

/* Keeps the first report of the most severe level. e is null for RECOVERY_UNCERTAIN. */
void recovery_report(struct recovery_status *status, enum recovery_level level,
                     const struct muster_evidence *e, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

enum recovery_wait_stage {
    RECOVERY_WAIT_RECOVERING,
    RECOVERY_WAIT_RULED_OUT, /* the scenario's own faults excuse the system */
    RECOVERY_WAIT_NOT_RECOVERED,
    RECOVERY_WAIT_CHECKING, /* from here on, the system has recovered */
    RECOVERY_WAIT_CHECK_FAILED,
    RECOVERY_WAIT_PASSED,
};

/* A condition of the scenario that must hold after the last fault. Zeroed: it has never held. */
struct recovery_condition {
    bool held;
    muster_time held_at; /* most recently */
    char reason[160];    /* why it does not: empty, or ": " and a message */
    bool is_recovery;    /* `recovers_when`, as opposed to `eventually` */
    /* Whether it would hold if the run ended now. Gets its property's state, and must keep it. */
    bool (*holds_at_end)(void *self, struct muster_world *w);
    /* Private: */
    const char *name;
    uint32_t property;
    muster_time next_trial; /* of holds_at_end */
    struct recovery_condition *next;
};

/* What a run was not held to, as bits. Commands list these among the checks that are off. */
enum recovery_wait_waiver : uint16_t {
    WAIVER_SPARED_FOLLOWERS = 1, /* from the final operations of a history */
    WAIVER_SPENT_COMMAND = 2,    /* a source of requests has stopped succeeding by itself */
    WAIVER_EXCUSED_COMMAND = 4,  /* or after a fault that excuses the system */
    WAIVER_LATE_START = 8,       /* a node was first ready after `duration` */
    WAIVER_LATE_EXEC = 16,       /* an `exec` command ended after it */
    WAIVER_OPTIONAL_COMMAND = 32, /* one that `allow` covers has not succeeded again */
    WAIVER_NO_MAJORITY = 64,      /* the faults were more than `tolerates` allows */
    WAIVER_NODE_DOWN = 128,       /* only the other nodes had to recover */
};

/* In the world's arena. */
struct recovery_wait {
    enum recovery_wait_stage stage;
    muster_time first_fault;       /* or command that is no set-up; MUSTER_NEVER: none so far */
    uint32_t late_command;         /* 1 + the index of the latest such command; 0: none */
    char text[RECOVERY_TEXT_SIZE]; /* why the run has not passed */
    struct muster_evidence evidence; /* of that, if it is a failure */
    struct {
        uint32_t index;
        struct muster_member_set passed; /* the nodes on which it has */
        muster_time began;               /* on the current node; 0: not yet */
        muster_time next_attempt;
        bool is_running;
    } check; /* the current one of `finally` */
    bool awaits_host; /* it runs a check of its own after those, and then clears this */
    struct recovery_condition *conditions;
    bool is_demanded;                 /* the system is probed; final checks need that, too */
    bool lacks_node, is_deserted;     /* of those that had to recover, one or all stay down */
    enum recovery_wait_waiver waivers;
    muster_time last_step;            /* when step 3 began; 0: it has not */
    struct muster_member_set damaged; /* nodes that lost synced data, or were duplicated */
    struct {
        const struct muster_property *property; /* null: none */
        char text[RECOVERY_TEXT_SIZE];
        struct muster_evidence evidence;
    } deferred;
    struct request_wait request_wait;
    struct majority_wait majority;
    struct repair_wait repair;
    muster_time loops_since; /* step 3 has seen a loop of theirs ever since; 0: there is none */
    bool has_endless_loop;   /* it has given up on that */
    muster_time stuck_at; /* when step 1 last had evidence of a bug; 0: never */
    bool only_watches;  /* step 3 was done when step 4 began to wait */
    bool is_prolonged;  /* all steps are done, and only a question keeps the run going */
    struct census *usual; /* as in the run's order */
    char abstention[200]; /* see judge_abstain; empty: there is none */
    bool (*keeps_watching)(struct muster_world *w); /* step 4; may be null */
    uint32_t watcher;                               /* the property that this belongs to */
};

extern const struct muster_property muster_recovery_property, muster_finally_property;

/* ---- recovery_wait.c ---- */

/* Sets w->recovery if the scenario can wait. False if the arena is full. */
bool recovery_wait_create(struct muster_world *w);
/* A timeline entry is about to fire, and then has acted. */
void recovery_wait_note_entry(struct muster_world *w, uint32_t entry);
void recovery_wait_note_fault(struct muster_world *w, uint32_t entry);
/* Call this when the run reaches w->end. Returns true if it has moved that further. */
bool recovery_wait_extend(struct muster_world *w);
/* Makes the run wait for a condition of the property being judged, which keeps it current in the
 * world's arena. Does nothing if it waits already, or if the run cannot wait. */
void recovery_wait_for(struct muster_world *w, struct recovery_condition *c);
/* Makes any run go on for as long as a function of the property being judged returns true. Only
 * one property may do so. */
void recovery_wait_watch(struct muster_world *w, bool (*keeps_watching)(struct muster_world *w));
/* Whether the scenario has a `recovers_when`. */
bool recovery_wait_has_condition(const struct muster_world *w);
/* Why a correct system may fail to recover in this run; null: it must recover. */
const char *recovery_wait_excuse(const struct muster_world *w);
/* Whether the faults are over, and the run will not end before the system has recovered. */
bool recovery_wait_is_pending(const struct muster_world *w);
/* Whether a finished run has had faults, and has passed the whole wait without an excuse. */
bool recovery_wait_has_recovered(const struct muster_world *w);
/* Whether one node need not recover, even if the others must. */
bool recovery_wait_spares(const struct muster_world *w, uint32_t node);
/* Whether no node stays changed, and whether no link does either. Otherwise the run without faults
 * is no standard. */
bool recovery_wait_has_all_nodes(const struct muster_world *w);
bool recovery_wait_is_restored(const struct muster_world *w);
bool recovery_wait_has_had_fault(const struct muster_world *w); /* see `first_fault` */
struct load_demand recovery_wait_load_demand(const struct muster_world *w); /* a hook */
/* The time that a system has to recover, once its faults and `duration` are over. */
muster_dur recovery_wait_limit(const struct muster_scenario *s);
/* How long a run waits for something that it can also do without. It is at most that time. */
muster_dur recovery_wait_patience(const struct muster_scenario *s);
/* Whether a run that is stuck since the end of its faults must fail now. With MUSTER_SHORT_WAITS it
 * does so much sooner. */
bool recovery_wait_is_overdue(struct muster_world *w, muster_time since);
/* The same for the patience. */
bool recovery_wait_has_lost_patience(struct muster_world *w, muster_time since);
/* Whether a fault other than an outage without `for` keeps a correct system from working. */
bool recovery_wait_is_impaired(const struct muster_world *w);

/* ---- recovery_property.c ---- */

/* Violate a property when the run ends, unless another has failed by then. The first call wins. */
void recovery_wait_defer(struct muster_world *w, const struct muster_property *p,
                         const struct muster_evidence *e, const char *text);
/* Append a clause to the reason why the system has not recovered, and a quote to its evidence. */
void recovery_wait_explain(struct muster_world *w, const char *clause, const char *quote);
/* Why one of the two properties was not exercised; null for any other. */
const char *recovery_wait_unexercised(const struct muster_world *w,
                                      const struct muster_property *p);

/* ---- final_operations.c ---- */

/* After `duration`: repeat the final reads of a history that came before the last fault, and report
 * those that have yet to succeed. */
void final_operations_check(struct muster_world *w, struct recovery_status *status);
/* If a `write` has succeeded since the final reads, each client tries its read once more. Returns
 * whether one has yet to end. */
bool final_operations_read_again(struct muster_world *w);

/* ---- final_checks.c ---- */

/* Start the next attempt if it is due, or leave the stage RECOVERY_WAIT_CHECKING. */
void final_checks_advance(struct muster_world *w);
/* Whether the host's `exec` was given this entry for a final check. */
bool final_check_is(const struct muster_world *w, const struct muster_entry *e);
/* The host reports the end of an attempt. problem: null if it has succeeded; else e is its
 * evidence. */
void final_check_ended(struct muster_world *w, uint32_t node, const char *problem,
                       const struct muster_evidence *e);

#endif
