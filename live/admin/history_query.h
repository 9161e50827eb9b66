/* SPDX-License-Identifier: Apache-2.0 */
/* Reads rows of the history (live/disk/history_table.h) for /history. */
#ifndef MUSTER_LIVE_ADMIN_HISTORY_QUERY_H
#define MUSTER_LIVE_ADMIN_HISTORY_QUERY_H

#include "live/admin/admin_request.h"

/* Answer each request of a list with the newest rows that pass its filter. Waits for the disk, so
 * it runs on neither the member's thread nor the server's. It never keeps the member from writing.
 */
void admin_history_query(struct admin_request *list, const char *state_folder, const char *member);

#endif
