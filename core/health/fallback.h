/* SPDX-License-Identifier: Apache-2.0 */
/* The fallback manager: the mode that a member works in, and why.
 *
 * There are two modes. The member votes for `local`, which is the worse of the mode that its health
 * calls for by the configured thresholds, and the mode that its health source reports.
 * `mode` is in force. It is set by each change of `local`, by a decision of the cluster, and by a
 * safe_mode action for this member that succeeds: the last of them counts. The action's SAFE lasts
 * only until a sample no longer calls for the action.
 */
#ifndef MUSTER_CORE_HEALTH_FALLBACK_H
#define MUSTER_CORE_HEALTH_FALLBACK_H

#include "core/config.h"
#include "core/health/health.h"
#include "core/port.h"

/* Why the mode changed, in the note FALLBACK. The order is part of the trace format: append. */
#define MUSTER_FALLBACK_CAUSES(X)                                                                  \
    X(NONE, "no sample yet")                                                                       \
    X(COMPONENTS, "too many failed components")                                                    \
    X(CIRCUIT, "circuit is open")                                                                  \
    X(RETRIES, "too many retry failures")                                                          \
    X(RECOVERED, "health allows it")                                                               \
    X(CONSENSUS, "decided by the cluster")                                                         \
    X(SAFE_MODE, "cascade of a safe_mode action")                                                  \
    X(REPORTED, "reported by the health source")

enum muster_fallback_cause {
#define X(name, text) MUSTER_FALLBACK_##name,
    MUSTER_FALLBACK_CAUSES(X)
#undef X
        MUSTER_FALLBACK_CAUSE_COUNT
};

struct muster_fallback {
    muster_time since;    /* when the mode in force was set */
    uint64_t transitions; /* of the mode in force */
    enum muster_fallback_mode judged, reported; /* `local` is the worse one */
    enum muster_fallback_mode local;
    enum muster_fallback_mode mode;
    enum muster_fallback_mode interrupted; /* by a safe_mode action; UNKNOWN: none is */
};

/* Both modes are UNKNOWN until the first health sample. */
void muster_fallback_init(struct muster_fallback *f);

/* The mode that a health sample calls for. Unknown parts never improve it: the present mode stays,
 * unless the known parts alone call for a worse one. *ret_cause is set when the result differs from
 * present. */
enum muster_fallback_mode muster_fallback_judge(const struct muster_recovery_config *cfg,
                                                const struct muster_health *health,
                                                enum muster_fallback_mode present,
                                                enum muster_fallback_cause *ret_cause);

/* A health sample has come. This function and the next two note FALLBACK when the mode in force
 * changes. */
void muster_fallback_observe(struct muster_fallback *f, const struct muster_recovery_config *cfg,
                             muster_time now, const struct muster_health *health,
                             struct muster_effects *out);
/* The cluster has decided on a mode. False, and nothing changes, when it is UNKNOWN or no mode. */
bool muster_fallback_decide(struct muster_fallback *f, muster_time now, uint64_t mode,
                            struct muster_effects *out);
/* A safe_mode action for this member succeeded: SAFE. */
void muster_fallback_cascade(struct muster_fallback *f, muster_time now,
                             struct muster_effects *out);

const char *muster_fallback_cause_text(uint64_t cause);

#endif
