/* SPDX-License-Identifier: Apache-2.0 */
/* Notices when a node sends a lower number than it has sent before. Terms, versions and sequence
 * numbers usually rise, so a rare kind of rollback suggests that a run came close to a bug.
 *
 * Only text messages are read: their named fields, and the first number without a name. */
#ifndef MUSTER_SIM_COVERAGE_ROLLBACKS_H
#define MUSTER_SIM_COVERAGE_ROLLBACKS_H

#include "sim/world.h"

#define MUSTER_ROLLBACK_KINDS  512
#define MUSTER_ROLLBACK_FIELDS 8 /* of each node; later ones are ignored */

/* The first time of each kind in a run; 0: never. A kind is a hash of the field, the types of both
 * messages, and whether they answered messages that differ in more than numbers. */
struct muster_rollbacks {
    muster_time at[MUSTER_ROLLBACK_KINDS];
};

/* The observer of one run. Zero it and *result, and set the first two fields. */
struct muster_rollback_watch {
    struct muster_rollbacks *result;
    uint32_t salt; /* keeps the kinds of different scenarios apart */

    struct {
        uint32_t heard; /* hash of the words of the last message that it received */
        struct muster_highest_number {
            uint64_t value;
            uint32_t field, class, heard; /* class 0: unused */
        } highest[MUSTER_ROLLBACK_FIELDS];
    } node[MUSTER_MEMBERS_MAX];
};

/* Take a member's record into account. class: its muster_event_class. */
void muster_rollback_record(struct muster_rollback_watch *x, const struct muster_record *r,
                            uint32_t class);

#endif
