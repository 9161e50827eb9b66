/* SPDX-License-Identifier: Apache-2.0 */
/* Actions, and what operators tell a process about them. Not for others. */
#ifndef MUSTER_SIM_CHECK_ORDERS_H
#define MUSTER_SIM_CHECK_ORDERS_H

#include "core/anomalies/enhanced_state.h"
#include "sim/musterd/check/check.h"

/* How actions run, by the config; null: by the defaults. */
const struct muster_intents_options *muster_check_options(const struct muster_config *c);

/* ---- actions: records out.action ---- */

/* Its name; empty: the record has none. */
struct muster_bytes muster_check_action_name(const struct muster_record *r);
/* Its index in the config; MUSTER_ACTIONS_MAX: it is not there. */
uint32_t muster_check_action(const struct muster_config *c, const struct muster_record *r);
/* Whether an action enters safe mode, as the limits count it. */
bool muster_check_is_safe_mode(const struct muster_config *c, uint64_t action);

/* Since when nothing has kept a process from handing this action out; MUSTER_NEVER: something does,
 * be it a pause, a shutdown, another action, or for a cluster action that it does not lead. */
muster_time muster_check_free_since(const struct muster_world *w, uint32_t process,
                                    uint32_t action);
/* How long it may take then: a lease, and two pauses of a chain. */
muster_dur muster_check_time_to_act(const struct muster_config *c);
/* A voter that finds no state on its disk starts no action until it has a vote, knows that it has
 * lost one, or gets a dry-run command. Keeps in *until when that wait ended: 0 if there was none,
 * and MUSTER_NEVER while it lasts. Takes commands, disk replies, durable writes and voter_unfit. */
void muster_check_await_vote(const struct muster_world *w, const struct muster_record *r,
                             muster_time *until);
/* For how long the last record of a member may be on its way, and count in a decision. */
muster_dur muster_check_time_to_hear(const struct muster_config *c);
/* Whether a refusal says that something is in the way which goes away again, and no rule about this
 * action. */
bool muster_check_is_obstacle(uint64_t result);

/* The length of the window in which a limit counts actions. */
muster_dur muster_check_limit_window(enum muster_limit limit);
/* Whether after this disk_fault a member may find a ledger that it cannot read, which counts as if
 * everything had just run. */
bool muster_check_may_damage_ledger(const struct muster_record *r);

/* Whether a process finds on its disk after a restart what it has said was there. */
bool muster_check_keeps(const struct muster_world *w);

/* ---- reports of anomalies: the text of the verb ANOMALY ---- */

struct muster_check_report {
    struct muster_bytes type;              /* unknown_anomaly when it is malformed */
    struct muster_bytes metadata;          /* empty when it is longer than it may be */
    uint32_t severity_ppm, confidence_ppm; /* or MUSTER_FACT_UNKNOWN */
    bool stands;                           /* the fault has not come again */
    bool counted;                          /* the detector says how often it has come */
};
struct muster_check_report muster_check_read_report(struct muster_bytes text);

/* Types of anomalies that are followed: more than a process keeps, for some are crowded out. */
#define MUSTER_CHECK_ANOMALIES (4 * MUSTER_ANOMALIES_MAX)
/* The policy for a type; null: there is none. */
const struct muster_chain_policy *muster_check_policy(const struct muster_enhanced_config *e,
                                                      const char *type);
/* Whether action_prepared, action_started or action_skipped is for the process's own member. */
bool muster_check_is_own(const struct muster_world *w, const struct muster_record *r);
/* Whether it is for that member's anomaly of this type, and not for a forwarded one. */
bool muster_check_answers(const struct muster_world *w, const struct muster_record *r,
                          const char *type);
/* Whether the text of a note has this part. */
bool muster_check_contains(struct muster_bytes text, const char *part);
/* The type of anomaly in the text of action_started or action_prepared, a span of it; empty: the
 * action has another cause. */
struct muster_bytes muster_check_anomaly_in(struct muster_bytes reason);
/* Whether the text of a note on an action names this type as what it is for. */
bool muster_check_names(struct muster_bytes text, const char *type);

#endif
