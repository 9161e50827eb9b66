/* SPDX-License-Identifier: Apache-2.0 */
/* The commands of `muster new --write --read`. */
#ifndef MUSTER_TOOLS_MUSTER_NEW_NEW_CLIENT_H
#define MUSTER_TOOLS_MUSTER_NEW_NEW_CLIENT_H

#include "config/yaml/document_edit.h"

struct muster_new_client {
    const char *write, *read; /* shell command lines or requests; both or neither is null */
};

/* The mapping for "METHOD http://URL [BODY]", in *m; null for any other command. */
const struct muster_doc *muster_new_request(const char *command, struct muster_memory *m);
/* The text that follows "localhost" or "127.0.0.1" in either command, or null. */
const char *muster_new_find_localhost(struct muster_new_client client);
/* Warn on standard error of common mistakes, which would look like lost data. */
void muster_new_client_lint(struct muster_new_client client);

#endif
