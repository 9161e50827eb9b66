/* SPDX-License-Identifier: Apache-2.0 */
/* Turns notes of a member into lines of the history for people: started and skipped actions,
 * changes of leader and of the fallback mode, and commands to a policy. The core itself writes the
 * actions that have ended. */
#ifndef MUSTER_LIVE_DISK_HISTORY_NOTES_H
#define MUSTER_LIVE_DISK_HISTORY_NOTES_H

#include "live/disk/history_table.h"
#include "trace/words.h"

/* Fill the line for a record. False if the record does not belong into the history. wall: ms since
 * 1970. */
bool muster_live_history_note_line(const struct muster_record *r, const struct muster_words *words,
                                   uint64_t wall, struct muster_live_history_line *line);

#endif
