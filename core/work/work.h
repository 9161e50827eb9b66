/* SPDX-License-Identifier: Apache-2.0 */
/* Work: items that operators submit, that the leader assigns to healthy members, and that run once.
 * This is the door of the folder: a node includes this header alone.
 *
 * A member has up to three roles at once, each in a file of its own:
 *   submitter  work_submitter.h    accepts an item by writing it to its journal, and owns it until
 *                                  its terminal record is durable
 *   leader     work_assignment.h   names a live and healthy member for each item that is offered
 *   assignee   work_assignment.h   runs what was given to it, through the executor
 *
 * They meet on the board (work_board.h), a hash in the store with one record for each item
 * (work_record.h). A script that compares replaces a record. The board is where the roles meet, not
 * what they trust: nothing runs before the submitter has written the assignment to its journal, and
 * the submitter writes each number once. So the store may lose the board, or bring back an old one:
 * the submitter restores what its journal has. An item's number rises with every offer and
 * assignment. The effect carries it, and a target refuses lower ones.
 *
 *   record     changed by   when                                   becomes    number
 *   -          submitter    accepted, or the board has lost it     as journaled
 *   OFFERED    leader       a member is live and healthy           ASSIGNED   + 1
 *   ASSIGNED   leader       that member is no longer               ASSIGNED   + 1
 *   ASSIGNED   assignee     not idempotent; it could begin a run   confirmed
 *   ASSIGNED   submitter    its journal has this number            RUNNING
 *   RUNNING    assignee     its run has ended                      DONE       result
 *   RUNNING    assignee     not begun: shutting down, or dry run   DONE       cancelled
 *   RUNNING    assignee     it has forgotten whether the item ran  DONE       unknown
 *   RUNNING    leader       the assignee is gone; idempotent       ASSIGNED   + 1
 *   RUNNING    leader       the assignee is gone; else             DONE       unknown
 *   DONE       submitter    surely not run (fenced, cancelled), or
 *                           unknown and idempotent                 OFFERED    + 1
 *   DONE       submitter    its terminal record is durable         -
 *   older than the journal's: submitter                            as journaled
 *
 * A dead member seems live for some heartbeats, and an item that is granted to it ends as unknown.
 * So an item that is not idempotent is granted only when its assignee has confirmed it.
 *
 * A member in dry run accepts, grants and begins no item. Claims have further steps (work_claim.h).
 *
 * WORK_ENDED is the one terminal record of an item. Without a store (`coordinator: {type: local}`)
 * the journal is the board (work_alone.h).
 *
 * Work stands beside the coordinator, not behind its interface: it needs to know who leads and who
 * is there, which every coordinator tells. A member whose `work_items` is 0 gets no items, and has
 * only the leader's role, from when it learns that others have work.
 */
#ifndef MUSTER_CORE_WORK_WORK_H
#define MUSTER_CORE_WORK_WORK_H

#include "core/work/work_board.h"
#include "core/work/work_state.h"
#include "core/work/work_submitter.h"

size_t muster_work_size(const struct muster_config *cfg);
/* Memory comes zeroed; cfg, place and strategy outlive it. */
void muster_work_init(struct muster_work *w, const struct muster_config *cfg,
                      const struct muster_place *place,
                      const struct muster_work_strategy *strategy);

/* START: begins to read the journal. */
void muster_work_start(struct muster_work *w, const struct muster_input *in,
                       struct muster_effects *out);
/* In place of that, at any time, where cfg->work_items is 0: assign items while leading. */
void muster_work_start_assigning(struct muster_work *w, muster_time now);
/* Whether a REPLY or DISK with this tag is for work. */
static inline bool muster_work_owns(const struct muster_work *w, uint64_t tag)
{
    return tag != 0 && (tag == w->read_tag || tag == w->change_tag || tag == w->load_tag ||
                        tag == w->batch_tag);
}
/* PUSH: a message on the cluster's channel (work_message.h). */
void muster_work_push(struct muster_work *w, muster_time now, struct muster_bytes data);
/* ACTION of an intent of work. */
void muster_work_ended(struct muster_work *w, struct muster_work_turn *t,
                       const struct muster_input *in);
/* Do what is due; at the end of every input. */
void muster_work_advance(struct muster_work *w, struct muster_work_turn *t);
muster_time muster_work_deadline(const struct muster_work *w,
                                 const struct muster_standing *standing);
/* Shutting down: no run begins any more. The node waits until no run is left (drained), and until
 * the submitters, or at least the store, know every result (saved). */
void muster_work_drain(struct muster_work *w, muster_time now);
bool muster_work_drained(const struct muster_work *w);
bool muster_work_saved(const struct muster_work *w);
/* " work=3 at_work=1", for people. */
void muster_work_describe(const struct muster_work *w, struct muster_text *t);

/* Add all that is kept in memory. */
void muster_work_state(struct muster_work *w, struct muster_state *s);

#endif
