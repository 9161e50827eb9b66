/* SPDX-License-Identifier: Apache-2.0 */
/* The state of a run's expectations. Private to the files that check them. */
#ifndef MUSTER_SIM_JUDGE_EXPECT_EXPECTATIONS_H
#define MUSTER_SIM_JUDGE_EXPECT_EXPECTATIONS_H

#include "sim/world/observe/event_filter.h"
#include "sim/world/world_inside.h"

/* Why a pass may mean nothing (vacuity.h). Bits. */
enum muster_vacuity : uint8_t {
    MUSTER_VACUITY_TESTED = 1, /* by one run, which outweighs the other bits */
    MUSTER_VACUITY_BEFORE_FAULTS = 2,
    MUSTER_VACUITY_INITIALLY = 4,
    MUSTER_VACUITY_UNFINISHED = 8,
    MUSTER_VACUITY_UNMEASURED = 16,
    MUSTER_VACUITY_UNCHECKED = 32,
    MUSTER_VACUITY_UNMATCHED = 64,
    MUSTER_VACUITY_FIRST_ONLY = 128, /* the event of `after` came again; outweighs all others */
};

struct expect_state {
    muster_time from, at; /* its window; MUSTER_NEVER: the event of `after` has not happened */
    uint32_t starts;      /* how often that event has happened … */
    uint64_t start_cause; /* … and the record that has caused its last occurrence, or 0 */
    bool open, done;
    bool selected;       /* its `of` has matched a node during its window */
    bool matched;        /* its filter has matched an event of any kind, at any time */
    bool early;          /* it is met in a way that says nothing about later faults */
    enum muster_vacuity vacuity; /* 0: no reason to doubt it */
    uint32_t unlisted;   /* LEADERS: 1 + the first leader that the list does not name */
    uint64_t count;      /* of events, listed leaders or measured intervals */
    muster_dur measured; /* TIME: the longest interval so far, or their sum */
    struct event_path_watch path;
};

struct expectations {
    bool stepped;            /* a node has taken an input since the last evaluation */
    bool had_fault;          /* after time 0 */
    struct work_item *work;  /* expected_work.c: the latest one */
    struct {
        uint64_t epoch, sequence, circuit, mode;
    } decision; /* the latest that a member has applied; 0: none */
    struct expect_state at[];
};

/* In all of these, i is the index of an expectation. */

/* Fail the run. The formatted text says what was found instead. */
void expect_fail(struct muster_world *w, uint32_t i, const struct muster_evidence *seen,
                 const char *format, ...) __attribute__((format(printf, 4, 5)));

/* expected_conditions.c: `leader`, `mode` and `state`, also of the cluster. */
void expect_decision_follow(struct muster_world *w, const struct muster_record *r);
bool expect_condition_holds(struct muster_world *w, uint32_t i);
void expect_condition_fail(struct muster_world *w, uint32_t i);

/* expected_leaders.c: `leaders`. It fails only when its window ends, so that the statistics of a
 * run with other leaders are complete. */
void expect_leaders_on_record(struct muster_world *w, uint32_t i, const struct muster_record *r);
void expect_leaders_at_end(struct muster_world *w, uint32_t i);

/* expected_work.c: take each command and each note about work once. Returns the action of the item
 * that ends with this record, which lives as long as the world; otherwise null. */
const char *expect_work_follow(struct muster_world *w, const struct muster_record *r);

/* expected_times.c: `leaderless` and `recovery`. */
void expect_time_on_record(struct muster_world *w, uint32_t i, const struct muster_record *r);
void expect_time_at_end(struct muster_world *w, uint32_t i);

/* Returns false if the arena is full. */
bool expect_create(struct muster_world *w);
/* These three are hooks of the world (sim/world/world_hooks.h). */
void expect_on_record(struct muster_world *w, const struct muster_record *r);
void expect_on_time(struct muster_world *w);
bool expect_catch_up(struct muster_world *w, muster_time next);
/* The run has ended: report the first expectation that is still unmet. */
void expect_finish(struct muster_world *w);

#endif
