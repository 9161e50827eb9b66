/* SPDX-License-Identifier: Apache-2.0 */
/* Adds to a failure summary what the disks of programs have lost, and which sync was missing. */
#ifndef MUSTER_TOOLS_MUSTER_RESULTS_DISK_DAMAGE_H
#define MUSTER_TOOLS_MUSTER_RESULTS_DISK_DAMAGE_H

#include "sim/trace/trace.h"

#include <stdio.h>

/* Prints nothing if the run has passed, or nothing was lost. */
void muster_disk_damage_print(FILE *out, const struct muster_trace *t);

/* How a user can get the run again, for the command that copies a disk. */
struct muster_run_source {
    const char *program;
    const char *path;  /* of a trace or scenario; null if `muster replay` cannot use either */
    bool names_seed;   /* the run is not the first seed of that scenario */
    const char *rerun; /* the `muster run` command; needed only without a path */
};

/* Print the command that copies a node's disk after the crash that damaged it. Prints nothing if
 * the summary shows no damaged file. */
void muster_disk_damage_print_copy(FILE *out, const struct muster_trace *t,
                                   const struct muster_run_source *source);

#endif
