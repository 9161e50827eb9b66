/* SPDX-License-Identifier: Apache-2.0 */
/* Lists all that the nodes with a private root learn from the host's files, so that a later process
 * can tell whether they would learn the same. That includes the paths that do not exist. */
#ifndef MUSTER_SIM_SUPERVISOR_FS_HOST_READS_H
#define MUSTER_SIM_SUPERVISOR_FS_HOST_READS_H

#include <stddef.h>
#include <stdio.h>

/* Begin the list, in a run that has no nodes yet. It lasts until the process ends. This turns the
 * fast path off, and so changes the run. */
void muster_supervisor_list_reads(void);
/* Whether a regular file on the list contains a text. */
bool muster_supervisor_has_read(const char *text);
/* Write the list, which only this build of muster can read. */
void muster_supervisor_write_reads(FILE *out);
/* Whether none of the files in such a list has changed. Needs no run. */
bool muster_supervisor_reads_hold(const char *list, size_t size);

/* ---- for the supervisor ---- */

enum sv_read {
    SV_READS_ENTRY,
    SV_READS_TARGET, /* through all links, which the kernel follows */
    SV_READS_NAMES,  /* of a directory */
};
/* Call this before the read. It ignores the run's own files. */
void sv_note_read(const char *real, enum sv_read what);
bool sv_lists_reads(void);

#endif
