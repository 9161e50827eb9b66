/* SPDX-License-Identifier: Apache-2.0 */
/* Tells from the records of a trace how long a fault of Redis without `for` lasts. It follows what
 * sim/verbs/store_verb.c does. */
#ifndef MUSTER_TOOLS_LASTING_STORE_FAULTS_H
#define MUSTER_TOOLS_LASTING_STORE_FAULTS_H

#include "sim/scenario.h"
#include "trace/record.h"

/* True if a record `store` begins a fault that lasts until something ends it. */
bool muster_store_fault_lasts(const struct muster_record *fault);

/* True if a later record, `store` or `ended`, ends or replaces such a fault. */
bool muster_store_fault_is_ended_by(const struct muster_scenario *s,
                                    const struct muster_record *fault,
                                    const struct muster_record *later);

#endif
