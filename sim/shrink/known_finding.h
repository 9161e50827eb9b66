/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the identity of a saved finding, and recognizes failures that share it. */
#ifndef MUSTER_SIM_SHRINK_KNOWN_FINDING_H
#define MUSTER_SIM_SHRINK_KNOWN_FINDING_H

#include "sim/shrink/symptom.h"

struct muster_failure_key {
    char property[64];
    char message[MUSTER_SYMPTOM_SIZE]; /* the symptom, which includes the property */
};

struct muster_known_finding {
    const char *path; /* not owned, like the scenario */
    const struct muster_scenario *scenario;
    struct muster_failure_key key;
    bool still_fails; /* with this key; otherwise it excuses nothing */
    uint64_t count;   /* of the failures like it */
};

void muster_failure_key_make(const struct muster_scenario *s, const char *property,
                             const char *message, struct muster_failure_key *key);
/* Take the property and message from the key `finding` of s. Files of 0.4.0 and before have them in
 * a comment in `text`, the file of s. False if there is neither. */
bool muster_failure_key_read(const struct muster_scenario *s, const char *text,
                             struct muster_failure_key *key);
/* Whether a finding comes from the scenario with this name. */
bool muster_finding_comes_from(const struct muster_scenario *finding, const char *name);
/* Whether a file operation triggers any entry of the timeline. */
bool muster_aims_at_files(const struct muster_scenario *s);
/* The kinds of faults in a timeline, apart from healing and from the entries of the fuzzed
 * scenario. own: its timeline; null: the `finding` of s names them, if there are any. */
muster_fault_set muster_added_faults(const struct muster_scenario *s, const struct muster_doc *own);

#endif
