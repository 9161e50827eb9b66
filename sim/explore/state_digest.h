/* SPDX-License-Identifier: Apache-2.0 */
/* One number for the state of a steered world: two worlds with the same number have the same
 * future, and their properties give the same verdicts.
 *
 * It covers the members, their disks, clocks and connections, every event under way, Redis, the
 * targets, the timeline, and what the properties remember. It leaves out the numbers that the
 * simulator gives to records, messages, requests and connections. Times count from now; the time
 * itself counts only where something holds times that cannot be told from other numbers. */
#ifndef MUSTER_SIM_EXPLORE_STATE_DIGEST_H
#define MUSTER_SIM_EXPLORE_STATE_DIGEST_H

#include "sim/world.h"

struct muster_digester;

/* Whether the states of this process can be compared. */
bool muster_digester_knows(const struct muster_process *process);

/* Prepare for a world that has just been created. Digests of parts are kept in its arena, so that
 * snapshots have them; the rest lives in *memory. Null if the arena is full.
 * renames: exchange members (symmetry.h). */
struct muster_digester *muster_digester_create(struct muster_world *w, bool renames,
                                               struct muster_memory *memory);

/* Call these for every record of the world, and with the process of every step. MUSTER_NOBODY: the
 * step may have changed any process. */
void muster_digester_on_record(struct muster_digester *g, const struct muster_record *r);
void muster_digester_on_step(struct muster_digester *g, uint32_t process);

/* Bring the digests of parts up to date. Before a snapshot, this saves work after each restore. */
void muster_digester_refresh(struct muster_digester *g);

/* The digest of the present state. */
uint64_t muster_digester_digest(struct muster_digester *g);

#endif
