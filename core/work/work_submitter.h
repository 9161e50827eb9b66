/* SPDX-License-Identifier: Apache-2.0 */
/* The submitter of work items: what it has accepted, the journal of it, and what the board must
 * show of it.
 *
 *   an entry   event                                               next       and
 *   FREE       submitted                                           ACCEPTING  journaled as OFFERED
 *   ACCEPTING  durable                                             OPEN       WORK_ACCEPTED
 *   ACCEPTING  the disk failed, nothing was written                FREE       WORK_REFUSED
 *   ACCEPTING  the disk failed, and may have it                    VOID       journaled as void
 *   OPEN       the board shows an assignment above its number,
 *              confirmed if it has to be                           OPEN       journaled as RUNNING
 *   OPEN       the same, but a run it granted may have begun,
 *              and the item is not idempotent                      ENDING     journaled as unknown
 *   OPEN       the former is durable                               OPEN       WORK_GRANTED
 *   OPEN       the board shows the end of its number               ENDING     journaled as DONE
 *   OPEN       the same, and it is to be run (again)               OPEN       journaled as OFFERED
 *   OPEN       the board shows another item with its id            ENDING     journaled as DONE
 *   ENDING     durable                                             ENDED      WORK_ENDED
 *   ENDED      the board shows it no longer                        FREE
 *   VOID       that is durable                                     FREE       WORK_REFUSED
 *   any        the disk failed                                     as it is   again in poll_every
 *
 * After a restart the submitter notes again what its journal has, marked as restated. A void entry
 * (DONE as fenced, number 0) was never an item. An item whose end nobody knows is also noted as
 * WORK_ALERT.
 */
#ifndef MUSTER_CORE_WORK_WORK_SUBMITTER_H
#define MUSTER_CORE_WORK_WORK_SUBMITTER_H

#include "core/work/work_state.h"

#define MUSTER_WORK_WRITES_MAX 4 /* lines of one sync of the journal */

/* Why a submission was refused: reason of WORK_REFUSED. From NO_LEDGER on it is an accepted claim,
 * which then ends as failed. The board carries these numbers, so only append. */
#define MUSTER_WORK_REFUSALS(X)                                                                    \
    X(OFF, "no work here: work_items is 0")                                                        \
    X(MALFORMED, "needs id=ID action=NAME [idempotent=yes|no] [parameters]")                       \
    X(DUPLICATE, "an item with this id is open here")                                              \
    X(FULL, "as many items are open as work_items allows")                                         \
    X(NOT_READY, "the journal is not read yet, or this voter has no state and needs voter-init")   \
    X(DRAINING, "shutting down: submit it to the next leader")                                     \
    X(DISK, "the disk did not take it")                                                            \
    X(DRY_RUN, "this member is in dry run, and runs no work items")                                \
    X(NO_LEDGER, "a claim needs the ledger: 'hold_history: true' on the voters, and neither "      \
                 "'wire: astra' nor a custom orchestrator")                                        \
    X(OLD_LEADER, "its leader stored no periods") /* only in old journals and traces */            \
    X(LEDGER_FULL, "jobs with this period have filled the ledger; see 'musterctl jobs'")           \
    X(CLOSED, "later periods of this job have been claimed, and this one may have run; check the " \
              "clocks of the hosts")                                                               \
    X(FORGOTTEN, "the ledger was damaged or overfull during this period, so the job may have "     \
                 "run")                                                                            \
    X(MERGED, "it may have run as one of the jobs that a full ledger has merged into one entry")   \
    X(MERGED_ANY, "it may have run as one of the jobs of unknown period that a full ledger has "   \
                  "merged into one entry")                                                         \
    X(STRANGER, "this member takes no part: another process has its name, or another cluster "     \
                "uses this Redis")

enum muster_work_refusal {
#define X(id, text) MUSTER_WORK_REFUSED_##id,
    MUSTER_WORK_REFUSALS(X)
#undef X
        MUSTER_WORK_REFUSAL_COUNT
};

/* COMMAND WORK: "id=ID action=NAME idempotent=yes parameters…"; a refusal is a note. A member that
 * shuts down takes items while others may still give it work: it reads the board then, so it sees
 * how they end. */
void muster_work_submit(struct muster_work *w, struct muster_work_turn *t,
                        struct muster_bytes text);
/* The note of a refusal. id: as much of it as is known. */
void muster_work_refuse(struct muster_effects *out, enum muster_work_refusal reason,
                        const char *id);
/* DISK: the end of an operation on the journal. */
void muster_work_disk(struct muster_work *w, struct muster_work_turn *t,
                      const struct muster_input *in);

/* ---- for the other files of this folder ---- */

/* Read the next part of the journal; once it is read, write dirty entries, of which there is at
 * least one. The disk is not busy with the journal. */
void work_journal(struct muster_work *w, struct muster_effects *out);

/* The entry with this intent; null: this member has not submitted it, or it has ended. */
struct muster_work_entry *work_entry(struct muster_work *w, uint64_t intent);

/* The change that a record on the board needs. */
enum work_change { WORK_KEEP, WORK_PUT, WORK_REMOVE };

/* Compare an entry with what the board shows of it (null: nothing). A newer record of the board
 * goes into the journal; PUT: the board must show entry->record. */
enum work_change work_compare(struct muster_work *w, struct muster_work_turn *t,
                              struct muster_work_entry *e, const struct muster_work_record *shown);
/* The board shows another item under the entry's id: end the entry. */
void work_end_replaced(struct muster_work *w, struct muster_work_entry *e);
/* An item with this id has ended a short time ago: end the new one, if it was never assigned. */
void work_end_remembered(struct muster_work *w, struct muster_bytes id);
/* The board could not be read after the last changes, so nobody knows whether they were made. */
void work_changes_unknown(struct muster_work *w);

#endif
