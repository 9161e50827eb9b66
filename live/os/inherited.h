/* SPDX-License-Identifier: Apache-2.0 */
/* What a member's process inherits from its parent, and must not pass on to its commands. */
#ifndef MUSTER_LIVE_OS_INHERITED_H
#define MUSTER_LIVE_OS_INHERITED_H

/* Put descriptors and the signal mask in order. Call it first in main. */
void muster_live_tidy_inherited(void);

#endif
