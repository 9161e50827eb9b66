/* SPDX-License-Identifier: Apache-2.0 */
/* Migrates the keys that earlier releases named differently, or that no longer exist. This is the
 * part of sim/scenario/stored/migration.h that the daemon needs, too. */
#ifndef MUSTER_CONFIG_NODE_OLD_KEYS_H
#define MUSTER_CONFIG_NODE_OLD_KEYS_H

#include "config/document.h"
#include "config/yaml/memory.h"

struct muster_old_key {
    const char *key;     /* null ends a table */
    const char *current; /* its name today; null: it has been removed */
    const char *warning; /* follows the quoted key in a message; null: there is none */
    const char *usual;   /* a value that causes no warning, as recordings have it; may be null */
};

/* Those of a member's config. */
extern const struct muster_old_key muster_old_config_keys[];

/* The row of a key, or null. */
const struct muster_old_key *muster_old_key_find(const struct muster_old_key *table,
                                                 const char *key);
/* The mapping with today's keys: itself if it has no old one, and otherwise a copy in *m with the
 * same positions. Null and other nodes are returned as they are. A value under both of its names
 * is an error in *d. */
const struct muster_doc *muster_old_keys_migrate(const struct muster_old_key *table,
                                                 const struct muster_doc *mapping,
                                                 struct muster_memory *m,
                                                 struct muster_diagnostics *d);

#endif
