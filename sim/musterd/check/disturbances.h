/* SPDX-License-Identifier: Apache-2.0 */
/* The kinds of faults that have struck in a run. Some promises are true only while messages come in
 * time, whichever members crash or fall ill. Not for others. */
#ifndef MUSTER_SIM_CHECK_DISTURBANCES_H
#define MUSTER_SIM_CHECK_DISTURBANCES_H

#include "sim/musterd/check/check.h"
#include "sim/scenario.h"

/* A set of the timeline's verbs has a bit for each. */
#define VERB(id) (UINT64_C(1) << MUSTER_DO_##id)
/* The verbs, besides a partition, after which a message may be late or lost. */
#define VERBS_THAT_DELAY                                                                           \
    (VERB(PAUSE) | VERB(SLOW) | VERB(LINK) | VERB(RESET) | VERB(STORE) | VERB(TWIN))

/* The verb of a record `fired`, as a set. A fault that no entry names counts as every verb. */
uint64_t muster_check_verbs(const struct muster_world *w, const struct muster_record *fired);
/* A handler of `fired`, for a property whose shared state begins with the set of all verbs so far.
 */
void muster_check_add_verbs(void *own, struct muster_world *w, const struct muster_record *r);

/* The time until which a member's report may have been held up, given the set of all verbs so far.
 * It is 0 unless one of them delays messages or moves a clock. */
muster_time muster_check_delayed_until(const struct muster_world *w, uint64_t verbs);

/* Whether a process is so near to the store, and its disk so fast, that a renewal with this config
 * has time for a dozen round trips. */
bool muster_check_is_near(const struct muster_world *w, uint32_t process,
                          const struct muster_config *c);
/* Whether a process runs, takes part, and has done so for at least this length of true time. */
bool muster_check_is_steady(const struct muster_world *w, uint32_t process, muster_dur length);

/* For muster_property.applies: members on the native wire whose voters never change; of these,
 * those that all have one config, and are of this version. */
bool muster_to_one_electorate(const struct muster_world *w, uint32_t process);
bool muster_to_one_config(const struct muster_world *w, uint32_t process);

#endif
