/* SPDX-License-Identifier: Apache-2.0 */
/* System V shared memory, which PostgreSQL needs. Segments are files in the run's directory. */
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/kernel/ipc_objects.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#include <assert.h>
#include <sys/mman.h>

struct sv_segment {
    struct sv_ipc_object ipc;
    char *path;
    bool is_removed;
};

struct sv_attachment {
    LIST_ENTRY(sv_attachment) in_process;
    struct sv_segment *segment;
    uint64_t address;
};

static void release(struct sv_ipc_object *o)
{
    struct sv_segment *s = (struct sv_segment *)o;
    assert(o->segment.shm_nattch == 0);
    unlink(s->path);
    sv_free(s->path);
}

static const struct sv_ipc_type segment_type = {sizeof(struct shmid_ds), release};

static void free_if_unused(struct sv_segment *s)
{
    if (s->is_removed && !s->ipc.segment.shm_nattch)
        sv_ipc_free(&s->ipc);
}

static void attach(struct sv_process *p, struct sv_segment *s, uint64_t address)
{
    struct sv_attachment *a = sv_alloc(sizeof *a);
    a->segment = s;
    a->address = address;
    s->ipc.segment.shm_nattch++;
    LIST_INSERT_HEAD(&p->attachments, a, in_process);
}

static void detach(struct sv_attachment *a)
{
    a->segment->ipc.segment.shm_nattch--;
    free_if_unused(a->segment);
    LIST_REMOVE(a, in_process);
    sv_free(a);
}

void sv_shm_inherit(struct sv_process *child, const struct sv_process *parent)
{
    const struct sv_attachment *a;
    LIST_FOREACH (a, &parent->attachments, in_process)
        attach(child, a->segment, a->address);
}

void sv_shm_detach_all(struct sv_process *p)
{
    while (!LIST_EMPTY(&p->attachments))
        detach(LIST_FIRST(&p->attachments));
}

static long call_shmget(struct sv_thread *t)
{
    const uint64_t size = t->arg[1], flags = t->arg[2];
    const struct sv_ipc_object *old = sv_ipc_find(t, &segment_type, flags);
    if (old)
        return size > old->segment.shm_segsz ? -EINVAL : old->id;
    struct sv_segment *s = sv_ipc_new(t, &segment_type, flags, sizeof *s);
    s->path = sv_copy_text(sv_format("%s/.segment-%d-%d", sv.directory, t->node->index, s->ipc.id));
    s->ipc.segment.shm_segsz = size;
    s->ipc.segment.shm_cpid = t->process->id;
    if (size && mknod(s->path, S_IFREG | 0600, 0) == 0 && truncate(s->path, (off_t)size) == 0)
        return s->ipc.id;
    sv_ipc_free(&s->ipc);
    return size ? -ENOMEM : -EINVAL;
}

static long call_shmat(struct sv_thread *t)
{
    struct sv_segment *s = sv_ipc_of(t, &segment_type);
    const long fd = KERNEL(t, openat, AT_FDCWD, sv_share_path(0, s->path), O_RDWR);
    if (fd < 0)
        return fd;
    const long address = KERNEL(t, mmap, t->arg[1], s->ipc.segment.shm_segsz,
                                PROT_READ | ((t->arg[2] & SHM_RDONLY) ? 0 : PROT_WRITE),
                                MAP_SHARED | (t->arg[1] ? MAP_FIXED_NOREPLACE : 0), fd);
    KERNEL(t, close, fd);
    if (address >= 0)
        attach(t->process, s, address);
    return address;
}

static long call_shmdt(struct sv_thread *t)
{
    struct sv_attachment *a;
    LIST_FOREACH (a, &t->process->attachments, in_process) {
        if (a->address == t->arg[0]) {
            detach(a);
            return KERNEL(t, munmap, a->address, a->segment->ipc.segment.shm_segsz);
        }
    }
    return -EINVAL;
}

static long call_shmctl(struct sv_thread *t)
{
    struct sv_segment *s = sv_ipc_of(t, &segment_type);
    if ((int)t->arg[1] != IPC_RMID)
        return sv_ipc_control(t, &s->ipc, (int)t->arg[1], t->arg[2]);
    s->ipc.access.__key = IPC_PRIVATE;
    s->is_removed = true;
    free_if_unused(s);
    return 0;
}

const struct sv_syscall sv_shm_calls[] = {
    {SYS(shmget), call_shmget},
    {SYS(shmat), call_shmat, FREE},
    {SYS(shmdt), call_shmdt},
    {SYS(shmctl), call_shmctl},
    {0},
};
