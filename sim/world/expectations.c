/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the expectations of a scenario: by a time, at a time, or during a time. */
#include "sim/world/expected_leaders.h"
#include "sim/world/world_inside.h"

#include <stdio.h>

static bool is_counted(const struct muster_expectation *x)
{
    return x->kind == MUSTER_EXPECT_EVENT || x->kind == MUSTER_EXPECT_RESULT ||
           x->kind == MUSTER_EXPECT_TARGET || x->kind == MUSTER_EXPECT_COUNTER;
}

static void watch_kind(struct muster_world *w, uint16_t kind)
{
    w->interest[kind_index(kind)] |= INTEREST_EXPECT;
}

static void watch_note(struct muster_world *w, enum muster_note note)
{
    watch_kind(w, (uint16_t)(MUSTER_EVENT_NOTE + note));
}

/* Subscribe to the records that can change the result of an expectation. */
static void subscribe(struct muster_world *w, const struct muster_expectation *x)
{
    switch (x->kind) {
    case MUSTER_EXPECT_LEADER:
        watch_note(w, MUSTER_NOTE_LEADER_ELECTED);
        watch_note(w, MUSTER_NOTE_LEADER_LOST);
        watch_kind(w, MUSTER_EVENT_CRASH);
        break;
    case MUSTER_EXPECT_LEADERS:
        watch_note(w, MUSTER_NOTE_LEADER_ELECTED);
        break;
    case MUSTER_EXPECT_EVENT:
        watch_kind(w, x->event);
        break;
    case MUSTER_EXPECT_MODE:
        watch_note(w, MUSTER_NOTE_FALLBACK);
        break;
    case MUSTER_EXPECT_RESULT:
        watch_note(w, MUSTER_NOTE_ACTION_ENDED);
        watch_note(w, MUSTER_NOTE_ACTION_SKIPPED);
        break;
    case MUSTER_EXPECT_TARGET:
        watch_kind(w, MUSTER_EVENT_TARGET_STARTED);
        break;
    case MUSTER_EXPECT_COUNTER:
    case MUSTER_EXPECT_TIME:
        for (uint16_t k = 0; k < WATCHED_KINDS; k++)
            if (numbers_need(w, k))
                watch_kind(w, k);
        break;
    case MUSTER_EXPECT_STATE:
        for (uint16_t k = MUSTER_EVENT_NOTE; k < WATCHED_KINDS; k++)
            watch_kind(w, k);
        break;
    }
}

static void schedule_check(struct muster_world *w, muster_time t)
{
    world_push(w, t, MUSTER_CLASS_EXPECT, world_event(w, EV_EXPECT, MUSTER_NOBODY));
}

bool expect_create(struct muster_world *w)
{
    const struct muster_scenario *s = w->scenario;
    w->expect = muster_arena_take(w->arena, (s->expect_count + 1) * sizeof *w->expect);
    if (!w->expect)
        return false;
    for (uint32_t i = 0; i < s->expect_count; i++) {
        const struct muster_expectation *x = &s->expect[i];
        w->expect[i].open = x->from == 0 && x->timing != MUSTER_EXPECT_AT;
        subscribe(w, x);
        schedule_check(w, x->at);
        if (x->from > 0)
            schedule_check(w, x->from);
    }
    return true;
}

static bool has_state(struct muster_world *w, const struct muster_expectation *x, uint32_t p)
{
    char text[1024];
    const struct muster_process *table = w->scenario->process;
    if (!w->process[p].running || !table->describe)
        return false;
    table->describe(w->process[p].self, text, sizeof text);
    size_t size = strlen(x->word);
    for (const char *at = strstr(text, x->word); at; at = strstr(at + 1, x->word))
        if ((at == text || at[-1] == ' ') && (at[size] == 0 || at[size] == ' '))
            return true;
    return false;
}

static bool leader_is_met(struct muster_world *w, const struct muster_expectation *x)
{
    uint32_t leader = select_leader(w, true);
    if (x->none)
        return leader == MUSTER_ANY;
    if (leader == MUSTER_ANY)
        return false;
    if (x->any || !x->has_who)
        return true;
    return select_matches(w, &x->who, leader) != x->negate;
}

static bool members_meet(struct muster_world *w, const struct muster_expectation *x)
{
    bool any = false;
    for (uint32_t p = 0; p < w->process_count; p++) {
        if (!w->process[p].running || (x->has_who && !select_matches(w, &x->who, p)))
            continue;
        any = true;
        bool is_met = x->kind == MUSTER_EXPECT_MODE ? w->process[p].claim.mode == x->value
                                                    : has_state(w, x, p);
        if (!is_met)
            return false;
    }
    return any;
}

static bool is_met(struct muster_world *w, uint32_t i)
{
    const struct muster_expectation *x = &w->scenario->expect[i];
    uint32_t n = w->expect[i].count;
    if (x->kind == MUSTER_EXPECT_LEADER)
        return leader_is_met(w, x);
    if (is_counted(x))
        return n >= x->min && n <= x->max;
    return members_meet(w, x);
}

static void report_unmet(struct muster_world *w, uint32_t i)
{
    const struct muster_expectation *x = &w->scenario->expect[i];
    char text[256], found[96] = "";
    uint32_t leader = select_leader(w, true);
    if (x->kind == MUSTER_EXPECT_LEADER && leader != MUSTER_ANY)
        snprintf(found, sizeof found, ": the leader is %s with epoch %llu", w->process[leader].name,
                 (unsigned long long)w->process[leader].claim.epoch);
    else if (x->kind == MUSTER_EXPECT_LEADER)
        snprintf(found, sizeof found, ": there is no leader");
    else if (x->kind == MUSTER_EXPECT_COUNTER)
        snprintf(found, sizeof found, ": it is %u", w->expect[i].count);
    else if (is_counted(x))
        snprintf(found, sizeof found, ": seen %u times", w->expect[i].count);
    snprintf(text, sizeof text, "expected %s%s", x->text, found);
    w->expect[i].failed = w->expect[i].done = true;
    world_fail(w, MUSTER_RUN_UNMET, "expect", text, x->mark);
}

/* Check an expectation now. last: its time ends now. */
static void check_expectation(struct muster_world *w, uint32_t i, bool last)
{
    const struct muster_expectation *x = &w->scenario->expect[i];
    struct expect_state *state = &w->expect[i];
    if (state->done || (!state->open && !last))
        return;
    if (x->kind == MUSTER_EXPECT_TIME) {
        if (last)
            expect_time_at_end(w, i);
        return;
    }
    if (x->kind == MUSTER_EXPECT_LEADERS) {
        if (last)
            expect_leaders_at_end(w, i);
        return;
    }
    /* A minimum count, once reached, stays reached; a maximum can be exceeded at any time. */
    if (is_counted(x)) {
        if (state->count > x->max)
            report_unmet(w, i);
        else if (last && !is_met(w, i))
            report_unmet(w, i);
        else if (last || (x->max == MUSTER_ANY && x->timing == MUSTER_EXPECT_BY && is_met(w, i)))
            state->done = true;
        return;
    }
    bool now = is_met(w, i);
    if (x->timing == MUSTER_EXPECT_BY)
        state->done = now;
    if (!now && (last || x->timing == MUSTER_EXPECT_DURING))
        report_unmet(w, i);
    if (last)
        state->done = true;
}

/* How much a record counts for an expectation that counts. */
static uint64_t count_record(struct muster_world *w, const struct muster_expectation *x,
                             const struct muster_record *r)
{
    if (x->kind == MUSTER_EXPECT_TARGET)
        return r->kind == MUSTER_EVENT_TARGET_STARTED && r->arg[3] == x->value;
    if (x->has_who && (r->process == MUSTER_NOBODY || !select_matches(w, &x->who, r->process)))
        return false;
    if (x->kind == MUSTER_EXPECT_COUNTER)
        return number_added(w, r, x->value);
    if (x->kind == MUSTER_EXPECT_EVENT)
        return r->kind == x->event;
    bool ended = r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_ENDED;
    bool skipped = r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_SKIPPED;
    if ((!ended && !skipped) || r->arg[ended ? 2 : 0] != x->value)
        return false;
    if (!x->word)
        return true;
    const uint32_t action = (uint32_t)r->arg[ended ? 3 : 1];
    const char *name =
        w->system->action_name ? w->system->action_name(w->scenario->config, action) : NULL;
    return name && strcmp(name, x->word) == 0;
}

void expect_on_record(struct muster_world *w, const struct muster_record *r)
{
    for (uint32_t i = 0; i < w->scenario->expect_count && !w->failed; i++) {
        const struct muster_expectation *x = &w->scenario->expect[i];
        struct expect_state *state = &w->expect[i];
        if (state->done || w->now < x->from || w->now > x->at)
            continue;
        if (x->kind == MUSTER_EXPECT_TIME) {
            expect_time_on_record(w, i, r);
            continue;
        }
        if (x->kind == MUSTER_EXPECT_LEADERS)
            expect_leaders_on_record(w, i, r);
        if (is_counted(x)) {
            uint64_t amount = count_record(w, x, r), room = MUSTER_ANY - 1 - state->count;
            if (amount == 0)
                continue;
            state->count += (uint32_t)(amount < room ? amount : room);
        }
        if (x->timing != MUSTER_EXPECT_AT)
            check_expectation(w, i, false);
    }
}

void expect_on_time(struct muster_world *w)
{
    for (uint32_t i = 0; i < w->scenario->expect_count && !w->failed; i++) {
        const struct muster_expectation *x = &w->scenario->expect[i];
        if (w->now >= x->from && x->timing != MUSTER_EXPECT_AT)
            w->expect[i].open = true;
        if (w->now == x->at)
            check_expectation(w, i, true);
        else if (w->now == x->from)
            check_expectation(w, i, false);
    }
}

void expect_finish(struct muster_world *w)
{
    for (uint32_t i = 0; i < w->scenario->expect_count && !w->failed; i++)
        if (!w->expect[i].done)
            check_expectation(w, i, true);
}
