/* SPDX-License-Identifier: Apache-2.0 */
/* See ipc_objects.h. */
#include "sim/supervisor/kernel/ipc_objects.h"

#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

time_t sv_ipc_time(const struct sv_thread *t)
{
    return sv_read_clock(t->node, CLOCK_REALTIME) / SECOND;
}

struct sv_ipc_object *sv_ipc_find(const struct sv_thread *t, const struct sv_ipc_type *type,
                                  uint64_t flags)
{
    const key_t key = (key_t)t->arg[0];
    struct sv_ipc_object *o;
    if (key == IPC_PRIVATE)
        return NULL;
    LIST_FOREACH (o, &t->node->ipc_objects, in_node)
        if (o->type == type && o->access.__key == key)
            break;
    if (o && (flags & IPC_CREAT) && (flags & IPC_EXCL))
        sv_reject(EEXIST);
    if (!o && !(flags & IPC_CREAT))
        sv_reject(ENOENT);
    return o;
}

void *sv_ipc_new(const struct sv_thread *t, const struct sv_ipc_type *type, uint64_t flags,
                 size_t size)
{
    assert(size >= sizeof(struct sv_ipc_object));
    struct sv_ipc_object *o = sv_alloc(size);
    o->type = type;
    o->id = (int)++t->node->ipc_objects_made;
    o->access.__key = (key_t)t->arg[0];
    o->access.uid = o->access.cuid = sv.uid;
    o->access.gid = o->access.cgid = sv.gid;
    o->access.mode = flags & 0777;
    LIST_INSERT_HEAD(&t->node->ipc_objects, o, in_node);
    return o;
}

void *sv_ipc_of(const struct sv_thread *t, const struct sv_ipc_type *type)
{
    struct sv_ipc_object *o;
    LIST_FOREACH (o, &t->node->ipc_objects, in_node)
        if (o->type == type && o->id == (int)t->arg[0])
            return o;
    sv_reject(t->call.is_retry ? EIDRM : EINVAL);
}

void sv_ipc_free(struct sv_ipc_object *o)
{
    o->type->release(o);
    LIST_REMOVE(o, in_node);
    sv_free(o);
}

void sv_ipc_power_off(struct sv_node *n)
{
    while (!LIST_EMPTY(&n->ipc_objects))
        sv_ipc_free(LIST_FIRST(&n->ipc_objects));
}

long sv_ipc_control(struct sv_thread *t, struct sv_ipc_object *o, int command, uint64_t status_at)
{
    struct ipc_perm wanted;
    switch (command) {
    case IPC_STAT:
        return sv_poke(t, status_at, &o->access, o->type->status_size);
    case IPC_SET:
        PEEK(t, status_at, wanted);
        o->access.uid = wanted.uid;
        o->access.gid = wanted.gid;
        o->access.mode = wanted.mode & 0777;
        return 0;
    case IPC_RMID:
        sv_ipc_free(o);
        sv_wake_all(t->node, FOR_CHANGE);
        return 0;
    default:
        return sv_unsupported(t, sv_format("command %d", command), EINVAL);
    }
}
