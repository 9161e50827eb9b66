/* SPDX-License-Identifier: Apache-2.0 */
/* Values for the API's answers. Each function returns a new reference. */
#ifndef MUSTER_LIVE_ADMIN_JSON_VALUES_H
#define MUSTER_LIVE_ADMIN_JSON_VALUES_H

#include "core/types.h"

#include <jansson.h>

/* A string of any bytes: those that are not UTF-8 become '?'. Null or empty: JSON's null. */
json_t *admin_json_text(const char *text);
/* Seconds, to the millisecond. */
json_t *admin_json_seconds(muster_dur duration);
/* From 0 to 1. */
json_t *admin_json_share(uint32_t ppm);
/* JSON's null if it is not known. */
json_t *admin_json_count(uint64_t count, bool is_known);

#endif
