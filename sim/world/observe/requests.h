/* SPDX-License-Identifier: Apache-2.0 */
/* The table of a run's requests: each run of a workload command, and each operation of a history,
 * which includes `workload.write`. Drivers only report to it. `recovery`, `majority_works` and
 * `clients_progress` ask it, so they agree on what has succeeded. */
#ifndef MUSTER_SIM_WORLD_OBSERVE_REQUESTS_H
#define MUSTER_SIM_WORLD_OBSERVE_REQUESTS_H

#include "sim/world.h"
#include "sim/world/world_parts.h"

/* A source of requests is a workload command's index, or a function of the history. */
#define REQUEST_COMMANDS  32
#define REQUEST_SOURCES   (REQUEST_COMMANDS + REQUEST_FUNCTIONS)
#define REQUEST_OTHER     REQUEST_SOURCES /* final operations, and those of further functions */
#define REQUESTS_DELIBERATE 16 /* so many in a row without another function are no accident */

/* Sets of sources. */
#define REQUESTS_OF(source) (UINT64_C(1) << (source))
#define REQUESTS_OF_HISTORY (UINT64_MAX << REQUEST_COMMANDS)

enum request_outcome {
    REQUEST_SUCCEEDED,
    REQUEST_REFUSED, /* as a working service may, such as a `cas` with an outdated value */
    REQUEST_FAILED,
};

struct request_row {
    muster_time began, ended;
    const char *error;
    uint16_t node;
    uint8_t source, outcome;
    bool was_disturbed; /* a fault began or ended while it was open, or after the previous row */
    bool spans_fault;   /* the former */
};

struct request_query {
    uint64_t sources;
    struct muster_member_set nodes; /* that sent them; empty: any */
    muster_time from;               /* they began at or after this */
    muster_time until;              /* and ended before this; 0: at any time */
};

/* An answer is a success or a refusal. */
struct request_tally {
    uint32_t requests, successes, answers;
    uint32_t relapses;       /* failures after the first answer */
    uint32_t streak;         /* answers after the last failure */
    uint32_t failure_streak; /* failures after the last answer */
    uint32_t longest_outage; /* the most relapses in a row */
    uint32_t longest_gap;    /* the most answers between two relapses */
    uint32_t answering_node; /* that sent the last request with an answer */
    muster_time last_ended, last_failed, first_success, last_success; /* 0: none */
    /* Of the last failure, if that came after `duration` or in the preparation; else null. The
     * table owns it. */
    const char *error;
};

/* A success rate of at most `percent` of the usual one, and so many standard errors below it. */
struct request_gap {
    uint64_t percent, errors;
};
struct request_rate {
    uint64_t requests, answers;
};

/* The source of a history's function, which is added if it is new. */
uint32_t requests_source_of(struct muster_world *w, const char *function);
/* Add a request that ends now. error: why it has failed, or null; it is copied. */
void requests_report(struct muster_world *w, uint32_t source, uint32_t node, muster_time began,
                     enum request_outcome outcome, const char *error);
struct request_tally requests_tally(const struct muster_world *w, struct request_query q);
struct request_tally request_table_tally(const struct request_table *table, struct request_query q);
/* What began before this time does not show that the system has recovered. */
muster_time requests_last_fault_end(const struct muster_world *w);
/* Whether a source has at some time worked on all these nodes, with no fault in between. */
bool requests_worked_everywhere(const struct muster_world *w, uint32_t source,
                                struct muster_member_set nodes);
/* The set of the function "read", which a node may serve alone; empty if none was sent. */
uint64_t requests_reads(const struct muster_world *w);
/* The function whose success shows progress since a time: the only update that a generator has sent
 * since then, else the most successful one, else the reads. REQUEST_OTHER if there is none. */
uint32_t requests_main_update(const struct muster_world *w, muster_time since);
/* The rate from the first answer on. */
struct request_rate requests_rate(struct request_tally t);
bool requests_fall_short(struct request_rate rate, struct request_rate usual,
                         struct request_gap gap);

#endif
