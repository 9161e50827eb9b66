/* SPDX-License-Identifier: Apache-2.0 */
/* The verbs of the timeline by enum muster_verb_kind, and the kinds of faults that they are. */
#include "sim/verb.h"

#define X(id, name) extern const struct muster_timeline_verb muster_verb_##name;
MUSTER_VERBS(X)
#undef X

#define X(id, name) &muster_verb_##name,
const struct muster_timeline_verb *const muster_verbs[MUSTER_VERB_COUNT + 1] = {MUSTER_VERBS(X)
                                                                                    NULL};
#undef X

const char *const muster_fault_names[MUSTER_FAULT_COUNT + 1] = {
#define X(id, name) name,
    MUSTER_FAULTS(X)
#undef X
        NULL};

enum muster_fault muster_fault_of(const struct muster_entry *e)
{
    const struct muster_timeline_verb *v = muster_verbs[e->verb];
    return v->fault_of ? v->fault_of(e) : v->fault;
}
