/* SPDX-License-Identifier: Apache-2.0 */
/* Kernel AIO. Each request runs as the equivalent ordinary call, so it meets the same faults. Data
 * moves during io_submit; a sync then continues in the background and completes the request. */
#include "sim/supervisor/fs/disk_hooks.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#include <sys/mman.h>
#include <sys/uio.h>

#include <linux/aio_abi.h>

#define CAPACITY_MIN  128   /* Linux also rounds up, to about a page of events */
#define CAPACITY_MAX  65536 /* the default of fs.aio-max-nr */
#define RING_FEATURES 24    /* the offset of incompat_features in the kernel's struct aio_ring */

struct sv_aio_context {
    LIST_ENTRY(sv_aio_context) in_process;
    uint64_t id; /* the address of a page, where libraries look for the kernel's ring */
    size_t capacity, pending;
    struct sv_bytes completions; /* of struct io_event */
};

struct request {
    struct sv_thread worker; /* stands in for the submitter, and is never scheduled */
    struct sv_aio_context *context;
    struct sv_file *eventfd; /* a reference; may be null */
    struct io_event completion;
};

static size_t completed(const struct sv_aio_context *c)
{
    return c->completions.size / sizeof(struct io_event);
}

/* The context in the first argument. Rejects the call if there is none. */
static struct sv_aio_context *context_of(const struct sv_thread *t)
{
    struct sv_aio_context *c;
    LIST_FOREACH (c, &t->process->aio_contexts, in_process)
        if (c->id == t->arg[0])
            return c;
    sv_reject(EINVAL);
}

/* ---- Requests ---- */

static void request_free(struct request *r)
{
    assert(r->context->pending > 0);
    r->context->pending--;
    TAILQ_REMOVE(&r->worker.node->aio_workers, &r->worker, in_node);
    sv_event_cancel(&r->worker.timeout);
    sv_file_release(r->eventfd);
    sv_free(r);
}

static void complete(struct request *r, long result)
{
    uint64_t one = 1;
    r->completion.res = result;
    sv_bytes_add(&r->context->completions, &r->completion, sizeof r->completion);
    if (r->eventfd)
        sv_eventfd_type.write(r->eventfd, &(struct sv_io){(char *)&one, sizeof one});
    sv_wake_all(r->worker.node, FOR_CHANGE);
    request_free(r);
}

static void on_synced(struct sv_event *e)
{
    struct request *r = OWNER(e, request, worker.timeout);
    r->worker.id = 0; /* the submitter has moved on */
    r->worker.call.is_retry = r->worker.call.has_timed_out = true;
    complete(r, sv_sync_finish(&r->worker));
}

/* Run a call in the real thread of `t`. If it returns BLOCKED, only `worker` waits. */
static long run_in_worker(struct sv_thread *t, struct sv_thread *worker, long call,
                          const struct iocb *block)
{
    *worker = (struct sv_thread){
        .process = t->process,
        .node = t->node,
        .real_id = t->real_id,
        .id = t->id,
        .regs = t->regs,
        .arg = {block->aio_fildes, block->aio_buf, block->aio_nbytes, block->aio_offset},
        .call = {.number = call,
                 .has_left_kernel = t->call.has_left_kernel,
                 .write_flags = ((block->aio_rw_flags & RWF_SYNC) ? O_SYNC : 0) |
                                ((block->aio_rw_flags & RWF_DSYNC) ? O_DSYNC : 0)}};
    jmp_buf outer = {0};
    memcpy(outer, sv.on_rejection, sizeof outer);
    long result = sv_handle_call(worker);
    memcpy(sv.on_rejection, outer, sizeof outer);
    if (result == NATIVE)
        result = FORWARD(worker);
    t->call.has_left_kernel = worker->call.has_left_kernel;
    return result;
}

/* The number of the equivalent call, or an error. */
static long call_of(const struct sv_thread *t, const struct iocb *block)
{
    static const long calls[] = {
        [IOCB_CMD_PREAD] = SYS_pread64, [IOCB_CMD_PWRITE] = SYS_pwrite64,
        [IOCB_CMD_PREADV] = SYS_preadv, [IOCB_CMD_PWRITEV] = SYS_pwritev,
        [IOCB_CMD_FSYNC] = SYS_fsync,   [IOCB_CMD_FDSYNC] = SYS_fdatasync,
    };
    if (block->aio_lio_opcode == IOCB_CMD_POLL)
        return sv_refuse_probe(t, "IOCB_CMD_POLL", EINVAL);
    if (block->aio_lio_opcode >= COUNT(calls) || !calls[block->aio_lio_opcode] ||
        block->aio_offset < 0)
        return -EINVAL;
    if (sv_file_of(t, block->aio_fildes))
        return sv_unsupported(t, "a pipe or socket", EINVAL);
    if (block->aio_rw_flags & ~(RWF_HIPRI | RWF_DSYNC | RWF_SYNC | RWF_NOWAIT))
        return sv_unsupported(t, "RWF_APPEND or a newer flag", EOPNOTSUPP);
    return calls[block->aio_lio_opcode];
}

/* Returns 0 if the request was accepted. */
static long submit(struct sv_thread *t, struct sv_aio_context *c, uint64_t pointer_at)
{
    uint64_t at;
    struct iocb block;
    if (sv_try_peek(t, pointer_at, &at, sizeof at) != sizeof at ||
        sv_try_peek(t, at, &block, sizeof block) != sizeof block)
        return -EFAULT;
    if (c->pending + completed(c) >= c->capacity)
        return -EAGAIN;
    const bool notifies = block.aio_flags & IOCB_FLAG_RESFD;
    struct sv_file *eventfd = notifies ? sv_file_as(t, block.aio_resfd, &sv_eventfd_type) : NULL;
    const long call = notifies && !eventfd ? -EINVAL : call_of(t, &block);
    if (call < 0)
        return call;

    struct request *r = sv_alloc(sizeof *r);
    *r = (struct request){
        .context = c, .eventfd = eventfd, .completion = {.data = block.aio_data, .obj = at}};
    const long result = run_in_worker(t, &r->worker, call, &block);
    if (result == -EBADF) {
        sv_free(r);
        return result;
    }
    if (eventfd)
        eventfd->references++;
    c->pending++;
    TAILQ_INSERT_TAIL(&t->node->aio_workers, &r->worker, in_node);
    if (result == BLOCKED)
        r->worker.timeout.fire = on_synced;
    else
        complete(r, result);
    return 0;
}

static long call_submit(struct sv_thread *t)
{
    struct sv_aio_context *c = context_of(t);
    const long count = (long)t->arg[1];
    for (long i = 0; i < count; i++) {
        const long error = submit(t, c, t->arg[2] + i * sizeof(uint64_t));
        if (error)
            return i > 0 ? i : error;
    }
    return count < 0 ? -EINVAL : count;
}

static long call_getevents(struct sv_thread *t)
{
    struct sv_aio_context *c = context_of(t);
    const long least = (long)t->arg[1], most = (long)t->arg[2], ready = (long)completed(c);
    const uint64_t events_at = t->arg[3];
    if (least < 0 || most < least)
        return -EINVAL;
    const int64_t timeout = least > 0 ? sv_peek_time(t, t->arg[4], TIMESPEC) : 0;
    if (ready < MAX(least, 1) && sv_block(t, FOR_CHANGE, timeout, 0) == BLOCKED)
        return BLOCKED;
    const long count = MIN(ready, most);
    if (count == 0)
        return 0;
    if (!events_at)
        return -EFAULT;
    const size_t size = count * sizeof(struct io_event);
    sv_poke(t, events_at, c->completions.at + c->completions.start, size);
    sv_bytes_drop(&c->completions, size);
    return count;
}

/* Linux cannot cancel a request on a file. */
static long call_cancel(struct sv_thread *)
{
    return -EINVAL;
}

/* ---- Contexts ---- */

static long call_setup(struct sv_thread *t)
{
    const uint32_t capacity = t->arg[0];
    uint64_t id;
    PEEK(t, t->arg[1], id);
    if (id != 0 || capacity == 0)
        return -EINVAL;
    if (capacity > CAPACITY_MAX)
        return -EAGAIN;
    const long page =
        KERNEL(t, mmap, 0, PAGE_BYTES, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (page < 0)
        return page;
    POKE(t, page + RING_FEATURES, (uint32_t){1}); /* tells libraries to call io_getevents */
    POKE(t, t->arg[1], page);
    struct sv_aio_context *c = sv_alloc(sizeof *c);
    *c = (struct sv_aio_context){.id = page, .capacity = MAX(2 * capacity, CAPACITY_MIN)};
    LIST_INSERT_HEAD(&t->process->aio_contexts, c, in_process);
    return 0;
}

static void context_free(struct sv_aio_context *c)
{
    assert(c->pending == 0);
    LIST_REMOVE(c, in_process);
    sv_free(c->completions.at);
    sv_free(c);
}

static long call_destroy(struct sv_thread *t)
{
    struct sv_aio_context *c = context_of(t);
    if (c->pending > 0)
        return sv_block(t, FOR_CHANGE, FOREVER, 0);
    context_free(c);
    sv_wake_all(t->node, FOR_CHANGE); /* a waiting io_getevents now fails */
    return KERNEL(t, munmap, t->arg[0], PAGE_BYTES);
}

void sv_aio_release(struct sv_process *p)
{
    for (struct sv_thread *w = TAILQ_FIRST(&p->node->aio_workers), *next; w; w = next) {
        next = TAILQ_NEXT(w, in_node);
        if (w->process != p)
            continue;
        sv_free(w->call.sync.name);
        request_free(OWNER(w, request, worker));
    }
    while (!LIST_EMPTY(&p->aio_contexts))
        context_free(LIST_FIRST(&p->aio_contexts));
}

const struct sv_syscall sv_aio_calls[] = {
    {SYS(io_setup), call_setup},   {SYS(io_destroy), call_destroy, RESTARTS},
    {SYS(io_submit), call_submit}, {SYS(io_getevents), call_getevents},
    {SYS(io_cancel), call_cancel}, {0},
};
