/* SPDX-License-Identifier: Apache-2.0 */
/* For `muster explain`: the names in summaries that no table of properties, faults or patterns
 * describes. tests/cli/test_explain.py finds those that are missing. */
#ifndef MUSTER_TOOLS_SUMMARY_NAMES_H
#define MUSTER_TOOLS_SUMMARY_NAMES_H

struct muster_summary_name {
    const char *name, *kind;
    const char *page; /* for `muster docs` */
    const char *meaning;
};

/* Static. It ends with a null name. */
extern const struct muster_summary_name muster_summary_names[];

#endif
