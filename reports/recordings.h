/* SPDX-License-Identifier: Apache-2.0 */
/* Joins recordings that several members of a cluster have made of themselves into one trace. */
#ifndef MUSTER_TOOLS_RECORDINGS_H
#define MUSTER_TOOLS_RECORDINGS_H

#include "sim/trace/trace.h"

/* True if two recordings are of one cluster: their members have the same names. */
bool muster_recording_fits(const struct muster_trace *a, const struct muster_trace *b);

/* Join verified recordings that fit, in the order of time. Members on several machines count their
 * time from different beginnings, so the wall clocks tell how far these are apart. count: at least
 * 1. Returns a verified trace of its own, in a temporary file; null after an error in *d. */
struct muster_trace *muster_recordings_join(struct muster_trace *const *recordings, size_t count,
                                            struct muster_diagnostics *d);

#endif
