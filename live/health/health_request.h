/* SPDX-License-Identifier: Apache-2.0 */
/* One HTTP or TCP health probe. It runs on a thread of its own, because libcurl may block in DNS
 * and TLS, and the lease needs the loop. */
#ifndef MUSTER_LIVE_HEALTH_REQUEST_H
#define MUSTER_LIVE_HEALTH_REQUEST_H

#include "live/os/ports.h"

struct muster_health_request;

/* error: empty if the probe has passed. body: empty if it is incomplete; cut one byte after
 * MUSTER_HEALTH_FILE_MAX. Both are valid during the call. */
typedef void muster_health_request_done(void *owner, const char *error, struct muster_bytes body);

/* Copies the config. The loop calls `done` exactly once, and then frees the request. Never null. */
struct muster_health_request *
muster_health_request_start(uv_loop_t *loop, const struct muster_live_health_config *config,
                            muster_health_request_done *done, void *owner);
/* Make it fail within about a second, or when a pending DNS lookup has ended. */
void muster_health_request_cancel(struct muster_health_request *r);

#endif
