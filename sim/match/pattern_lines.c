/* SPDX-License-Identifier: Apache-2.0 */
/* Tells whether a compiled pattern (pattern.h) can match within one line. */
#include "sim/match/pattern.h"

#include "sim/supervisor/line_ends.h"

#include <limits.h>

static bool allows_other_byte(const struct pattern_set *set)
{
    for (int byte = 1; byte <= UCHAR_MAX; byte++)
        if (set->begins[byte] && muster_line_keeps((char)byte))
            return true;
    return false;
}

bool muster_pattern_spans_lines(struct muster_pattern *p)
{
    bool *is_seen = muster_memory_take(&p->memory, p->steps * sizeof *is_seen);
    int *open = muster_memory_take(&p->memory, (2 * (size_t)p->steps + 1) * sizeof *open);
    for (size_t count = 1; count > 0;) {
        const int at = open[--count];
        const struct pattern_step *step = &p->step[at];
        if (step->operation == PATTERN_MATCH)
            return false;
        if (is_seen[at] || (step->operation == PATTERN_SET && !allows_other_byte(step->set)))
            continue;
        is_seen[at] = true;
        open[count++] = at + step->next;
        if (step->operation == PATTERN_BRANCH)
            open[count++] = at + step->other;
    }
    return true;
}
