/* SPDX-License-Identifier: Apache-2.0 */
/* A glance at the text of a record (work_record.h). Most records on the board are no concern of a
 * member that does not lead, and it need not parse them. */
#ifndef MUSTER_CORE_WORK_WORK_GLANCE_H
#define MUSTER_CORE_WORK_WORK_GLANCE_H

#include "core/work/work_state.h"

#define WORK_INTENT_DIGITS 14 /* of every intent of work, without leading zeros */

static inline bool work_is_name_at(const uint8_t *at, struct muster_bytes name)
{
    for (size_t i = name.size; i > 0; i--) /* names mostly differ at their ends */
        if (at[i - 1] != name.at[i - 1])
            return false;
    return true;
}

/* Whether the intent of a run ends with this hexadecimal digit. */
static inline bool work_has_run_ending(const struct muster_work *w, uint8_t digit)
{
    const uint32_t value = digit <= '9' ? digit : digit + 9u;
    for (uint32_t i = 0; i < w->runs_used; i++)
        if (w->run[i].intent % 16 == value % 16)
            return true;
    return false;
}

/* False only if the text is no record that has this member as its submitter or its assignee, or
 * that has the intent of one of its runs. name: of this member. */
static inline bool work_may_concern(const struct muster_work *w, struct muster_bytes name,
                                    struct muster_bytes text)
{
    /* … <assignee> <grant> <result>;<intent> <submitter> … */
    const uint8_t *at = memchr(text.at, ';', text.size);
    if (!at || (size_t)(text.at + text.size - at) < 2 + WORK_INTENT_DIGITS + name.size)
        return true;
    const uint8_t *blank = at + 1 + WORK_INTENT_DIGITS;
    if (*blank != ' ' || work_is_name_at(blank + 1, name) || work_has_run_ending(w, blank[-1]))
        return true;
    const uint8_t *first = text.at + name.size;
    while (at > first && *--at != ' ') /* the result */
        continue;
    while (at > first && *--at != ' ') /* the grant */
        continue;
    return at > first && work_is_name_at(at - name.size, name);
}

#endif
