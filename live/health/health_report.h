/* SPDX-License-Identifier: Apache-2.0 */
/* Tells a report of numbers from whatever else a probe's command prints. */
#ifndef MUSTER_LIVE_HEALTH_REPORT_H
#define MUSTER_LIVE_HEALTH_REPORT_H

#include "core/base/text.h"

/* Whether the bytes are one JSON object with the key `numbers`, of at most MUSTER_HEALTH_FILE_MAX
 * bytes. If they only look like one, `why` says what is wrong; otherwise it is empty. size: at
 * least 1. */
bool muster_health_is_report(struct muster_bytes output, char *why, size_t size);

#endif
