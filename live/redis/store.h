/* SPDX-License-Identifier: Apache-2.0 */
/* The connection to Redis on a real machine, on libuv's loop.
 *
 * A request is an argument vector (core/flat.h) and ends in a REPLY input. SUBSCRIBE is a request
 * without a timeout. It has a connection of its own, as RESP2 demands, and ends when that
 * connection or the one for commands is lost; its messages come as PUSH inputs with its tag. When
 * it has heard nothing for 5 s, it asks Redis for another confirmation, and is lost if none comes
 * within 5 s more (core/coordinator/subscription.h). A request ends as
 *
 *   OK       Redis answered; data is the flat reply, which may be an error line
 *   REFUSED  certainly not executed: it was never handed to a connection
 *   UNKNOWN  perhaps executed: the connection was lost, or no answer came within the timeout
 *
 * A connection outlives a request that times out: the late answer is dropped when it comes. If none
 * comes within another timeout, the connection is lost. An attempt to connect outlives the requests
 * that wait for it, too: each step (to connect, to log in) has a timeout of its own, which is twice
 * as long after a step that took too long. Then the next address is tried. So a member whose store
 * answers slowly, but within its timeout, gets a new connection as well as it kept the old one.
 *
 * Only a primary is used. A new connection asks the server for its role and, if it is a replica,
 * goes on to the next address. If the server becomes a replica later, the connection and the
 * subscription are closed (core/coordinator/reconnect.h). Each new connection resolves the name
 * anew or asks a Sentinel. A connection that is lost with requests under way is replaced at once;
 * else the next request opens one. If the last attempt began too recently, the request
 * is REFUSED.
 *
 * A server that refuses the login is skipped likewise. In a Redis Cluster any node will do, and
 * redirects are followed (live/redis/store_cluster.h).
 *
 * With TLS the handshake is one more step. Each new connection reads the password file, and the
 * files of TLS if they have changed.
 *
 * hiredis writes the commands and parses the replies; libuv has the sockets and timers.
 * The async API of hiredis is not used: version 0.14 fails an assertion on an unexpected
 * reply, does not limit the size of replies, resolves names inside connect, and has no deadlines.
 *
 * Messages for the log:
 *   store_connected     info     the address
 *   store_disconnected  warning  the address and why: a connection that had sent requests was lost
 *   store_refused       warning  the address and why it cannot be reached; once for each address of
 *                                the config until a connection succeeds
 *   store_auth_refused  error    the answer to AUTH or SELECT; once for each address and text
 *   store_may_evict     warning  the address and its maxmemory-policy; once until that changes
 *   store_secret_unusable  warning  a file of the login that cannot be used any more, and why
 * No message contains the password.
 */
#ifndef MUSTER_LIVE_STORE_H
#define MUSTER_LIVE_STORE_H

#include "live/os/ports.h"

#define MUSTER_STORE_REQUESTS_MAX 32        /* at a time; the next one is REFUSED */
#define MUSTER_STORE_REPLY_MAX    (1 << 20) /* bytes of a flat reply; a longer one is UNKNOWN */
#define MUSTER_STORE_NESTING_MAX  8 /* the limit of muster_flat_skip; a deeper reply is UNKNOWN */

struct muster_live_store;

/* Create a store that is not connected yet. The loop and the sink's host must outlive it. Never
 * null: ends the program when memory is short. The caller ignores or blocks SIGPIPE, because libuv
 * may write to a socket that Redis has closed. */
struct muster_live_store *muster_live_store_new(uv_loop_t *loop,
                                                const struct muster_live_store_config *config,
                                                const struct muster_live_sink *sink);

/* Try the password files and the files of TLS, those for the Sentinels, too. False, with a sentence
 * in `why`: one cannot be used. */
bool muster_live_store_check_files(const struct muster_live_store_config *config, char *why,
                                   size_t size);
/* True if two configs lead to the same Redis and database, whatever their logins are. */
bool muster_live_store_is_same_server(const struct muster_live_store_config *a,
                                      const struct muster_live_store_config *b);
/* Log in by another config of the same server from the next connection on. */
void muster_live_store_configure(struct muster_live_store *s,
                                 const struct muster_live_store_config *config);

/* Start a request, which ends in a REPLY input with this tag. argv: a flat array of at least one
 * bulk; anything else is REFUSED. timeout: ns; 0: a subscription. A subscription that Redis does
 * not confirm within MUSTER_SUBSCRIPTION_CONFIRM_MAX ends like a request; if Redis answers
 * SUBSCRIBE with an error, it ends as OK with that error.
 *
 * A new connection logs in first. If the last address refuses AUTH or SELECT, every waiting request
 * ends as OK with that error line, without any part that may repeat the password. Do not call it
 * after close. */
void muster_live_store_request(struct muster_live_store *s, uint64_t tag, struct muster_bytes argv,
                               muster_dur timeout);

/* Close the store, once. Pending requests get no reply. May be called while an input is handled.
 * The loop calls `closed` when the store has been freed. */
void muster_live_store_close(struct muster_live_store *s, void (*closed)(void *cookie),
                             void *cookie);

#endif
