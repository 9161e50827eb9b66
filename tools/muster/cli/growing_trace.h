/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the trace of a run while the run goes on. */
#ifndef MUSTER_TOOLS_MUSTER_CLI_GROWING_TRACE_H
#define MUSTER_TOOLS_MUSTER_CLI_GROWING_TRACE_H

#include "sim/trace/trace.h"

/* Like muster_repeat_trace. Meanwhile `see` gets the verified trace so far, which is valid during
 * the call: several times a second, and less often once reading it takes long. */
struct muster_trace *muster_growing_trace(const struct muster_scenario *s, uint64_t seed,
                                          muster_time until,
                                          void (*see)(void *cookie, const struct muster_trace *t),
                                          void *cookie);

#endif
