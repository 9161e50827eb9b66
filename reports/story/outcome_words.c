/* SPDX-License-Identifier: Apache-2.0 */
/* How an action, a leadership or a count of votes has ended, in words. */
#include "core/coordinator/votes.h"
#include "core/notes.h"
#include "reports/story/teller.h"

static const char *const results[MUSTER_RESULT_COUNT] = {
    [MUSTER_RESULT_SUCCESS] = "success",
    [MUSTER_RESULT_FAILED] = "failed",
    [MUSTER_RESULT_TIMED_OUT] = "timed out",
    [MUSTER_RESULT_UNVERIFIED] = "done, but the fault is still there",
    [MUSTER_RESULT_FENCED] = "refused, because a newer leader is known",
    [MUSTER_RESULT_CANCELLED] = "cancelled",
    [MUSTER_RESULT_UNKNOWN] = "nobody knows whether it ran",
    [MUSTER_RESULT_SKIPPED_COOLDOWN] = "it is still cooling down",
    [MUSTER_RESULT_SKIPPED_DRY_RUN] = "this is a dry run",
    [MUSTER_RESULT_SKIPPED_PHASE_RESTRICTION] = "the present phase forbids it",
    [MUSTER_RESULT_SKIPPED_RATE_LIMIT] = "it ran too often lately",
    [MUSTER_RESULT_SKIPPED_CONCURRENCY] = "another action is running",
    [MUSTER_RESULT_SKIPPED_NOT_LEADER] = "only the leader may",
    [MUSTER_RESULT_SKIPPED_NO_QUORUM] = "too few members have voted",
    [MUSTER_RESULT_SKIPPED_STORE_LOST] = "the store is out of reach",
    [MUSTER_RESULT_SKIPPED_PAUSED] = "recovery is paused, or the member is starting or stopping",
    [MUSTER_RESULT_SKIPPED_BLAST_RADIUS] = "too many members are unhealthy",
    [MUSTER_RESULT_SKIPPED_DISABLED] = "the config forbids it",
    [MUSTER_RESULT_CONDITION_NOT_MET] = "its condition is not met",
    [MUSTER_RESULT_SKIPPED_CIRCUIT_OPEN] = "its circuit is open",
};

static const char *const reasons_lost[MUSTER_LOST_COUNT] = {
    [MUSTER_LOST_EXPIRED] = "its lease ran out",
    [MUSTER_LOST_DEADLINE] = "no majority has confirmed it in time",
    [MUSTER_LOST_RECORD_GONE] = "the store does not name it any more",
    [MUSTER_LOST_PROMISED_HIGHER] = "it has voted for a newer leader",
    [MUSTER_LOST_FENCED] = "a target knows a newer leader",
    [MUSTER_LOST_SHUTDOWN] = "it is stopping",
    [MUSTER_LOST_DUPLICATE] = "a second process has its name",
    [MUSTER_LOST_STEP_DOWN] = "an operator asked it to",
    [MUSTER_LOST_SWITCHOVER] = "an operator named a successor",
    [MUSTER_LOST_ORIGIN_LOCK] = "the legacy lock is gone",
    [MUSTER_LOST_STALLED] = "it stalls too often to act",
    [MUSTER_LOST_GAVE_UP] = "it gave up",
    [MUSTER_LOST_STUCK] = "it cannot act, and another member can",
    [MUSTER_LOST_PROGRAM] = "its program keeps failing",
    [MUSTER_LOST_NO_PROGRAM] = "it lacks the singleton service",
    [MUSTER_LOST_UNHEALTHY] = "it is unhealthy",
    [MUSTER_LOST_REELECTION] = "it takes a new epoch, which all voters can back",
};

const char *result_words(uint64_t result)
{
    return result < MUSTER_RESULT_COUNT && results[result] ? results[result] : "?";
}

const char *lost_words(uint64_t reason)
{
    return reason < MUSTER_LOST_COUNT ? reasons_lost[reason] : NULL;
}

const char *vote_words(uint64_t outcome)
{
    return outcome == MUSTER_OUTCOME_DECIDED       ? "enough of them agree"
           : outcome == MUSTER_OUTCOME_SPLIT_BRAIN ? "too few of them agree, so nothing is decided"
                                                   : "they are too few, so nothing is decided";
}
