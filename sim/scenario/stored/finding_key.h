/* SPDX-License-Identifier: Apache-2.0 */
/* The key `finding`, under which a saved failure keeps its identity. Only its `hidden` affects
 * a run. */
#ifndef MUSTER_SIM_SCENARIO_STORED_FINDING_KEY_H
#define MUSTER_SIM_SCENARIO_STORED_FINDING_KEY_H

#include "core/base/field.h"
#include "core/base/text.h"
#include "sim/document/document_parts.h"
#include "trace/reasons.h"

#define MUSTER_FINDING_FORMAT 6 /* what this release writes as `format` */

struct muster_finding {
    const char *scenario;           /* the name of the one in which it was found */
    const char *property, *message; /* of the verdict */
    const char *identity;           /* likewise; may be null or empty */
    struct muster_evidence evidence; /* likewise; up to 0.9.0 it has no reason */
    uint32_t search_runs; /* of the search that follows a replay that passes; 0: there is none */
    muster_dur search_duration; /* of those runs; 0: the finding's */
    const struct muster_doc *variables; /* a list of names that its test needs; may be null */
    /* Only read: the architecture on which its seeds failed, if that is not this one; else null. */
    const char *other_architecture;
    uint32_t wait_status; /* only read, into `evidence` */
    uint32_t format; /* only read, by migration.h; 0: it has none */
    uint32_t hidden; /* only read: see sim/judge/hidden_failures.h; 0: it is not */
};

extern const struct muster_field muster_finding_fields[];

/* Report errors in the `finding` of a scenario, if it has one, to *d. */
void muster_finding_check(const struct muster_doc *root, struct muster_diagnostics *d);
/* The `finding` of a scenario that has loaded; all zero if it has none. Its strings are root's. */
struct muster_finding muster_finding_of(const struct muster_doc *root);
/* Append a `finding`, as one line of YAML, that makes a run judge this property first. */
void muster_finding_write_hidden(struct muster_text *t, const char *property, uint32_t from);
/* The entries of its timeline that the fuzzed scenario had, as a list in *m; null if none. */
const struct muster_doc *muster_finding_own_entries(const struct muster_doc *root,
                                                    struct muster_memory *m);
/* Whether a list, which may be null, has an entry that is the same apart from `optional`. */
bool muster_entry_is_among(const struct muster_doc *entry, const struct muster_doc *list);
/* A copy of a scenario, in *m, with this `finding`. Its first three strings must not be null. For
 * real programs it records this architecture. own: the fuzzed scenario's timeline; may be null. */
const struct muster_doc *muster_finding_set(const struct muster_doc *root,
                                            const struct muster_finding *f,
                                            const struct muster_doc *own, struct muster_memory *m);

#endif
