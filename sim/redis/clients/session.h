/* SPDX-License-Identifier: Apache-2.0 */
/* What clients have told a server of themselves: names, subscriptions. It ends with a connection or
 * with the server's process, and no replica has it.
 *
 * It is a keyspace with one hash for each kind. A client's number is a key of four bytes. */
#ifndef MUSTER_SIM_REDIS_CLIENTS_SESSION_H
#define MUSTER_SIM_REDIS_CLIENTS_SESSION_H

#include "sim/redis/call.h"

/* Each is the number of its entry. */
enum muster_session {
    MUSTER_SESSION_NAMES = 1, /* client to CLIENT SETNAME */
    MUSTER_SESSION_CHANNELS,  /* channel to the set of clients that have subscribed */
    MUSTER_SESSION_PATTERNS,  /* the same for PSUBSCRIBE */
    MUSTER_SESSION_SHARDS,    /* the same for SSUBSCRIBE */
    MUSTER_SESSION_ADDRESSES, /* client to its address and the one it is connected to */
    MUSTER_SESSION_WAITS,     /* client to the command that waits for data, oldest first */
    MUSTER_SESSION_READY,     /* database to the keys that have got data, oldest first */
    MUSTER_SESSION_CONFIG,    /* parameter to what CONFIG SET gave it */
    MUSTER_SESSION_LIBRARIES, /* client to CLIENT SETINFO LIB-NAME */
    MUSTER_SESSION_VERSIONS,  /* client to CLIENT SETINFO LIB-VER */
    MUSTER_SESSION_END,
};

/* Null when the arena is full. */
struct muster_keyspace *muster_session_create(struct muster_arena *a,
                                              const struct muster_redis_limits *limits);
/* Forget everything. */
void muster_session_clear(struct muster_keyspace *session);

static inline struct muster_bytes muster_client_key(const uint32_t *client)
{
    return (struct muster_bytes){(const uint8_t *)client, sizeof(*client)};
}

/* Forget a client's name and subscriptions. */
void muster_session_reset(struct muster_redis *r, uint32_t client);
/* The same, for its connection is gone. */
void muster_session_forget(struct muster_redis *r, uint32_t client);
/* To how many patterns a client has subscribed. */
uint32_t muster_session_patterns(const struct muster_redis *r, uint32_t client);

/* A client does not wait any more. */
void muster_wait_end(struct muster_redis *r, uint32_t client);
/* Copy bytes to the room behind the commands of open MULTIs, from byte `at` on: the session may
 * change meanwhile. */
struct muster_bytes muster_wait_keep(const struct muster_redis *r, size_t at,
                                     struct muster_bytes b);

int64_t muster_client_id(const struct muster_redis *r, uint32_t client);
/* False after replying why not. */
bool muster_client_set_name(struct muster_call *c, struct muster_bytes name);

#endif
