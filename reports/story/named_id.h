/* SPDX-License-Identifier: Apache-2.0 */
/* Recognizes ids in the words of a failed check, and finds them again in other texts.
 *
 * An id is a word with letters and digits, such as a UUID, or a number that follows a noun, as in
 * "order 17". Elsewhere such a number must follow the same noun, or "id". Letters may be of any
 * script. */
#ifndef MUSTER_REPORTS_STORY_NAMED_ID_H
#define MUSTER_REPORTS_STORY_NAMED_ID_H

#include "config/yaml/memory.h"

struct muster_named_id {
    const char *text;
    const char *noun; /* of a number; null: any word may precede it */
};

/* A position in a text. Zeroed, it is the beginning. */
struct muster_id_cursor {
    size_t at;
    size_t word_end; /* of the last word that was tried as a whole */
};

/* Take the next id in `text`, and advance the cursor. False if there is none. Some scripts have no
 * blanks between words, so the ids in the ASCII parts of a word follow that word. The strings of
 * *ret live in *m. */
bool muster_id_next(const char *text, struct muster_id_cursor *c, struct muster_named_id *ret,
                    struct muster_memory *m);
/* Where a string first has the id, or null. */
const char *muster_id_find(const struct muster_named_id *id, const char *text);

#endif
