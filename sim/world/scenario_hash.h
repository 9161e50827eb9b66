/* SPDX-License-Identifier: Apache-2.0 */
/* Hashes of scenarios, for recognizing runs that have been simulated before. They may change
 * with any version. */
#ifndef MUSTER_SIM_WORLD_SCENARIO_HASH_H
#define MUSTER_SIM_WORLD_SCENARIO_HASH_H

#include "sim/scenario.h"

/* Each returns `hash` combined with its other arguments. text and node may be null. */
uint64_t muster_hash_mix(uint64_t hash, const char *text, uint64_t number);
uint64_t muster_hash_document(uint64_t hash, const struct muster_doc *node);
uint64_t muster_hash_entry(uint64_t hash, const struct muster_scenario *s, uint32_t index);

/* A hash of a document's sections. Their order does not count, nor does that of the keys of
 * `cluster`, because the shrinker sorts them. */
uint64_t muster_hash_sections(const struct muster_doc *root, bool (*is_left_out)(const char *key));

/* The item of the document's timeline that an entry was loaded from. */
const struct muster_doc *muster_entry_item(const struct muster_scenario *s,
                                           const struct muster_entry *e);

#endif
