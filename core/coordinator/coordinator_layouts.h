/* SPDX-License-Identifier: Apache-2.0 */
/* The fields of a coordinator that the text of a state has (core/base/layout.h). */
#ifndef MUSTER_CORE_COORDINATOR_COORDINATOR_LAYOUTS_H
#define MUSTER_CORE_COORDINATOR_COORDINATOR_LAYOUTS_H

#include "core/base/layout.h"

extern const struct muster_layout muster_self_layout, muster_members_layout, muster_member_layout,
    muster_replication_layout, muster_bulk_layout, muster_decision_layout, muster_agreement_layout;

/* For struct muster_coordinator_kind: of a struct muster_redis_coordinator. */
void muster_redis_state(void *self, struct muster_state *s);
void muster_redis_describe(const void *self, struct muster_text *t);

#endif
