/* SPDX-License-Identifier: Apache-2.0 */
/* When a node has been unready for too long. The rules for the end of a run are in rows.h. */
#ifndef MUSTER_SIM_JUDGE_PROGRAMS_READINESS_H
#define MUSTER_SIM_JUDGE_PROGRAMS_READINESS_H

#include "sim/judge/facts.h"

/* Whether the node is not ready, although it runs and so do all others. */
bool readiness_is_hung(const struct node_facts *n);
/* Whether the failure of a node means that the system cannot even start. */
bool readiness_has_not_begun(const struct node_facts *n);

#endif
