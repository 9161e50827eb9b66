/* SPDX-License-Identifier: Apache-2.0 */
/* Pipes, named or not, and their signal-driven I/O. They connect only processes of one node. */
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#include <sys/ioctl.h>
#include <sys/socket.h>

#define PIPE_BYTES     (64 << 10)
#define PIPE_BYTES_MAX (1 << 20) /* fs.pipe-max-size */

enum { READS, WRITES };

struct sv_pipe {
    LIST_ENTRY(sv_pipe) in_node;
    LIST_HEAD(, end) ends;
    uint64_t inode;
    struct sv_bytes data;
    size_t capacity;
    int open[2]; /* ends that read, and that write */
};

struct end {
    struct sv_file file;
    struct sv_pipe *pipe;
    LIST_ENTRY(end) in_pipe;
    bool can[2];
    bool had_partner; /* the pipe has been open for the other direction */
};

static void notify(const struct sv_pipe *p, int direction, unsigned events)
{
    struct end *e;
    LIST_FOREACH (e, &p->ends, in_pipe) {
        if (e->can[direction])
            sv_file_changed(&e->file, events);
    }
}

/* A write of up to PIPE_BUF bytes is atomic, so less room than that counts as none. */
static bool is_full(const struct sv_pipe *p)
{
    return p->data.size + PIPE_BUF > p->capacity;
}

static unsigned pipe_events(struct sv_file *f)
{
    const struct end *e = (struct end *)f;
    const struct sv_pipe *p = e->pipe;
    const unsigned in =
        (p->data.size ? POLLIN : 0) | (e->had_partner && !p->open[WRITES] ? POLLHUP : 0);
    const unsigned out = (is_full(p) ? 0 : POLLOUT) | (p->open[READS] ? 0 : POLLERR);
    return (e->can[READS] ? in : 0) | (e->can[WRITES] ? out : 0);
}

static long pipe_read(struct sv_file *f, struct sv_io *io)
{
    const struct end *e = (struct end *)f;
    struct sv_pipe *p = e->pipe;
    const size_t size = MIN(io->size, p->data.size);
    if (!e->can[READS])
        return -EBADF;
    if (size == 0)
        return io->size && p->open[WRITES] ? -EAGAIN : 0;
    memcpy(io->data, p->data.at + p->data.start, size);
    if (io->flags & MSG_PEEK)
        return (long)size;
    if (is_full(p))
        notify(p, WRITES, POLLOUT);
    sv_bytes_drop(&p->data, size);
    return (long)size;
}

static long pipe_write(struct sv_file *f, struct sv_io *io)
{
    const struct end *e = (struct end *)f;
    struct sv_pipe *p = e->pipe;
    const size_t size = MIN(io->size, p->capacity - MIN(p->data.size, p->capacity));
    if (!e->can[WRITES] || io->size == 0)
        return e->can[WRITES] ? 0 : -EBADF;
    if (!p->open[READS])
        return -EPIPE;
    if (size < io->size && is_full(p))
        return -EAGAIN;
    sv_bytes_add(&p->data, io->data, size);
    notify(p, READS, POLLIN);
    return (long)size;
}

static void pipe_close(struct sv_file *f)
{
    struct end *e = (struct end *)f;
    struct sv_pipe *p = e->pipe;
    LIST_REMOVE(e, in_pipe);
    for (int direction = READS; direction <= WRITES; direction++)
        if (e->can[direction] && --p->open[direction] == 0)
            notify(p, !direction, POLLHUP);
    if (LIST_EMPTY(&p->ends)) {
        LIST_REMOVE(p, in_node);
        sv_free(p->data.at);
        sv_free(p);
    }
    sv_free(e);
}

const struct sv_file_type sv_pipe_type = {pipe_events, pipe_read, pipe_write, pipe_close};

static struct sv_pipe *pipe_for(struct sv_node *n, uint64_t inode)
{
    struct sv_pipe *p;
    LIST_FOREACH (p, &n->pipes, in_node)
        if (p->inode == inode)
            return p;
    p = sv_alloc(sizeof *p);
    p->inode = inode;
    p->capacity = PIPE_BYTES;
    LIST_INSERT_HEAD(&n->pipes, p, in_node);
    return p;
}

static struct sv_file *end_new(struct sv_node *n, uint64_t inode, uint64_t flags)
{
    struct end *e = sv_file_new(n, &sv_pipe_type, sizeof *e, flags), *any;
    struct sv_pipe *p = e->pipe = pipe_for(n, inode);
    e->file.inode = inode;
    e->can[READS] = (flags & O_ACCMODE) != O_WRONLY;
    e->can[WRITES] = (flags & O_ACCMODE) != O_RDONLY;
    p->open[READS] += e->can[READS];
    p->open[WRITES] += e->can[WRITES];
    LIST_INSERT_HEAD(&p->ends, e, in_pipe);
    LIST_FOREACH (any, &p->ends, in_pipe)
        any->had_partner |= p->open[READS] && p->open[WRITES];
    sv_wake_all(n, FOR_CHANGE);
    return &e->file;
}

void sv_input_open(struct sv_process *p)
{
    p->input = end_new(p->node, ++sv.inodes, O_WRONLY);
    p->input->references++;
    sv_install(p, STDIN_FILENO, end_new(p->node, p->input->inode, O_RDONLY));
}

bool muster_supervisor_input(int node, int program, const void *data, size_t size)
{
    struct sv_process *p = sv_process_of(sv_machine(node), program);
    struct sv_pipe *pipe = p && p->input ? ((struct end *)p->input)->pipe : NULL;
    if (!pipe || !pipe->open[READS])
        return false;
    if (data) {
        sv_record_data(p->node, data, size);
        sv_bytes_add(&pipe->data, data, size);
        notify(pipe, READS, POLLIN);
    } else {
        sv_file_release(p->input);
        p->input = NULL;
    }
    return true;
}

static long open_placeholder(struct sv_thread *t, uint64_t flags)
{
    int fds[2];
    if (pipe2(fds, O_CLOEXEC) != 0)
        return -errno;
    const int fd = open(sv_format("/proc/self/fd/%d", fds[0]),
                        (int)(flags & (O_ACCMODE | O_NONBLOCK)) | O_CLOEXEC);
    const long result = fd < 0 ? -errno : sv_give_descriptor(t, fd, flags & O_CLOEXEC);
    close(fd);
    close(fds[0]);
    close(fds[1]);
    return result;
}

long sv_pipe_reopen(struct sv_thread *t, const struct sv_file *f, uint64_t flags)
{
    struct sv_file *other = end_new(t->node, f->inode, flags);
    ((struct end *)other)->had_partner = true;
    return sv_install(t->process, open_placeholder(t, flags), other);
}

long sv_open_named_pipe(struct sv_thread *t, uint64_t flags)
{
    if (!t->call.file) {
        struct stat real;
        if (!sv.has_named_pipes || (flags & (O_PATH | O_EXCL | O_DIRECTORY)) ||
            stat(sv_resolve_argument(t, 0), &real) != 0 || !S_ISFIFO(real.st_mode))
            return NATIVE;
        t->call.file = end_new(t->node, sv_inode_number(&real), flags);
        t->call.file->device = sv_inode_device(t->node, &real, sv_resolve_argument(t, 0));
        t->call.file->references++;
    }
    const struct end *e = (struct end *)t->call.file;
    if (!e->had_partner && !(flags & O_NONBLOCK))
        return sv_block(t, FOR_CHANGE, FOREVER, 0);
    if (!e->had_partner && e->can[WRITES])
        return -ENXIO;
    return sv_install(t->process, open_placeholder(t, flags), t->call.file);
}

bool sv_pipe_allows(const struct sv_file *end, bool writes)
{
    assert(end->type == &sv_pipe_type);
    return ((const struct end *)end)->can[writes];
}

long sv_pipe_control(struct sv_thread *t, struct sv_file *f)
{
    struct end *e = (struct end *)f;
    return POKE(t, t->arg[2], (int){e->pipe->data.size});
}

long sv_pipe_capacity(const struct sv_thread *t, struct sv_file *f)
{
    const int command = (int)t->arg[1], wanted = (int)t->arg[2];
    struct sv_pipe *p = ((struct end *)f)->pipe;
    size_t capacity = PAGE_BYTES;
    if (command == F_GETPIPE_SZ)
        return (long)p->capacity;
    if (wanted < 0 || wanted > PIPE_BYTES_MAX)
        return wanted < 0 ? -EINVAL : -EPERM;
    while (capacity < (size_t)wanted)
        capacity *= 2;
    if (capacity < p->data.size)
        return -EBUSY;
    p->capacity = capacity;
    notify(p, WRITES, POLLOUT);
    return (long)capacity;
}

static long call_pipe(struct sv_thread *t)
{
    const uint64_t flags = t->call.number == SYS_pipe2 ? t->arg[1] : 0, inode = ++sv.inodes;
    int fds[2];
    if (flags & O_DIRECT)
        return sv_unsupported(t, "O_DIRECT", EINVAL);
    const long result = FORWARD(t);
    if (result < 0)
        return result;
    PEEK(t, t->arg[0], fds);
    sv_install(t->process, fds[0], end_new(t->node, inode, flags | O_RDONLY));
    sv_install(t->process, fds[1], end_new(t->node, inode, flags | O_WRONLY));
    return 0;
}

const struct sv_syscall sv_pipe_calls[] = {
    {SYS(pipe), call_pipe},
    {SYS(pipe2), call_pipe},
    {0},
};
