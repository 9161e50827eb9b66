/* SPDX-License-Identifier: Apache-2.0 */
/* Converts between the two forms of a finding. A search works on a text that needs no other file.
 * On disk, a finding includes its scenario (short_finding.h), or is a copy of it (origin.h). */
#ifndef MUSTER_SIM_SCENARIO_STORED_STORED_FINDING_H
#define MUSTER_SIM_SCENARIO_STORED_STORED_FINDING_H

#include "sim/document/document_parts.h"
#include "sim/scenario.h"

struct muster_finding_draft {
    const struct muster_doc *root; /* needs no other file, and has the key `finding` */
    const char *text; /* an earlier state, whose heading and comments are kept */
    const char *file; /* in a directory that exists; null: it has none, so paths stay absolute */
    const struct muster_scenario *origin; /* that the search was given; may be null */
    bool is_copy;                         /* it must also load without that */
};

/* The text to store, in *m. It is a copy if no file can be included with the same result. */
const char *muster_finding_store(const struct muster_finding_draft *draft, struct muster_memory *m);

/* The document of a loaded scenario, such that it needs no other file. */
const struct muster_doc *muster_scenario_flat(const struct muster_scenario *s,
                                              struct muster_memory *m);
/* Load the text of such a document. The caller frees the result. Null on errors, which are in *d
 * with invalid marks; d may be null. */
struct muster_scenario *muster_scenario_of_text(const char *path, const char *text,
                                                const struct muster_registry *registry,
                                                struct muster_diagnostics *d);

#endif
