/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which names and values are credentials, and finds them in texts. */
#ifndef MUSTER_SIM_SCENARIO_STORED_CREDENTIALS_H
#define MUSTER_SIM_SCENARIO_STORED_CREDENTIALS_H

#include "config/document.h"
#include "sim/secrets/redaction.h"

/* For a variable, header, option or setting: true for DB_PASSWORD, X-Api-Key and authToken, but not
 * for TOKEN_FILE and LOCK_KEY. */
bool muster_names_credential(const char *name);
/* The same, but false for a lone word such as "key", which in data and code means other things. */
bool muster_names_credential_clearly(const char *name);

/* Throwaway values are not added: well-known ones such as "changeme", and words by which the
 * scenario also names a group, an image, a program, a user or a database. */
struct credential_search {
    const struct muster_doc *root; /* may be null */
    struct muster_redaction *found;
    struct muster_memory *memory; /* of `found` */
    uint32_t depth;               /* of references between variables; 0 at first */
};

/* Add a value that is known to be a credential: its lines, and the words that a program may parse
 * out of them. For $(NAME) or $NAME, add the values of that variable. */
void credentials_add_value(struct credential_search *x, const char *value);
/* The same for an item of `secrets`, which is never a throwaway value. */
void credentials_add_stated(struct credential_search *x, const char *value);
/* Add the credentials in a text: logins (logins.h), private keys, and settings such as
 * "password=…" and "--token …". is_file: also those such as "password: …" and "password = …". */
void credentials_add_from(struct credential_search *x, const char *text, bool is_file);
/* Add those in the value of a variable, and the value itself if it is named like a credential. */
void credentials_add_variable(struct credential_search *x, const char *name, const char *value);
/* Add what may be a credential under any name: a word with letters and digits, or a long phrase. */
void credentials_add_unnamed(struct credential_search *x, const char *text);

#endif
