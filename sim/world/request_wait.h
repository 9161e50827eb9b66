/* SPDX-License-Identifier: Apache-2.0 */
/* Finds out whether the damage that faults have done to requests ends (requests.h), in runs of
 * programs. A source whose last requests leave a doubt gets a thin load, which waits out the
 * program's timers cheaply, and then a sample. What still fails is the result, a survey.
 *
 * Only another run can show that the faults are to blame. The host asks for it, with a survey as
 * the order (question.h), and judges both.
 *
 * request_wait.h and overtime.h are one mechanism. */
#ifndef MUSTER_SIM_WORLD_REQUEST_WAIT_H
#define MUSTER_SIM_WORLD_REQUEST_WAIT_H

#include "sim/world/requests.h"

enum request_damage {
    DAMAGE_NONE,
    DAMAGE_UNDER_LOAD, /* a thin load works, but the written one did not */
    DAMAGE_PARTIAL,    /* some requests fail */
    DAMAGE_TOTAL,
};

/* What is known of one source. */
struct request_sample {
    enum request_damage damage;
    char function[REQUEST_NAME_SIZE]; /* of a history; other runs number those differently */
    uint32_t node;                    /* MUSTER_ANY: whichever node gets answers */
    muster_time from;                 /* when the sample begins */
    uint32_t size;                    /* the answers that a control run must get */
    struct request_rate rate;
    bool has_stopped; /* it ended with nothing but failures */
    bool has_relapsed; /* at any time, a failure has followed an answer */
    char error[400];   /* the latest; empty: none */
    muster_dur slowness; /* without damage: for how long after the faults it failed */
};

/* It has no pointers. */
struct request_survey {
    bool is_complete;
    bool needed_retries; /* a workload command had yet to succeed when the wait began */
    bool was_busy;       /* so the wait was the short one */
    muster_dur waited;   /* since the last fault */
    struct request_sample sample[REQUEST_SOURCES];
};

/* A part of struct overtime. Zeroed at first. */
struct request_wait {
    struct request_survey *survey; /* in the arena; null: there has been no doubt */
    bool is_active, precedes_finals;
    muster_time began, sample_began; /* 0: not yet */
    uint64_t waits_before;           /* those of the programs, at `began` */
    uint32_t rows_seen;
    struct request_probe *probe; /* by source and node */
};

/* Call this at each step of overtime while the system must recover. Returns whether the wait goes
 * on. precedes_finals: wait only for one success of `workload.write`, which they may need. */
bool request_wait_advance(struct muster_world *w, bool precedes_finals);
/* Whether a node may send a request of one of these sources now. If not, ask at the next step. */
bool request_wait_is_due(struct muster_world *w, uint64_t sources, uint32_t node);
/* A workload command has started, which other copies of it then wait for. */
void request_wait_note_start(struct muster_world *w, uint32_t source, uint32_t node);
/* Whether this run only answers how a full load fares. It ends with the wait. */
bool request_wait_sustains_load(const struct muster_world *w);
/* Whether a source stopped succeeding before the first fault, as when stock runs out. */
bool request_wait_fails_without_faults(const struct muster_world *w, uint32_t source);

#endif
