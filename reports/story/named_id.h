/* SPDX-License-Identifier: Apache-2.0 */
/* Recognizes ids in the words of a failed check, and finds them again in other texts.
 *
 * An id is a word with letters and digits, such as a UUID, or a number that follows a noun, as in
 * "order 17". Elsewhere such a number must follow the same noun, or "id". */
#ifndef MUSTER_REPORTS_STORY_NAMED_ID_H
#define MUSTER_REPORTS_STORY_NAMED_ID_H

#include "config/yaml/memory.h"

#include <stdbool.h>

struct muster_named_id {
    const char *text;
    const char *noun; /* of a number; null: any word may precede it */
};

/* Take the next id in `text` from the offset *at on, and move that behind it. False if there is
 * none. The strings of *ret live in *m. */
bool muster_id_next(const char *text, size_t *at, struct muster_named_id *ret,
                    struct muster_memory *m);
/* Where a string first has the id, or null. */
const char *muster_id_find(const struct muster_named_id *id, const char *text);

#endif
