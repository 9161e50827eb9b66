/* SPDX-License-Identifier: Apache-2.0 */
/* Finds passwords in text that a diagnostic quotes. It works on raw text, because the file may not
 * parse, and prefers hiding too much. */
#ifndef MUSTER_CONFIG_YAML_SECRETS_H
#define MUSTER_CONFIG_YAML_SECRETS_H

#include "core/types.h"

#define MUSTER_SECRET_MASK "***"

/* From begin up to end; may be empty. begin is null if there is none. */
struct muster_secret {
    const char *begin, *end;
};

/* The first secret in a line: the login of a URL, or the value of a key or option that is named
 * like a password or token, even if misspelled. A bare ${NAME} is not a secret. */
struct muster_secret muster_secret_find(const char *at, const char *end);

/* Copy a message, masking secrets in its 'quoted' parts; with `masks_all`, those parts entirely. */
void muster_secrets_mask(const char *message, bool masks_all, char *to, size_t size);

struct muster_mark;
/* True if this position of a source is within a secret. */
bool muster_mark_is_in_secret(struct muster_mark mark);

#endif
