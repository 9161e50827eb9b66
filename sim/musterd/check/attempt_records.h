/* SPDX-License-Identifier: Apache-2.0 */
/* The attempts of an orchestrator, wherever their commands run. Not for others.
 *
 * An attempt that runs on its subject has notes at the leader instead of an ACTION effect and an
 * ACTION input. The subject has those two, but has decided nothing. A property about decisions
 * therefore defines ATTEMPT_HANDLERs, and lists them with ON_ATTEMPT and ON_RESULT. They get the
 * leader's notes as the effect and the input, and nothing of the subject. */
#ifndef MUSTER_SIM_CHECK_ATTEMPT_RECORDS_H
#define MUSTER_SIM_CHECK_ATTEMPT_RECORDS_H

#include "sim/musterd/check/check.h"

struct muster_attempt_room {
    struct muster_record record;
    uint8_t data[3 * MUSTER_FLAT_HEAD + MUSTER_NAME_MAX + MUSTER_NODE_NAME_MAX];
};

/* Returns r, or its translation in *room, whose data has only the action and the subject. Null if
 * it is a subject's. */
const struct muster_record *muster_check_attempt(const struct muster_world *w,
                                                 const struct muster_record *r,
                                                 struct muster_attempt_room *room);
/* Whether an ACTION effect or input belongs to a command that runs for another member. */
bool muster_check_is_granted(const struct muster_world *w, const struct muster_record *r);
/* For muster_property.applies: members that have an action with `runs_on: subject`. */
bool muster_to_delegating(const struct muster_world *w, uint32_t process);

#define ATTEMPT_HANDLER(name, type, own)                                                           \
    static void name##_of(type *own, struct muster_world *w, const struct muster_record *r);       \
    static void name(void *own, struct muster_world *w, const struct muster_record *r)             \
    {                                                                                              \
        struct muster_attempt_room room;                                                           \
        r = muster_check_attempt(w, r, &room);                                                     \
        if (r)                                                                                     \
            name##_of(own, w, r);                                                                  \
    }                                                                                              \
    static void name##_of(type *own, struct muster_world *w, const struct muster_record *r)

/* clang-format off */
#define ON_ATTEMPT(handler) {EFFECT(ACTION), handler}, {NOTE(ACTION_DELEGATED), handler}
#define ON_RESULT(handler)  {INPUT(ACTION), handler}, {NOTE(DELEGATION_ENDED), handler}
/* clang-format on */

#endif
