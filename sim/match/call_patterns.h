/* SPDX-License-Identifier: Apache-2.0 */
/* Matches the value of `calls` against the name of a call.
 *
 * A pattern is a glob, in which a `*` that is a whole segment of a path matches only the `*` of a
 * name. It matches a name, or the name's outline: that has at most four segments, plain words only,
 * and no operation. A final " [N]" asks for the Nth call of a burst, and for the exact name. */
#ifndef MUSTER_SIM_MATCH_CALL_PATTERNS_H
#define MUSTER_SIM_MATCH_CALL_PATTERNS_H

#include "core/base/text.h"

#define CALL_POSITION_ROOM (sizeof " [16]" - 1) /* that every name leaves in MUSTER_CALL_SIZE */

/* position: that of the call in its burst, from 1; 0: it has none. */
bool call_pattern_matches(const char *pattern, const char *name, uint32_t position);
/* Whether the rest of a path, after this segment, may be a key or a secret. */
bool call_segment_precedes_data(struct muster_bytes segment);
/* Whether a word, in any case, is in a list of upper-case words with a blank after each. */
bool word_listed(struct muster_bytes word, const char *list);

#endif
