/* SPDX-License-Identifier: Apache-2.0 */
/* Reading and writing: moves data between a program's memory and the files that we serve. */
#include "sim/supervisor/fs/disk_hooks.h"
#include "sim/supervisor/fs/file_watches.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/net/socket_state.h"
#include "sim/supervisor/tracee/tracee.h"

#define CHUNK_MAX (2 * BUFFER_BYTES) /* more than a socket holds, and than any datagram */

/* The arguments of any of these calls. */
struct transfer {
    struct sv_file *file;
    bool sends;
    int flags;
    struct msghdr message; /* its pointers are the program's */
    struct iovec *pieces;
    size_t count, size;
    struct sv_envelope envelope;
};

/* Null for any other file. */
static struct sv_socket *socket_of(const struct transfer *x)
{
    return x->file->type == &sv_socket_type ? (struct sv_socket *)x->file : NULL;
}

static void load_buffer(struct transfer *x, uint64_t at, size_t size)
{
    x->pieces = sv_scratch(sizeof *x->pieces);
    x->pieces[0] = (struct iovec){(void *)at, size};
    x->count = 1;
    x->size = size;
}

static void load_vector(const struct sv_thread *t, struct transfer *x, uint64_t at, size_t count)
{
    if (count > IOV_MAX)
        sv_reject(EINVAL);
    x->pieces = sv_scratch(count * sizeof *x->pieces);
    x->count = count;
    sv_peek(t, at, x->pieces, count * sizeof *x->pieces);
    for (size_t i = 0; i < count; i++)
        x->size += x->pieces[i].iov_len;
}

/* Copy from or to the program's buffers, after the bytes that are done. */
static void copy(const struct sv_thread *t, const struct transfer *x, char *data, size_t size)
{
    size_t skip = t->call.progress;
    for (size_t i = 0; i < x->count && size > 0; i++) {
        const size_t offset = MIN(skip, x->pieces[i].iov_len);
        const size_t part = MIN(x->pieces[i].iov_len - offset, size);
        const uint64_t at = (uint64_t)x->pieces[i].iov_base + offset;
        if (x->sends)
            sv_peek(t, at, data, part);
        else
            sv_poke(t, at, data, part);
        skip -= offset;
        data += part;
        size -= part;
    }
}

static long move_chunk(struct sv_thread *t, struct transfer *x)
{
    static char chunk[CHUNK_MAX] = "";
    const size_t size = MIN(x->size - t->call.progress, CHUNK_MAX);
    struct sv_io io = {chunk, size, x->flags, &x->envelope};
    if (!x->sends) {
        const long result = x->file->type->read(x->file, &io);
        const struct sv_socket *s = socket_of(x);
        if (!(s && s->protocol == &sv_tcp && (x->flags & MSG_TRUNC))) /* which discards */
            copy(t, x, io.data, MAX(result, 0));
        return result;
    }
    copy(t, x, io.data, size);
    if (!t->call.progress)
        sv_control_take(t, &x->message, &x->envelope);
    const long result = x->file->type->write(x->file, &io);
    sv_rights_free(x->envelope.rights);
    x->envelope.rights = NULL;
    return result;
}

/* Turn the result of an attempt into that of the call, which may have to block. */
static long conclude(struct sv_thread *t, const struct transfer *x, long result)
{
    struct sv_socket *s = socket_of(x);
    if (result == -EAGAIN && !x->file->is_nonblocking && !(x->flags & MSG_DONTWAIT) &&
        sv_block(t, FOR_CHANGE, s ? sv_socket_timeout(s, x->sends) : FOREVER, 0) == BLOCKED)
        return BLOCKED;
    const long done = (long)t->call.progress;
    t->call.progress = 0;
    if (done && s && s->protocol == &sv_tcp && (result == -ECONNRESET || result == -ETIMEDOUT))
        s->error = (int)-result; /* for the next call */
    if (!done && result == -EPIPE && !(x->flags & MSG_NOSIGNAL) && !(s && s->type == SOCK_DGRAM))
        sv_signal_send(t->process, t, (siginfo_t){.si_signo = SIGPIPE});
    return done ? done : result;
}

/* A peek consumes nothing, so with MSG_WAITALL it waits before it copies. */
static bool peeks_too_early(const struct transfer *x)
{
    const struct sv_socket *s = socket_of(x);
    return s && s->protocol == &sv_tcp && s->state == CONNECTED && !s->input_ended && !x->sends &&
           (x->flags & (MSG_WAITALL | MSG_PEEK | MSG_DONTWAIT)) == (MSG_WAITALL | MSG_PEEK) &&
           s->input_bytes < x->size;
}

static long transfer(struct sv_thread *t, struct transfer *x)
{
    const bool wants_all = x->sends || (x->flags & (MSG_WAITALL | MSG_PEEK)) == MSG_WAITALL;
    long result;
    if (!(x->sends ? x->file->type->write : x->file->type->read))
        return -EINVAL;
    if (x->flags & (MSG_OOB | MSG_FASTOPEN))
        return sv_unsupported(t, (x->flags & MSG_OOB) ? "MSG_OOB" : "MSG_FASTOPEN", EOPNOTSUPP);
    if (x->flags & MSG_ERRQUEUE)
        return -EAGAIN;
    if (peeks_too_early(x) &&
        sv_block(t, FOR_CHANGE, sv_socket_timeout(socket_of(x), false), 0) == BLOCKED)
        return BLOCKED;
    do {
        result = move_chunk(t, x);
        t->call.progress += MAX(result, 0);
    } while (result > 0 && wants_all && t->call.progress < x->size && !x->envelope.full_size &&
             !x->envelope.rights);
    result = conclude(t, x, result);
    if (result < 0 || x->sends)
        return result;
    x->message.msg_flags =
        (x->envelope.full_size > x->size ? MSG_TRUNC : 0) | (x->flags & MSG_CMSG_CLOEXEC);
    if (socket_of(x))
        sv_control_give(t, socket_of(x), &x->envelope, &x->message);
    sv_rights_free(x->envelope.rights);
    return (x->flags & MSG_TRUNC) ? MAX(result, (long)x->envelope.full_size) : result;
}

static long call_read_write(struct sv_thread *t)
{
    const long n = t->call.number;
    struct transfer x = {sv_file_of(t, t->arg[0]), n == SYS_write || n == SYS_writev};
    if (!x.file)
        return x.sends ? sv_modify_file(t)
                       : sv_report_read(t, sv_disk_check_read(t, (int)t->arg[0]));
    if (n == SYS_readv || n == SYS_writev)
        load_vector(t, &x, t->arg[1], (uint32_t)t->arg[2]);
    else
        load_buffer(&x, t->arg[1], t->arg[2]);
    /* These do not reach the file. A pipe checks its direction, and then does the same. */
    if (x.size == 0 && (n == SYS_read ? socket_of(&x) != NULL : n != SYS_write) &&
        x.file->type != &sv_pipe_type && (x.sends ? x.file->type->write : x.file->type->read))
        return 0;
    return transfer(t, &x);
}

static long call_with_name(struct sv_thread *t)
{
    struct transfer x = {&sv_socket_of(t)->file, t->call.number == SYS_sendto, (int)t->arg[3]};
    load_buffer(&x, t->arg[1], t->arg[2]);
    if (x.sends)
        x.envelope.name = sv_peek_name(t, t->arg[4], t->arg[5]);
    const long result = transfer(t, &x);
    if (!x.sends && result >= 0)
        sv_poke_sized(t, t->arg[4], t->arg[5], &x.envelope.name.storage, x.envelope.name.size);
    return result;
}

static long transfer_message(struct sv_thread *t, uint64_t at, bool sends, int flags)
{
    struct transfer x = {&sv_socket_of(t)->file, sends, flags};
    struct sv_name *name = &x.envelope.name;
    PEEK(t, at, x.message);
    load_vector(t, &x, (uint64_t)x.message.msg_iov, x.message.msg_iovlen);
    if (sends)
        *name = sv_peek_name(t, (uint64_t)x.message.msg_name, x.message.msg_namelen);
    const long result = transfer(t, &x);
    if (sends || result < 0)
        return result;
    sv_poke(t, (uint64_t)x.message.msg_name, &name->storage,
            MIN(name->size, x.message.msg_namelen));
    x.message.msg_namelen = x.message.msg_name ? name->size : 0;
    POKE(t, at, x.message);
    return result;
}

static long call_with_message(struct sv_thread *t)
{
    return transfer_message(t, t->arg[1], t->call.number == SYS_sendmsg, (int)t->arg[2]);
}

/* Blocks only for the first message, as with MSG_WAITFORONE. */
static long call_with_messages(struct sv_thread *t)
{
    const long count = MIN((uint32_t)t->arg[2], IOV_MAX);
    for (long i = 0; i < count; i++) {
        const uint64_t at = t->arg[1] + i * sizeof(struct mmsghdr);
        const long result = transfer_message(t, at, t->call.number == SYS_sendmmsg,
                                             (int)t->arg[3] | (i ? MSG_DONTWAIT : 0));
        if (result < 0)
            return i ? i : result;
        POKE(t, at + offsetof(struct mmsghdr, msg_len), (unsigned){result});
    }
    return count;
}

/* The data is copied, so the program may reuse its pages at once. */
static long call_vmsplice(struct sv_thread *t)
{
    struct transfer x = {sv_file_of(t, t->arg[0])};
    if (!x.file || (x.file->type != &sv_pipe_type && !sv_is_output(x.file)))
        return -EBADF;
    x.sends = sv_is_output(x.file) || sv_pipe_allows(x.file, true);
    x.flags = (t->arg[3] & SPLICE_F_NONBLOCK) ? MSG_DONTWAIT : 0;
    load_vector(t, &x, t->arg[1], t->arg[2]);
    const long result = move_chunk(t, &x); /* unlike write, it does not wait for more space */
    return conclude(t, &x, result);
}

long sv_read_to_buffer(struct sv_thread *t, int fd, size_t size, off_t offset)
{
    long result = sv_disk_check_read(t, fd);
    if (result == NATIVE)
        result = KERNEL(t, pread64, fd, IN_PROGRAM(sv.shared->buffer),
                        MIN(size, sizeof sv.shared->buffer), offset);
    if (result > 0)
        sv_report_use(t->node, (struct sv_subject){sv_descriptor_link(t, fd), true}, IN_ACCESS);
    return result;
}

static long call_sendfile(struct sv_thread *t)
{
    struct transfer x = {sv_file_of(t, t->arg[0]), true};
    const uint64_t source = t->arg[1], offset_at = t->arg[2], count = t->arg[3];
    if (sv_file_of(t, source) || (x.file && !x.file->type->write))
        return -EINVAL;
    if (!x.file)
        return sv_modify_file(t);
    long offset = KERNEL(t, lseek, source, 0, SEEK_CUR), result = offset;
    if (offset_at)
        PEEK(t, offset_at, offset);
    while (result >= 0) {
        result = sv_read_to_buffer(t, (int)source, count - t->call.progress, offset);
        if (result > 0)
            result = x.file->type->write(x.file, &(struct sv_io){sv.shared->buffer, result, 0,
                                                                 &x.envelope});
        if (result <= 0)
            break;
        offset += result;
        t->call.progress += result;
    }
    if (offset_at)
        POKE(t, offset_at, offset);
    else
        KERNEL(t, lseek, source, offset, SEEK_SET);
    return conclude(t, &x, result);
}

const struct sv_syscall sv_transfer_calls[] = {
    {SYS(read), call_read_write, RESTARTS | HOLDS | PLAIN_IO | FAST_PATH, .kind = CALL_READ},
    {SYS(readv), call_read_write, RESTARTS | HOLDS | PLAIN_IO, .kind = CALL_READ},
    {SYS(write), call_read_write, RESTARTS | HOLDS | PLAIN_IO, .kind = CALL_WRITE},
    {SYS(writev), call_read_write, RESTARTS | HOLDS | PLAIN_IO, .kind = CALL_WRITE},
    {SYS(recvfrom), call_with_name, RESTARTS | HOLDS | FAST_PATH, .kind = CALL_READ},
    {SYS(sendto), call_with_name, RESTARTS | HOLDS, .kind = CALL_WRITE},
    {SYS(recvmsg), call_with_message, RESTARTS | HOLDS, .kind = CALL_READ},
    {SYS(sendmsg), call_with_message, RESTARTS | HOLDS, .kind = CALL_WRITE},
    {SYS(recvmmsg), call_with_messages, RESTARTS | HOLDS, .kind = CALL_READ},
    {SYS(sendmmsg), call_with_messages, RESTARTS | HOLDS, .kind = CALL_WRITE},
    {SYS(sendfile), call_sendfile, RESTARTS | HOLDS, .kind = CALL_WRITE},
    {SYS(vmsplice), call_vmsplice, RESTARTS | HOLDS},
    {0},
};
