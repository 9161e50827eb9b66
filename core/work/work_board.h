/* SPDX-License-Identifier: Apache-2.0 */
/* The board: a hash in the store with one record for each work item. This file reads it, asks each
 * role about every record, and makes all their changes with one script.
 *
 * A change and the next reading are sent together, so that the reading shows whether the change was
 * made. If it was not, the same reading leads to it again: there is nothing to remember. */
#ifndef MUSTER_CORE_WORK_WORK_BOARD_H
#define MUSTER_CORE_WORK_WORK_BOARD_H

#include "core/work/work_state.h"

#define MUSTER_WORK_CHANGES_MAX 8 /* of the board, in one request */

/* REPLY: the board was read, or changed. */
void muster_work_reply(struct muster_work *w, struct muster_work_turn *t,
                       const struct muster_input *in);

/* For the other files of this folder: write once the keys and the command that reads the
 * board, and send that command. */
void work_prepare_keys(struct muster_work *w);
void work_read(struct muster_work *w, muster_time now, struct muster_effects *out);

#endif
