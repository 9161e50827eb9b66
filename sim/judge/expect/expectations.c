/* SPDX-License-Identifier: Apache-2.0 */
/* Decides when a scenario's expectations are evaluated, and counts events for them.
 *
 * A condition is evaluated whenever the state it reads may have changed: at a node's report, after
 * a step or a fault, and when a lease expires. The last three have no event of their own; the event
 * loop calls expect_catch_up. */
#include "sim/judge/expect/expectations.h"

#include "sim/expected_window.h"
#include "sim/world/observe/event_filter.h"
#include "trace/line.h"

#include <stdarg.h>
#include <stdckdint.h>
#include <stdio.h>

#define NOTE(id) (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)

static bool is_condition(const struct muster_expectation *x)
{
    return x->kind == MUSTER_EXPECT_LEADER || x->kind == MUSTER_EXPECT_MODE ||
           x->kind == MUSTER_EXPECT_STATE || x->kind == MUSTER_EXPECT_CLUSTER;
}

static bool is_counted(const struct muster_expectation *x)
{
    return x->kind == MUSTER_EXPECT_EVENT || x->kind == MUSTER_EXPECT_RESULT ||
           x->kind == MUSTER_EXPECT_TARGET || x->kind == MUSTER_EXPECT_COUNTER;
}

/* Whether a kind of record can change who runs, leads or matches a selector, or a mode. */
static bool changes_world(uint16_t kind)
{
    switch (kind) {
    case MUSTER_EVENT_FIRED:
    case MUSTER_EVENT_ENDED:
    case MUSTER_EVENT_CRASH:
    case MUSTER_EVENT_RESTART:
    case MUSTER_EVENT_PAUSE:
    case MUSTER_EVENT_RESUME:
    case MUSTER_EVENT_CLOCK:
    case MUSTER_EVENT_HEALTH_SET:
    case NOTE(LEADER_ELECTED):
    case NOTE(LEASE_EXTENDED):
    case NOTE(LEADER_LOST):
    case NOTE(STOPPED):
    case NOTE(FALLBACK):
    case NOTE(CONSENSUS_APPLIED):
        return true;
    default:
        return false;
    }
}

/* Subscribe to the records that an expectation needs besides those. */
static void subscribe(struct muster_world *w, const struct muster_expectation *x)
{
    if (x->kind == MUSTER_EXPECT_EVENT)
        w->interest[kind_index(x->event)] |= INTEREST_EXPECT;
    for (uint16_t k = 0; x->filter && k < WATCHED_KINDS; k++)
        w->interest[k] |= muster_event_is_activity(k) ? INTEREST_EXPECT : 0;
    if (x->kind == MUSTER_EXPECT_TARGET)
        w->interest[MUSTER_EVENT_TARGET_STARTED] |= INTEREST_EXPECT;
    if (x->kind == MUSTER_EXPECT_RESULT || x->kind == MUSTER_EXPECT_TIME) {
        w->interest[NOTE(ACTION_ENDED)] |= INTEREST_EXPECT;
        w->interest[NOTE(ACTION_SKIPPED)] |= INTEREST_EXPECT;
    }
    if (x->kind == MUSTER_EXPECT_RESULT) {
        w->interest[MUSTER_IN_COMMAND] |= INTEREST_EXPECT;
        w->interest[NOTE(WORK_ACCEPTED)] |= INTEREST_EXPECT;
        w->interest[NOTE(WORK_ENDED)] |= INTEREST_EXPECT;
    }
    if (x->window)
        w->interest[kind_index(x->window->event)] |= INTEREST_EXPECT;
    for (uint16_t k = 0; x->kind == MUSTER_EXPECT_COUNTER && k < WATCHED_KINDS; k++)
        w->interest[k] |= numbers_need(w, k) ? INTEREST_EXPECT : 0;
    for (uint16_t k = 0; x->kind == MUSTER_EXPECT_STATE && k < MUSTER_EVENT_EFFECT; k++)
        w->interest[k] |= x->timing != MUSTER_EXPECT_AT ? INTEREST_EXPECT : 0;
}

static void schedule_check(struct muster_world *w, muster_time t)
{
    world_push(w, t, MUSTER_CLASS_EXPECT, world_event(w, EV_EXPECT, MUSTER_NOBODY));
}

bool expect_create(struct muster_world *w)
{
    const struct muster_scenario *s = w->scenario;
    w->expect =
        muster_arena_take(w->arena, sizeof *w->expect + s->expect_count * sizeof *w->expect->at);
    if (!w->expect)
        return false;
    w->expect_due = s->expect_count > 0 ? 0 : MUSTER_NEVER;
    for (uint16_t k = 0; s->expect_count > 0 && k < WATCHED_KINDS; k++)
        w->interest[k] |= changes_world(k) ? INTEREST_EXPECT : 0;
    for (uint32_t i = 0; i < s->expect_count; i++) {
        const struct muster_expectation *x = &s->expect[i];
        subscribe(w, x);
        w->expect->at[i].from = x->window ? MUSTER_NEVER : x->from;
        w->expect->at[i].at = x->window ? MUSTER_NEVER : x->at;
        if (x->window)
            continue;
        /* Other windows open once the events of their first instant are over. */
        w->expect->at[i].open = x->from == 0 && (x->timing == MUSTER_EXPECT_BY ||
                                                 (x->timing == MUSTER_EXPECT_DURING && x->none));
        schedule_check(w, x->at);
        if (x->from > 0)
            schedule_check(w, x->from);
    }
    return true;
}

static bool has_leader(const struct muster_world *w)
{
    for (uint32_t p = 0; p < w->process_count; p++)
        if (process_leads_until(&w->process[p]) > w->now)
            return true;
    return false;
}

static struct muster_evidence evidence_of(const struct muster_world *w, uint32_t i,
                                          const struct muster_evidence *seen)
{
    const struct muster_scenario *s = w->scenario;
    const struct muster_expectation *x = &s->expect[i];
    struct muster_evidence e = *seen;
    const char *subject = "";
    snprintf(e.quote, sizeof e.quote, "%.300s\n%.200s", x->text, seen->quote);
    if (w->now >= s->duration && w->expect->at[i].at > s->duration) /* its window is at fault */
        return e;
    if (x->kind == MUSTER_EXPECT_MODE || x->kind == MUSTER_EXPECT_CLUSTER) {
        e.reason = MUSTER_REASON_WRONG_DECISION;
    } else if (x->kind == MUSTER_EXPECT_EVENT && x->filter && x->filter->action) {
        e.reason = MUSTER_REASON_ACTION_COUNT;
        subject = x->filter->action;
    } else if (x->kind == MUSTER_EXPECT_LEADER) {
        e.reason = has_leader(w) ? MUSTER_REASON_WRONG_LEADER : MUSTER_REASON_NO_LEADER;
    } else if (x->kind == MUSTER_EXPECT_EVENT) {
        const char *own = muster_line_note(s->process->note_names, x->event);
        e.reason = MUSTER_REASON_EVENT_COUNT;
        subject = own ? own : muster_event_type(x->event)->name;
    } else if (x->kind == MUSTER_EXPECT_TARGET || (x->kind == MUSTER_EXPECT_RESULT && x->word)) {
        subject = x->kind == MUSTER_EXPECT_TARGET ? s->target[x->value].runs : x->word;
        if (*subject && strcmp(subject, "default") != 0)
            e.reason = MUSTER_REASON_ACTION_COUNT;
    }
    if (is_counted(x) && x->timing != MUSTER_EXPECT_AT && w->expect->at[i].count > x->max)
        e.record[0] = w->numbers;
    snprintf(e.subject, sizeof e.subject, "%s", subject);
    return e;
}

void expect_fail(struct muster_world *w, uint32_t i, const struct muster_evidence *seen,
                 const char *format, ...)
{
    const struct muster_expectation *x = &w->scenario->expect[i];
    char text[512], found[224];
    va_list ap;
    va_start(ap, format);
    vsnprintf(found, 160, format, ap);
    va_end(ap);
    if (x->window && w->expect->at[i].from != MUSTER_NEVER) {
        const muster_time start = w->expect->at[i].from - x->window->from;
        snprintf(found + strlen(found), sizeof found - strlen(found),
                 "; the event of `after` was at %llu.%03llu s",
                 (unsigned long long)(start / MUSTER_SECOND),
                 (unsigned long long)(start / MUSTER_MILLISECOND % 1000));
    }
    const size_t room = FAILURE_TEXT_SIZE - sizeof "expected ...: " - strlen(found);
    snprintf(text, sizeof text, "expected %.*s%s: %s", (int)room, x->text,
             strlen(x->text) > room ? "..." : "", found);
    w->expect->at[i].done = true;
    const struct muster_evidence e = evidence_of(w, i, seen);
    world_fail_with(w, MUSTER_CAUSE_EXPECTATION, "expect", &e, text, x->mark);
}

/* A `by` is met before its deadline. `after: 0s` says that any time will do. */
static void meet(struct muster_world *w, uint32_t i)
{
    const struct muster_expectation *x = &w->scenario->expect[i];
    struct expect_state *state = &w->expect->at[i];
    state->done = true;
    if (x->window && is_condition(x) && w->now == state->from)
        state->vacuity = MUSTER_VACUITY_INITIALLY;
    if (x->from == 0 && x->after_start && !x->window)
        return;
    /* Without `after`, the first election meets `leader: any`, whatever happened before it. */
    state->early = (!w->expect->had_fault && (is_condition(x) || x->has_deadline)) ||
                   (x->any && state->from == 0);
    if (w->now == 0 && (x->none || x->kind == MUSTER_EXPECT_MODE))
        state->vacuity = MUSTER_VACUITY_INITIALLY;
}

/* last: its window ends now. */
static void check_count(struct muster_world *w, uint32_t i, bool last)
{
    const struct muster_expectation *x = &w->scenario->expect[i];
    struct expect_state *state = &w->expect->at[i];
    const unsigned long long n = state->count;
    const bool is_wrong = (x->max != MUSTER_ANY && n > x->max) || (last && n < x->min);
    if (is_wrong && x->kind == MUSTER_EXPECT_COUNTER)
        expect_fail(w, i, EVIDENCE(EXPECTATION, .detail = "number", .count = n), "it is %llu", n);
    else if (is_wrong)
        expect_fail(w, i, EVIDENCE(EXPECTATION, .detail = "count", .count = n), "seen %llu times",
                    n);
    else if (last && n == 0 && x->has_who && !state->selected)
        expect_fail(w, i, EVIDENCE(EXPECTATION, .detail = "no_node"),
                    "its selector matches no node");
    else if (x->max == MUSTER_ANY && n >= x->min && x->timing == MUSTER_EXPECT_BY)
        meet(w, i);
    else if (x->max == MUSTER_ANY && n >= x->min)
        state->done = true;
}

/* Evaluate the current state. settled: it is not a state between two faults of one instant, which
 * can violate a `during` but does not meet a `by`. */
static void evaluate(struct muster_world *w, uint32_t i, bool settled)
{
    const struct muster_expectation *x = &w->scenario->expect[i];
    struct expect_state *state = &w->expect->at[i];
    if (state->done || w->now < state->from)
        return;
    if (is_counted(x) && x->has_who && !state->selected)
        state->selected = select_matches_any(w, &x->who);
    if (!is_condition(x) || !state->open)
        return;
    if (x->timing == MUSTER_EXPECT_DURING && !expect_condition_holds(w, i))
        expect_condition_fail(w, i);
    else if (x->timing == MUSTER_EXPECT_BY && settled && expect_condition_holds(w, i))
        meet(w, i);
}

static void close_window(struct muster_world *w, uint32_t i)
{
    const struct muster_expectation *x = &w->scenario->expect[i];
    if (w->expect->at[i].done)
        return;
    if (w->expect->at[i].from == MUSTER_NEVER)
        expect_fail(w, i, EVIDENCE(EXPECTATION, .detail = "after"),
                    "the event of `after` happened %u times", w->expect->at[i].starts);
    else if (w->expect->at[i].at > w->scenario->duration)
        expect_fail(w, i, EVIDENCE(EXPECTATION, .detail = "window"),
                    "the run ends before this window does, so extend `duration`");
    else if (x->kind == MUSTER_EXPECT_TIME)
        expect_time_at_end(w, i);
    else if (x->kind == MUSTER_EXPECT_LEADERS)
        expect_leaders_at_end(w, i);
    else if (is_counted(x))
        check_count(w, i, true);
    else if (!expect_condition_holds(w, i))
        expect_condition_fail(w, i);
    w->expect->at[i].done = true;
}

/* How much a record counts for an expectation that counts. work: the action of the item that ends
 * with it, or null. */
static uint64_t count_record(struct muster_world *w, const struct muster_expectation *x,
                             const struct muster_record *r, const char *work)
{
    if (x->kind == MUSTER_EXPECT_TARGET)
        return r->kind == MUSTER_EVENT_TARGET_STARTED && r->arg[3] == x->value;
    if (x->kind == MUSTER_EXPECT_COUNTER)
        return number_added(w, r, x->value);
    if (x->kind == MUSTER_EXPECT_EVENT)
        return r->kind == x->event && event_filter_matches(w, x->filter, r);
    if (work)
        return r->work_ended.result == x->value && strcmp(work, x->word) == 0 &&
               !(x->filter && x->filter->has_subject);
    bool ended = r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_ENDED;
    bool skipped = r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_SKIPPED;
    if ((!ended && !skipped) || r->arg[ended ? 2 : 0] != x->value)
        return false;
    return event_filter_matches(w, x->filter, r);
}

static void add_to_count(struct muster_world *w, uint32_t i, const struct muster_record *r,
                         const char *work)
{
    const struct muster_expectation *x = &w->scenario->expect[i];
    struct expect_state *state = &w->expect->at[i];
    const uint64_t amount = count_record(w, x, r, work);
    if (amount == 0 || (x->has_who && !select_matches_record(w, &x->who, r)))
        return;
    if (ckd_add(&state->count, state->count, amount))
        state->count = UINT64_MAX; /* above every bound */
    if (x->timing != MUSTER_EXPECT_AT)
        check_count(w, i, false);
}

/* Entries at time 0 set the scene. */
static bool is_fault(const struct muster_world *w, const struct muster_record *r)
{
    if (r->kind != MUSTER_EVENT_FIRED)
        return w->now > 0 && r->kind == MUSTER_EVENT_HEALTH_SET;
    const enum muster_verb_kind verb = w->scenario->timeline[r->arg[0]].verb;
    return w->now > 0 && verb != MUSTER_DO_NAME && verb != MUSTER_DO_WORK;
}

static void note_fault(struct muster_world *w)
{
    w->expect->had_fault = true;
    for (uint32_t i = 0; i < w->scenario->expect_count; i++)
        if (w->expect->at[i].early && w->now < w->expect->at[i].at)
            w->expect->at[i].vacuity = MUSTER_VACUITY_BEFORE_FAULTS;
}

/* Whether the record is the event of `after`. It does not belong to the window that it starts. A
 * fault has a record for each node or link that it hits, and these are one occurrence. */
static bool starts_window(struct muster_world *w, uint32_t i, const struct muster_record *r)
{
    const struct muster_window *window = w->scenario->expect[i].window;
    struct expect_state *state = &w->expect->at[i];
    if (!window || r->kind != window->event || !event_filter_matches(w, window->filter, r) ||
        (window->has_who && !select_matches_record(w, &window->who, r)))
        return false;
    const bool is_repeated = r->cause != 0 && r->cause == state->start_cause;
    state->start_cause = r->cause;
    state->starts += !is_repeated;
    if (state->starts != (window->nth > 0 ? window->nth : 1))
        return false;
    if (is_repeated)
        return true;
    state->from = w->now + window->from;
    state->at = window->at == MUSTER_NEVER ? w->scenario->duration : w->now + window->at;
    if (state->from <= w->scenario->duration)
        schedule_check(w, state->from);
    if (state->at <= w->scenario->duration && state->at >= w->now)
        schedule_check(w, state->at);
    return true;
}

void expect_on_record(struct muster_world *w, const struct muster_record *r)
{
    const char *work = expect_work_follow(w, r);
    if (r->kind == NOTE(CONSENSUS_APPLIED))
        expect_decision_follow(w, r);
    const bool changes = changes_world(r->kind);
    if (changes)
        w->expect_due = 0;
    if (changes && is_fault(w, r))
        note_fault(w);
    for (uint32_t i = 0; i < w->scenario->expect_count && !w->failed; i++) {
        const struct muster_expectation *x = &w->scenario->expect[i];
        if (x->filter)
            event_path_watch(&w->expect->at[i].path, w, x->filter, r, r->kind == x->event);
        if (x->filter && !w->expect->at[i].matched) /* the host checks that a place exists */
            w->expect->at[i].matched = x->filter->place || event_filter_matches(w, x->filter, r);
        const struct expect_state *state = &w->expect->at[i];
        if (starts_window(w, i, r) || state->done || w->now < state->from || w->now > state->at)
            continue;
        if (x->kind == MUSTER_EXPECT_TIME) {
            expect_time_on_record(w, i, r);
        } else if (x->kind == MUSTER_EXPECT_LEADERS) {
            expect_leaders_on_record(w, i, r);
        } else if (is_counted(x)) {
            add_to_count(w, i, r, work);
        } else if (x->kind == MUSTER_EXPECT_STATE && r->kind < MUSTER_EVENT_EFFECT) {
            w->expect->stepped = true;
            w->expect_due = 0;
        }
        /* `state` already shows the end of the step, while its notes are still being recorded. */
        if (changes && r->kind >= MUSTER_EVENT_NOTE && x->kind != MUSTER_EXPECT_STATE)
            evaluate(w, i, true);
    }
}

static muster_time next_lease_expiry(const struct muster_world *w)
{
    muster_time next = MUSTER_NEVER;
    for (uint32_t p = 0; p < w->process_count; p++) {
        const muster_time until = process_leads_until(&w->process[p]);
        if (until > w->now)
            next = muster_time_min(next, until);
    }
    return next;
}

bool expect_catch_up(struct muster_world *w, muster_time next)
{
    while (!w->failed && w->expect_due <= next && w->expect_due != MUSTER_NEVER) {
        if (w->expect_due > w->now)
            w->now = w->expect_due - 1;
        const bool instant_is_over = next > w->now;
        for (uint32_t i = 0; i < w->scenario->expect_count && !w->failed; i++) {
            const struct muster_expectation *x = &w->scenario->expect[i];
            w->expect->at[i].open |= instant_is_over && w->expect->at[i].from == 0;
            evaluate(w, i,
                     instant_is_over || (w->expect->stepped && x->kind == MUSTER_EXPECT_STATE));
        }
        w->expect->stepped = false;
        w->expect_due = muster_time_add(instant_is_over ? next_lease_expiry(w) : w->now, 1);
    }
    return !w->failed;
}

void expect_on_time(struct muster_world *w)
{
    for (uint32_t i = 0; i < w->scenario->expect_count && !w->failed; i++) {
        w->expect->at[i].open |= w->now >= w->expect->at[i].from;
        evaluate(w, i, true);
        if (w->now == w->expect->at[i].at)
            close_window(w, i);
    }
}

void expect_finish(struct muster_world *w)
{
    for (uint32_t i = 0; i < w->scenario->expect_count; i++)
        event_path_warn(&w->expect->at[i].path, w, w->scenario->expect[i].filter);
    for (uint32_t i = 0; i < w->scenario->expect_count && !w->failed; i++)
        close_window(w, i);
}
