/* SPDX-License-Identifier: Apache-2.0 */
/* Unix sockets. A socket's file is real, but no real socket is bound to it. Nodes that share a
 * volume reach each other's sockets there, as containers on one machine do. */
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/net/socket_state.h"
#include "sim/supervisor/tracee/tracee.h"

static bool is_abstract(const struct sv_name *name)
{
    return name->un.sun_path[0] == 0;
}

static const char *path_of(const struct sv_name *name)
{
    return sv_format("%.*s", (int)sizeof name->un.sun_path, name->un.sun_path);
}

static uint64_t inode_at(const struct sv_name *name, int access)
{
    const char *path = sv_real_path(sv.current, path_of(name), READS_ENTRY, access);
    struct stat real;
    if (stat(path, &real) != 0)
        sv_reject(errno);
    if (!sv_may_access(sv.current, path, access))
        sv_reject(EACCES);
    return sv_inode_number(&real);
}

static struct sv_socket *bound_on(const struct sv_node *n, const struct sv_name *name,
                                  uint64_t inode)
{
    struct sv_socket *s;
    TAILQ_FOREACH (s, &n->sockets, in_node)
        if (s->bound_inode == inode &&
            (!is_abstract(name) ||
             (s->name.size == name->size && memcmp(&s->name.un, &name->un, name->size) == 0)))
            break;
    return s;
}

static struct sv_socket *bound_to(const struct sv_node *n, const struct sv_name *name)
{
    const uint64_t inode = is_abstract(name) ? UINT64_MAX : inode_at(name, W_OK);
    struct sv_socket *s = bound_on(n, name, inode);
    for (int i = 0; !s && i < sv.node_count; i++) {
        if (is_abstract(name) ? sv_share_network(n, sv.nodes[i]) : n->has_private_root)
            s = bound_on(sv.nodes[i], name, inode);
        if (s)
            s->has_guests = true;
    }
    return s;
}

/* The nodes that may have a socket which refers to `s`, from i = 0 until the result is null. */
static struct sv_node *caller_at(const struct sv_socket *s, int i)
{
    if (s->has_guests)
        return i < sv.node_count ? sv.nodes[i] : NULL;
    return i == 0 ? s->file.node : NULL;
}

void sv_socket_wake_callers(const struct sv_socket *s)
{
    struct sv_node *n;
    for (int i = 0; (n = caller_at(s, i)); i++)
        sv_wake_all(n, FOR_CHANGE);
}

static long unix_bind(struct sv_socket *s, const struct sv_name *name)
{
    if (name->family != AF_UNIX || name->size > sizeof name->un || s->bound_inode)
        return -EINVAL;
    if (is_abstract(name)) {
        if (bound_to(s->file.node, name))
            return -EADDRINUSE;
        s->bound_inode = UINT64_MAX;
        s->name = *name;
        if (name->size == sizeof name->family) /* the kernel is to choose a name */
            s->name.size += 1 + snprintf(s->name.un.sun_path + 1, 17, "%05lx", s->file.inode);
        return 0;
    }
    const char *path = path_of(name), *real = sv_real_path(sv.current, path, WRITES_ENTRY, F_OK);
    if (!sv_may_access(sv.current, sv_parent_of(real), W_OK))
        return -EACCES;
    const long result =
        KERNEL(sv.current, mknodat, AT_FDCWD, sv_share_path(0, real), S_IFSOCK | 0777);
    if (result < 0)
        return result == -EEXIST ? -EADDRINUSE : result;
    sv_entry_created(sv.current, real);
    s->bound_inode = inode_at(name, F_OK);
    s->name = *name;
    s->name.size = sizeof name->family + strlen(path) + 1;
    return 0;
}

static void point(struct sv_socket *s, struct sv_socket *peer)
{
    s->peer = peer;
    peer->has_guests |= peer->file.node != s->file.node;
    s->peer_name = peer->name;
    s->peer_creator = peer->creator;
    sv_socket_establish(s);
}

void sv_unix_join(struct sv_socket *a, struct sv_socket *b)
{
    point(a, b);
    point(b, a);
}

static bool takes_datagrams_of(const struct sv_socket *s, const struct sv_socket *sender)
{
    return s->state != CONNECTED || s->peer == sender;
}

/* A datagram socket that leaves its peer discards what it has not read. */
static void leave_peer(struct sv_socket *s)
{
    if (s->input_count && s->peer && s->peer->peer == s) {
        s->peer->error = ECONNRESET;
        sv_socket_changed(s->peer, POLLERR);
    }
    sv_socket_drop_input(s);
    sv_unix.drained(s);
    s->state = FRESH;
}

static long unix_connect(struct sv_socket *s, const struct sv_name *name)
{
    if (name->family != AF_UNIX)
        return -EINVAL;
    struct sv_socket *other = bound_to(s->file.node, name);
    if (!other || other->type != s->type)
        return other ? -EPROTOTYPE : -ECONNREFUSED;
    if (s->type == SOCK_DGRAM) {
        if (!takes_datagrams_of(other, s))
            return -EPERM;
        if (s->state == CONNECTED && s->peer != other)
            leave_peer(s);
        point(s, other);
        return 0;
    }
    if (other->state != LISTENING || other->input_ended)
        return -ECONNREFUSED;
    if (other->waiting >= other->backlog)
        return -EAGAIN;
    if (s->state != FRESH)
        return s->state == CONNECTED ? -EISCONN : -EINVAL;
    sv_unix_join(s, sv_socket_spawn(other));
    return 0;
}

/* A short write is not split, so less room than a page counts as none. */
static size_t room_in(const struct sv_socket *s)
{
    const size_t capacity = s->peer ? sv_socket_capacity(s->peer, true) : BUFFER_BYTES;
    return s->input_bytes + PAGE_BYTES <= capacity ? capacity - s->input_bytes : 0;
}

static bool unix_is_full(const struct sv_socket *s)
{
    return s->peer && !room_in(s->peer);
}

static long unix_send(struct sv_socket *s, struct sv_io *io)
{
    const bool is_addressed = s->type == SOCK_DGRAM && io->envelope->name.size;
    struct sv_socket *to = is_addressed ? bound_to(s->file.node, &io->envelope->name) : s->peer;
    if (!is_addressed && s->state != CONNECTED)
        return -ENOTCONN;
    if (s->type == SOCK_DGRAM && !to && !is_addressed)
        leave_peer(s);
    if (s->type == SOCK_DGRAM && (!to || !takes_datagrams_of(to, s)))
        return to ? -EPERM : -ECONNREFUSED;
    if (!to || to->input_ended)
        return -EPIPE;
    if (io->envelope->rights && to->file.node != s->file.node)
        return sv_unsupported(sv.current, "descriptors for another node", EOPNOTSUPP);
    if (s->type != SOCK_STREAM && io->size > sv_socket_capacity(s, true))
        return -EMSGSIZE;
    if (s->type == SOCK_STREAM && io->size == 0)
        return 0;
    to->was_full = !room_in(to);
    if (to->was_full)
        return -EAGAIN;
    const size_t size = s->type == SOCK_STREAM ? MIN(io->size, room_in(to)) : io->size;
    struct sv_message *m = sv_socket_enqueue(to, io->data, size);
    if (s->name.size > sizeof s->name.family)
        m->envelope.name = s->name;
    m->envelope.ancillary.sender =
        (struct ucred){.pid = sv.current->process->id, .uid = sv.uid, .gid = sv.gid};
    m->envelope.rights = io->envelope->rights;
    io->envelope->rights = NULL;
    to->was_full = !room_in(to);
    return (long)size;
}

static void unix_drained(struct sv_socket *s)
{
    struct sv_socket *other;
    if (!s->was_full || !room_in(s))
        return;
    s->was_full = false;
    const struct sv_node *n;
    for (int i = 0; (n = caller_at(s, i)); i++)
        TAILQ_FOREACH (other, &n->sockets, in_node)
            if (other->peer == s || other->type == SOCK_DGRAM)
                sv_socket_changed(other, POLLOUT);
}

static void unix_end_output(struct sv_socket *s)
{
    if (!s->peer || s->type == SOCK_DGRAM)
        return;
    s->peer->input_ended |= s->output_ended;
    s->peer->output_ended |= s->input_ended;
    sv_socket_changed(s->peer, ANY_EVENT);
}

static void unix_close(struct sv_socket *s)
{
    struct sv_socket *other;
    s->input_ended = s->output_ended = true;
    unix_end_output(s);
    if (s->type == SOCK_DGRAM) {
        const struct sv_node *n;
        for (int i = 0; (n = caller_at(s, i)); i++)
            TAILQ_FOREACH (other, &n->sockets, in_node)
                if (other->peer == s)
                    other->peer = NULL;
    } else if (s->peer) {
        /* Linux overlooks one empty message. */
        s->peer->error = s->input_bytes || s->input_count > 1 || s->listener ? ECONNRESET : 0;
        s->peer->peer = NULL;
    }
    sv_socket_wake_callers(s);
    sv_socket_free(s);
}

const struct sv_protocol sv_unix = {
    0, unix_bind, unix_connect, unix_send, unix_is_full, unix_drained, unix_end_output, unix_close};
