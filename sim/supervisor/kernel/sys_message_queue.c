/* SPDX-License-Identifier: Apache-2.0 */
/* System V message queues. */
#include "sim/supervisor/kernel/ipc_objects.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#define MESSAGE_BYTES 8192   /* kernel.msgmax */
#define QUEUE_BYTES   16384  /* kernel.msgmnb */
#define COPY_FLAG     040000 /* MSG_COPY */

struct message {
    TAILQ_ENTRY(message) in_queue;
    size_t size;
    long type;
    char data[];
};

struct queue {
    struct sv_ipc_object ipc;
    TAILQ_HEAD(, message) messages;
};

static void release(struct sv_ipc_object *o)
{
    struct message *m;
    TAILQ_FOREACH (m, &((struct queue *)o)->messages, in_queue)
        sv_free(m);
}

static const struct sv_ipc_type queue_type = {sizeof(struct msqid_ds), release};

static long call_msgget(struct sv_thread *t)
{
    const struct sv_ipc_object *old = sv_ipc_find(t, &queue_type, t->arg[1]);
    if (old)
        return old->id;
    struct queue *q = sv_ipc_new(t, &queue_type, t->arg[1], sizeof *q);
    TAILQ_INIT(&q->messages);
    q->ipc.queue.msg_qbytes = QUEUE_BYTES;
    q->ipc.queue.msg_ctime = sv_ipc_time(t);
    return q->ipc.id;
}

static long call_msgsnd(struct sv_thread *t)
{
    const uint64_t from = t->arg[1], size = t->arg[2], flags = t->arg[3];
    char data[MESSAGE_BYTES];
    long type;
    PEEK(t, from, type);
    if (size > sizeof data || type < 1)
        return -EINVAL;
    sv_peek(t, from + sizeof type, data, size);
    struct queue *q = sv_ipc_of(t, &queue_type);
    struct msqid_ds *status = &q->ipc.queue;
    if (status->msg_cbytes + size > status->msg_qbytes || status->msg_qnum >= status->msg_qbytes)
        return sv_block(t, FOR_CHANGE, (flags & IPC_NOWAIT) ? 0 : FOREVER, -EAGAIN);
    struct message *m = sv_alloc(sizeof *m + size);
    *m = (struct message){.size = size, .type = type};
    memcpy(m->data, data, size);
    TAILQ_INSERT_TAIL(&q->messages, m, in_queue);
    status->msg_cbytes += size;
    status->msg_qnum++;
    status->msg_lspid = t->process->id;
    status->msg_stime = sv_ipc_time(t);
    sv_wake_all(t->node, FOR_CHANGE);
    return 0;
}

/* Type 0 means any, and a negative one the lowest up to its magnitude. */
static struct message *select_message(const struct queue *q, long type, bool is_excluded)
{
    struct message *m, *lowest = NULL;
    TAILQ_FOREACH (m, &q->messages, in_queue) {
        if (type == 0 || (type > 0 && (m->type == type) != is_excluded))
            return m;
        if (-m->type >= type && (!lowest || m->type < lowest->type))
            lowest = m;
    }
    return lowest;
}

static long call_msgrcv(struct sv_thread *t)
{
    const uint64_t to = t->arg[1], capacity = t->arg[2], flags = t->arg[4];
    if (flags & COPY_FLAG)
        return sv_refuse_probe(t, "MSG_COPY", ENOSYS);
    struct queue *q = sv_ipc_of(t, &queue_type);
    struct msqid_ds *status = &q->ipc.queue;
    struct message *m = select_message(q, (long)t->arg[3], flags & MSG_EXCEPT);
    if (!m)
        return sv_block(t, FOR_CHANGE, (flags & IPC_NOWAIT) ? 0 : FOREVER, -ENOMSG);
    if (m->size > capacity && !(flags & MSG_NOERROR))
        return -E2BIG;
    const size_t size = MIN(m->size, capacity);
    POKE(t, to, m->type);
    sv_poke(t, to + sizeof m->type, m->data, size);
    TAILQ_REMOVE(&q->messages, m, in_queue);
    status->msg_cbytes -= m->size;
    status->msg_qnum--;
    status->msg_lrpid = t->process->id;
    status->msg_rtime = sv_ipc_time(t);
    sv_free(m);
    sv_wake_all(t->node, FOR_CHANGE);
    return (long)size;
}

static long call_msgctl(struct sv_thread *t)
{
    struct sv_ipc_object *o = sv_ipc_of(t, &queue_type);
    if ((int)t->arg[1] == IPC_SET) {
        struct msqid_ds wanted;
        PEEK(t, t->arg[2], wanted);
        if (wanted.msg_qbytes > QUEUE_BYTES)
            return -EPERM;
        o->queue.msg_qbytes = wanted.msg_qbytes;
        sv_wake_all(t->node, FOR_CHANGE);
    }
    return sv_ipc_control(t, o, (int)t->arg[1], t->arg[2]);
}

const struct sv_syscall sv_message_queue_calls[] = {
    {SYS(msgget), call_msgget},
    {SYS(msgsnd), call_msgsnd},
    {SYS(msgrcv), call_msgrcv},
    {SYS(msgctl), call_msgctl},
    {0},
};
