/* SPDX-License-Identifier: Apache-2.0 */
/* The symptom of a failure: its property, and its identity or else its evidence without the parts
 * that vary from run to run. Shrinking keeps the symptom, and failures of one scenario that share
 * it are one finding. */
#ifndef MUSTER_SIM_SHRINK_SYMPTOM_H
#define MUSTER_SIM_SHRINK_SYMPTOM_H

#include "sim/cause.h"
#include "sim/scenario.h"
#include "trace/failure_evidence.h"

/* Well below the size of a message, whose end is cut at a place that depends on its data. */
#define MUSTER_SYMPTOM_SIZE 384

/* All that code may know of a failure, so not its message. The parts belong to a verdict, a result
 * or a finding. */
struct muster_failure {
    enum muster_failure_cause cause;
    const char *property, *identity; /* identity: see sim/cause.h; may be null */
    const struct muster_evidence *evidence;
};
#define MUSTER_FAILURE_OF(x)                                                                       \
    ((struct muster_failure){(x)->cause, (x)->property, (x)->identity, &(x)->evidence})

#define MUSTER_FACTS_SIZE 1024

/* Write the parts of the evidence that tell failures apart as one text, which is yet to be masked.
 * Returns `facts`. */
const char *muster_evidence_facts(const struct muster_evidence *e,
                                  char facts[static MUSTER_FACTS_SIZE]);
/* s: the scenario, for the names of nodes; may be null. */
void muster_symptom_write(const struct muster_scenario *s, struct muster_failure f,
                          char symptom[static MUSTER_SYMPTOM_SIZE]);
/* Take the identity of a crash of simulated C code from its last words: the failed assertion with
 * its file and line, or the place of the fault. Empty if they have neither. */
void muster_crash_identify(const char *words, char identity[static MUSTER_IDENTITY_SIZE]);
/* Whether the evidence adds nothing to this identity, which may be null. */
bool muster_identity_is_whole(const char *identity);

/* Append a message with # for data (word_class.h) or a list of data, #s for a duration, and one
 * space for any white space. Names of tests stay. A node of `names`, which ends with null and may
 * be null, becomes the name of its group in s, or NODE. s may be null. */
struct muster_text;
void muster_message_mask(const char *message, const char *const *names,
                         const struct muster_scenario *s, struct muster_text *t);

#endif
