/* SPDX-License-Identifier: Apache-2.0 */
/* Warns about expectations that cannot fail, or that mean less than they seem to. */
#include "sim/scenario/load/scenario_inside.h"

#include "sim/expected_window.h"
#include "sim/scenario/idle_checks.h"
#include "sim/shared_machines.h"
#include "sim/world/observe/event_filter.h"
#include "sim/match/event_names.h"

#include <stdio.h>

#define IDLE(...) ((void)snprintf(text, MUSTER_IDLE_CHECK_SIZE, __VA_ARGS__), text)
#define WARN(...) muster_complain(d, MUSTER_SEVERITY_WARNING, x->mark, __VA_ARGS__)
#define NOTE(id)  (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)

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

static bool selects(const struct muster_expectation *x, enum muster_select_kind kind)
{
    return x->has_who && x->who.kind == kind;
}

/* Whether the expectation is about the action of a `work` entry, but cannot count work items. */
static bool misses_work(const struct muster_scenario *s, const struct muster_expectation *x)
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

static bool is_counted(const struct muster_expectation *x)
{
    return x->kind == MUSTER_EXPECT_EVENT || x->kind == MUSTER_EXPECT_RESULT ||
           x->kind == MUSTER_EXPECT_TARGET || x->kind == MUSTER_EXPECT_COUNTER;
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
    const bool counts_results =
        x->kind == MUSTER_EXPECT_RESULT && !muster_is_deployment(s) && !misses_work(s, x);
    if (event != 0 && !scenario_event_can_occur(s, event))
        return IDLE("this expectation depends on the event '%s', which this process never emits",
                    muster_event_type(event)->name);
    if (x->kind == MUSTER_EXPECT_TIME && has_unreachable_limit(x))
        return IDLE("this limit cannot be exceeded, because the run or window is no longer than "
                    "it");
    if (is_counted(x) && x->min == 0 && x->max == MUSTER_ANY)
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

static void lint_count(const struct muster_scenario *s, const struct muster_expectation *x,
                       struct muster_diagnostics *d)
{
    const bool at_least_once = x->min == 1 && x->max == MUSTER_ANY;
    if (misses_work(s, x))
        WARN("this leaves out the work items that run '%s'; `result` without `subject` counts them",
             x->filter->action);
    else if (x->timing == MUSTER_EXPECT_AT && at_least_once && !x->window)
        WARN("`at` counts everything since 0s; write `by`, and `after` to narrow the window");
    else if (selects(x, MUSTER_SELECT_ALL) && x->min > 0)
        WARN("`of: all` counts all nodes together; omit it, or write one expectation per node");
    else if (selects(x, MUSTER_SELECT_FOLLOWERS) && at_least_once)
        WARN("one follower is enough for this; write `of: follower`, or one expectation per node");
}

void lint_expectation(const struct muster_scenario *s, const struct muster_expectation *x,
                      struct muster_diagnostics *d)
{
    char text[MUSTER_IDLE_CHECK_SIZE];
    const bool any_leader =
        x->negate ? selects(x, MUSTER_SELECT_FOLLOWER) || selects(x, MUSTER_SELECT_FOLLOWERS)
                  : selects(x, MUSTER_SELECT_ALL) || selects(x, MUSTER_SELECT_LEADER);
    if (x->timing == MUSTER_EXPECT_BY && x->at == 0)
        WARN("at time 0 nothing has happened yet");
    else if (muster_expectation_why_idle(s, x, text))
        WARN("%s", text);
    else if (x->kind == MUSTER_EXPECT_LEADER && any_leader)
        WARN("any leader satisfies this; write `leader: any`, or name a node with `as`");
    else if (is_counted(x))
        lint_count(s, x, d);
}
