/* SPDX-License-Identifier: Apache-2.0 */
/* The API's token, from a file that may change. For musterd and musterctl. */
#ifndef MUSTER_LIVE_ADMIN_TOKEN_FILE_H
#define MUSTER_LIVE_ADMIN_TOKEN_FILE_H

#include <stddef.h>

#define MUSTER_TOKEN_LEAST 16 /* bytes */
#define MUSTER_TOKEN_MOST  256

struct muster_token {
    char text[MUSTER_TOKEN_MOST + 1]; /* filled up with zeros; empty: no token is right */
};

/* Read a file with one word of printable ASCII; blanks and line breaks may follow it. Never waits
 * for a FIFO. False, with an empty token and a sentence in `why`, if there is no such word. */
bool muster_token_read(struct muster_token *t, const char *path, char *why, size_t size);

/* Compare in a time that does not depend on the token. */
bool muster_token_matches(const struct muster_token *t, const char *offered);

#endif
