/* SPDX-License-Identifier: Apache-2.0 */
/* Says why a workload counts the item that it has lost as stored. */
#ifndef MUSTER_REPORTS_STORY_LOST_ITEM_H
#define MUSTER_REPORTS_STORY_LOST_ITEM_H

#include "config/yaml/memory.h"
#include "sim/trace/trace.h"

/* A sentence about when and how it was acknowledged. Null if the failure names no item. It lives in
 * *m, and contains user text. */
const char *muster_lost_item_acknowledgment(const struct muster_trace *t, struct muster_memory *m);

#endif
