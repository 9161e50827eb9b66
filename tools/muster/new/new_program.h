/* SPDX-License-Identifier: Apache-2.0 */
/* The first scenario of a program, for `muster new -- PROGRAM`, or of a Procfile. */
#ifndef MUSTER_TOOLS_MUSTER_NEW_NEW_PROGRAM_H
#define MUSTER_TOOLS_MUSTER_NEW_NEW_PROGRAM_H

#include "config/document.h"
#include "sim/process.h"
#include "tools/muster/new/new_client.h"

#include <stdio.h>

#define NAME_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-"
#define MUSTER_NEW_OVERLAP "  overlap: true  # two clients write at the same time\n"

/* Lists end with null. */
struct muster_new_input {
    char *const *command;       /* to run in the current directory; null with a Procfile */
    uint32_t nodes;             /* that run it; 0: it is no cluster */
    const char *procfile;       /* its path, or null */
    const char *const *stubs;   /* its processes that stand for third parties */
    const char *const *servers; /* the user's files, as for known_servers_load */
};

/* Set *ret_text, which the caller frees, to the scenario to store at `path`. This simulates the
 * programs a few times, and prints what it has learned on standard error. Returns 0, or an exit
 * code after a message. */
int muster_new_program(const char *path, struct muster_new_input input,
                       struct muster_new_client client, const struct muster_registry *registry,
                       char **ret_text);
/* Write "key: value" as YAML, with each line after `indent`. */
void muster_new_write_key(FILE *out, const char *indent, const char *key,
                          const struct muster_doc *value);
/* The same for each key of a mapping, in which ${NAME} stays a reference. */
void muster_new_write_raw(FILE *out, const char *indent, const struct muster_doc *mapping);
/* Write `prepare` with the steps of `--init`. Requests come from the node `sender`, as do shell
 * commands that name a host, and the last `sent` steps. The others run on `node`. */
void muster_new_prepare_section(FILE *out, struct muster_new_client client, const char *sender,
                                const char *node, uint32_t sent);
/* Write the `directory` of a group that works in the current one, if a file at `path` needs it. */
void muster_new_directory_key(FILE *out, const char *path);
/* Write the keys of the idle group that runs a client. */
void muster_new_client_keys(FILE *out, const char *path, struct muster_new_client client);
/* Write a `workload` that runs the client on `node`, with more lines in `keys`. The lists are as
 * below, but may be null. */
void muster_new_durability_sections(FILE *out, struct muster_new_client client, const char *node,
                                    const char *keys, const struct muster_doc *loads,
                                    const struct muster_doc *checks);
/* Write `workload` and `finally` with the items of two lists. An empty list gives a comment
 * instead, with an example that runs on `node`. */
void muster_new_test_sections(FILE *out, const struct muster_doc *loads,
                              const struct muster_doc *checks, const char *node);

#endif
