/* SPDX-License-Identifier: Apache-2.0 */
/* Moves the files of a node with a private root from one run into another, in which the node has
 * the same mounts. Only this build of muster can read the bytes. Errors are the supervisor's. */
#ifndef MUSTER_SIM_SUPERVISOR_FS_MACHINE_IMAGE_H
#define MUSTER_SIM_SUPERVISOR_FS_MACHINE_IMAGE_H

#include <stdint.h>
#include <stdio.h>

/* Whether the node's own files are all that its programs have changed so far, or could have
 * changed, apart from the network: it has no process, IPC object, volume or writable directory of
 * the host, and no file in a tmpfs of limited size. */
bool muster_supervisor_is_self_contained(int node);
bool muster_supervisor_has_used_network(int node); /* TCP or UDP */
/* A hash of what its first program would find, apart from the seed, the time and the host's files.
 */
uint64_t muster_supervisor_hash_machine(int node);
/* The node's wall clock in ns since 1970; 0 if it has been set or has drifted. */
int64_t muster_supervisor_date(int node);

/* Write the node's disk and its tmpfs mounts. */
void muster_supervisor_save_machine(int node, int first_pid, FILE *out);
/* Replace them, on a node without processes. The node skips as many pids as the other run has
 * used. Returns what must be added to those to get the skipped ones. */
int muster_supervisor_load_machine(int node, const char *image, size_t size);

/* In a child of the caller: leave the open run to the parent, so that another can be opened. */
void muster_supervisor_disown(void);
/* Remove a tree in the run's directory, such as the directory of that other run. */
void muster_supervisor_remove(const char *real);

#endif
