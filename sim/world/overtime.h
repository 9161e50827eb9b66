/* SPDX-License-Identifier: Apache-2.0 */
/* The end of a run with `recovery` or `finally`. No timeline entry fires after `duration`, but the
 * run goes on until the system has recovered and the final checks have ended, or until it has
 * waited several times as long. It is one mechanism with final_checks.c, and with the final reads
 * of workload.c, op_recorder.c and recorder_inside.h.
 *
 * The two properties report the outcome only when the run ends, and after all others: a system
 * that has lost data and also hangs fails for the lost data. */
#ifndef MUSTER_SIM_WORLD_OVERTIME_H
#define MUSTER_SIM_WORLD_OVERTIME_H

#include "sim/world.h"

#define OVERTIME_TEXT_SIZE 1024 /* more than a verdict holds, which marks where it cuts */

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
    char text[OVERTIME_TEXT_SIZE]; /* a clause such as "n1 is not ready" */
};

/* Keeps the first report of the most severe level. */
void recovery_report(struct recovery_status *status, enum recovery_level level, const char *format,
                     ...) __attribute__((format(printf, 3, 4)));

enum overtime_stage {
    OVERTIME_RECOVERING,
    OVERTIME_RULED_OUT, /* the scenario's own faults excuse the system */
    OVERTIME_NOT_RECOVERED,
    OVERTIME_CHECKING, /* from here on, the system has recovered */
    OVERTIME_CHECK_FAILED,
    OVERTIME_PASSED,
};

/* A condition of the scenario that must hold after the last fault. Zeroed: it has never held. */
struct recovery_condition {
    bool held;
    muster_time held_at; /* most recently */
    char reason[160];    /* why it does not: empty, or ": " and a message */
    const char *name;    /* set by overtime_await */
    const struct recovery_condition *next;
};

/* In the world's arena. */
struct overtime {
    enum overtime_stage stage;
    muster_time first_fault;       /* MUSTER_NEVER: none so far */
    char text[OVERTIME_TEXT_SIZE]; /* why the run has not passed */
    struct {
        uint32_t index;
        struct muster_member_set passed; /* the nodes on which it has */
        muster_time began;               /* on the current node; 0: not yet */
        muster_time next_attempt;
        bool is_running;
    } check; /* the current one of `finally` */
    bool awaits_host; /* it runs a check of its own after those, and then clears this */
    const struct recovery_condition *conditions;
};

extern const struct muster_property muster_recovery_property, muster_finally_property;

/* ---- overtime.c ---- */

/* Sets w->overtime if the scenario needs it. False if the arena is full. */
bool overtime_create(struct muster_world *w);
/* The same for a host that needs it regardless. Call this before the run begins. */
bool overtime_require(struct muster_world *w);
/* Call this when the run reaches w->end. Returns true if it has moved that further. */
bool overtime_extend(struct muster_world *w);
/* Makes recovery wait for the condition, which the caller keeps current in the world's arena. Does
 * nothing if it waits already, or if the run has no overtime. */
void overtime_await(struct muster_world *w, struct recovery_condition *c, const char *name);
bool overtime_has_begun(const struct muster_world *w);
/* How long a run waits for recovery, and for one command of `finally`. */
muster_dur overtime_patience(const struct muster_scenario *s);
/* Why one of the two properties was not exercised; null for any other. */
const char *overtime_unexercised(const struct muster_world *w, const struct muster_property *p);

/* ---- final_checks.c ---- */

/* Start the next attempt if it is due, or leave the stage OVERTIME_CHECKING. */
void final_checks_advance(struct muster_world *w);
/* Whether the host's `exec` was given this entry for a final check. */
bool final_check_is(const struct muster_world *w, const struct muster_entry *e);
/* The host reports the end of an attempt. problem: null if it has succeeded. */
void final_check_ended(struct muster_world *w, uint32_t node, const char *problem);

#endif
