/* SPDX-License-Identifier: Apache-2.0 */
/* A key of the store that is written once and sent with many commands. The names of a cluster and
 * its members do not change while a member runs. */
#ifndef MUSTER_CORE_RECORDS_STORE_KEY_H
#define MUSTER_CORE_RECORDS_STORE_KEY_H

#include "core/flat.h"
#include "core/records/records.h"

struct muster_store_key {
    size_t size;
    char text[MUSTER_KEY_MAX];
};

/* id: of a member; null for a key of the cluster. */
void muster_store_key_init(struct muster_store_key *key, const char *cluster, const char *name,
                           const char *id);

/* Append the key to a command. */
static inline void muster_store_key_put(const struct muster_store_key *key,
                                        struct muster_flat_writer *w)
{
    muster_flat_bytes(w, MUSTER_FLAT_BULK, key->text, key->size);
}

#endif
