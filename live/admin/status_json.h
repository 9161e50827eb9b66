/* SPDX-License-Identifier: Apache-2.0 */
/* The answers to questions, in JSON, as docs/openapi.yaml describes them. */
#ifndef MUSTER_LIVE_ADMIN_STATUS_JSON_H
#define MUSTER_LIVE_ADMIN_STATUS_JSON_H

#include "live/admin/admin_request.h"
#include "live/admin/admin_snapshot.h"

/* The answer to any question but /metrics and /history, as a new reference, and its status. */
json_t *admin_status_json(enum admin_route route, const struct admin_snapshot *s,
                          unsigned *ret_status);

#endif
