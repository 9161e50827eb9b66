/* SPDX-License-Identifier: Apache-2.0 */
/* The answers of the API as people read them. Each function prints one answer, which the survey's
 * chosen member has given. */
#ifndef MUSTER_TOOLS_MUSTERCTL_CLUSTER_VIEW_H
#define MUSTER_TOOLS_MUSTERCTL_CLUSTER_VIEW_H

#include "tools/musterctl/cluster_survey.h"

void ctl_show_members(const struct ctl_survey *s, const json_t *answer);
void ctl_show_status(const struct ctl_survey *s, const json_t *answer);
void ctl_show_why_not(const struct ctl_survey *s, const json_t *answer);
void ctl_show_consensus(const struct ctl_survey *s, const json_t *answer);
void ctl_show_history(const struct ctl_survey *s, const json_t *answer);

#endif
