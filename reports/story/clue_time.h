/* SPDX-License-Identifier: Apache-2.0 */
/* How clues write a time or a duration. */
#ifndef MUSTER_REPORTS_STORY_CLUE_TIME_H
#define MUSTER_REPORTS_STORY_CLUE_TIME_H

#include "sim/os/external_tool.h"

#include <inttypes.h>

/* Such as "1.250 s", in *m. */
static inline const char *muster_clue_time(muster_time time, struct muster_memory *m)
{
    return muster_tool_format(m, "%" PRIu64 ".%03" PRIu64 " s", time / MUSTER_SECOND,
                              time / MUSTER_MILLISECOND % 1000);
}

#endif
