/* SPDX-License-Identifier: Apache-2.0 */
/* The node `n` with a coordinator and an orchestrator that the test plays. Both answer with the
 * fields of `played`, and record the node's calls. Every call must get the time of the input. */
#ifndef MUSTER_TESTS_LIB_PLAYED_PARTS_FIXTURE_H
#define MUSTER_TESTS_LIB_PLAYED_PARTS_FIXTURE_H

#include "tests/lib/node_fixture.h"

#include <string.h>

#define PLAYED_TAG       7 /* the one tag that the coordinator owns */
#define PLAYED_EPOCH     9
#define PLAYED_CALLS_MAX 2048

static struct played_parts {
    struct muster_coordinator_kind coordinator;
    struct muster_orchestrator_kind orchestrator;

    /* The answers of the coordinator. */
    struct muster_standing standing;
    const char *changes_in; /* the standing becomes `next` in this call; null: in none */
    struct muster_standing next;
    struct muster_member_view member[MUSTER_MEMBERS_MAX];
    bool has_decision;
    struct muster_agreement decision;
    struct muster_ledger ledger;

    /* The answers of the orchestrator. */
    bool is_ready, wants_cycle, follows, is_busy, has_news, withdraws;
    muster_time sample_at, deadline;
    uint64_t local_version;

    /* The last arguments that they got. */
    struct muster_self vote;
    struct muster_authority authority; /* of `advance` and `event` */
    struct muster_health health;
    uint64_t intent_base, heard, corrected_epoch;
    void *orchestrator_memory;

    const char *call[PLAYED_CALLS_MAX];
    uint32_t call_count;
} played;

/* ---- the record of calls ---- */

static inline void record_call(const char *name)
{
    assert_true(played.call_count < PLAYED_CALLS_MAX);
    played.call[played.call_count++] = name;
    if (played.changes_in && strcmp(played.changes_in, name) == 0) {
        played.standing = played.next;
        played.changes_in = NULL;
    }
}

static inline void record_call_at(const char *name, muster_time now)
{
    assert_int_equal(now, n->now);
    record_call(name);
}

/* Forget the calls and the log. */
static inline void forget_calls(void)
{
    played.call_count = 0;
    node_mark(n);
}

static inline uint32_t calls(const char *name)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < played.call_count; i++)
        count += strcmp(played.call[i], name) == 0;
    return count;
}

static inline uint32_t first_call(const char *name)
{
    uint32_t i = 0;
    assert_true(calls(name) > 0);
    while (strcmp(played.call[i], name) != 0)
        i++;
    return i;
}

/* ---- the coordinator ---- */

static inline size_t played_size(const struct muster_place *place)
{
    return 1;
}

static inline void played_init(void *self, const struct muster_config *cfg,
                               const struct muster_place *place)
{
}

static inline void played_handle(void *self, const struct muster_input *in,
                                 struct muster_effects *out)
{
    record_call("handle");
    muster_put_note(out, MUSTER_NOTE_CUSTOM, in->kind);
}

static inline bool played_owns(const void *self, uint64_t tag)
{
    return tag == PLAYED_TAG;
}

static inline const struct muster_ledger *played_ledger(const void *self)
{
    return &played.ledger;
}

static inline uint64_t played_store_ledger(void *self, muster_time now, struct muster_bytes text)
{
    record_call_at("store_ledger", now);
    return 1;
}

static inline void played_correct_ledger(void *self, muster_time now, uint64_t epoch,
                                         struct muster_bytes text)
{
    record_call_at("correct_ledger", now);
    played.corrected_epoch = epoch;
}

static inline void played_yield(void *self, muster_time now, struct muster_effects *out)
{
    record_call_at("yield", now);
}

static inline void played_vote(void *self, const struct muster_self *vote)
{
    record_call("vote");
    played.vote = *vote;
}

static inline void played_heard(void *self, muster_time now, uint64_t epoch,
                                struct muster_effects *out)
{
    record_call_at("heard", now);
    played.heard = epoch;
}

static inline void played_stalled(void *self, muster_time now)
{
    record_call_at("stalled", now);
}

static inline void played_drain(void *self)
{
    record_call("drain");
}

static inline void played_leave(void *self, muster_time now, struct muster_effects *out)
{
    played.standing.leaving = true;
    record_call_at("leave", now);
}

static inline void played_advance(void *self, muster_time now, struct muster_effects *out)
{
    record_call_at("advance", now);
}

static inline muster_time played_no_deadline(const void *self)
{
    return MUSTER_NEVER;
}

static inline struct muster_standing played_standing(const void *self, muster_time now)
{
    assert_int_equal(now, n->now);
    return played.standing;
}

static inline struct muster_member_view played_member(const void *self, muster_time now,
                                                      uint32_t index)
{
    assert_int_equal(now, n->now);
    assert_true(index < n->place.count);
    return played.member[index];
}

static inline bool played_decision(void *self, struct muster_agreement *ret_agreement)
{
    const bool has_decision = played.has_decision;
    played.has_decision = false;
    *ret_agreement = played.decision;
    return has_decision;
}

static inline void played_describe(const void *self, struct muster_text *t)
{
    muster_text_add(t, "played");
}

static inline void played_keep_lease(void *self, bool kept)
{
    record_call(kept ? "keep_lease(true)" : "keep_lease(false)");
}

static inline void played_give_up(void *self, muster_time now, struct muster_effects *out)
{
    record_call_at("give_up", now);
}

static const struct muster_coordinator_kind played_coordinator = {
    .name = "played",
    .size = played_size,
    .init = played_init,
    .handle = played_handle,
    .owns = played_owns,
    .ledger = played_ledger,
    .store_ledger = played_store_ledger,
    .correct_ledger = played_correct_ledger,
    .yield = played_yield,
    .vote = played_vote,
    .heard = played_heard,
    .stalled = played_stalled,
    .drain = played_drain,
    .leave = played_leave,
    .advance = played_advance,
    .deadline = played_no_deadline,
    .standing = played_standing,
    .member = played_member,
    .decision = played_decision,
    .describe = played_describe,
    .keep_lease = played_keep_lease,
    .give_up = played_give_up,
};

/* ---- the orchestrator ---- */

static inline size_t plan_size(const struct muster_config *cfg, const struct muster_place *place)
{
    return 1;
}

static inline void plan_init(void *self, const struct muster_config *cfg,
                             const struct muster_place *place, uint64_t intent_base)
{
    played.orchestrator_memory = self;
    played.intent_base = intent_base;
}

static inline bool plan_ready(const void *self)
{
    assert_ptr_equal(self, played.orchestrator_memory);
    return played.is_ready;
}

static inline muster_time plan_sample_at(const void *self)
{
    return played.sample_at;
}

static inline bool plan_poll(void *self, muster_time now)
{
    record_call_at("poll", now);
    return played.wants_cycle;
}

static inline void plan_cycle(void *self, struct muster_turn *t, const struct muster_sight *sight)
{
    record_call_at("cycle", t->now);
}

static inline enum muster_fallback_mode plan_observe(void *self, struct muster_turn *t,
                                                     const struct muster_sight *sight)
{
    record_call_at("observe", t->now);
    played.health = *sight->own;
    return MUSTER_MODE_PRIMARY;
}

static inline void plan_advance(void *self, struct muster_turn *t)
{
    record_call_at("orchestrator.advance", t->now);
    played.authority = *t->authority;
}

static inline muster_time plan_deadline(const void *self)
{
    return played.deadline;
}

static inline void plan_event(void *self, struct muster_turn *t, uint64_t verb,
                              struct muster_bytes text)
{
    record_call_at("event", t->now);
    played.authority = *t->authority;
}

static inline void plan_ended(void *self, struct muster_turn *t, const struct muster_input *in)
{
    record_call_at("ended", t->now);
}

static inline void plan_lost(void *self, struct muster_turn *t)
{
    record_call_at("lost", t->now);
}

static inline bool plan_agreed(void *self, struct muster_turn *t, enum muster_fallback_mode mode)
{
    record_call_at("agreed", t->now);
    return played.follows;
}

static inline bool plan_account(const void *self, muster_time now, struct muster_text *t)
{
    assert_int_equal(now, n->now);
    return played.has_news;
}

static inline void plan_entrusted(void *self, uint64_t version)
{
    played.has_news = false;
}

static inline void plan_inherit(void *self, struct muster_turn *t, struct muster_bytes text,
                                muster_dur passed)
{
    record_call_at("inherit", t->now);
}

static inline bool plan_withdraw(void *self, muster_time now, struct muster_text *t)
{
    assert_int_equal(now, n->now);
    return played.withdraws;
}

static inline uint64_t plan_local_ledger(const void *self, muster_time now, struct muster_text *t)
{
    assert_int_equal(now, n->now);
    if (t)
        muster_text_add(t, "cooldowns");
    return played.local_version;
}

static inline bool plan_recall(void *self, muster_time now, struct muster_bytes text,
                               muster_dur passed)
{
    record_call_at("recall", now);
    return muster_text_equal(text, "cooldowns");
}

static inline void plan_drain(void *self, struct muster_turn *t)
{
    record_call_at("orchestrator.drain", t->now);
}

static inline bool plan_is_idle(const void *self)
{
    return !played.is_busy;
}

static inline void plan_disk(void *self, const struct muster_input *in, struct muster_effects *out)
{
}

static inline bool plan_owns(const void *self, uint64_t tag)
{
    return false;
}

static const struct muster_orchestrator_kind played_orchestrator = {
    .name = "played",
    .size = plan_size,
    .init = plan_init,
    .ready = plan_ready,
    .sample_at = plan_sample_at,
    .poll = plan_poll,
    .cycle = plan_cycle,
    .observe = plan_observe,
    .advance = plan_advance,
    .deadline = plan_deadline,
    .event = plan_event,
    .ended = plan_ended,
    .lost = plan_lost,
    .agreed = plan_agreed,
    .account = plan_account,
    .entrusted = plan_entrusted,
    .inherit = plan_inherit,
    .withdraw = plan_withdraw,
    .local_ledger = plan_local_ledger,
    .recall = plan_recall,
    .drain = plan_drain,
    .idle = plan_is_idle,
    .drained = plan_is_idle,
    .saved = plan_is_idle,
    .disk = plan_disk,
    .owns = plan_owns,
    .describe = played_describe,
};

/* ---- situations ---- */

static inline struct muster_standing as_follower(void)
{
    return (struct muster_standing){.joined = true, .refusal = MUSTER_RESULT_SKIPPED_NOT_LEADER};
}

static inline struct muster_standing as_leader(void)
{
    struct muster_standing s = as_follower();
    s.leads = s.leadership_lasts = s.knows_newest_ledger = true;
    s.epoch = PLAYED_EPOCH;
    s.until = NODE_START + S(100);
    return s;
}

/* The leadership lasts, but nothing may start under it. */
static inline struct muster_standing as_stalled_leader(void)
{
    struct muster_standing s = as_leader();
    s.leads = false;
    return s;
}

/* n has not started. It will follow, and neither seal targets nor keep a ledger. */
static inline int with_played_parts(void **state)
{
    set_up(state);
    played = (struct played_parts){.coordinator = played_coordinator,
                                   .orchestrator = played_orchestrator,
                                   .standing = as_follower(),
                                   .is_ready = true,
                                   .sample_at = MUSTER_NEVER,
                                   .deadline = MUSTER_NEVER};
    n->parts.coordinator = &played.coordinator;
    n->parts.orchestrator = &played.orchestrator;
    n->config.seal_targets = false;
    return 0;
}

/* Start n, let a second pass, and forget the calls. */
static inline void start_played(void)
{
    node_start(n, false);
    node_wait(n, S(1));
    forget_calls();
}

static inline int started_with_played_parts(void **state)
{
    with_played_parts(state);
    start_played();
    return 0;
}

/* Forget the calls, and give n one TIMER with this standing. */
static inline void become(struct muster_standing standing)
{
    played.standing = standing;
    forget_calls();
    node_timer(n);
}

/* The standing changes during the next call with this name. */
static inline void change_standing_in(const char *call, struct muster_standing next)
{
    played.changes_in = call;
    played.next = next;
}

#endif
