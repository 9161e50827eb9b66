/* SPDX-License-Identifier: Apache-2.0 */
/* The health source on a real machine: a JSON file, reread at every request, the same JSON from
 * an application, or the latest sample of a probe (live/health/health_probe.h).
 *
 * The file has the health state described in docs/musterd/health.md; it is turned into the text
 * of core/health/health.h. A request ends in a REPLY input:
 *
 *   OK       the text, as a flat bulk
 *   REFUSED  no such file, not a regular file (a FIFO is never waited for), larger than
 *            MUSTER_HEALTH_FILE_MAX, unreadable, too old, or not a JSON object; a probe has no
 *            sample
 *   UNKNOWN  the file could not be read within the timeout
 *
 * The log gets the reason, or every value that is not understood, once for each new text. To avoid
 * a half-written file, write a temporary one and rename it.
 *
 * The file may list anomalies, too (live/health/health_anomalies.h). A process that handles
 * anomalies gets a COMMAND input for each one before the reply; like every input it is recorded and
 * replayed.
 */
#ifndef MUSTER_LIVE_HEALTH_FILE_H
#define MUSTER_LIVE_HEALTH_FILE_H

#include "live/health/health_json.h"
#include "live/os/ports.h"

#define MUSTER_HEALTH_PATH_MAX     1023
#define MUSTER_HEALTH_REQUESTS_MAX 32 /* at a time; the simulator has the same limit */

struct muster_live_health;

/* path: at most MUSTER_HEALTH_PATH_MAX bytes; the file need not exist yet. Never null. */
struct muster_live_health *muster_live_health_new(uv_loop_t *loop, const char *path,
                                                  const struct muster_live_sink *sink);
/* Use another path from the next reading on. */
void muster_live_health_set_path(struct muster_live_health *h, const char *path);
/* Set the file's maximum age, or use a probe, for which the path is only a name. Copies the
 * options; null: no change. After the first request a file stays a file, and a probe a probe. */
void muster_live_health_configure(struct muster_live_health *h,
                                  const struct muster_live_health_config *options);
/* If the source is the application, each request calls `ask`. Give the JSON, or null, later from
 * the loop, unless the port has been closed. */
void muster_live_health_on_ask(struct muster_live_health *h, void (*ask)(void *cookie),
                               void *cookie);
void muster_live_health_answer(struct muster_live_health *h, const char *json);
/* The program of `while_leading` starts, or stops running: a probe may follow it. */
void muster_live_health_program(struct muster_live_health *h, bool runs);
/* Report anomalies to the process from now on. active_for: how long the process considers an
 * anomaly active after a report; not 0. */
void muster_live_health_tell(struct muster_live_health *h, muster_dur active_for);
/* Start a request, which ends in a REPLY input with this tag. timeout: ns. A thread of libuv reads
 * the file, for one request after the other. */
void muster_live_health_request(struct muster_live_health *h, uint64_t tag, muster_dur timeout);
/* Close it; pending requests get no reply. The loop calls `closed` when it has been freed. */
void muster_live_health_close(struct muster_live_health *h, void (*closed)(void *cookie),
                              void *cookie);

#endif
