/* SPDX-License-Identifier: Apache-2.0 */
/* Stands between the two ends of a TLS connection, and has a session with each. It presents each
 * end with the other's own certificates, for which it needs their private keys, and passes on the
 * server's name, the version and the application protocol. It verifies nothing and resumes no
 * session. If the client offers HTTP/1.1, the server is offered only that.
 *
 * After an error in either session, bytes pass unchanged, so that both ends notice it. The same
 * seed and input give the same output. */
#ifndef MUSTER_SIM_SUPERVISOR_NET_TLS_RELAY_H
#define MUSTER_SIM_SUPERVISOR_NET_TLS_RELAY_H

#include <stddef.h>
#include <stdint.h>

enum tls_end { TLS_CLIENT, TLS_SERVER };

/* Returns the text of an end's Nth file with private keys in PEM, from 0; null: it has no more. */
typedef const char *tls_key_source(void *cookie, enum tls_end end, size_t index);

struct tls_relay;

/* Null if OpenSSL cannot start, or memory is short. */
struct tls_relay *tls_relay_open(uint64_t seed, tls_key_source *keys, void *cookie);
void tls_relay_close(struct tls_relay *r); /* accepts null */

/* Take bytes that an end has written. */
void tls_relay_take(struct tls_relay *r, enum tls_end from, const void *data, size_t size);
/* Move plain text of an end into `room`, and return its size; 0: there is none yet. */
size_t tls_relay_decrypt(struct tls_relay *r, enum tls_end from, void *room, size_t size);
/* Add plain text, which is not empty, to the output for an end. */
void tls_relay_encrypt(struct tls_relay *r, enum tls_end to, const void *data, size_t size);
/* Add the alert that closes the session to that output. */
void tls_relay_finish(struct tls_relay *r, enum tls_end to);
/* The size of the output for an end, and a function that moves all of it into `room`. */
size_t tls_relay_pending(const struct tls_relay *r, enum tls_end to);
void tls_relay_give(struct tls_relay *r, enum tls_end to, void *room);

bool tls_relay_is_shaking_hands(const struct tls_relay *r, enum tls_end with);
/* Whether the end has closed its session, and all of its text has been decrypted. */
bool tls_relay_has_ended(const struct tls_relay *r, enum tls_end end);
/* Whether the error is that the key of this end's certificate is missing. */
bool tls_relay_lacks_key(const struct tls_relay *r, enum tls_end end);

#endif
