/* SPDX-License-Identifier: Apache-2.0 */
/* Finds out whether the damage that faults have done to requests ends (requests.h), in runs of
 * programs. If the last requests of any source leave a doubt, the whole workload runs again, at its
 * written pace, because one source may live on another. A round of it ends after a few failures,
 * and a growing pause follows, which waits out the program's timers cheaply. The round at the
 * deadline goes on: to warm up, and then for a sample. What still fails is the result, a survey.
 *
 * Only another run can show that the faults are to blame. programs/request_rules.c asks for it,
 * with a survey as the order, and judges both. That run has rounds too, and the same time for
 * its sample. A pause may itself heal a system, so what heals after one is repeated without any.
 *
 * request_wait.h and recovery_wait.h are one mechanism. */
#ifndef MUSTER_SIM_JUDGE_RECOVERY_REQUEST_WAIT_H
#define MUSTER_SIM_JUDGE_RECOVERY_REQUEST_WAIT_H

#include "sim/world/observe/requests.h"

enum request_damage {
    DAMAGE_NONE,
    DAMAGE_UNDER_LOAD, /* it works after a pause, but did not under the unbroken load */
    DAMAGE_PARTIAL,    /* some requests fail */
    DAMAGE_TOTAL,
};

/* What is known of one source. */
struct request_sample {
    enum request_damage damage;
    char function[REQUEST_NAME_SIZE]; /* of a history; other runs number those differently */
    uint32_t node;                    /* MUSTER_ANY: whichever node gets answers */
    uint32_t size;                    /* the answers that a control run must get */
    struct request_rate rate;
    struct request_rate elsewhere; /* that of the nodes that the sample leaves out */
    bool has_stopped; /* it ended with nothing but failures */
    bool has_relapsed; /* at any time, a failure has followed an answer */
    bool is_limited;   /* at any time, many have done so in a row, as at a rate limit */
    bool is_late;      /* DAMAGE_UNDER_LOAD: it went on failing long after the first pause */
    char error[400];   /* the latest; empty: none */
    muster_dur slowness; /* without damage: for how long after the faults it failed */
};

/* It has no pointers. */
struct request_survey {
    bool is_complete;
    bool needed_retries; /* a workload command had yet to succeed when the wait began */
    muster_dur waited;   /* since the last fault */
    muster_time from;    /* when the samples begin; 0: the deadline has not come */
    struct request_sample sample[REQUEST_SOURCES];
    bool has_condition; /* `recovers_when`, which a control run loses with its properties */
};

/* A part of struct recovery_wait. Zeroed at first. */
struct request_wait {
    struct request_survey *survey; /* in the arena; null: there has been no doubt */
    bool is_active, precedes_finals;
    muster_time faults_end;          /* for the deadline; the wait for recovery sets it */
    muster_time began, ended;        /* of the latest wait; 0: not yet */
    muster_time round;               /* when the current one began, or the next will */
    uint32_t rows_seen;
};

/* Call this at each step of the wait while the system must recover. Returns whether the wait goes
 * on. precedes_finals: wait only until the load has worked once, which those may need. */
bool request_wait_advance(struct muster_world *w, bool precedes_finals);
/* Whether a round is under way, so that the workload runs. If not, ask at the next step. */
bool request_wait_runs_load(struct muster_world *w);
/* Whether this run only answers how a full load fares. It ends with the wait. */
bool request_wait_sustains_load(const struct muster_world *w);
/* Whether a source stopped succeeding before the first fault, as when stock runs out. */
bool request_wait_fails_without_faults(const struct muster_world *w, uint32_t source);

#endif
