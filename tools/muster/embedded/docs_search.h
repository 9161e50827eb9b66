/* SPDX-License-Identifier: Apache-2.0 */
/* Full-text search in the embedded manual. */
#ifndef MUSTER_TOOLS_DOCS_SEARCH_H
#define MUSTER_TOOLS_DOCS_SEARCH_H

#include "config/yaml/memory.h"

/* Print the pages that have all words in one section, best first, each with its best section and a
 * line of it. A word matches the beginning of a word in the text, in either ASCII case. words: at
 * least one, none empty, ending with null. Sections that also have `phrase` come first; it may be
 * null. False, without output, if no page matches. */
bool muster_docs_search(struct muster_memory *memory, const char *const *words, const char *phrase);

#endif
