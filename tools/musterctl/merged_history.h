/* SPDX-License-Identifier: Apache-2.0 */
/* The histories of several members as one. */
#ifndef MUSTER_TOOLS_MUSTERCTL_MERGED_HISTORY_H
#define MUSTER_TOOLS_MUSTERCTL_MERGED_HISTORY_H

#include "tools/musterctl/cluster_survey.h"

/* Ask each member that has answered the survey for `path`, or only the one that --member names.
 * Returns a new object like the API's, with the newest `limit` rows first, by each member's wall
 * clock. Each row has its `member`, and `members` lists those that answered; null if none did.
 * *ret_code is that of the first failure, which has been printed, or else CTL_OK. */
json_t *ctl_merge_histories(const struct ctl_survey *s, const char *path, size_t limit,
                            enum ctl_exit *ret_code);

#endif
