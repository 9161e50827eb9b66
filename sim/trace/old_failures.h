/* SPDX-License-Identifier: Apache-2.0 */
/* Migrates the failures in traces up to release 0.3.0, which have no reason code. */
#ifndef MUSTER_SIM_TRACE_OLD_FAILURES_H
#define MUSTER_SIM_TRACE_OLD_FAILURES_H

#include "sim/trace/trace.h"

/* If the failure of a trace has no reason, fill in what its message shows of t->evidence. */
void muster_trace_migrate_failure(struct muster_trace *t);

#endif
