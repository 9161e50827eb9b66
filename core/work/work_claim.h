/* SPDX-License-Identifier: Apache-2.0 */
/* A claim is a work item whose run tells a waiting caller to start its job (see
 * docs/musterd/singleton-services.md). The run fails if the caller has left. A claim is not
 * idempotent, and unlike other items
 *   - it is assigned to its submitter, healthy or not, and never offered again;
 *   - it runs even if its member is busy with other items, since its rivals wait for it;
 *   - it runs in dry run, because the job is its caller's and no action of the member;
 *   - it waits for the result of another item with its id.
 *
 * The ledger decides which claim has a period (recovery/claimed_periods.h), so the store may lose
 * anything. Each claim runs at most once, and a period passes to another one only if the first
 * never can. A dead member could not prove that, so the leader reserves the period only once the
 * member has confirmed. Until a claim has a result, that field of its record tells the step.
 *
 *   record        changed by  when                                   becomes
 *   OFFERED 0     leader      the period is free                     ASSIGNED, WORK_PENDING
 *   OFFERED 0     leader      another claim has the period           DONE 0 cancelled
 *   OFFERED 0     leader      the period cannot be stored            DONE 0 failed; epoch: why
 *   WORK_PENDING  leader      confirmed, and a majority has stored
 *                             the period                             ASSIGNED, WORK_STORED
 *   WORK_PENDING  leader      the period is no longer free           -, and is offered again
 *   WORK_STORED   submitter   as for any item                        RUNNING
 *   not granted   leader      it has the period, its member is gone  DONE unknown
 *   DONE, unused  either      it would be removed                    OFFERED + 1, "withdrawn"
 *   withdrawn     leader      a majority has stored any release      -
 *
 * Where the store is the authority, the leader's disk and key take the place of the majority
 * (coordinator/ledger_replication.h). A second leader, or a successor that could not learn the
 * ledger, can then give a period away again.
 *
 * Only the assignee ends a claim as unused with a number above 0. So a withdrawn record with a
 * number above 1 proves that its caller has left without being told to start. */
#ifndef MUSTER_CORE_WORK_WORK_CLAIM_H
#define MUSTER_CORE_WORK_WORK_CLAIM_H

#include "core/work/work_record.h"

#define MUSTER_WORK_CLAIM "muster.claim" /* the action; no configured one has a dot */

#define WORK_ASKS    MUSTER_RESULT_TIMED_OUT /* of an offer; leaders of 0.10.0 read it */
#define WORK_PENDING MUSTER_RESULT_UNVERIFIED
#define WORK_STORED  MUSTER_RESULT_UNKNOWN

static inline bool work_is_claim(const struct muster_work_record *r)
{
    return strcmp(r->action, MUSTER_WORK_CLAIM) == 0;
}

static inline bool work_is_unused_claim(const struct muster_work_record *r)
{
    return r->state == MUSTER_WORK_DONE &&
           (r->result == MUSTER_RESULT_FAILED || r->result == MUSTER_RESULT_CANCELLED) &&
           work_is_claim(r);
}

static inline bool work_is_pending_claim(const struct muster_work_record *r)
{
    return r->state == MUSTER_WORK_ASSIGNED && r->result == WORK_PENDING && work_is_claim(r);
}

static inline bool work_is_withdrawn_claim(const struct muster_work_record *r)
{
    return r->state == MUSTER_WORK_OFFERED && r->number > 0 && work_is_claim(r);
}

#endif
