/* SPDX-License-Identifier: Apache-2.0 */
/* Replays a trace by running its seed again. That is needed for real programs, whose state no trace
 * holds, and for a simulated musterd whose trace has masks in place of secrets. */
#ifndef MUSTER_TOOLS_MUSTER_REPLAY_REPLAY_RERUN_H
#define MUSTER_TOOLS_MUSTER_REPLAY_REPLAY_RERUN_H

#include "sim/trace/trace.h"

/* Whether it is a trace of the first kind, or of the second. */
bool muster_replay_needs_rerun(const struct muster_trace *t);
bool muster_replay_has_masks(const struct muster_trace *t, const struct muster_registry *registry);
/* For the second kind: a temporary trace of the same run without masks, which a player can step
 * through; or null. */
struct muster_trace *muster_replay_unmasked(const struct muster_trace *t,
                                            const struct muster_registry *registry);
/* Compare all records with those of a new run, and fill *divergence. Returns 0, or an exit code
 * after a message or an error in *d. With 0, *ret_differences is set as by
 * muster_replay_differences. */
int muster_replay_rerun(const struct muster_trace *t, const struct muster_registry *registry,
                        struct muster_divergence *divergence, char **ret_differences,
                        struct muster_diagnostics *d);

#endif
