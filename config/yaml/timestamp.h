/* SPDX-License-Identifier: Apache-2.0 */
/* Calendar dates in RFC 3339 notation. Values are seconds since 1970, in UTC. */
#ifndef MUSTER_CONFIG_YAML_TIMESTAMP_H
#define MUSTER_CONFIG_YAML_TIMESTAMP_H

#include <stdint.h>

#define MUSTER_TIMESTAMP_SIZE sizeof "2026-01-01T00:00:00Z"

/* Parse "2030-06-01", or "2030-06-01T12:00:00" with an optional "Z" or "+02:00". A space may
 * replace the T. Returns false for anything else, and for years outside 1980..2199. */
bool muster_timestamp_parse(const char *text, uint64_t *ret_seconds);
/* The inverse, in the form "2030-06-01T12:00:00Z". */
void muster_timestamp_format(uint64_t seconds, char text[MUSTER_TIMESTAMP_SIZE]);
/* The real time at the first call in this process, rounded up to a second. */
void muster_timestamp_now(char text[MUSTER_TIMESTAMP_SIZE]);

#endif
