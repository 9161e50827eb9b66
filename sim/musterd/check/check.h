/* SPDX-License-Identifier: Apache-2.0 */
/* Helpers of musterd's properties: what a record or a config means. Not for others. */
#ifndef MUSTER_SIM_CHECK_CHECK_H
#define MUSTER_SIM_CHECK_CHECK_H

#include "core/config.h"
#include "core/flat.h"
#include "core/health/health.h"
#include "core/records/records.h"
#include "core/recovery/intents.h"
#include "sim/check/handlers.h"

/* ---- configs ---- */

/* Whether the process is the core under another name, and has no hooks of its own. */
bool musterd_is_renamed(const struct muster_process *p);
/* The config of process `muster`; null when the scenario runs another. */
const struct muster_config *muster_check_config(const struct muster_world *w);
/* That of one process, as it was started with last; null for MUSTER_NOBODY, too. */
const struct muster_config *muster_check_config_of(const struct muster_world *w, uint32_t process);

/* Whom a property applies to (muster_property.applies): members of muster; those of a cluster with
 * others; of these, those that speak the native wire; those with the enhanced orchestrator; those
 * with `while_leading` or `on_change`. MUSTER_NOBODY asks for what the scenario's config says. */
bool muster_to_members(const struct muster_world *w, uint32_t process);
bool muster_to_clustered(const struct muster_world *w, uint32_t process);
bool muster_to_native_wire(const struct muster_world *w, uint32_t process);
bool muster_to_enhanced(const struct muster_world *w, uint32_t process);
bool muster_to_duty(const struct muster_world *w, uint32_t process);
bool muster_to_policies(const struct muster_world *w, uint32_t process); /* with `decide` */

/* The cluster of a process: 0, or its member where each is a cluster of its own. A property
 * keeps what it knows of a cluster in the state of the process with that number. */
uint32_t muster_check_cluster(const struct muster_world *w, uint32_t process);
/* Whether the next leader must go on with what this process has done of the cluster's actions: its
 * ledger is stored by voters (R16), and nothing that this rests on is given up. */
bool muster_check_hands_on(const struct muster_world *w, uint32_t process);
/* The same, but Redis may be the authority. The ledger then lasts only while Redis has its data. */
bool muster_check_has_ledger(const struct muster_world *w);
/* Whether all members were started last with the same authority: else nobody new leads. */
bool muster_check_agrees(const struct muster_world *w);

/* For how long a lease may last that rests on an attempt: its stated length, or else the
 * config's lease_ttl. */
muster_dur muster_check_lease_length(const struct muster_config *c, uint64_t attempt);
/* For how long a leader with this config uses it, from the sending of a renewal. */
muster_dur muster_check_lease_used(const struct muster_config *c, uint64_t attempt);
/* A length on a clock of the allowed drift, as true time, at most. */
muster_dur muster_check_with_drift(const struct muster_config *c, muster_dur length);
/* Without faults, and with a majority up, a leader is back within this length of true time. */
muster_dur muster_check_failover_bound(const struct muster_config *c);
/* The config with the longest bound that members of this scenario may be started with; null when
 * the scenario runs another process. */
const struct muster_config *muster_check_slowest_config(const struct muster_world *w);

/* ---- records ---- */

/* The config of the process of a record. */
static inline const struct muster_config *config_of(const struct muster_world *w,
                                                    const struct muster_record *r)
{
    return muster_check_config_of(w, r->process);
}

/* Read up to max flat values; what is missing or malformed stays zeroed. Returns how many came. */
uint32_t muster_check_values(struct muster_bytes data, struct muster_flat_value *ret, uint32_t max);
/* The value of a request "SET <key> <value> …", a span of it; empty: the request is another. */
struct muster_bytes muster_check_set_value(struct muster_bytes request);

/* Whether a reply says that the store has taken the member's own record; and the tags of such. */
bool muster_check_is_heartbeat_taken(const struct muster_record *r);
extern const uint8_t muster_check_heartbeat_tags[];
/* The one tag of the requests that read the ledgers of other voters. */
extern const uint8_t muster_check_ledger_tags[];

/* Whether the record shows a valid state of a voter: as its disk has acknowledged it (durable), as
 * a start has read it (in.disk), or as it is written (out.disk). */
struct muster_voter_state;
bool muster_check_durable_state(const struct muster_record *r, struct muster_voter_state *ret);
bool muster_check_read_state(const struct muster_record *r, struct muster_voter_state *ret);
bool muster_check_written_state(const struct muster_record *r, struct muster_voter_state *ret);

/* Whether the process proves by a voter state that it belongs to its cluster, and whether the
 * record shows that it has one. */
bool muster_check_needs_vote(const struct muster_world *w, uint32_t process);
bool muster_check_shows_vote(const struct muster_record *r);

/* The health as a process reads it again and again: nearly always the same text as before. */
struct muster_health_reading {
    uint8_t text[192];
    size_t size; /* 0: the text is not kept */
    struct muster_health health;
};
/* The health in this reply: all unknown when there is none to read. Null when the record is another
 * reply. Lives until the next call. */
const struct muster_health *muster_health_reading_take(struct muster_health_reading *x,
                                                       const struct muster_record *r);

/* Which of the basic orchestrator's actions a health calls for, by their index. */
#define MUSTER_CHECK_FAULTS (MUSTER_ACTION_SAFE_MODE + 1)
void muster_check_find_calls(const struct muster_health *h, const struct muster_config *c,
                             bool calls[MUSTER_CHECK_FAULTS]);

/* The value of `crash.disk` when the process finds an empty disk at its next start. */
#define DISK_LOST 2
/* Whether a disk_fault changes what stands on the disk. */
bool muster_check_damages_disk(const struct muster_record *r);
/* Whether with this record (store or ended) the store may be back in its past: it was down, or has
 * failed over, or keys that had expired count again, as its clock is set back. */
bool muster_check_shows_past(const struct muster_world *w, const struct muster_record *r);
/* Whether with this record (store or ended) the store may lack something that it had taken. */
bool muster_check_may_lose_data(const struct muster_world *w, const struct muster_record *r);
/* Whether the lease clock of a process was set back: it says nothing then of what came before. */
bool muster_check_lease_clock_went_back(const struct muster_record *r);

/* ---- tables ---- */

/* Intents that are under way. */
struct muster_check_intents {
    uint64_t at[MUSTER_RUNS_MAX]; /* 0: a free place */
};
/* Put one in the place of another; 0 for either: add, remove. */
void muster_check_replace(struct muster_check_intents *s, uint64_t old, uint64_t new);
bool muster_check_has(const struct muster_check_intents *s, uint64_t intent);
/* One of them; 0: there is none. */
uint64_t muster_check_any(const struct muster_check_intents *s);

/* Work items by intent, with room for all that the timeline can submit. */
struct muster_check_item {
    uint64_t intent;
    uint64_t granted, started; /* highest numbers: journaled, accepted by the target */
    uint64_t effects;          /* accepted by the target */
    muster_time accepted;      /* true time; of the submission */
    muster_time assigned;      /* true time; of the first assignment with the highest number */
    muster_time grant_assigned; /* the same, of the number that was granted last; 0: unknown */
    uint16_t submitter, assignee;
    uint8_t result;
    bool idempotent, ended, is_claim;
    bool is_for_the_dead;         /* that number was assigned only to members that were dead … */
    bool was_granted_to_the_dead; /* … and the last grant was of such a number */
};
struct muster_check_items {
    uint32_t count, mask;
    struct muster_check_item *at; /* in the order of arrival, so that those in use are together */
    uint32_t *index;              /* hash table by intent: 1 + a place in `at`; mask + 1 entries */
};
/* For a property whose shared state is such a table: its size and init. */
size_t muster_check_items_size(const struct muster_world *w);
void muster_check_items_init(void *self, const struct muster_world *w);
/* The item, or a new one; null when there is no room. */
struct muster_check_item *muster_check_items_take(struct muster_check_items *items,
                                                  uint64_t intent);
/* The shortest work_remembered that a member may be started with; 0 if the clock of Redis runs
 * faster than the config allows. */
muster_dur muster_check_ids_remembered(const struct muster_world *w);
/* The id in a note WORK_REFUSED. */
struct muster_bytes muster_check_refused_id(const struct muster_record *r);

/* ---- the shipped properties, in the order in which they are judged ---- */

/* clang-format off */
#define MUSTER_SAFETY_PROPERTIES(X) \
    X(one_leader) X(one_leader_per_epoch) X(one_valid_lease) X(lease_has_majority) \
    X(promise_only_rises) X(own_attempt) X(leader_record_kept) X(own_record) X(lease_from_sending) \
    X(campaign_above) X(campaigns_spread) X(voter_waits) X(state_kept) X(new_state_above) \
    X(newcomer_is_new) X(lost_lease_awaited) \
    X(electorate_kept) X(init_informed) X(twin_refuses) X(limits_said) X(unknown_read_first) \
    X(store_spared) X(reconnects_paced) X(steps_down_in_time) X(effect_epoch) X(no_late_effect) \
    X(no_stale_effect) X(sealed_first) X(effect_once) X(decided_with_quorum) X(decision_agreed) \
    X(pause_kept) X(pause_held) X(freeze_kept) X(bridge_has_lock) X(handover_kept) X(history_held) \
    X(stuck_leader_leaves) X(store_reached) X(one_leader_at_target) \
    X(cooldown_kept) X(block_is_real) X(one_terminal_record) X(concurrency_kept) \
    X(phase_restrictions_kept) X(phase_reaches_all) \
    X(limits_kept) X(blast_radius_kept) X(dry_run_runs_nothing) X(orders_found) \
    X(recurrence_counted) X(dry_run_ends) X(local_not_paused) X(orders_stand_twice) \
    X(phase_answers) X(attempts_wait) X(success_verified) X(lease_cancels) X(metadata_passed_on) \
    X(history_kept) X(work_once) X(work_for_the_healthy) X(refused_work_void) X(memory_bounded) \
    X(one_program) X(program_within_lease) X(program_restarted) X(roles_told) \
    X(pause_is_real) X(limit_is_real) X(storm_is_real) X(breaker_is_real) X(history_saved) \
    X(rises_above_targets) X(cause_is_present) X(work_result_kept) X(unrun_work_kept) \
    X(steps_called_for) X(members_take_turns) X(storm_noticed) X(cooldown_ends) \
    X(blocked_steps_return) X(handover_helps) X(stuck_member_waits) X(majority_keeps_leader) \
    X(program_goes_round) X(errors_told_once) X(room_kept) X(work_taken) X(work_id_remembered) \
    X(waits_for_deadline) X(vote_kept) X(votes_heard) X(worse_storm_blocks) X(stranger_named) \
    X(one_identity) X(subscription_watched) X(past_votes_ignored) \
    X(twin_leaves_lock) X(health_failover_kept) X(claim_once) X(policy_is_sound) \
    X(policy_state_kept) X(anomalies_forwarded) X(grants_have_outcomes) X(claim_has_room) \
    X(policy_state_inherited) X(unknown_not_retried) X(situation_is_true) \
    X(delegation_once) X(delegation_in_time) X(delegation_fenced) X(delegation_truthful) \
    X(delegation_within_lease) X(limits_at_target) X(action_within_lease) X(stranger_stays_out)
#define MUSTER_LIVENESS_PROPERTIES(X) \
    X(leader_returns) X(members_listed) X(intents_end) X(faults_answered) X(anomalies_answered) \
    X(voters_back_leader) \
    X(chains_followed) X(leadership_stable) X(decision_reaches_all) X(lock_not_left) X(twins_part) \
    X(work_ends) X(campaign_repeated) X(policy_settles)
/* clang-format on */

#define X(name) extern const struct muster_property muster_check_##name;
MUSTER_SAFETY_PROPERTIES(X)
MUSTER_LIVENESS_PROPERTIES(X)
#undef X

#endif
