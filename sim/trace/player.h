/* SPDX-License-Identifier: Apache-2.0 */
/* Replays a trace: gives its processes the recorded inputs, and compares their effects with the
 * recorded ones. It can go forwards and backwards, to the state at any record.
 *
 * A position is a number of records: at position N, records 1 to N have been replayed.
 */
#ifndef MUSTER_SIM_TRACE_PLAYER_H
#define MUSTER_SIM_TRACE_PLAYER_H

#include "sim/trace/past.h"
#include "sim/trace/trace.h"

struct muster_player;

/* Create a player at position 0, with the scenario in the trace. The trace must outlive it. Null
 * after an error, which is in *d. */
struct muster_player *muster_player_open(const struct muster_trace *t,
                                         const struct muster_registry *registry,
                                         struct muster_diagnostics *d);
void muster_player_close(struct muster_player *x); /* may be null */

/* Compare only records with from <= t <= until, and only those of one process. node: MUSTER_NOBODY
 * for all processes. */
void muster_player_compare(struct muster_player *x, muster_time from, muster_time until,
                           uint16_t node);
/* The number of inputs and effects within these limits that have been replayed, including repeated
 * ones. */
uint64_t muster_player_compared(const struct muster_player *x);

/* Replay the next record; there must be one. Returns 0, MUSTER_E_NOSPACE if memory is short, or
 * MUSTER_E_INVALID with a divergence. The position then stays before the record that differs. */
int muster_player_step(struct muster_player *x, struct muster_divergence *divergence);
/* Check at the end of a complete trace that no process had an effect that is not in a record.
 * Returns 0, or MUSTER_E_INVALID with a divergence. */
int muster_player_finish(struct muster_player *x, struct muster_divergence *divergence);
/* Go to a position, at most the number of records. The player keeps checkpoints on its way
 * (checkpoints.h), so going back, or forwards again, does not replay everything. Returns what
 * muster_player_step does; the position is then the last one that could be reached. */
int muster_player_seek(struct muster_player *x, size_t position,
                       struct muster_divergence *divergence);
/* Go forwards likewise, but stop at a position, before a record that is later than `until`, or at
 * the end of the trace. The trace need not be verified: it is read on the way. */
int muster_player_advance(struct muster_player *x, size_t position, muster_time until,
                          struct muster_divergence *divergence);

/* Spare the time and memory of checkpoints, until the player goes back for the first time. */
void muster_player_keep_no_checkpoints(struct muster_player *x);

/* Replay the whole trace from position 0, and compare the run hash of its records with the last
 * line. Returns what muster_player_step does. */
int muster_player_play(struct muster_player *p, const struct muster_trace *t,
                       struct muster_divergence *divergence);

/* Replace every process by a new one that goes on from the text of its state (config/process.h), as
 * a recording that begins in the middle does. The next record must be an input. Returns 0,
 * MUSTER_E_NOSPACE, or MUSTER_E_INVALID with a divergence. */
int muster_player_renew(struct muster_player *x, struct muster_divergence *divergence);

size_t muster_player_position(const struct muster_player *x);
/* Whether the trace may have masks in place of secrets. Then an asterisk in an effect stands for
 * any byte, and the run hash is not checked. It plays until a process computes with a secret, as
 * for a checksum. */
bool muster_player_accepts_masks(const struct muster_player *x);
/* The run hash of the records before the position. */
uint64_t muster_player_hash(const struct muster_player *x);
/* The past of a process up to the position. Valid until the position changes. */
const struct muster_process_past *muster_player_past(const struct muster_player *x,
                                                     uint32_t process);
/* The number of the record at which an entry of the timeline last fired; 0: it has not, or its
 * `for` has run out since. */
uint64_t muster_player_fired(const struct muster_player *x, uint32_t entry);
/* The scenario in the trace; valid as long as the player. */
const struct muster_scenario *muster_player_scenario(const struct muster_player *x);
/* The state of a process; null if it is down or not started yet. Valid until the position changes.
 */
const void *muster_player_state(const struct muster_player *x, uint32_t process);
/* The lease clock of a process at its last input. */
muster_time muster_player_clock(const struct muster_player *x, uint32_t process);

/* Find the process whose code is running, like muster_world_look. ret->records: the number of
 * inputs so far. False if no code is running. */
bool muster_player_look(const struct muster_player *x, struct muster_world_moment *ret);

#endif
