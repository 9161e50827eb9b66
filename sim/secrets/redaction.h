/* SPDX-License-Identifier: Apache-2.0 */
/* Masks secrets in what leaves a run: known values, also escaped or in base64, and whatever
 * logins.h finds. Each byte becomes an asterisk. Properties, coverage and the run hash get the real
 * records, so no verdict depends on this. Mask a text or a document before it is quoted,
 * rewritten or shortened. A null redaction masks nothing. */
#ifndef MUSTER_SIM_SECRETS_REDACTION_H
#define MUSTER_SIM_SECRETS_REDACTION_H

#include "config/document.h"
#include "config/yaml/memory.h"
#include "trace/record.h"

#define MUSTER_REDACTED_MIN 4 /* bytes; a shorter string would match by accident */

/* A redaction without values, which lives in *m. */
struct muster_redaction *muster_redaction_new(struct muster_memory *m);
/* Add a value, unless it is too short. It is copied to *m. */
void muster_redaction_add(struct muster_redaction *r, const char *text, size_t size,
                          struct muster_memory *m);
bool muster_redaction_has_values(const struct muster_redaction *r);
/* Whether a text has the whole of one of the values, in any form. */
bool muster_redaction_finds(const struct muster_redaction *r, const char *text, size_t size);

/* Mask a string in place, also a value that was truncated. */
void muster_redact_text(const struct muster_redaction *r, char *text);
/* The same for a text by which failures are grouped. The masks of values of one length end in
 * different numbers of '#', so that such texts still differ. */
void muster_redact_failure(const struct muster_redaction *r, char *text);
/* The same with '#' for the name of a call, because an asterisk is a wildcard in `calls`. */
void muster_redact_call(const struct muster_redaction *r, char *name);
/* A masked copy of a document, in *m; the document itself for a null redaction. */
const struct muster_doc *muster_redact_document(const struct muster_redaction *r,
                                                const struct muster_doc *root,
                                                struct muster_memory *m);

/* Remembers how the last packet of each TCP stream ended, and the last part of each long line,
 * because a secret may go on in the next. Empty when zeroed; the fields are private. */
struct muster_redacted_streams {
    struct muster_redacted_stream {
        uint64_t id, end;
        struct muster_open_secret {
            uint32_t needle, matched, login;
        } open;
        uint32_t tail_size;
        char tail[96];
    } at[1024];
    uint32_t lists; /* 1 + the node whose last line has left a header's list open; 0: none */
};

/* A record without secrets. Its texts are the original's, or live in *m. streams: has seen the
 * earlier records of the run; null for a record on its own. */
struct muster_record muster_redact_record(const struct muster_redaction *r,
                                          struct muster_redacted_streams *streams,
                                          const struct muster_record *record,
                                          struct muster_memory *m);

#endif
