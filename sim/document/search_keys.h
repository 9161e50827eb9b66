/* SPDX-License-Identifier: Apache-2.0 */
/* What a search demands beyond the scenario's own checks: `strict`, on request. It becomes a key of
 * the scenario as it loads. So every input and finding carries it, and `muster run` reaches the
 * same verdict as the search, with no option. */
#ifndef MUSTER_SIM_DOCUMENT_SEARCH_KEYS_H
#define MUSTER_SIM_DOCUMENT_SEARCH_KEYS_H

#include "config/document.h"
#include "config/yaml/memory.h"

/* An option for muster_time_option_add. */
#define MUSTER_SEARCH_STRICT "--search --strict"

static inline const char *muster_search_option(bool is_strict)
{
    return is_strict ? MUSTER_SEARCH_STRICT : nullptr;
}

/* Whether `recovery` has anything to check in a scenario's document. */
bool muster_recovery_applies(const struct muster_doc *root);
/* Whether a search has written a scenario's document, as an input or a finding. Nobody has promised
 * that the system survives its faults. */
bool muster_faults_are_generated(const struct muster_doc *root);
/* The document with the keys for the option among its sources, if any. It lives in *m. */
const struct muster_doc *muster_search_keys_apply(const struct muster_doc *root,
                                                  const struct muster_sources *sources,
                                                  struct muster_memory *m);

#endif
