/* SPDX-License-Identifier: Apache-2.0 */
/* Releases before 0.10.0 wrote secrets into their traces. This masks them as a run does today. */
#ifndef MUSTER_SIM_TRACE_OLD_SECRETS_H
#define MUSTER_SIM_TRACE_OLD_SECRETS_H

#include "sim/trace/trace.h"

/* The trace to read in place of `t`, which was just opened and is taken over: `t` itself, or a
 * masked copy in a temporary file. Its sources are whole, for a replay, and those with a secret
 * have `is_secret`. Null after an error in *d, or if `t` is null. */
struct muster_trace *muster_trace_migrate_secrets(struct muster_trace *t,
                                                  struct muster_diagnostics *d);

#endif
