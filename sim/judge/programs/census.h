/* SPDX-License-Identifier: Apache-2.0 */
/* What the programs of a run do regularly: lead, make calls, and print lines and stack traces. */
#ifndef MUSTER_SIM_JUDGE_PROGRAMS_CENSUS_H
#define MUSTER_SIM_JUDGE_PROGRAMS_CENSUS_H

#include "sim/scenario.h"

#define CENSUS_HABITS 512 /* a new one then replaces the one that has recurred least */
#define CENSUS_TEXT_SIZE 200
#define CENSUS_WINDOW (2 * MUSTER_SECOND) /* over which the current rate of a call is measured */

/* Something that recurs. */
struct census_pulse {
    muster_time last;       /* 0: it has not occurred */
    muster_dur longest_gap; /* of those that no fault explains */
};

enum habit_kind : uint8_t {
    HABIT_CALL,    /* named as in `calls` */
    HABIT_LINE,    /* of a log, without its numbers and ids */
    HABIT_CONTACT, /* any call or attempt to connect; a node has one such habit */
    HABIT_TRACE,   /* a stack trace, by its place in the code */
};

/* One kind of thing that one node does. Occurrences that follow each other at once are a burst. */
struct census_habit {
    uint32_t name; /* a hash of the kind and its text, which other nodes and runs share */
    uint32_t node;
    enum habit_kind kind;
    struct census_pulse pulse;
    uint64_t count, count_before_faults, bursts;
    uint64_t recent, recent_bursts; /* since `mark`, which is that of the census once it is taken */
    muster_time mark, burst;        /* the second: when the latest began */
    muster_dur gaps[2];             /* before the latest two bursts */
    uint32_t in_window[2];          /* occurrences in the window of the last, and the one before */
    int thread;                     /* of the first occurrence */
    bool has_other_threads;
    /* If it has none: when that thread last made a system call; 0 if it has ended. Otherwise, or if
     * its program has restarted since, MUSTER_NEVER. */
    muster_time thread_ran;
    char text[CENSUS_TEXT_SIZE]; /* without secrets; a line gets it with its second burst */
};

/* It has no pointers, so it can answer a question. */
struct census {
    muster_time now;           /* when it was taken; 0: never */
    muster_time before_faults; /* the latest event before the first fault */
    muster_time mark;          /* the end of the faults, or where a longer run began to go on */
    struct census_node {
        struct census_pulse led;
        bool leads, is_server; /* the second: another node has connected to it */
        /* Besides the first of each process. Old ones have lived THREAD_AGE, or half the run. */
        unsigned threads, old_threads;
        muster_time printed;  /* its latest line */
        muster_time streamed; /* when it last wrote to a node whose last request was long ago */
    } node[MUSTER_MEMBERS_MAX];
    bool has_forgotten; /* a habit that had recurred, because the table was full */
    uint32_t habit_count;
    struct census_habit habit[CENSUS_HABITS];
};

#define CENSUS_EACH(h, c)                                                                          \
    for (const struct census_habit *h = (c)->habit; h < (c)->habit + (c)->habit_count; h++)

/* Null if the node has no such habit. */
const struct census_habit *census_find(const struct census *c, uint32_t node, uint32_t name);
/* How often a call was made in the last whole window. */
uint32_t census_recent_calls(const struct census *c, const struct census_habit *h);
/* Whether it has never occurred, or not for twice its longest gap. */
bool census_is_overdue(struct census_pulse p, muster_time now);
/* Whether it is not overdue, and frequent enough to miss within the wait for recovery. */
bool census_is_regular(struct census_pulse p, muster_time now);

#endif
