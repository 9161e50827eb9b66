/* SPDX-License-Identifier: Apache-2.0 */
/* The leader's decision about one record of the board, with the ledger's part in a claim
 * (work_claim.h). */
#ifndef MUSTER_CORE_WORK_WORK_LEADER_H
#define MUSTER_CORE_WORK_WORK_LEADER_H

#include "core/work/work_submitter.h"

/* With WORK_PUT, *ret_next must replace the record. */
enum work_change work_lead(struct muster_work *w, struct muster_work_turn *t,
                           const struct muster_work_record *r, struct muster_work_record *ret_next);

#endif
