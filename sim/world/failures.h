/* SPDX-License-Identifier: Apache-2.0 */
/* How the world, its host and its properties report that something has gone wrong. The first such
 * report stops the run. It is a fact, from which sim/judge derives the verdict. */
#ifndef MUSTER_SIM_WORLD_FAILURES_H
#define MUSTER_SIM_WORLD_FAILURES_H

#include "sim/world.h"

#define FAILURE_TEXT_SIZE sizeof((struct muster_verdict *)0)->text

/* Its texts have no secrets. */
struct world_failure {
    enum muster_failure_cause cause; /* MUSTER_CAUSE_NONE: there is no failure */
    const char *property;            /* outlives the world */
    struct muster_mark mark;
    muster_time at;
    uint64_t record;
    struct muster_evidence evidence;
    char text[FAILURE_TEXT_SIZE]; /* a longer one ends in "…" */
};

/* Fill *ret with a failure at the present time, without reporting it. */
void world_describe_failure(const struct muster_world *w, enum muster_failure_cause cause,
                            const char *property, const struct muster_evidence *e, const char *text,
                            struct muster_mark mark, struct world_failure *ret);
/* Report a failed check, with its evidence. It does nothing after an earlier report. */
void world_fail_with(struct muster_world *w, enum muster_failure_cause cause, const char *property,
                     const struct muster_evidence *e, const char *text, struct muster_mark mark);
/* The same for an error, which has no evidence. */
void world_fail(struct muster_world *w, enum muster_failure_cause cause, const char *property,
                const char *text, struct muster_mark mark);
/* Whether a report would come too late. While the judge asks one property for its result at the end
 * of a run, only the reports of that property count. */
bool world_has_report(const struct muster_world *w);
/* Set the identity (sim/cause.h) that a failure gets from now on; "" takes it back. p: only if this
 * property fails; null: any. */
void world_identify(struct muster_world *w, const struct muster_property *p, const char *identity);
/* The failure that is about to be reported means that the system cannot even start. */
void world_cannot_start(struct muster_world *w);

#endif
