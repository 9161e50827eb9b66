/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a world step by step while the caller, not the seed, chooses the order of events, the
 * latencies and the faults (sim/luck.h). A search and the `luck` of a scenario both use these
 * functions, so a run that a search has found can be repeated bit for bit. */
#ifndef MUSTER_SIM_WORLD_TIMELINE_STEERING_H
#define MUSTER_SIM_WORLD_TIMELINE_STEERING_H

#include "sim/luck.h"
#include "sim/world/world_inside.h"

#define READY_MAX 512

/* The events that can happen next, in their usual order. All are due now. Of each stream only the
 * first is ready; an event of the timeline is ready alone. */
struct ready_events {
    bool overflows; /* more than READY_MAX are due; the next step ends the run */
    uint32_t count;
    struct ready_event {
        struct muster_queue_entry entry;
        uint32_t kind; /* enum muster_step_kind */
        uint32_t process;
    } at[READY_MAX];
};

/* Run the events before `at` as usual, then begin to steer. */
void steering_begin(struct muster_world *w, muster_time at);
/* Advance to the next instant with an event, and list what is ready. False: the run has failed, or
 * has no event up to `until`. */
bool steering_ready(struct muster_world *w, muster_time until, struct ready_events *ret);
/* The step that lets ready event i happen. */
struct muster_luck_step steering_step_of(const struct muster_world *w,
                                         const struct ready_events *ready, uint32_t i);
bool steering_can_lose(struct muster_world *w, const struct ready_event *event);
bool steering_can_strike(const struct muster_world *w, uint32_t fault, uint32_t process);
/* Carry out a step that is due now. w->steering.draws then tells how many latencies it has drawn.
 * False, and nothing happens, if its event is not ready or its fault is not possible. */
bool steering_take(struct muster_world *w, const struct ready_events *ready,
                   const struct muster_luck_step *step);
/* EV_FAULT_END */
void steering_end_fault(struct muster_world *w, const struct event *e);

/* The event of an entry of the queue. Null: the entry is a timer. */
const struct event *steering_event(const struct muster_world *w, struct muster_queue_entry entry);
/* True if the timer of a process finds nothing due now, and only sets the next one. */
bool steering_wakes_in_vain(const struct muster_world *w, uint32_t process);
/* True for a timer that an earlier one has replaced. It is in the queue, but does nothing. */
bool steering_is_void(const struct muster_world *w, struct muster_queue_entry entry);
/* The stream of an entry of the queue. Events of one stream keep their order. 0: a datagram or a
 * timer, which belongs to no stream. */
uint64_t steering_stream(const struct muster_world *w, struct muster_queue_entry entry);

/* world.c: run the events up to a time in their usual order. */
void world_run_events(struct muster_world *w, muster_time until);
/* world.c: run one entry that has been taken from the queue. */
void world_run_entry(struct muster_world *w, struct muster_queue_entry entry);

/* follow_luck.c: run a scenario with `luck` until this time or a failure. */
void luck_run(struct muster_world *w, muster_time until);

#endif
