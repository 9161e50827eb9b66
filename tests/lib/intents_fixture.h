/* SPDX-License-Identifier: Apache-2.0 */
/* The orchestrator of recovery_fixture.h with options of its own, and with its ledgers. For one
 * program file each. */
#ifndef MUSTER_TESTS_LIB_INTENTS_FIXTURE_H
#define MUSTER_TESTS_LIB_INTENTS_FIXTURE_H

#include "core/recovery/recovery_adapt.h"
#include "tests/lib/recovery_fixture.h"

#define S(n)     ((n)*MUSTER_SECOND)
#define COOLDOWN S(300)
#define HOUR     S(3600)
#define DAY      S(86400)

#define RESTART MUSTER_ACTION_CIRCUIT_RESTART /* local */
#define PURGE   MUSTER_ACTION_CACHE_PURGE     /* local */
#define SAFE    MUSTER_ACTION_SAFE_MODE       /* cluster */

static const struct muster_orchestrator_kind *const kind = &muster_orchestrator_recovery;
static struct muster_intents_options options;
static char text_room[MUSTER_LEDGER_TEXT_MAX + 1];

/* Begin anew, with the options and the config as they are now. */
static inline void restart_at(const struct muster_place *where)
{
    muster_basic_recovery_init(&r, &config.recovery, where, &options, BASE);
}

/* Several actions at a time and no retries; limits and blast radius have numbers, but are off. */
static inline int set_up_options(void **state)
{
    (void)set_up(state);
    for (uint32_t i = 0; i < config.recovery.action_count; i++)
        config.recovery.action[i].max_retries = 0;
    muster_intents_options_basic(&options);
    muster_limits_defaults(&options.limits);
    muster_blast_defaults(&options.blast);
    options.blast.share_ppm = MUSTER_PPM;
    options.concurrent_max = MUSTER_RUNS_MAX;
    restart_at(&place);
    return 0;
}

/* Add an action with the times of safe_mode to the config; returns its index. */
static inline uint32_t add_action(const char *name, enum muster_scope scope)
{
    struct muster_action_config *added = &config.recovery.action[config.recovery.action_count];
    *added = config.recovery.action[SAFE];
    snprintf(added->name, sizeof added->name, "%s", name);
    added->scope = scope;
    return config.recovery.action_count++;
}

/* Something calls for an action at the leader. */
static inline enum muster_result call_for(muster_time now, uint32_t action, uint32_t subject)
{
    struct muster_trigger call = {.action = action,
                                  .subject = subject,
                                  .is_true = true,
                                  .cause = MUSTER_CAUSE_MANUAL};
    struct muster_turn t = turn(now, &leader);
    clear_out();
    return muster_intents_consider_manual(&r.intents, &t, &call);
}

/* Returns the intent, which runs or is prepared. */
static inline uint64_t start(muster_time now, uint32_t action, uint32_t subject)
{
    assert_int_equal(call_for(now, action, subject), MUSTER_RESULT_SUCCESS);
    return muster_intents_runs(&r.intents, action, subject);
}

static inline void succeed(muster_time now, uint64_t intent)
{
    ended(now, intent, 1, MUSTER_RESULT_SUCCESS, &leader);
    assert_int_equal(count_notes(MUSTER_NOTE_ACTION_ENDED), 1);
}

static inline struct muster_why_not ask(muster_time now, uint32_t action)
{
    struct muster_turn t = turn(now, &leader);
    return muster_intents_ask(&r.intents, &t, action, 0);
}

static inline void advance(muster_time now, const struct muster_authority *a)
{
    struct muster_turn t = turn(now, a);
    clear_out();
    kind->advance(&r, &t);
}

/* Hand in the next version of the ledger; returns its text, which is empty if none is due. */
static inline const char *next_ledger(muster_time now, uint64_t version)
{
    struct muster_text t = muster_text_in(text_room, sizeof text_room);
    if (kind->account(&r, now, &t))
        kind->entrusted(&r, version);
    return text_room;
}

static inline const char *local_ledger(muster_time now)
{
    struct muster_text t = muster_text_in(text_room, sizeof text_room);
    (void)kind->local_ledger(&r, now, &t);
    return text_room;
}

static inline uint64_t local_version(void)
{
    return kind->local_ledger(&r, 0, NULL);
}

static inline void take_over(muster_time now, const char *ledger)
{
    muster_intents_take_over(&r.intents, now, muster_text_bytes(ledger), 0);
}

static inline const char *described(void)
{
    struct muster_text t = muster_text_in(text_room, sizeof text_room);
    muster_intents_describe(&r.intents, &t, "");
    return text_room;
}

#endif
