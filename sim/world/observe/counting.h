/* SPDX-License-Identifier: Apache-2.0 */
/* The numbers of a run that is under way (sim/numbers.h). Private to sim/world. */
#ifndef MUSTER_SIM_WORLD_OBSERVE_COUNTING_H
#define MUSTER_SIM_WORLD_OBSERVE_COUNTING_H

#include "sim/numbers.h"
#include "trace/record.h"

struct muster_world;
struct process;

/* A measured time that has just ended. */
struct measured_time {
    uint32_t number; /* LEADERLESS_LONGEST, RECOVERY_LONGEST; FIRST_LEADER: nobody had led before */
    uint32_t member; /* RECOVERY_LONGEST: whose fault it was */
    muster_time from;
    uint64_t record; /* the record that ended it; 0: none has ended */
};

/* The numbers of the run so far (numbers.c). Times are true time. */
struct counting {
    struct muster_numbers numbers;
    bool has_led;          /* somebody has led */
    muster_time led_until; /* until when somebody leads if nothing happens, or last did */
    muster_time fault_since[MUSTER_MEMBERS_MAX]; /* by member; MUSTER_NEVER: it is healthy */
    struct measured_time ended;
};

/* The definition of "leads" for expectations and statistics. A node leads while it runs,
 * is not paused, claims leadership and has no lease that has expired by its own clock. Returns the
 * true time at which that ends if nothing happens; a time up to now if it does not lead. */
muster_time process_leads_until(const struct process *x);

void numbers_create(struct muster_world *w);
/* Take a record into account, before muster_observe does. */
void numbers_on_record(struct muster_world *w, const struct muster_record *r);
/* End the times that still run, and return everything. Call it once, at the end of the run. */
void numbers_finish(struct muster_world *w, struct muster_numbers *ret_numbers);
/* Whether a kind of record can change a number. */
bool numbers_need(const struct muster_world *w, uint16_t kind);
/* By how much a record raises a number that counts (enum muster_number). */
uint64_t number_added(const struct muster_world *w, const struct muster_record *r, uint32_t number);

#endif
