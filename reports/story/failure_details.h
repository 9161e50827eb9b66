/* SPDX-License-Identifier: Apache-2.0 */
/* The lines that a Lua property has printed at the event that failed a run. */
#ifndef MUSTER_REPORTS_STORY_FAILURE_DETAILS_H
#define MUSTER_REPORTS_STORY_FAILURE_DETAILS_H

#include "reports/story/story.h"

#define DETAIL_STEPS_MAX 3 /* more lines than this form a block, instead of being steps */

/* The lines of that block, or 0. They are the records from the index t->failed_record on. */
static inline size_t failure_block_lines(const struct muster_trace *t)
{
    size_t end = t->failed_record;
    while (end > 0 && end < t->count &&
           muster_trace_at(t, end)->kind == MUSTER_EVENT_PROPERTY_PRINT)
        end++;
    return end - t->failed_record > DETAIL_STEPS_MAX ? end - t->failed_record : 0;
}

#endif
