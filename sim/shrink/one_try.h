/* SPDX-License-Identifier: Apache-2.0 */
/* The parts of muster_shrink_run, for callers that carry out the run themselves. */
#ifndef MUSTER_SIM_SHRINK_ONE_TRY_H
#define MUSTER_SIM_SHRINK_ONE_TRY_H

#include "sim/run/run_order.h"
#include "sim/shrink/search.h"

#define MUSTER_TRY_POISON 0xa5 /* of the arena */

/* Initializes *o. Null if the try must not run; else the caller frees the result. The scenario
 * still has its faults, even if the try is a control. */
struct muster_scenario *muster_shrink_load(const struct muster_shrink_try *t,
                                           const struct muster_registry *registry,
                                           struct muster_shrink_outcome *o);

/* Fills in an outcome, which is zeroed or has just been initialized. The observer lives in *m. */
struct muster_try_observer *muster_try_observe(const struct muster_scenario *s,
                                               struct muster_shrink_outcome *o,
                                               struct muster_memory *m);
/* A muster_record_sink; its cookie is the observer. */
void muster_try_record(void *observer, const struct muster_world *w, const struct muster_record *r);
/* v: of the finished world, if there is one. */
void muster_try_conclude(struct muster_try_observer *x, struct muster_run_end end,
                         const struct muster_verdict *v);
/* Like muster_shrink_crashed, for a caller that knows how the process died. */
void muster_try_crashed(struct muster_shrink_outcome *o, const struct muster_evidence *e,
                        const char *text);

#endif
