/* SPDX-License-Identifier: Apache-2.0 */
/* Counts the numbers of a run, record by record: see sim/numbers.h. */
#include "core/health/health.h"
#include "sim/world/world_inside.h"

#include <stdio.h>

#define NOTE(id) (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)
#define ACTION   (MUSTER_EVENT_EFFECT + MUSTER_OUT_ACTION)

bool muster_number_describe(uint32_t number, const char *const *own,
                            struct muster_number_type *ret_type)
{
    static const struct muster_number_type types[] = {
#define X(id, name, is_time, label, what) {name, label, what, is_time},
        MUSTER_NUMBERS(X)
#undef X
    };
    if (number < MUSTER_NUMBER_RULES) {
        *ret_type = types[number];
        return true;
    }
    const char *name = NULL;
    if (number < MUSTER_NUMBER_OWN)
        name = muster_result_text(MUSTER_RESULT_SKIPPED_COOLDOWN + number - MUSTER_NUMBER_RULES);
    for (uint32_t i = 0; number >= MUSTER_NUMBER_OWN && own && own[i]; i++)
        if (i == number - MUSTER_NUMBER_OWN)
            name = own[i];
    *ret_type = (struct muster_number_type){.name = name, .label = name};
    return name != NULL;
}

/* ---- counters ---- */

static bool has_counter(const struct muster_world *w, uint64_t counter)
{
    struct muster_number_type type;
    return counter < MUSTER_COUNTERS_MAX &&
           muster_number_describe(MUSTER_NUMBER_OWN + (uint32_t)counter,
                                  w->scenario->process->counter_names, &type);
}

/* The number that a record raises, and by how much; MUSTER_NUMBER_COUNT: none. */
static uint32_t find_raised(const struct muster_world *w, const struct muster_record *r,
                            uint64_t *ret_amount)
{
    *ret_amount = 1;
    switch (r->kind) {
    case NOTE(LEADER_ELECTED):
        return w->process[r->process].claim.is_new ? MUSTER_NUMBER_ELECTIONS : MUSTER_NUMBER_COUNT;
    case NOTE(HANDOVER):
        return MUSTER_NUMBER_HANDOVERS;
    case NOTE(ACTION_STARTED):
        return MUSTER_NUMBER_RECOVERIES;
    case ACTION: /* named actions begin with ACTION_STARTED; attempts and seals follow */
        return w->system->action_name ? MUSTER_NUMBER_COUNT : MUSTER_NUMBER_RECOVERIES;
    case NOTE(ACTION_SKIPPED):
        if (r->action_skipped.result < MUSTER_RESULT_SKIPPED_COOLDOWN ||
            r->action_skipped.result >= MUSTER_RESULT_COUNT)
            return MUSTER_NUMBER_COUNT; /* of a process that is not ours */
        return MUSTER_NUMBER_RULES +
               (uint32_t)(r->action_skipped.result - MUSTER_RESULT_SKIPPED_COOLDOWN);
    case MUSTER_EVENT_EXECUTED:
        return MUSTER_NUMBER_STORE_COMMANDS;
    case NOTE(COUNTED):
        *ret_amount = r->counted.amount;
        return has_counter(w, r->counted.counter) ? MUSTER_NUMBER_OWN + (uint32_t)r->counted.counter
                                                  : MUSTER_NUMBER_COUNT;
    default:
        return MUSTER_NUMBER_COUNT;
    }
}

static bool is_rule(uint32_t number)
{
    return number >= MUSTER_NUMBER_RULES && number < MUSTER_NUMBER_OWN;
}

uint64_t number_added(const struct muster_world *w, const struct muster_record *r, uint32_t number)
{
    uint64_t amount;
    uint32_t raised = find_raised(w, r, &amount);
    return raised == number || (number == MUSTER_NUMBER_HELD_BACK && is_rule(raised)) ? amount : 0;
}

/* ---- times ---- */

static void end_time(struct muster_world *w, uint32_t longest, uint32_t member, muster_time from)
{
    uint64_t *value = &w->counting.numbers.value[longest];
    muster_dur length = w->now - from;
    w->counting.ended = (struct measured_time){longest, member, from, w->numbers};
    *value = length > *value ? length : *value;
}

muster_time process_leads_until(const struct process *x)
{
    if (!x->running || x->paused || x->stopped || !x->claim.leads)
        return 0;
    return x->claim.has_lease ? muster_clock_when(&x->lease, x->claim.until) : MUSTER_NEVER;
}

/* Something that decides who leads may have changed. */
static void look_for_leader(struct muster_world *w)
{
    struct counting *c = &w->counting;
    muster_time until = 0;
    for (uint32_t p = 0; p < w->process_count; p++)
        until = muster_time_max(until, process_leads_until(&w->process[p]));
    if (until <= w->now) {
        c->led_until = muster_time_min(c->led_until, w->now);
        return;
    }
    if (!c->has_led) {
        c->numbers.value[MUSTER_NUMBER_FIRST_LEADER] = w->now;
        c->ended = (struct measured_time){MUSTER_NUMBER_FIRST_LEADER, 0, 0, w->numbers};
    } else if (c->led_until < w->now) {
        c->numbers.value[MUSTER_NUMBER_LEADERLESS] += w->now - c->led_until;
        end_time(w, MUSTER_NUMBER_LEADERLESS_LONGEST, 0, c->led_until);
    }
    c->has_led = true;
    c->led_until = until;
}

static bool is_healthy(struct muster_bytes text)
{
    struct muster_health h;
    muster_health_parse(&h, text);
    return h.system == MUSTER_SYSTEM_HEALTHY && h.failed_components == 0 &&
           h.degraded_components == 0 && h.circuit == MUSTER_CIRCUIT_CLOSED &&
           h.retry == MUSTER_RETRY_STABLE;
}

static void end_fault(struct muster_world *w, uint32_t member)
{
    muster_time *since = &w->counting.fault_since[member];
    if (*since != MUSTER_NEVER)
        end_time(w, MUSTER_NUMBER_RECOVERY_LONGEST, member, *since);
    *since = MUSTER_NEVER;
}

static void on_health(struct muster_world *w, const struct muster_record *r)
{
    muster_time *since = &w->counting.fault_since[r->process];
    if (is_healthy(r->data))
        end_fault(w, r->process);
    else
        *since = muster_time_min(*since, w->now);
}

/* For whom an action was is known until muster_observe takes its end into account. */
static void on_action_ended(struct muster_world *w, const struct muster_record *r)
{
    const struct muster_open_action *open = w->process[r->process].observed.open;
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (open[i].intent == r->action_ended.intent && r->action_ended.intent != 0 &&
            r->action_ended.result == MUSTER_RESULT_SUCCESS && open[i].subject < MUSTER_MEMBERS_MAX)
            end_fault(w, (uint32_t)open[i].subject);
}

/* ---- the run ---- */

static void fail_uncounted(struct muster_world *w, const struct muster_record *r)
{
    char text[160];
    snprintf(text, sizeof text, "%s counts with counter %llu, which counter_names does not name",
             w->process[r->process].name, (unsigned long long)r->counted.counter);
    world_fail_with(w, MUSTER_CAUSE_VIOLATION, "counter_names", EVIDENCE(INVALID_OUTPUT), text,
                    (struct muster_mark){0});
}

static const uint16_t kinds[] = {
    NOTE(LEADER_ELECTED), NOTE(LEASE_EXTENDED),  NOTE(LEADER_LOST),       NOTE(STOPPED),
    NOTE(HANDOVER),       NOTE(ACTION_STARTED),  NOTE(ACTION_ENDED),      NOTE(ACTION_SKIPPED),
    NOTE(COUNTED),        MUSTER_EVENT_CRASH,    MUSTER_EVENT_PAUSE,      MUSTER_EVENT_RESUME,
    MUSTER_EVENT_CLOCK,   MUSTER_EVENT_EXECUTED, MUSTER_EVENT_HEALTH_SET, ACTION,
};

void numbers_create(struct muster_world *w)
{
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        w->interest[kind_index(kinds[i])] |= INTEREST_NUMBERS;
    for (uint32_t i = 0; i < MUSTER_MEMBERS_MAX; i++)
        w->counting.fault_since[i] = MUSTER_NEVER;
}

bool numbers_need(const struct muster_world *w, uint16_t kind)
{
    return (w->interest[kind_index(kind)] & INTEREST_NUMBERS) != 0;
}

void numbers_on_record(struct muster_world *w, const struct muster_record *r)
{
    uint64_t amount;
    if (r->kind == MUSTER_EVENT_EXECUTED) { /* nearly all records here */
        w->counting.numbers.value[MUSTER_NUMBER_STORE_COMMANDS]++;
        return;
    }
    uint32_t raised = find_raised(w, r, &amount);
    if (raised < MUSTER_NUMBER_COUNT)
        w->counting.numbers.value[raised] += amount;
    switch (r->kind) {
    case NOTE(LEADER_ELECTED):
    case NOTE(LEASE_EXTENDED):
    case NOTE(LEADER_LOST):
    case NOTE(STOPPED):
    case MUSTER_EVENT_CRASH:
    case MUSTER_EVENT_PAUSE:
    case MUSTER_EVENT_RESUME:
    case MUSTER_EVENT_CLOCK:
        look_for_leader(w);
        break;
    case MUSTER_EVENT_HEALTH_SET:
        on_health(w, r);
        break;
    case NOTE(ACTION_ENDED):
        on_action_ended(w, r);
        break;
    case NOTE(COUNTED):
        if (raised == MUSTER_NUMBER_COUNT)
            fail_uncounted(w, r);
        break;
    default:
        break;
    }
}

void numbers_finish(struct muster_world *w, struct muster_numbers *ret_numbers)
{
    struct counting *c = &w->counting;
    uint64_t *value = c->numbers.value;
    if (!c->has_led)
        value[MUSTER_NUMBER_FIRST_LEADER] = w->now;
    if (c->led_until < w->now) {
        value[MUSTER_NUMBER_LEADERLESS] += w->now - c->led_until;
        end_time(w, MUSTER_NUMBER_LEADERLESS_LONGEST, 0, c->led_until);
    }
    for (uint32_t i = 0; i < MUSTER_MEMBERS_MAX; i++)
        end_fault(w, i);
    for (uint32_t i = MUSTER_NUMBER_RULES; i < MUSTER_NUMBER_OWN; i++)
        value[MUSTER_NUMBER_HELD_BACK] += value[i];
    *ret_numbers = c->numbers;
}
