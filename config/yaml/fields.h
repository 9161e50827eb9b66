/* SPDX-License-Identifier: Apache-2.0 */
/* Mappings of a file read and written by the tables of their keys (core/base/field.h).
 *
 * A value that is absent or null leaves the member as it is; so does a wrong one, after a
 * complaint. */
#ifndef MUSTER_CONFIG_YAML_FIELDS_H
#define MUSTER_CONFIG_YAML_FIELDS_H

#include "config/document.h"
#include "core/base/field.h"
#include "core/base/text.h"

/* Several tables for one mapping, for instance of a daemon and of its core; ends with null. */
struct muster_field_tables {
    const struct muster_field *at[8];
};

/* The row of a key; null when no table has it. */
const struct muster_field *muster_field_find(const struct muster_field_tables *tables,
                                             const char *key);
/* The key that was probably meant, or null. */
const char *muster_field_suggest(const struct muster_field_tables *tables, const char *key);

/* Complain of every key that no table has. */
void muster_fields_check(const struct muster_field_tables *tables, const struct muster_doc *mapping,
                         struct muster_diagnostics *d);

/* Take the values of all keys that have a member and no code of their own, those of mappings within
 * this one, too. Complains of every required key that is missing. */
void muster_fields_load(const struct muster_field *fields, const struct muster_doc *mapping,
                        void *to, struct muster_diagnostics *d);

/* The same of a node that has to be a mapping with these keys and no others. what: "a mapping such
 * as {timeout: 30s}". Returns whether it is a mapping. */
bool muster_fields_read(const struct muster_field *fields, const struct muster_doc *node,
                        const char *what, void *to, struct muster_diagnostics *d);

/* The value of a key; null when it is absent or null. */
const struct muster_doc *muster_field_value(const struct muster_doc *mapping, const char *key);

/* The same of a key that has a list or a mapping, as its row in the table says; null after a
 * complaint, too. Complains of what a mapping with a table of its own must not have. */
const struct muster_doc *muster_field_part(const struct muster_field *fields,
                                           const struct muster_doc *mapping, const char *key,
                                           struct muster_diagnostics *d);

/* Write "KEY: VALUE" of the same members as muster_fields_load takes, exact: times in ns, shares in
 * ppm. What is below its `least` was never said, and is left out. */
void muster_fields_write(const struct muster_field *fields, const void *from,
                         struct muster_text *t);
/* "KEY: ", behind a comma unless it is the first of a mapping. */
void muster_field_write_key(struct muster_text *t, const char *key);

#endif
