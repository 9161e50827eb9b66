/* SPDX-License-Identifier: Apache-2.0 */
/* Gives the caller access to the files of a node in the open run (supervisor.h). */
#ifndef MUSTER_SIM_SUPERVISOR_NODE_FILES_H
#define MUSTER_SIM_SUPERVISOR_NODE_FILES_H

#include <stdint.h>
#include <stdio.h>

/* The program that a thread belongs to, as muster_supervisor_start returned it; 0: it is gone. */
int muster_supervisor_program_of(int node, int thread);
/* Open the regular file at the path of an event for reading. The caller closes it. Null if there is
 * none. */
FILE *muster_supervisor_open_file(int node, const char *path);
/* Visit the entries of a directory in a private root, in a repeatable order. `mode` is that of a
 * link's target; 0: it is missing. `visit` must not call the supervisor. */
void muster_supervisor_list(int node, const char *path,
                            void (*visit)(void *cookie, const char *name, unsigned mode),
                            void *cookie);

struct muster_supervisor_file {
    unsigned mode;           /* 0: it is missing, and all else is zero */
    const char *name, *real; /* on the node and the host, without links; valid during this step */
    bool is_from_host;       /* it is not on a disk or in the memory of a node */
    long modified;           /* in seconds, as programs see it */
};
/* Look up a path as a process would; null: its executable. */
struct muster_supervisor_file muster_supervisor_find_file(int node, int pid, const char *path);

struct muster_supervisor_damage {
    const struct muster_supervisor_damage *next; /* an earlier one */
    const char *text;                            /* as in MUSTER_SV_DISK_DAMAGED */
    int64_t time;
    uint64_t opened; /* higher if the node has opened it for reading more recently; 0: never */
    bool is_listed; /* it has opened its directory since */
    bool has_event; /* a crash reports only its first files */
};
/* What faults have done to the node's files, or null. Valid until the run is closed. */
const struct muster_supervisor_damage *muster_supervisor_damage(int node);

/* The host's directory that the node's root starts as. */
const char *muster_supervisor_real_root(int node);
/* Set the modification time that programs see for a host file. */
void muster_supervisor_set_file_time(const char *real, long seconds);
/* Show a host file, without its real times, as an unlisted entry of /dev/shm. No fault affects it,
 * and it works in a shared root, too. */
void muster_supervisor_lend_file(int node, const char *path, const char *real);

#endif
