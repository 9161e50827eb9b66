/* SPDX-License-Identifier: Apache-2.0 */
/* Tells `muster run --real` of every step of the member (trace/step.h), before its effects are
 * carried out. All daemons of a run share one socket, so a cause arrives before its consequences. A
 * daemon has a tap only if its environment names that socket. */
#ifndef MUSTER_LIVE_LOG_TAP_H
#define MUSTER_LIVE_LOG_TAP_H

#include "core/port.h"

struct muster_live_tap;

/* Returns when the run lets the daemon begin; at once, with null, if the environment names no
 * socket. The caller frees the tap with free(). */
struct muster_live_tap *muster_live_tap_open(void);
/* Waits while the socket is full. t may be null. */
void muster_live_tap_step(struct muster_live_tap *t, const struct muster_input *in,
                          const struct muster_effects *out);

#endif
