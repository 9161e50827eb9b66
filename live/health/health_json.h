/* SPDX-License-Identifier: Apache-2.0 */
/* The JSON of a health file or an HTTP body. */
#ifndef MUSTER_LIVE_HEALTH_JSON_H
#define MUSTER_LIVE_HEALTH_JSON_H

#include "core/base/text.h"
#include "live/health/health_anomalies.h"

#define MUSTER_HEALTH_FILE_MAX       (1 << 20)
#define MUSTER_LIVE_HEALTH_TEXT_ROOM 16384 /* bytes, with the final 0 */

/* Follows "system=HEALTHY" for a source that reports nothing else, to give the full score. */
#define MUSTER_HEALTH_REST_GOOD " circuit=CLOSED retry=STABLE"

/* Turn a health state in JSON (docs/musterd/health.md) into the core's health text.
 *
 * Read as people and programs write it: words in either case, `half-open`, `OK`; numbers in quotes;
 * `"circuit_breaker": "OPEN"` for its state; keys like FailedComponents; null for UNKNOWN. Numbers
 * are rounded down, shares become ppm. A value that is not understood becomes one that the core
 * does not understand either, so that the member is unknown and no default stands in for the value.
 * If the components do not all fit, all are left out. anomalies: receives those in the file; may be
 * null.
 *
 * Returns 0, with everything that is not understood in `why` ("retry.failures_1h is -1, not a
 * number from 0; …"; empty: all is); or MUSTER_E_INVALID, with the reason in `why` and nothing in
 * *out.
 */
int muster_health_text(struct muster_bytes json, struct muster_text *out,
                       struct muster_live_anomalies *anomalies, char *why, size_t size);

/* The top-level `status` of an HTTP body, whatever its other keys are: "HEALTHY", "DEGRADED",
 * "FAILED" or "UNKNOWN". `why` names a status that is not understood. Returns null, with the reason
 * in `why`, if the body begins like a JSON object but cannot be read. size: at least 1. */
const char *muster_health_body_status(struct muster_bytes body, char *why, size_t size);
/* Whether the bytes are meant as a JSON object, even in UTF-16 or after a comment. Such a body
 * cannot be read, and ignoring it would hide a bad status. */
bool muster_health_begins_like_object(struct muster_bytes body);

#endif
