/* SPDX-License-Identifier: Apache-2.0 */
/* Looks into and builds the documents of scenarios, for those who write one scenario from another:
 * the fuzzer, the shrinker and the explorer. New nodes live in *m. */
#ifndef MUSTER_SIM_DOCUMENT_DOCUMENT_PARTS_H
#define MUSTER_SIM_DOCUMENT_DOCUMENT_PARTS_H

#include "config/yaml/document_edit.h"

/* Whether a list that ends with null has this word. False if the word is null. */
bool muster_word_is_one_of(const char *word, const char *const *words);

/* The child with this index. Null if there is none, or if the collection is null. */
const struct muster_doc *muster_doc_child(const struct muster_doc *collection, uint32_t index);

/* A copy of a mapping without some keys; their list ends with null. */
struct muster_doc *muster_doc_without(const struct muster_doc *mapping, const char *const *keys,
                                      struct muster_memory *m);

/* A copy of a mapping, which may be null, in which a key has this value; null removes it. */
const struct muster_doc *muster_doc_with(const struct muster_doc *mapping, const char *key,
                                         const struct muster_doc *value, struct muster_memory *m);
/* Whether both exist and say the same, apart from quotes and the order of keys. */
bool muster_doc_equals(const struct muster_doc *a, const struct muster_doc *b);
/* A document as YAML without comments. */
const char *muster_doc_yaml(const struct muster_doc *root, struct muster_memory *m);
/* The lines of comments with which a text begins. */
const char *muster_text_heading(const char *text, struct muster_memory *m);

/* New scalars, such as 12 and 1.5s. */
const struct muster_doc *muster_doc_of_number(uint64_t number, struct muster_memory *m);
const struct muster_doc *muster_doc_of_duration(muster_dur duration, struct muster_memory *m);

/* Append a scalar without quotes. key: null in a list. */
void muster_doc_append_text(struct muster_doc *collection, const char *key, const char *text,
                            struct muster_memory *m);

/* Whether a scenario's document, which may be null, has `process: command`. */
bool muster_doc_runs_programs(const struct muster_doc *root);
/* Whether it runs the process of muster_default_system. */
bool muster_doc_runs_default_system(const struct muster_doc *root);

const char *muster_text_joined(const char *a, const char *b, struct muster_memory *m);
/* "PATH.KEY", or the key if the path is empty. */
const char *muster_doc_path(const char *path, const char *key, struct muster_memory *m);

#endif
