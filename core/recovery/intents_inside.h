/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with intents.h: functions that the files listed there share. Each of them calls
 * only those that come after it here. Not for other folders. */
#ifndef MUSTER_CORE_RECOVERY_INTENTS_INSIDE_H
#define MUSTER_CORE_RECOVERY_INTENTS_INSIDE_H

#include "core/recovery/intents.h"

/* The text of a note: action, member, cause and remedy, each bounded. */
#define INTENT_NOTE_MAX 256

/* A run's ledger_version until the next version of the ledger has its number. */
#define NEXT_LEDGER_VERSION UINT64_MAX

/* Whether a place has an intent of a cluster action. */
static inline bool is_cluster(const struct muster_intents *intents, const struct muster_run *run)
{
    return run->state != MUSTER_RUN_NONE &&
           intents->cfg->action[run->record.action].scope == MUSTER_SCOPE_CLUSTER;
}

static inline bool keeps_recent_runs(const struct muster_intents *intents)
{
    return intents->policy || intents->options.takes_turns ||
           muster_has_member_cooldowns(intents->cfg);
}

static inline void add_recent_run(struct muster_recent_runs *recent, muster_time now,
                                  const struct muster_history_record *r, uint8_t result)
{
    const struct muster_recent_run run = {muster_recent_clock(recent, now), r->action, r->subject,
                                          result};
    muster_recent_add(recent, run, r->epoch);
}

/* ---- intents.c ---- */

/* Give a closed breaker to each action from this one on. */
void intents_init_breakers(struct muster_intents *intents, uint32_t first);
/* Fill the record that an intent on this trigger begins with, or that tells what stopped it. */
void intents_record(struct muster_history_record *record, const struct muster_trigger *trigger,
                    muster_time now);
/* Begin an intent that no rule stops; there is a free place (asserted). */
void intents_start(struct muster_intents *intents, struct muster_turn *t,
                   const struct muster_trigger *trigger);

/* ---- attempts.c ---- */

/* Hand the run's newest attempt to the executor, past its breaker. */
void attempt_start(struct muster_intents *intents, const struct muster_turn *t,
                   struct muster_run *run);
/* Tell the breaker how the newest attempt ended. */
void attempt_ended(struct muster_intents *intents, const struct muster_turn *t,
                   struct muster_run *run, uint64_t result);
/* Whether there may be another attempt after one that ended so. */
bool attempt_may_follow(const struct muster_intents *intents, const struct muster_turn *t,
                        const struct muster_run *run, uint64_t result);
/* Make the next attempt, at once or after a wait. */
void attempt_follow(struct muster_intents *intents, const struct muster_turn *t,
                    struct muster_run *run, uint64_t result);

/* ---- intents_under_way.c ---- */

/* The first rule that stops an action before it has started … */
struct muster_why_not intents_ask_rules(const struct muster_intents *intents,
                                        const struct muster_turn *t,
                                        const struct muster_trigger *trigger);
/* … and whether the rules still let an intent go on. */
bool intents_may_go_on(const struct muster_intents *intents, const struct muster_turn *t,
                       const struct muster_run *run, enum muster_moment moment);

#endif
