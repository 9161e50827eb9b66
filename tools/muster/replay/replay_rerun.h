/* SPDX-License-Identifier: Apache-2.0 */
/* Replays a trace of real programs, whose state no trace holds, by running its seed again. */
#ifndef MUSTER_TOOLS_MUSTER_REPLAY_REPLAY_RERUN_H
#define MUSTER_TOOLS_MUSTER_REPLAY_REPLAY_RERUN_H

#include "sim/trace/trace.h"

/* Whether a trace needs this kind of replay. */
bool muster_replay_needs_rerun(const struct muster_trace *t);
/* Compare all records with those of a new run, and fill *divergence. Returns 0, or an exit code
 * after a message or an error in *d. With 0, *ret_differences is set as by
 * muster_replay_differences. */
int muster_replay_rerun(const struct muster_trace *t, const struct muster_registry *registry,
                        struct muster_divergence *divergence, char **ret_differences,
                        struct muster_diagnostics *d);

#endif
