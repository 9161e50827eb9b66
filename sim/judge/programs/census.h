/* SPDX-License-Identifier: Apache-2.0 */
/* What the programs of a run do regularly: lead, send, make calls and print stack traces. */
#ifndef MUSTER_SIM_JUDGE_PROGRAMS_CENSUS_H
#define MUSTER_SIM_JUDGE_PROGRAMS_CENSUS_H

#include "sim/scenario.h"

#define CENSUS_HABITS 256 /* a new one then replaces the one that has been idle longest */
#define CENSUS_TEXT_SIZE 200
#define CENSUS_WINDOW (2 * MUSTER_SECOND) /* over which the current rate of a call is measured */

/* Something that recurs. */
struct census_pulse {
    muster_time last;       /* 0: it has not occurred */
    muster_dur longest_gap; /* of those that no fault explains */
};

/* A call, or the error of a stack trace, on one node. */
struct census_habit {
    uint32_t name; /* a hash, which other nodes share */
    uint32_t node;
    bool is_call;
    uint64_t count, count_before_faults; /* a burst of traces counts once */
    muster_time last;
    muster_dur gaps[2];    /* before the latest two traces */
    uint32_t in_window[2]; /* calls in the window of `last`, and in the one before it */
    char text[CENSUS_TEXT_SIZE];
};

/* It has no pointers, so it can answer a question. */
struct census {
    muster_time now;           /* when it was taken, like `threads` */
    muster_time before_faults; /* the latest event before the first fault */
    struct census_node {
        struct census_pulse led, sent; /* the second includes replies and attempts to connect */
        bool leads, is_client;
        unsigned threads; /* besides the first of each process */
    } node[MUSTER_MEMBERS_MAX];
    uint32_t habit_count;
    struct census_habit habit[CENSUS_HABITS];
};

/* Null if the node has no such habit. */
const struct census_habit *census_find(const struct census *c, uint32_t node, uint32_t name);
/* How often a call was made in the last whole window. */
uint32_t census_recent_calls(const struct census *c, const struct census_habit *h);

#endif
