/* SPDX-License-Identifier: Apache-2.0 */
/* What a search adds to a scenario: `strict` on request, and `recovery` for a test suite, which its
 * faults may delay. Both become keys of the scenario as it loads. So every input and finding has
 * them, and `muster run` reaches the same verdict as the search, with no option. */
#ifndef MUSTER_SIM_DOCUMENT_SEARCH_KEYS_H
#define MUSTER_SIM_DOCUMENT_SEARCH_KEYS_H

#include "config/document.h"
#include "config/yaml/memory.h"

/* Options for muster_time_option_add. */
#define MUSTER_SEARCH        "--search"
#define MUSTER_SEARCH_STRICT "--search --strict"

static inline const char *muster_search_option(bool is_strict)
{
    return is_strict ? MUSTER_SEARCH_STRICT : MUSTER_SEARCH;
}

/* Whether `recovery` has anything to check in a scenario's document. */
bool muster_recovery_applies(const struct muster_doc *root);
/* Whether it has a group with `test: true`, and neither load nor checks around that. `duration` is
 * then the time limit of the tests, unless the key `recovery` gives them more. */
bool muster_only_runs_suite(const struct muster_doc *root);
/* Whether a search has written a scenario's document, as an input or a finding. Nobody has promised
 * that the system survives its faults, and the search may have added `recovery`. */
bool muster_faults_are_generated(const struct muster_doc *root);
/* The document with the keys for the option among its sources, if any. It lives in *m. */
const struct muster_doc *muster_search_keys_apply(const struct muster_doc *root,
                                                  const struct muster_sources *sources,
                                                  struct muster_memory *m);

#endif
