/* SPDX-License-Identifier: Apache-2.0 */
/* See inquiry.h. */
#include "sim/judge/inquiry.h"

#include <string.h>

const struct muster_question *muster_ask(struct muster_questions *all, struct muster_memory *m,
                                         const struct muster_question *q)
{
    struct muster_question **asked = &all->asked[q->topic];
    if (*asked) {
        assert((*asked)->answer != MUSTER_OPEN);
        return *asked;
    }
    *asked = all->open = muster_memory_take(m, sizeof *q);
    **asked = *q;
    (*asked)->data = muster_memory_take(m, q->size);
    if (q->data)
        memcpy((*asked)->data, q->data, q->size);
    return NULL;
}
