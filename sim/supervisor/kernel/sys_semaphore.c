/* SPDX-License-Identifier: Apache-2.0 */
/* System V semaphores. As on Linux, a change completes the waiting operations that it allows, the
 * oldest first. So a waiter cannot starve, or miss a value that lasts only briefly. */
#include "sim/supervisor/kernel/ipc_objects.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#define SET_MAX        32000 /* SEMMSL */
#define OPERATIONS_MAX 500   /* SEMOPM */
#define VALUE_MAX      32767 /* SEMVMX */

/* What to add to a semaphore when a process ends. */
struct undo {
    LIST_ENTRY(undo) in_set;
    const struct sv_process *process;
    unsigned index;
    int64_t amount;
};

struct set {
    struct sv_ipc_object ipc;
    LIST_HEAD(, undo) undos;
    struct semaphore {
        int value;
        pid_t last_user;
    } at[];
};

static void undo_free(struct undo *u)
{
    LIST_REMOVE(u, in_set);
    sv_free(u);
}

static void release(struct sv_ipc_object *o)
{
    struct set *s = (struct set *)o;
    while (!LIST_EMPTY(&s->undos))
        undo_free(LIST_FIRST(&s->undos));
}

static const struct sv_ipc_type set_type = {sizeof(struct semid_ds), release};

static struct undo *undo_of(struct set *s, const struct sv_process *p, unsigned index)
{
    struct undo *u;
    LIST_FOREACH (u, &s->undos, in_set)
        if (u->process == p && u->index == index)
            return u;
    u = sv_alloc(sizeof *u);
    *u = (struct undo){.process = p, .index = index};
    LIST_INSERT_HEAD(&s->undos, u, in_set);
    return u;
}

/* Apply all operations of a thread's semop, or none. With BLOCKED, sets the one that must wait. */
static long attempt(struct set *s, const struct sv_thread *t, struct sembuf *blocked)
{
    struct sembuf list[OPERATIONS_MAX];
    const size_t count = (uint32_t)t->arg[2], size = count * sizeof *list;
    assert(count <= COUNT(list));
    if (sv_try_peek(t, t->arg[1], list, size) != size)
        return -EFAULT;
    for (const struct sembuf *x = list; x < list + count; x++)
        if (x->sem_num >= s->ipc.set.sem_nsems)
            return -EFBIG;
    for (const struct sembuf *x = list; x < list + count; x++) {
        int value = s->at[x->sem_num].value;
        for (const struct sembuf *done = list; done <= x; done++)
            value += done->sem_num == x->sem_num ? done->sem_op : 0;
        *blocked = *x;
        if (x->sem_op ? value < 0 : value != 0)
            return (x->sem_flg & IPC_NOWAIT) ? -EAGAIN : BLOCKED;
        if (value > VALUE_MAX)
            return -ERANGE;
    }
    for (const struct sembuf *x = list; x < list + count; x++) {
        s->at[x->sem_num].value += x->sem_op;
        s->at[x->sem_num].last_user = t->process->id;
        if (x->sem_flg & SEM_UNDO)
            undo_of(s, t->process, x->sem_num)->amount -= x->sem_op;
    }
    s->ipc.set.sem_otime = sv_ipc_time(t);
    return 0;
}

/* The waiter that came after `last`, or the first if that is null. Served ones have no ticket. */
static struct sv_thread *next_waiter(const struct sv_node *n, const struct set *s,
                                     const struct sv_thread *last)
{
    struct sv_thread *t, *next = NULL;
    TAILQ_FOREACH (t, &n->threads, in_node)
        if (t->in_call && (t->call.number == SYS_semop || t->call.number == SYS_semtimedop) &&
            (int)t->arg[0] == s->ipc.id && t->call.ticket > (last ? last->call.ticket : 0) &&
            (!next || t->call.ticket < next->call.ticket))
            next = t;
    return next;
}

static void serve_waiters(const struct sv_node *n, struct set *s)
{
    struct sembuf blocked;
    for (struct sv_thread *t = NULL; (t = next_waiter(n, s, t));) {
        const long result = attempt(s, t, &blocked);
        if (result == 0)
            t->call.ticket = 0; /* which also restarts this loop */
        if (result != BLOCKED)
            sv_wake(t);
    }
}

void sv_semaphores_undo(const struct sv_process *p)
{
    struct sv_ipc_object *o;
    struct undo *u;
    LIST_FOREACH (o, &p->node->ipc_objects, in_node) {
        if (o->type != &set_type)
            continue;
        struct set *s = (struct set *)o;
        LIST_FOREACH (u, &s->undos, in_set) {
            if (u->process != p)
                continue;
            s->at[u->index].value = (int)MIN(MAX(s->at[u->index].value + u->amount, 0), VALUE_MAX);
            undo_free(u);
        }
        serve_waiters(p->node, s);
    }
}

static long call_semget(struct sv_thread *t)
{
    const uint32_t count = t->arg[1];
    if (count > SET_MAX)
        return -EINVAL;
    const struct sv_ipc_object *old = sv_ipc_find(t, &set_type, t->arg[2]);
    if (old)
        return count > old->set.sem_nsems ? -EINVAL : old->id;
    if (count == 0)
        return -EINVAL;
    struct set *s = sv_ipc_new(t, &set_type, t->arg[2], sizeof *s + count * sizeof *s->at);
    s->ipc.set.sem_nsems = count;
    s->ipc.set.sem_ctime = sv_ipc_time(t);
    return s->ipc.id;
}

static long call_semop(struct sv_thread *t)
{
    const uint32_t count = t->arg[2];
    struct sembuf blocked;
    if (t->call.is_retry && !t->call.ticket)
        return 0;
    if (count == 0 || count > OPERATIONS_MAX)
        return count ? -E2BIG : -EINVAL;
    const int64_t timeout = sv_peek_time(t, t->call.number == SYS_semop ? 0 : t->arg[3], TIMESPEC);
    struct set *s = sv_ipc_of(t, &set_type);
    const long result = attempt(s, t, &blocked);
    if (result == BLOCKED) {
        if (!t->call.ticket)
            t->call.ticket = ++sv.serial;
        return sv_block(t, FOR_CHANGE, timeout, -EAGAIN);
    }
    t->call.ticket = 0;
    serve_waiters(t->node, s);
    return result;
}

static long count_waiters(const struct sv_node *n, struct set *s, unsigned index, bool for_zero)
{
    struct sembuf x = {0};
    long count = 0;
    for (const struct sv_thread *t = NULL; (t = next_waiter(n, s, t));)
        count += attempt(s, t, &x) == BLOCKED && x.sem_num == index && (x.sem_op == 0) == for_zero;
    return count;
}

static long assign(const struct sv_thread *t, struct set *s, size_t first, size_t count,
                   const uint16_t *values)
{
    struct undo *u;
    for (size_t i = 0; i < count; i++)
        if (values[i] > VALUE_MAX)
            return -ERANGE;
    for (size_t i = 0; i < count; i++)
        s->at[first + i] = (struct semaphore){values[i], t->process->id};
    LIST_FOREACH (u, &s->undos, in_set)
        if (u->index - first < count)
            undo_free(u);
    s->ipc.set.sem_ctime = sv_ipc_time(t);
    serve_waiters(t->node, s);
    return 0;
}

static long control_all(const struct sv_thread *t, struct set *s, bool assigns)
{
    const size_t count = s->ipc.set.sem_nsems;
    uint16_t *values = sv_scratch(count * sizeof *values);
    if (assigns) {
        sv_peek(t, t->arg[3], values, count * sizeof *values);
        return assign(t, s, 0, count, values);
    }
    for (size_t i = 0; i < count; i++)
        values[i] = (uint16_t)s->at[i].value;
    return sv_poke(t, t->arg[3], values, count * sizeof *values);
}

static unsigned index_in(const struct sv_thread *t, const struct set *s)
{
    if ((uint32_t)t->arg[1] >= s->ipc.set.sem_nsems)
        sv_reject(EINVAL);
    return (uint32_t)t->arg[1];
}

static long call_semctl(struct sv_thread *t)
{
    const int command = (int)t->arg[2];
    if (command == SETVAL && (uint32_t)t->arg[3] > VALUE_MAX)
        return -ERANGE;
    struct set *s = sv_ipc_of(t, &set_type);
    switch (command) {
    case GETVAL:
        return s->at[index_in(t, s)].value;
    case GETPID:
        return s->at[index_in(t, s)].last_user;
    case GETNCNT:
    case GETZCNT:
        return count_waiters(t->node, s, index_in(t, s), command == GETZCNT);
    case SETVAL: {
        const uint16_t value = (uint16_t)t->arg[3];
        return assign(t, s, index_in(t, s), 1, &value);
    }
    case GETALL:
    case SETALL:
        return control_all(t, s, command == SETALL);
    default:
        return sv_ipc_control(t, &s->ipc, command, t->arg[3]);
    }
}

const struct sv_syscall sv_semaphore_calls[] = {
    {SYS(semget), call_semget},
    {SYS(semop), call_semop},
    {SYS(semtimedop), call_semop},
    {SYS(semctl), call_semctl},
    {0},
};
