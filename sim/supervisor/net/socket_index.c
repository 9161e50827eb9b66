/* SPDX-License-Identifier: Apache-2.0 */
/* Hash tables of the Internet sockets of all nodes, so that a packet costs the same however many
 * connections are open. */
#include "sim/supervisor/net/socket_state.h"

#define BUCKETS 2048

struct sv_socket_index {
    LIST_HEAD(bucket, sv_socket) buckets[SOCKET_KEYS][BUCKETS];
};

struct sv_socket *sv_socket_candidates(enum sv_socket_key key, uint64_t value)
{
    return sv.socket_index ? LIST_FIRST(&sv.socket_index->buckets[key][value % BUCKETS]) : NULL;
}

void sv_socket_unindex(struct sv_socket *s, enum sv_socket_key key)
{
    if (s->in_index[key].le_prev)
        LIST_REMOVE(s, in_index[key]);
    s->in_index[key].le_prev = NULL;
}

void sv_socket_index(struct sv_socket *s, enum sv_socket_key key, uint64_t value)
{
    struct sv_socket *older = NULL;
    if (!sv.socket_index)
        sv.socket_index = sv_alloc(sizeof *sv.socket_index);
    sv_socket_unindex(s, key);
    if (key == BY_BOUND_PORT)
        FOR_EACH_CANDIDATE (other, key, value)
            older = other->file.inode < s->file.inode ? other : older;
    if (older)
        LIST_INSERT_AFTER(older, s, in_index[key]);
    else
        LIST_INSERT_HEAD(&sv.socket_index->buckets[key][value % BUCKETS], s, in_index[key]);
}
