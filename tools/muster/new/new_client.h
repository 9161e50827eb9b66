/* SPDX-License-Identifier: Apache-2.0 */
/* The commands of `muster new --init --write --read --check`. */
#ifndef MUSTER_TOOLS_MUSTER_NEW_NEW_CLIENT_H
#define MUSTER_TOOLS_MUSTER_NEW_NEW_CLIENT_H

#include "config/yaml/document_edit.h"
#include "sim/history/request_line.h"

struct muster_new_client {
    const char *write, *read; /* shell command lines or valid requests; both or neither is null */
    const char *const *init;  /* likewise, the set-up steps; ends with null */
    const char *const *check; /* likewise, the final checks */
    bool is_local; /* it shares the server's network */
    bool consumes; /* `read` takes the ids out of a queue */
    /* Why `read` may print an id twice, as a clause; null: it may not. */
    const char *why_twice;
};

#define MUSTER_NEW_HAS_QUEUE "a queue may deliver an item twice"

/* Whether the name of an image, host, service or process suggests a message broker, or a
 * worker that takes jobs from a queue. Null gives false. */
bool muster_new_suggests_queue(const char *name);
/* A request, an error, or neither for a shell command; in *m. A program on PATH takes precedence
 * over a method in lower case. */
struct muster_request_line muster_new_request(const char *text, struct muster_memory *m);
/* The value for a scenario, in *m: a mapping for a request, or else the text. With `is_local`, a
 * request for 'app' goes to localhost. */
const struct muster_doc *muster_new_command(const char *text, bool is_local,
                                            struct muster_memory *m);
/* Whether the commands serve the model `kv`. */
bool muster_new_uses_keys(struct muster_new_client client);
/* The text that follows "localhost" or "127.0.0.1" in either command, or null. */
const char *muster_new_find_localhost(struct muster_new_client client);
uint32_t muster_new_count_steps(struct muster_new_client client);
/* Whether a text is a request, or a command that has 'app' or localhost as a host. */
bool muster_new_addresses_server(const char *text);
/* The port of 'app' or localhost in `write`, or 0. */
uint16_t muster_new_find_port(struct muster_new_client client);
/* A mapping in *m with a placeholder for each variable that the requests use and that muster does
 * not set. No value comes from the shell. */
const struct muster_doc *muster_new_client_env(struct muster_new_client client,
                                               struct muster_memory *m);
/* Warn on standard error of common mistakes, which would look like lost data. */
void muster_new_client_lint(struct muster_new_client client);

#endif
