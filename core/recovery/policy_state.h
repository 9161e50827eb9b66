/* SPDX-License-Identifier: Apache-2.0 */
/* The durable state of a recovery policy (policy.h).
 *
 * Between decisions the state exists only as the text that goes into the ledger. A leader therefore
 * decides from exactly what its successor would inherit. In the ledger it is two words:
 *
 *   @policy:<name>:<keys>:<values>:<member keys>{:<hash of a member's name>=<values>} <lost>
 *
 * Lists are separated by commas, and values are hexadecimal. Members whose values are all 0 are
 * left out, and a state that is all 0 is empty. */
#ifndef MUSTER_CORE_RECOVERY_POLICY_STATE_H
#define MUSTER_CORE_RECOVERY_POLICY_STATE_H

#include "core/base/text.h"
#include "core/recovery/policy.h"

#define MUSTER_POLICY_TEXT_MAX   1024 /* bytes after the name */
#define MUSTER_POLICY_LEDGER_MAX (MUSTER_POLICY_TEXT_MAX + MUSTER_NAME_MAX + 12)

struct muster_policy_state {
    bool is_lost;
    char text[MUSTER_POLICY_TEXT_MAX + 1];
};

/* The user's structs. */
struct muster_policy_values {
    uint64_t cluster[MUSTER_POLICY_STATE_MAX / sizeof(uint64_t)];
    uint64_t member[MUSTER_MEMBERS_MAX][MUSTER_POLICY_STATE_MAX / sizeof(uint64_t)];
};

/* The config's policy, if it has `decide`; else null. */
static inline const struct muster_policy *muster_deciding_policy(const struct muster_config *c)
{
    return c->policy && c->policy->decide ? c->policy : NULL;
}

static inline bool muster_policy_has_state(const struct muster_policy *p)
{
    return p->state || p->member_state;
}

/* Fill the structs of the cluster and its members. False: a value other than 0 was left out,
 * because it is malformed or out of range, or its key or member is unknown. */
bool muster_policy_decode(const struct muster_policy *p, const struct muster_place *place,
                          const char *text, struct muster_policy_values *ret_values);
/* Returns null, or a constant that says why these values cannot be stored. */
const char *muster_policy_encode(const struct muster_policy *p, const struct muster_place *place,
                                 const struct muster_policy_values *values,
                                 char ret_text[MUSTER_POLICY_TEXT_MAX + 1]);

/* Append the ledger's two words. */
void muster_policy_to_ledger(const struct muster_policy *p, const struct muster_policy_state *s,
                             struct muster_text *t);
/* The state in a ledger. It is lost if the ledger has none of this policy, or only part of it can
 * be decoded. */
void muster_policy_from_ledger(const struct muster_policy *p, const struct muster_place *place,
                               struct muster_bytes ledger, struct muster_policy_state *ret_state);

/* Append " n2.restarts=3 n2.drained=true" for the fields that are not 0. */
void muster_policy_describe(const struct muster_policy *p, const struct muster_place *place,
                            const struct muster_policy_state *s, struct muster_text *t);

#endif
