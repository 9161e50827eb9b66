/* SPDX-License-Identifier: Apache-2.0 */
/* What the host must know of the rules that tell whether a workload has tested anything. */
#ifndef MUSTER_SIM_JUDGE_PROGRAMS_LOAD_RULES_H
#define MUSTER_SIM_JUDGE_PROGRAMS_LOAD_RULES_H

#include "config/document.h"

#define HTTP_NOT_SERVED 400 /* the lowest status that says so */

/* The item for a workload command in a scenario's document, by its index. */
const struct muster_doc *item_of_workload_command(const struct muster_doc *root, uint32_t command);

#endif
