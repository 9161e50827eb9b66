/* SPDX-License-Identifier: Apache-2.0 */
/* The fields of anomalies, phases and orders that the text of a state has (core/base/layout.h). */
#ifndef MUSTER_CORE_ANOMALIES_ANOMALIES_LAYOUTS_H
#define MUSTER_CORE_ANOMALIES_ANOMALIES_LAYOUTS_H

#include "core/base/layout.h"

extern const struct muster_layout muster_recurrence_layout;

/* For struct muster_orchestrator_kind: of a struct muster_enhanced_recovery. */
void muster_enhanced_recovery_state(void *self, struct muster_state *s);

#endif
