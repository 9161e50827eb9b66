/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the identity of a saved finding, and recognizes failures that share it. */
#ifndef MUSTER_SIM_SHRINK_KNOWN_FINDING_H
#define MUSTER_SIM_SHRINK_KNOWN_FINDING_H

#include "sim/shrink/symptom.h"

struct muster_failure_key {
    char property[64];
    enum muster_failure_cause cause;
    char symptom[MUSTER_SYMPTOM_SIZE];
    char facts[MUSTER_SYMPTOM_SIZE]; /* the symptom that it would have without its identity */
    /* A finding up to 0.9.0 has no evidence. Its `words` are its whole message, masked. Otherwise
     * they are the start of the quote, if such a message must contain it. */
    bool is_old;
    char words[MUSTER_SYMPTOM_SIZE];
    enum muster_reason reason;
    bool has_exited, was_signaled; /* how its process has ended, if that is known */
    char command[64];              /* the start of a failed one, masked; else empty */
    uint32_t identity; /* a hash; 0: it has none */
    bool is_whole;     /* see muster_identity_is_whole */
    uint32_t outline;   /* a hash of the identity without lines and addresses; 0: it has none */
    bool is_assertion; /* the identity says where in the code it fails */
    uint32_t names, places; /* a hash of the identity without its places, and their number */
    bool has_wording;       /* it has the messages of a Go test */
    bool needs_power; /* with kills in place of its power failures, the run does not fail so */
};

struct muster_known_finding {
    const char *path; /* not owned, like the scenario */
    const struct muster_scenario *scenario;
    uint64_t origin; /* identifies the file in which it was found; 0: that is not known */
    struct muster_failure_key key;
    bool still_fails; /* with this key; otherwise it excuses nothing */
    uint64_t count;   /* of the failures like it */
};

void muster_failure_key_make(const struct muster_scenario *s, struct muster_failure f,
                             struct muster_failure_key *key);
/* The cause of a finding's failure, as far as its symptom depends on it. Files have only a name. */
enum muster_failure_cause muster_stored_cause(const struct muster_scenario *s,
                                              const char *property);
/* Whether a failure is the saved one. One saved without an identity goes by its evidence. */
bool muster_failure_is(const struct muster_failure_key *saved,
                       const struct muster_failure_key *now);
/* Whether they agree apart from their identities. */
bool muster_failure_has_facts(const struct muster_failure_key *saved,
                              const struct muster_failure_key *now);
/* Whether the saved one lacks a place that `now` has, so that its quote may be wrong as well. */
bool muster_failure_gains_place(const struct muster_failure_key *saved,
                                const struct muster_failure_key *now);
/* Whether it may be the saved one after an edit, which can move an assertion or reword it. */
bool muster_failure_resembles(const struct muster_failure_key *saved,
                              const struct muster_failure_key *now);
/* Such a failure is the same bug after any fault. A lost item or a failed check can have many. */
bool muster_failure_names_cause(const struct muster_failure_key *key);
/* Whether a known finding excuses a failure of s, a scenario to which a search has added these
 * kinds of faults. Unless the failure names its cause, they must share a kind. s may be null. */
bool muster_known_excuses(const struct muster_known_finding *known,
                          const struct muster_failure_key *now, const struct muster_scenario *s,
                          muster_fault_set added);
/* Take the failure from the key `finding` of s. Files of 0.4.0 and before have them in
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
/* The same for a finding, together with the faults in its `schedule`. */
muster_fault_set muster_finding_faults(const struct muster_scenario *s);

#endif
