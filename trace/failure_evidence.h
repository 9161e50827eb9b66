/* SPDX-License-Identifier: Apache-2.0 */
/* Builds and reads the evidence of a failure (trace/reasons.h). */
#ifndef MUSTER_TRACE_FAILURE_EVIDENCE_H
#define MUSTER_TRACE_FAILURE_EVIDENCE_H

#include "trace/reasons.h"

/* The fields of struct muster_evidence. Any pointer may be null. */
struct muster_evidence_parts {
    enum muster_reason reason;
    const char *node, *detail, *subject, *quote;
    const int *status;
    uint64_t count;
};

/* Copies the strings, and cuts those that are too long. */
struct muster_evidence muster_evidence_make(struct muster_evidence_parts parts);
/* A pointer that is valid in the enclosing block: EVIDENCE(EXITED, .node = name). */
#define EVIDENCE(...)                                                                              \
    ((const struct muster_evidence[]){                                                             \
        muster_evidence_make((struct muster_evidence_parts){MUSTER_REASON_##__VA_ARGS__})})

/* A name that is null, or that only a later version knows, gives MUSTER_REASON_NONE. */
enum muster_reason muster_reason_named(const char *name);
/* The signal that ended the process; 0: none did. */
int muster_evidence_signal(const struct muster_evidence *e);
/* Whether a program has merely exited with status 0. */
bool muster_evidence_has_finished(const struct muster_evidence *e);
/* Applies the reason's row. is_unmet: the failure violates no safety property. */
bool muster_evidence_is_excusable(const struct muster_evidence *e, bool is_unmet);

#endif
