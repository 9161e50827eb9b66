/* SPDX-License-Identifier: Apache-2.0 */
/* Counts what members do that is likely a typing mistake (struct muster_mistake). Of muster's own
 * process nothing is counted. */
#ifndef MUSTER_SIM_WORLD_OBSERVE_MISTAKES_H
#define MUSTER_SIM_WORLD_OBSERVE_MISTAKES_H

#include "sim/world/world_inside.h"

/* Count a mistake at a line of the script (0: unknown). Returns its entry in the verdict; null if
 * the verdict is full of others. */
struct muster_mistake *mistake_add(struct muster_world *w, enum muster_mistake_kind kind,
                                   const char *text, uint32_t line);
/* Redis has answered a command with an error. e: the command; reply: the error. */
void mistake_in_command(struct muster_world *w, const struct event *e, struct muster_bytes reply);
/* Redis has answered a command with nil, where a real one may have waited for data. */
void mistake_in_blocking(struct muster_world *w, const struct event *e);
/* An action has a target only because there is one for all that have none. */
void mistake_in_action(struct muster_world *w, uint32_t p, const struct muster_effect *e);

#endif
