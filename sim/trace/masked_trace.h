/* SPDX-License-Identifier: Apache-2.0 */
/* Masks the secrets in a trace that was written with them: a daemon's recording, or the trace of a
 * release that knew fewer secrets. */
#ifndef MUSTER_SIM_TRACE_MASKED_TRACE_H
#define MUSTER_SIM_TRACE_MASKED_TRACE_H

#include "sim/trace/trace.h"

/* The trace to read in place of `t`, which was just opened and is taken over: `t` itself, or a
 * masked copy in a temporary file. The copy of a recording has a masked config. The sources of
 * other traces are whole, for a replay, and those with a secret have `is_secret`. Null after an
 * error in *d, or if `t` is null. */
struct muster_trace *muster_trace_mask(struct muster_trace *t, struct muster_diagnostics *d);

#endif
