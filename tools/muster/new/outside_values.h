/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which values of the shell or of an env file `muster new` may copy into a scenario. A
 * credential can have any name, so a value counts as one unless it is plainly something else. */
#ifndef MUSTER_TOOLS_MUSTER_NEW_OUTSIDE_VALUES_H
#define MUSTER_TOOLS_MUSTER_NEW_OUTSIDE_VALUES_H

#include "config/yaml/memory.h"

/* True for a value of at most two characters, a boolean, a log level or a similar common word, a
 * duration, a size, a short version, a path that exists, and addresses without a login. A longer
 * number may be a PIN, so it needs a name such as DB_PORT. Variables such as USER and LANG are
 * harmless by their name, as is NODE_OPTIONS without a URL. hosts: the names that an address may
 * have besides localhost and IP addresses, as " a b ". */
bool muster_new_is_harmless(const char *name, const char *value, const char *hosts);
/* The same for an option of a URL. It may also be a short number, but no credential by its name. */
bool muster_new_is_harmless_option(const char *name, const char *value);

/* A replacement for `value` that a parser is likely to accept: a number for a number, and otherwise
 * `word`, as a URL or an absolute path if the value is one. The result lives as long as *m and
 * `word`. */
const char *muster_new_placeholder(const char *value, const char *word, struct muster_memory *m);

/* The size of "scheme://" at the start of a value, or 0. */
size_t muster_new_scheme_size(const char *value);

/* One line that tells the user how to replace the placeholders of the scenario at `path`; in *m. */
const char *muster_new_placeholder_advice(const char *path, struct muster_memory *m);

#endif
