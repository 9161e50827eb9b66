/* SPDX-License-Identifier: Apache-2.0 */
/* What the log makes of a record: see log_words.h. */
#include "live/log/log_words.h"

#include "core/anomalies/enhanced_config.h"
#include "core/work/work_submitter.h"

#include <string.h>

/* The word at an index of a list; null if the list is shorter. */
#define WORD(list, value) ((value) < sizeof(list) / sizeof *(list) ? (list)[value] : NULL)

static uint16_t note_of(const struct muster_record *r)
{
    return r->kind >= MUSTER_EVENT_NOTE ? (uint16_t)(r->kind - MUSTER_EVENT_NOTE)
                                        : MUSTER_NOTE_NONE;
}

/* ---- levels ---- */

static bool is_planned(uint64_t reason)
{
    return reason == MUSTER_LOST_SHUTDOWN || reason == MUSTER_LOST_STEP_DOWN ||
           reason == MUSTER_LOST_SWITCHOVER || reason == MUSTER_LOST_REELECTION;
}

enum muster_live_level muster_log_level_of(const struct muster_record *r)
{
    switch (note_of(r)) {
    case MUSTER_NOTE_NONE:
    case MUSTER_NOTE_LEASE_EXTENDED:
    case MUSTER_NOTE_CONSENSUS:
    case MUSTER_NOTE_WORK_ASSIGNED:
    case MUSTER_NOTE_WORK_GRANTED:
    case MUSTER_NOTE_HISTORY_DURABLE:
    case MUSTER_NOTE_CONDITION_VALUES:
        return MUSTER_LIVE_DEBUG;
    case MUSTER_NOTE_DUPLICATE_ID:
    case MUSTER_NOTE_BOOTSTRAP_REFUSED:
    case MUSTER_NOTE_VOTER_UNFIT:
    case MUSTER_NOTE_ORDERS_LOST:
    case MUSTER_NOTE_FOREIGN_CLUSTER:
    case MUSTER_NOTE_WRONG_CLUSTER:
    case MUSTER_NOTE_POLICY_FAULT:
        return MUSTER_LIVE_ERROR;
    case MUSTER_NOTE_DELEGATION_ENDED:
        return r->data.size > 0 ? MUSTER_LIVE_WARNING : MUSTER_LIVE_INFO;
    case MUSTER_NOTE_POLICY_STATE:
        return r->policy_state.lost ? MUSTER_LIVE_WARNING : MUSTER_LIVE_INFO;
    case MUSTER_NOTE_PROMISE_FAILED:
    case MUSTER_NOTE_STALLED:
    case MUSTER_NOTE_LOCAL_COOLDOWNS_LOST:
    case MUSTER_NOTE_PROGRAM_FAILED:
    case MUSTER_NOTE_ON_CHANGE_FAILED:
    case MUSTER_NOTE_STUCK:
    case MUSTER_NOTE_RECORD_RESTORED:
    case MUSTER_NOTE_UNHEALTHY:
    case MUSTER_NOTE_STORE_LOST:
    case MUSTER_NOTE_DELEGATION_DECLINED:
    case MUSTER_NOTE_WORK_REFUSED:
    case MUSTER_NOTE_WORK_ALERT:
    case MUSTER_NOTE_SETTING_DIFFERS:
    case MUSTER_NOTE_NEWCOMER_WAITS:
    case MUSTER_NOTE_MEMBER_GONE:
    case MUSTER_NOTE_HANDOVER_REFUSED:
    case MUSTER_NOTE_PAUSE_REFUSED:
    case MUSTER_NOTE_PHASE_REFUSED:
    case MUSTER_NOTE_DRY_RUN_REFUSED:
    case MUSTER_NOTE_VOTER_INIT_REFUSED:
    case MUSTER_NOTE_POLICY_REFUSED:
    case MUSTER_NOTE_POLICY_UNCONFIRMED:
        return MUSTER_LIVE_WARNING;
    case MUSTER_NOTE_LEADER_LOST:
        return is_planned(r->leader_lost.reason) ? MUSTER_LIVE_INFO : MUSTER_LIVE_WARNING;
    case MUSTER_NOTE_WORK_ENDED:
        return r->work_ended.result == MUSTER_RESULT_SUCCESS || r->work_ended.restated
                   ? MUSTER_LIVE_INFO
                   : MUSTER_LIVE_WARNING;
    case MUSTER_NOTE_STORM:
        return r->storm.storm == MUSTER_STORM_ON ? MUSTER_LIVE_WARNING : MUSTER_LIVE_INFO;
    case MUSTER_NOTE_STORE_ERROR: /* every Redis that has just started answers NOSCRIPT */
        return r->store_error.reaction == MUSTER_REACTION_LOAD_SCRIPT ? MUSTER_LIVE_DEBUG
                                                                      : MUSTER_LIVE_WARNING;
    default:
        return MUSTER_LIVE_INFO;
    }
}

/* ---- names ---- */

const char *muster_log_word_of(const struct muster_record *r, const char *argument, uint64_t value,
                               const struct muster_words *words)
{
    const char *word = muster_word_of(r, argument, value, words);
    if (word || muster_word_is_time(argument))
        return word;
    if (value == UINT64_MAX)
        return note_of(r) == MUSTER_NOTE_HEALTH ? "unknown" : "none";
    return NULL;
}

static const char *phase_name(const struct muster_config *config, uint64_t phase)
{
    const struct muster_enhanced_config *enhanced = config ? config->enhanced : NULL;
    return enhanced && phase < enhanced->phases.phase_count ? enhanced->phases.phase[phase].name
                                                            : "none";
}

const char *muster_log_name_of(const struct muster_record *r, const char *argument, uint64_t value,
                               const struct muster_words *words, const struct muster_config *config)
{
    static const char *const statuses[] = {"ok", "refused", "unknown", "disk full", "disk error"};
    static const char *const storms[] = {"none", "on", "over", "acknowledged"};
    static const char *const endpoints[] = {"store", "health"};
    static const char *const operations[] = {NULL, "read", "write", "append", "sync", "trim"};
#define X(id, text) (text),
    static const char *const work_refusals[] = {MUSTER_WORK_REFUSALS(X)};
#undef X
    const uint16_t note = note_of(r);
    const bool is_of_phase = note == MUSTER_NOTE_PHASE || note == MUSTER_NOTE_PHASE_REFUSED;
    if (strcmp(argument, "phase") == 0 || (is_of_phase && strcmp(argument, "from") == 0))
        return phase_name(config, value);
    if (strcmp(argument, "successor") == 0)
        return value < words->member_count ? words->members[value] : "none";
    if (strcmp(argument, "action") == 0) /* one that the config has is a word already */
        return "unknown";
    if (note == MUSTER_NOTE_WORK_REFUSED)
        return WORD(work_refusals, value);
    if (strcmp(argument, "status") == 0)
        return WORD(statuses, value);
    if (strcmp(argument, "storm") == 0)
        return WORD(storms, value);
    if (strcmp(argument, "endpoint") == 0)
        return WORD(endpoints, value);
    return strcmp(argument, "operation") == 0 ? WORD(operations, value) : NULL;
}
