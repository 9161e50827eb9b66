/* SPDX-License-Identifier: Apache-2.0 */
/* Asking the targets whether they answer, for a leader that may have to hand over
 * (coordinator/stuck_leader.h). A probe is a seal that does nothing else (seal.h). */
#ifndef MUSTER_CORE_NODE_PROBE_H
#define MUSTER_CORE_NODE_PROBE_H

#include "core/coordinator/coordinator.h"
#include "core/node/seal.h"

struct muster_probe {
    struct muster_seal seal;
    struct muster_question question; /* that the targets are asked for, or were last */
};

/* cfg and place outlive it. */
void muster_probe_init(struct muster_probe *p, const struct muster_config *cfg,
                       const struct muster_place *place);
/* Ask the targets as soon as the member is idle. question: not self->asked (asserted). True: all
 * have answered or taken too long, and self->asked and self->unreached say so. */
bool muster_probe_advance(struct muster_probe *p, muster_time now, struct muster_question question,
                          bool idle, struct muster_self *self, struct muster_effects *out);

#endif
