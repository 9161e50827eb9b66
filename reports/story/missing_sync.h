/* SPDX-License-Identifier: Apache-2.0 */
/* Says which sync would have prevented the damage that is a failure's confirmed cause. */
#ifndef MUSTER_REPORTS_STORY_MISSING_SYNC_H
#define MUSTER_REPORTS_STORY_MISSING_SYNC_H

#include "reports/story/suspect_files.h"

/* f: one of muster_damaged_files_named for the trace. Returns a sentence in *m, with user text, or
 * null if no experiment has shown that unsynced data is to blame. */
const char *muster_missing_sync(const struct muster_trace *t, const struct muster_damaged_file *f,
                                struct muster_memory *m);

#endif
