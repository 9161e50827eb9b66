/* SPDX-License-Identifier: Apache-2.0 */
/* See idle_checks.h. */
#include "sim/judge/all_runs/idle_checks.h"

#include "sim/expected_window.h"
#include "sim/match/event_names.h"
#include "sim/shared_machines.h"
#include "sim/system.h"
#include "sim/world/observe/event_filter.h"

#include <stdio.h>
#include <string.h>

#define IDLE(...) ((void)snprintf(text, MUSTER_IDLE_CHECK_SIZE, __VA_ARGS__), text)
#define NOTE(id)  (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)

bool may_run_action(const struct muster_scenario *s, const char *action)
{
    const struct muster_system *system = muster_system_of(s);
    for (uint32_t c = 0; system->action_name && c < s->config_count; c++)
        for (uint32_t i = 0; system->action_name(s->configs[c], i); i++)
            if (strcmp(system->action_name(s->configs[c], i), action) == 0)
                return true;
    return !system->action_name;
}

static bool has_no_node(uint16_t kind)
{
    return kind == MUSTER_EVENT_FIRED || kind == MUSTER_EVENT_ENDED ||
           kind == MUSTER_EVENT_PARTITION || kind == MUSTER_EVENT_HEAL ||
           kind == MUSTER_EVENT_LINK || kind == MUSTER_EVENT_STORE ||
           kind == MUSTER_EVENT_KEY_EXPIRED;
}

/* The kind of record that an expectation depends on; 0: no particular one. */
static uint16_t needed_event(const struct muster_expectation *x)
{
    if (x->kind == MUSTER_EXPECT_EVENT)
        return x->event;
    if (x->kind == MUSTER_EXPECT_MODE)
        return NOTE(FALLBACK);
    if (x->kind == MUSTER_EXPECT_CLUSTER)
        return NOTE(CONSENSUS_APPLIED);
    if (x->kind == MUSTER_EXPECT_LEADER || x->kind == MUSTER_EXPECT_LEADERS)
        return NOTE(LEADER_ELECTED);
    if (x->kind != MUSTER_EXPECT_COUNTER || x->value >= MUSTER_NUMBER_OWN)
        return 0;
    if (x->value == MUSTER_NUMBER_HELD_BACK || x->value >= MUSTER_NUMBER_RULES)
        return NOTE(ACTION_SKIPPED);
    if (x->value == MUSTER_NUMBER_RECOVERIES)
        return MUSTER_EVENT_EFFECT + MUSTER_OUT_ACTION;
    if (x->value == MUSTER_NUMBER_ELECTIONS)
        return NOTE(LEADER_ELECTED);
    return x->value == MUSTER_NUMBER_HANDOVERS ? NOTE(HANDOVER) : 0;
}

bool muster_expectation_misses_work(const struct muster_scenario *s,
                                    const struct muster_expectation *x)
{
    const bool is_note = x->kind == MUSTER_EXPECT_EVENT && x->event >= MUSTER_EVENT_NOTE;
    if (!x->filter || !x->filter->action || x->max == MUSTER_ANY ||
        !(is_note || x->filter->has_subject))
        return false;
    for (const struct muster_entry *e = s->timeline; e < s->timeline + s->entry_count; e++)
        if (e->verb == MUSTER_DO_WORK && strcmp(e->work.action, x->filter->action) == 0)
            return true;
    return false;
}

static bool has_unreachable_limit(const struct muster_expectation *x)
{
    const muster_dur window = x->window ? muster_time_min(x->window->at - x->window->from, x->at)
                                        : x->at - x->from;
    const muster_dur longest = x->value == MUSTER_NUMBER_RECOVERY_LONGEST ? x->at : window;
    return x->least == 0 && x->limit >= longest;
}

const char *muster_expectation_why_idle(const struct muster_scenario *s,
                                        const struct muster_expectation *x,
                                        char text[MUSTER_IDLE_CHECK_SIZE])
{
    const uint16_t event = needed_event(x);
    const bool counts_results = x->kind == MUSTER_EXPECT_RESULT && !muster_is_deployment(s) &&
                                !muster_expectation_misses_work(s, x);
    if (event != 0 && !scenario_event_can_occur(s, event))
        return IDLE("this expectation depends on the event '%s', which this process never emits",
                    muster_event_type(event)->name);
    if (x->kind == MUSTER_EXPECT_TIME && has_unreachable_limit(x))
        return IDLE("this limit cannot be exceeded, because the run or window is no longer than "
                    "it");
    if (muster_expectation_counts(x) && x->min == 0 && x->max == MUSTER_ANY)
        return IDLE("`at_least: 0` cannot fail; for 'never' write `count: 0`");
    if (counts_results && !muster_system_of(s)->action_name)
        return IDLE("`result` counts nothing, because this process has no configured actions; use "
                    "`target`, or a counter of your own");
    if (counts_results && !may_run_action(s, x->word))
        return IDLE("action '%.60s' is not in the config: it has no results", x->word);
    if (x->kind == MUSTER_EXPECT_EVENT && x->has_who && has_no_node(x->event))
        return IDLE("this event belongs to no node, so `of` never matches");
    return NULL;
}
