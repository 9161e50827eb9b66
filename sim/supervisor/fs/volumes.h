/* SPDX-License-Identifier: Apache-2.0 */
/* Volumes, in the run's directory under .volumes. volumes.h, mounts.h, file_system.h,
 * file_events.h and disk_state.h are one mechanism.
 *
 * A volume is part of a node's disk while no other node uses it. Otherwise it stands for a file
 * server, which has no undo log and no faults. */
#ifndef MUSTER_SIM_SUPERVISOR_FS_VOLUMES_H
#define MUSTER_SIM_SUPERVISOR_FS_VOLUMES_H

#include "sim/supervisor/fs/mounts.h"

/* The state of one mount of a volume. */
struct sv_volume_use {
    bool is_own;      /* the volume is on this node's disk; true for at most one of its mounts */
    bool is_released; /* see muster_supervisor_release_volumes */
    bool is_shared;   /* by declaration, however few use it */
    bool has_filled;  /* the volume, with files of this node's image */
    /* Erasing a disk must not undo the work of a node that will never repeat it. */
    enum {
        VOLUME_NEW,      /* erasing empties it */
        VOLUME_OF_HOST,  /* erasing removes it, and the next mount copies it again */
        VOLUME_PREPARED, /* by others; erasing restores what this node first found */
        VOLUME_MIXED,    /* others have used it since; erasing spares it */
    } origin;
    int64_t changed_at; /* by this node, other than in its setup; 0: never */
};

const char *sv_volume_path(const char *name); /* real; scratch memory */
/* Create and fill the volume as needed for a mount at `point`. Returns the state for that mount. */
struct sv_volume_use *sv_volume_open(struct sv_node *n, struct sv_place point,
                                     const struct muster_supervisor_source *source);
/* Call this once the mount is in the table. */
void sv_volume_mounted(const struct sv_mount *m);
/* The node has changed the file with this name, wherever that is. */
void sv_volume_note_change(const struct sv_node *n, const char *name);

/* disk_copy.c: keep the content of a VOLUME_PREPARED. */
void sv_volume_save(struct sv_node *n, const char *real);

#endif
