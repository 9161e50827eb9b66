/* SPDX-License-Identifier: Apache-2.0 */
/* TLS for the connections of a store, by OpenSSL, on bytes alone: the sockets stay libuv's.
 *
 * The server's certificate is always verified, against the CA and for the server's name. TLS 1.2 is
 * the least. A function that fails writes a sentence for an operator into `why`.
 */
#ifndef MUSTER_LIVE_STORE_TLS_H
#define MUSTER_LIVE_STORE_TLS_H

#include "live/redis/store.h"

#define STORE_TLS_WHY_MAX 256

/* The certificates and the key of a config, as they were when it was made. */
struct store_tls_context;
/* One connection. It does not need its context to stay. */
struct store_tls;

/* True if the files that the config names can be used. This leaves out the CAs of the system, which
 * take too long to read while a lease waits. */
bool store_tls_check_files(const struct muster_store_tls_config *config,
                           char why[STORE_TLS_WHY_MAX]);
/* Read the files. Null if one cannot be used. */
struct store_tls_context *store_tls_context_new(const struct muster_store_tls_config *config,
                                                char why[STORE_TLS_WHY_MAX]);
/* True if the config names other files now, or one of them was written or replaced. */
bool store_tls_context_is_stale(const struct store_tls_context *context,
                                const struct muster_store_tls_config *config);
/* context may be null. */
void store_tls_context_free(struct store_tls_context *context);

/* name: the host name or IP address that the server's certificate must have. Null on failure. */
struct store_tls *store_tls_new(const struct store_tls_context *context, const char *name,
                                char why[STORE_TLS_WHY_MAX]);
/* t may be null. */
void store_tls_free(struct store_tls *t);

/* Each of the next four calls may leave bytes for the socket: send those of store_tls_output. */

/* Take bytes that came from the socket. False if memory is short. */
bool store_tls_input(struct store_tls *t, const char *bytes, size_t size);
/* Go on with the handshake. Returns 1: it is complete; 0: it needs more input; -1: it failed. */
int store_tls_handshake(struct store_tls *t, char why[STORE_TLS_WHY_MAX]);
/* Decrypt input into `room`. Returns the number of bytes; 0: it needs more input; -1: the
 * connection has failed or was closed. */
int store_tls_read(struct store_tls *t, char *room, size_t size, char why[STORE_TLS_WHY_MAX]);
/* Encrypt bytes, after the handshake. False: the connection has failed. */
bool store_tls_write(struct store_tls *t, const char *bytes, size_t size,
                     char why[STORE_TLS_WHY_MAX]);

/* All bytes that wait for the socket, for free(). Null if there are none. */
char *store_tls_output(struct store_tls *t, size_t *ret_size);

#endif
