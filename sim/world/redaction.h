/* SPDX-License-Identifier: Apache-2.0 */
/* Masks secrets in what leaves a run. Properties, coverage and the run hash get the real records,
 * so no verdict depends on this. A null redaction masks nothing. */
#ifndef MUSTER_SIM_WORLD_REDACTION_H
#define MUSTER_SIM_WORLD_REDACTION_H

#include "config/yaml/memory.h"
#include "trace/record.h"

#define MUSTER_REDACTED_MIN 6 /* bytes; a shorter string would match by accident */

/* An empty set of secrets, which lives in *m. */
struct muster_redaction *muster_redaction_new(struct muster_memory *m);
/* Add a string, unless it is too short. It is not copied. */
void muster_redaction_add(struct muster_redaction *r, const char *text, size_t size,
                          struct muster_memory *m);

/* Overwrite the secrets in a string with asterisks, also one that was truncated. */
void muster_redact_text(const struct muster_redaction *r, char *text);
/* A record without secrets, Redis arguments and Redis values. Its data is the original's, or lives
 * in *m. */
struct muster_record muster_redact_record(const struct muster_redaction *r,
                                          const struct muster_record *record,
                                          struct muster_memory *m);

#endif
