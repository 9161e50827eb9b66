/* SPDX-License-Identifier: Apache-2.0 */
/* System V shared memory, semaphores and message queues. The kernel's objects would be visible to
 * other nodes and runs, and outlive this one, so each node has its own. Errors call sv_reject. */
#ifndef MUSTER_SIM_SUPERVISOR_KERNEL_IPC_OBJECTS_H
#define MUSTER_SIM_SUPERVISOR_KERNEL_IPC_OBJECTS_H

#include "sim/supervisor/supervisor_state.h"

#include <sys/msg.h>
#include <sys/sem.h>
#include <sys/shm.h>

struct sv_ipc_type {
    size_t status_size;
    void (*release)(struct sv_ipc_object *o); /* frees what the object owns */
};

/* The first member of a larger struct. */
struct sv_ipc_object {
    LIST_ENTRY(sv_ipc_object) in_node;
    const struct sv_ipc_type *type;
    int id;
    union {
        struct ipc_perm access;
        struct shmid_ds segment;
        struct semid_ds set;
        struct msqid_ds queue;
    };
};

/* The object with the key in the first argument, or null if the call is to create one. */
struct sv_ipc_object *sv_ipc_find(const struct sv_thread *t, const struct sv_ipc_type *type,
                                  uint64_t flags);
/* Create it. `size`: of the struct that begins with the sv_ipc_object. */
void *sv_ipc_new(const struct sv_thread *t, const struct sv_ipc_type *type, uint64_t flags,
                 size_t size);
/* The object with the id in the first argument. Never null. */
void *sv_ipc_of(const struct sv_thread *t, const struct sv_ipc_type *type);
void sv_ipc_free(struct sv_ipc_object *o);
/* Serve IPC_STAT, IPC_SET or IPC_RMID, and refuse any other command. */
long sv_ipc_control(struct sv_thread *t, struct sv_ipc_object *o, int command, uint64_t status_at);
time_t sv_ipc_time(const struct sv_thread *t);

#endif
