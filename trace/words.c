/* SPDX-License-Identifier: Apache-2.0 */
/* The words for the numbers in records. */
#include "trace/words.h"

#include "core/anomalies/condition.h"
#include "core/anomalies/response.h"
#include "core/health/fallback.h"
#include "core/health/health.h"

#include <string.h>

/* Most words differ in their first letters, and need no call. */
static inline bool is(const char *word, const char *other)
{
    return word[0] == other[0] && strcmp(word, other) == 0;
}

static bool is_one_of(const char *word, const char *const *words)
{
    for (; *words; words++)
        if (is(word, *words))
            return true;
    return false;
}

bool muster_word_is_time(const char *argument)
{
    static const char *const names[] = {"until",       "not_after", "clock",   "timeout",
                                        "late",        "delay",     "step",    "latency_min",
                                        "latency_max", "term_at",   "kill_at", NULL};
    return is_one_of(argument, names);
}

bool muster_word_is_signed(const char *argument)
{
    static const char *const names[] = {"step", "drift", NULL};
    return is_one_of(argument, names);
}

static bool is_member(const struct muster_record *r, const char *argument)
{
    static const char *const names[] = {"from", "to", "member", "subject", NULL};
    /* In these records `from` and `to` are endpoints or modes, not members. */
    bool endpoints = r->kind == MUSTER_EVENT_PARTITION || r->kind == MUSTER_EVENT_HEAL ||
                     r->kind == MUSTER_EVENT_LINK ||
                     r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_FALLBACK ||
                     r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_PHASE ||
                     r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_PHASE_REFUSED;
    return !endpoints && is_one_of(argument, names);
}

static bool is_endpoint(const struct muster_record *r, const char *argument)
{
    static const char *const names[] = {"from", "to", "endpoint", NULL};
    bool has = r->kind == MUSTER_EVENT_PARTITION || r->kind == MUSTER_EVENT_HEAL ||
               r->kind == MUSTER_EVENT_RESET;
    if (muster_event_is_net(r->kind))
        return is(argument, "peer");
    return has && is_one_of(argument, names);
}

#define X(id, text) text,
static const char *const lost_words[] = {MUSTER_LOST(X)};
static const char *const refusal_words[] = {MUSTER_REFUSALS(X)};
static const char *const reaction_words[] = {MUSTER_REACTIONS(X)};
static const char *const init_refusal_words[] = {MUSTER_INIT_REFUSALS(X)};
#undef X
static const char *const outcome_words[] = {"none", "decided", "no_quorum", "split_brain"};
static const char *const class_words[] = {"failed", "degraded", "healthy"};
static const char *const clock_words[] = {"lease", "wall", "store"};
static const char *const end_words[] = {"exited", "stopped", "killed", "skipped"};
static const char *const stop_words[] = {"leader_lost", "shutdown", "handover"};
static const char *const program_words[] = {NULL,   "start",       "extend",
                                            "stop", "tell_leader", "tell_follower"};

/* The word at an index of a list; null if the list is shorter. */
#define WORD(list, value) ((value) < sizeof(list) / sizeof *(list) ? (list)[value] : NULL)

/* The word for an argument of an anomaly note: the decision, or a value that is unknown. */
static const char *anomaly_text(const char *argument, uint64_t value)
{
    if (is(argument, "decision"))
        return value < MUSTER_DECISION_COUNT ? muster_decision_text((enum muster_decision)value)
                                             : NULL;
    return value == MUSTER_FACT_UNKNOWN ? "unknown" : NULL;
}

const char *muster_word_of(const struct muster_record *r, const char *argument, uint64_t value,
                           const struct muster_words *words)
{
    if (is_endpoint(r, argument) && value < words->endpoint_count)
        return words->endpoints[value];
    if (r->kind == MUSTER_EVENT_RESET && value >= words->member_count)
        return "store";
    if (r->kind == MUSTER_EVENT_CLOCK && is(argument, "which"))
        return WORD(clock_words, value);
    uint16_t note = r->kind >= MUSTER_EVENT_NOTE ? (uint16_t)(r->kind - MUSTER_EVENT_NOTE) : 0;
    if (is_member(r, argument))
        return value < words->member_count ? words->members[value] : NULL;
    if (is(argument, "action"))
        return value < words->action_count ? words->actions[value] : NULL;
    if (is(argument, "result"))
        return muster_result_text(value);
    if (note == MUSTER_NOTE_LEADER_LOST && is(argument, "reason"))
        return WORD(lost_words, value);
    if ((note == MUSTER_NOTE_HANDOVER_REFUSED || note == MUSTER_NOTE_PAUSE_REFUSED) &&
        is(argument, "reason"))
        return WORD(refusal_words, value);
    if (note == MUSTER_NOTE_VOTER_INIT_REFUSED && is(argument, "reason"))
        return WORD(init_refusal_words, value);
    if (note == MUSTER_NOTE_PROGRAM_STOPPING && is(argument, "reason"))
        return WORD(stop_words, value);
    if (r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_PROGRAM && is(argument, "operation"))
        return WORD(program_words, value);
    if (is(argument, "how"))
        return WORD(end_words, value);
    if (note == MUSTER_NOTE_FALLBACK && is(argument, "cause"))
        return muster_fallback_cause_text(value);
    if (note == MUSTER_NOTE_CONSENSUS && is(argument, "outcome"))
        return WORD(outcome_words, value);
    if (note == MUSTER_NOTE_ANOMALY || note == MUSTER_NOTE_ANOMALY_FORWARDED)
        return anomaly_text(argument, value);
    if (note == MUSTER_NOTE_HEALTH && is(argument, "class"))
        return WORD(class_words, value);
    if (is(argument, "reaction"))
        return WORD(reaction_words, value);
    if (is(argument, "mode") || (note == MUSTER_NOTE_FALLBACK && is(argument, "from")))
        return muster_mode_text(value);
    if (is(argument, "circuit"))
        return muster_circuit_text(value);
    if (is(argument, "type") && words->message_names)
        for (uint64_t i = 0; words->message_names[i]; i++)
            if (i == value)
                return words->message_names[i];
    return NULL;
}
