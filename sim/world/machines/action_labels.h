/* SPDX-License-Identifier: Apache-2.0 */
/* Names the action and its subject in the records about an action, so that rules and triggers need
 * not follow intents. */
#ifndef MUSTER_SIM_WORLD_MACHINES_ACTION_LABELS_H
#define MUSTER_SIM_WORLD_MACHINES_ACTION_LABELS_H

#include "trace/record.h"

struct muster_world;

/* Take an `out.action`, or set `action` in a record of a kind that can have one. Call it before
 * muster_observe, which forgets an action at its end. */
void action_labels_apply(struct muster_world *w, struct muster_record *r);
/* The member that a record's action is for; MUSTER_ANY if its subject is none. */
uint32_t action_subject_of(const struct muster_world *w, const struct muster_record *r);

#endif
