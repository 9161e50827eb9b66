/* SPDX-License-Identifier: Apache-2.0 */
/* JSON in UTF-8, as jansson reads it, with two additions for ordinary tools: a byte-order mark is
 * skipped, and Python's NaN, Infinity and -Infinity become strings. Of equal keys, the last
 * counts. */
#ifndef MUSTER_LIVE_OS_SAVED_JSON_H
#define MUSTER_LIVE_OS_SAVED_JSON_H

#include "core/types.h"

#include <jansson.h>

/* Parse the JSON. Integers stay integers; if one does not fit into 64 bits, all become reals.
 * Returns the value, for json_decref; or null with the reason in `why`, one line of plain text. */
json_t *muster_saved_json_parse(struct muster_bytes json, char *why, size_t size);

/* json_loadb, for which a failed allocation is an error like any other (live/reserve.h). */
json_t *muster_json_load(struct muster_bytes json, size_t flags, json_error_t *ret_reason);

#endif
