/* SPDX-License-Identifier: Apache-2.0 */
/* What containers need of the supervisor beyond an image as their root. The conventions of
 * supervisor.h apply. */
#ifndef MUSTER_SIM_SUPERVISOR_CONTAINERS_H
#define MUSTER_SIM_SUPERVISOR_CONTAINERS_H

#include <stdint.h>

struct muster_supervisor_container {
    /* Owners and modes decide file access, /dev/shm is limited, and /etc/hosts is Docker's. */
    bool is_like_docker;
    bool is_read_only;           /* its root, except for `writable` */
    const char *const *writable; /* null-terminated paths that exist */
    const char *domain;          /* may be null */
};
/* Call this between muster_supervisor_set_root and the mounts. Copies *c. Returns 0 or an errno. */
int muster_supervisor_set_container(int node, const struct muster_supervisor_container *c);
/* Like chown and chmod by root, in a private root. Returns 0 or an errno. */
int muster_supervisor_set_permissions(int node, const char *path, uint32_t uid, uint32_t gid,
                                      uint32_t mode);
/* Whether the node's name and aliases resolve from now on. At first they do. */
void muster_supervisor_publish_names(int node, bool is_published);

/* Give a node the addresses, ports and links of another, which has its own. Call this before the
 * first start. Neither can change its address afterwards. */
void muster_supervisor_share_network(int node, int owner);
/* Likewise with the owner's files, clocks, process ids and power. Both still pause alone, and are
 * killed alone unless the power fails; their built-in connections then stay open. Events of output
 * and processes name the node that has started the program, and all others the owner. */
void muster_supervisor_share_machine(int node, int owner);

/* Empty the node's tmpfs mounts and shared memory, and count its pids from `first_pid` again. Does
 * nothing while the node has a process. */
void muster_supervisor_restart_container(int node, int first_pid);

/* Find what the node has changed outside its mounts and the null-terminated absolute paths in
 * `spared`. With `discards`, undo it all; the node must then have no processes. Returns the path of
 * one new or edited file, valid until the next step, or null. Temporary files do not count. */
const char *muster_supervisor_container_changes(int node, const char *const *spared, bool discards);

/* Unless the node has a process, it no longer uses its volumes, until it mounts them again. */
void muster_supervisor_release_volumes(int node);
/* The name of a volume that the node has changed recently, and that a power failure spares only
 * because another mount uses it; or null. Valid during the run. */
const char *muster_supervisor_spared_volume(int node);

#endif
