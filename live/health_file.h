/* SPDX-License-Identifier: Apache-2.0 */
/* The health source on a real machine: a JSON file, read anew at every request.
 *
 * The file has the health state described in docs/musterd/recovery.md; it is turned into the text
 * of core/health/health.h. A request ends in a REPLY input:
 *
 *   OK       the text, as a flat bulk
 *   REFUSED  no such file, not a regular file (a FIFO is never waited for), larger than
 *            MUSTER_HEALTH_FILE_MAX, unreadable, or not a JSON object
 *   UNKNOWN  the file could not be read within the timeout
 *
 * The log gets the reason, or every value that is not understood, once for each new text. To avoid
 * a half-written file, write a temporary one and rename it.
 *
 * The file may list anomalies, too (live/health_anomalies.h). A process that handles anomalies gets
 * a COMMAND input for each one before the reply; like every input it is recorded and replayed.
 */
#ifndef MUSTER_LIVE_HEALTH_FILE_H
#define MUSTER_LIVE_HEALTH_FILE_H

#include "core/base/text.h"
#include "live/health_anomalies.h"
#include "live/ports.h"

#define MUSTER_HEALTH_FILE_MAX       (1 << 20)
#define MUSTER_HEALTH_PATH_MAX       1023
#define MUSTER_HEALTH_REQUESTS_MAX   32    /* at a time; the simulator has the same limit */
#define MUSTER_LIVE_HEALTH_TEXT_ROOM 16384 /* bytes, with the final 0 */

struct muster_live_health;

/* path: at most MUSTER_HEALTH_PATH_MAX bytes; the file need not exist yet. Never null. */
struct muster_live_health *muster_live_health_new(uv_loop_t *loop, const char *path,
                                                  const struct muster_live_sink *sink);
/* Use another path from the next reading on. */
void muster_live_health_set_path(struct muster_live_health *h, const char *path);
/* Report anomalies to the process from now on. active_for: how long the process considers an
 * anomaly active after a report; not 0. */
void muster_live_health_tell(struct muster_live_health *h, muster_dur active_for);
/* Start a request, which ends in a REPLY input with this tag. timeout: ns. A thread of libuv reads
 * the file, for one request after the other. */
void muster_live_health_request(struct muster_live_health *h, uint64_t tag, muster_dur timeout);
/* Close it; pending requests get no reply. The loop calls `closed` when it has been freed. */
void muster_live_health_close(struct muster_live_health *h, void (*closed)(void *cookie),
                              void *cookie);

/* Turn a health state in JSON (docs/musterd/recovery.md) into the core's health text.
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

#endif
