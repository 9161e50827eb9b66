/* SPDX-License-Identifier: Apache-2.0 */
/* Work without a store. The journal is the board, and this member has all three roles for each
 * item. */
#ifndef MUSTER_CORE_WORK_WORK_ALONE_H
#define MUSTER_CORE_WORK_WORK_ALONE_H

#include "core/work/work_state.h"

/* Take each item one step further. The journal has been read. */
void work_step_alone(struct muster_work *w, struct muster_work_turn *t);

#endif
