/* SPDX-License-Identifier: Apache-2.0 */
/* splice and tee. They peek at the source, write to the destination as `write` would, and then
 * consume what was accepted. So disk faults, the crash model and network events all apply. */
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/fs/open_files.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/net/socket_state.h"
#include "sim/supervisor/tracee/tracee.h"

#define KNOWN_FLAGS (SPLICE_F_MOVE | SPLICE_F_NONBLOCK | SPLICE_F_MORE | SPLICE_F_GIFT)

struct side {
    int fd;
    struct sv_file *file; /* null: the kernel serves it */
    bool writes;
    bool is_pipe;       /* standard output counts as one */
    uint64_t offset_at; /* 0: use and move the file's own offset */
    off_t offset;
};

static struct side side_of(const struct sv_thread *t, int fd, uint64_t offset_at, bool writes)
{
    struct sv_file *f = sv_file_of(t, fd);
    const bool is_end = f && f->type == &sv_pipe_type;
    struct side x = {fd, f, writes, is_end || sv_is_output(f), offset_at};
    if (!f && (fd < 0 || !sv_is_open(t, fd)))
        sv_reject(EBADF);
    if (f && offset_at)
        sv_reject(x.is_pipe ? ESPIPE : EINVAL);
    if (x.is_pipe && !(is_end ? sv_pipe_allows(f, writes) : writes))
        sv_reject(EBADF);
    if (f && !x.is_pipe && f->type != &sv_socket_type)
        sv_reject(EINVAL);
    if (f)
        return x;
    const struct sv_file_position position = sv_position_of(t->real_id, fd);
    x.offset = position.offset;
    if (offset_at)
        PEEK(t, offset_at, x.offset);
    if ((position.flags & O_ACCMODE) == (writes ? O_RDONLY : O_WRONLY))
        sv_reject(EBADF);
    if (writes && (position.flags & O_APPEND))
        sv_reject(EINVAL);
    return x;
}

/* Between a file that we serve and the shared buffer. */
static long transfer(const struct side *x, size_t size, int flags)
{
    struct sv_envelope envelope = {0};
    struct sv_io io = {sv.shared->buffer, size, flags, &envelope};
    const long result = (x->writes ? x->file->type->write : x->file->type->read)(x->file, &io);
    sv_rights_free(envelope.rights);
    return result;
}

static long peek(struct sv_thread *t, const struct side *from, size_t size)
{
    if (from->file)
        return transfer(from, size, MSG_PEEK);
    return sv_read_to_buffer(t, from->fd, size, from->offset);
}

/* Returns BLOCKED if the data is written, and waits for its sync. */
static long put(struct sv_thread *t, const struct side *to, size_t size)
{
    if (to->file)
        return transfer(to, size, 0);
    const uint64_t arg[6] = {to->fd, IN_PROGRAM(sv.shared->buffer), size, to->offset};
    memcpy(t->arg, arg, sizeof arg);
    t->call.number = SYS_pwrite64;
    return sv_execute(t, sv_modify_file(t));
}

static void advance(struct sv_thread *t, const struct side *x, long size)
{
    const off_t end = x->offset + size;
    if (x->offset_at)
        POKE(t, x->offset_at, end);
    else if (!x->file)
        KERNEL(t, lseek, x->fd, end, SEEK_SET);
    else if (!x->writes)
        transfer(x, size, 0);
}

static bool is_nonblocking_pipe(const struct side *x)
{
    return x->is_pipe && x->file && x->file->is_nonblocking;
}

static long await(struct sv_thread *t, const struct side *x, bool waits_for_pipes)
{
    if (x->file && !x->is_pipe)
        return sv_block(t, FOR_CHANGE, sv_socket_timeout((struct sv_socket *)x->file, x->writes),
                        -EAGAIN);
    return waits_for_pipes ? sv_block(t, FOR_CHANGE, FOREVER, 0) : -EAGAIN;
}

static long call_splice(struct sv_thread *t)
{
    const bool is_tee = t->call.number == SYS_tee;
    const size_t size = MIN(t->arg[is_tee ? 2 : 4], sizeof sv.shared->buffer);
    const unsigned flags = t->arg[is_tee ? 3 : 5];
    if ((flags & ~KNOWN_FLAGS) && (size || is_tee))
        return -EINVAL;
    if (size == 0)
        return 0;
    const struct side from = side_of(t, (int)t->arg[0], is_tee ? 0 : t->arg[1], false);
    const struct side to = side_of(t, (int)t->arg[is_tee ? 1 : 2], is_tee ? 0 : t->arg[3], true);
    if (from.is_pipe + to.is_pipe < 1 + is_tee ||
        (from.file && to.file && from.file->inode == to.file->inode))
        return -EINVAL;
    const bool waits =
        !(flags & SPLICE_F_NONBLOCK) && !is_nonblocking_pipe(&from) && !is_nonblocking_pipe(&to);
    long result = peek(t, &from, size);
    if (result == -EAGAIN)
        return await(t, &from, waits);
    if (result > 0)
        result = put(t, &to, result);
    else if (result == 0 && to.is_pipe && to.file && (to.file->type->events(to.file) & POLLERR))
        result = -EPIPE;
    if (result == -EAGAIN)
        return await(t, &to, waits);
    if (result == -EPIPE)
        sv_signal_send(t->process, t, (siginfo_t){.si_signo = SIGPIPE});
    const long moved = result == BLOCKED ? t->call.sync.result : result;
    if (moved > 0 && !is_tee) {
        advance(t, &from, moved);
        advance(t, &to, moved);
    }
    return result;
}

const struct sv_syscall sv_splice_calls[] = {
    {SYS(splice), call_splice, RESTARTS, .kind = CALL_SPLICE},
    {SYS(tee), call_splice, RESTARTS},
    {0},
};
