/* SPDX-License-Identifier: Apache-2.0 */
/* The part of the wait for recovery that only a deployment has. Its daemons get the time to repair
 * a service that hangs without end, and a cooldown that holds back an action does not count against
 * any deadline. The host says which repairs are owed.
 *
 * repair_wait.h and recovery_wait.h are one mechanism. */
#ifndef MUSTER_SIM_JUDGE_RECOVERY_REPAIR_WAIT_H
#define MUSTER_SIM_JUDGE_RECOVERY_REPAIR_WAIT_H

#include "sim/world.h"

/* A part of struct recovery_wait. Zeroed at first. */
struct repair_wait {
    bool is_over;
    bool was_met;    /* a service that hung is healthy again */
    char excuse[96]; /* why one that hangs need not be repaired; may be empty */
    muster_time cooldown_ends;  /* deadlines count from then at the earliest */
    muster_time cooldown_noted; /* when that was learned */
    char actions[2048]; /* that the daemons have loaded, separated by spaces */
};

/* The daemons have loaded these actions. The text is copied, because it outlasts the host. */
void repair_note_actions(struct muster_world *w, const char *names);
/* Whether the timeline keeps a node down, and whether it has paused it without `for`. */
bool repair_is_kept_down(const struct muster_world *w, uint32_t node);
bool repair_is_kept_paused(const struct muster_world *w, uint32_t node);
/* A daemon cannot start an action for so much longer. Only the first such cooldown after each
 * fault extends the deadlines, because an action that does not help causes one after another. */
void repair_note_cooldown(struct muster_world *w, muster_dur left);
/* An action has ended a hang, so the next cooldown extends them again. */
void repair_note_progress(struct muster_world *w);
/* Call this at each step of the wait. Returns true while a repair may still come. The host is
 * asked only if pauses are the only faults. A repair that is overdue violates `recovery`. */
bool repair_is_awaited(struct muster_world *w);
/* The host's answer for a service that has hung. excuse: why no repair is owed; it is copied. Null
 * means that it has been repaired. */
void repair_note_outcome(struct muster_world *w, const char *excuse);
/* For a finished run: null if it has seen every hang repaired, or else why it has not. */
const char *repair_why_unjudged(const struct muster_world *w);
bool repair_was_excused(const struct muster_world *w); /* a service hangs, and none is owed */

#endif
