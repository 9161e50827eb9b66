/* SPDX-License-Identifier: Apache-2.0 */
/* Questions that every role of work asks: see work_state.h. */
#include "core/work/work_state.h"

void work_note(struct muster_effects *out, enum muster_note kind, uint64_t a, uint64_t b,
               uint64_t c, uint64_t d, const char *text)
{
    muster_put_note_text(out, kind, text, a, b, c, d);
}

/* Names are short, so a loop is faster than a call. */
static inline bool is_same_name(const char *a, const char *b)
{
    for (size_t i = 0; a[i] == b[i]; i++)
        if (a[i] == 0)
            return true;
    return false;
}

uint32_t work_member(const struct muster_work *w, const char *name)
{
    uint32_t i = 0;
    while (i < w->place->count && !is_same_name(w->place->names[i], name))
        i++;
    return i;
}

bool work_is_me(const struct muster_work *w, const char *name)
{
    return is_same_name(w->place->names[w->place->index], name);
}

void work_look_soon(struct muster_work *w, muster_time now)
{
    if (w->read_tag != 0)
        w->read_again = true;
    else
        w->read_at = now;
}
