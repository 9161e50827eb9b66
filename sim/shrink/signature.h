/* SPDX-License-Identifier: Apache-2.0 */
/* Signatures: a short name for a way to fail. The fuzzer merges the findings of musterd's own
 * properties that shrink to the same one.
 *
 *   one_valid_lease: crash leader_elected pause
 *   expect expected {by: #s, leader: any}: there is no leader: crash leader_lost
 *   no_crash take_intent: Assertion `a->next > #' failed.
 *
 * A signature starts with the property. For an expectation or a script error, the text of the
 * verdict follows, with # instead of numbers and NODE instead of members; for an assert, its
 * function and text. Except for crashes, it ends with the kinds of the last three different records
 * that matter, in alphabetical order: faults, and notes other than routine ones. It contains no
 * times, seeds, names or order, so that a bug mostly has the same signature with different seeds.
 *
 * The last records of a real program are mostly output, whatever the cause. So its signature has
 * the text of the verdict and the kinds of faults in the timeline.
 *
 * Two bugs may have the same signature, and one bug may have several, so a signature only suggests
 * what to look at first. Signatures are most useful for shrunk scenarios, which have few records
 * before the failure.
 */
#ifndef MUSTER_SIM_SHRINK_SIGNATURE_H
#define MUSTER_SIM_SHRINK_SIGNATURE_H

#include "sim/scenario.h"

#ifdef __cplusplus
extern "C" {
#endif

#define MUSTER_SIGNATURE_KINDS 3
#define MUSTER_SIGNATURE_SIZE  256

/* Data for the signature of a run. Empty when zeroed. */
struct muster_signature {
    uint16_t kind[MUSTER_SIGNATURE_KINDS]; /* the latest one is last */
    uint32_t count;
};

/* Take a record into account. Call it with every record of a run, in order. */
void muster_signature_record(struct muster_signature *s, const struct muster_record *r);

/* Write the signature of a run that failed, with the property of its verdict. text: what tells the
 * failure from others, such as the quote of its evidence. */
void muster_signature_write(const struct muster_signature *s,
                            const struct muster_scenario *scenario, const char *property,
                            const char *text, char line[MUSTER_SIGNATURE_SIZE]);

/* Write the signature of a crash, from the last words of the process. */
void muster_signature_crash(const char *text, char line[MUSTER_SIGNATURE_SIZE]);

/* Replace numbers and ids by # and members by NODE. names: the members; ends with null; may be
 * null. The result is cut off if it does not fit. */
void muster_signature_plain(const char *text, const char *const *names, char *plain, size_t size);

#ifdef __cplusplus
}
#endif

#endif
