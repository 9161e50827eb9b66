/* SPDX-License-Identifier: Apache-2.0 */
/* Moves the readers of a lower-layer file or directory to the node's copy of it.
 *
 * pread, lseek and loads from a mapping never stop in the supervisor, so a reader cannot catch up
 * when it next reads. All readers on the node move as soon as the copy exists, before it changes.
 * That takes no virtual time, and descriptors that shared an offset still do. */
#ifndef MUSTER_SIM_SUPERVISOR_FS_COPY_UP_READERS_H
#define MUSTER_SIM_SUPERVISOR_FS_COPY_UP_READERS_H

#include "sim/supervisor/supervisor_state.h"

enum sv_copy_kind {
    COPY_OF_DIRECTORY,
    COPY_FOR_METADATA, /* of a regular file, as for a lock, chmod or rename */
    COPY_FOR_WRITING,
};

/* Point the node's descriptors, working directories and data mappings from `lower` to its new copy
 * `upper`. Both are real paths. A reader that cannot be moved causes a warning. Calls sv_fail if a
 * process has died. */
void sv_move_readers(struct sv_node *n, const char *lower, const char *upper,
                     enum sv_copy_kind kind);
/* A process that was in vfork or had no image yet could not move. Call this before its thread runs,
 * if the process has `moves`. */
void sv_finish_moves(struct sv_thread *t);
/* Free the `moves` of a process that has ended. */
void sv_cancel_moves(struct sv_process *p);

#endif
