/* SPDX-License-Identifier: Apache-2.0 */
/* Checks expectations that give a time a limit: for how long nobody leads, how long a recovery
 * takes. Each time is judged when it ends, so that a failure can say how long it was. */
#include "sim/judge/expect/expectations.h"

#include <stdio.h>

#define SECONDS "%llu.%03llu s"
#define SECONDS_OF(t)                                                                              \
    (unsigned long long)((t) / MUSTER_SECOND), (unsigned long long)((t) / MUSTER_MILLISECOND % 1000)

static void report(struct muster_world *w, uint32_t i, const struct measured_time *m,
                   muster_time from, muster_dur length)
{
    const struct muster_expectation *x = &w->scenario->expect[i];
    char who[MUSTER_NODE_NAME_MAX + 32] = "nobody led for";
    if (x->value == MUSTER_NUMBER_RECOVERY_LONGEST)
        snprintf(who, sizeof who, "the fault of %s lasted", w->scenario->names[m->member]);
    expect_fail(w, i, EVIDENCE(EXPECTATION, .detail = "too_long"),
                "%s " SECONDS "%s from " SECONDS " to " SECONDS, who, SECONDS_OF(length),
                x->value == MUSTER_NUMBER_LEADERLESS ? " in all, the last time" : ",",
                SECONDS_OF(from), SECONDS_OF(w->now));
}

/* Whether such a time counts for the expectation. The time before the first leader does if the
 * expectation says from when on it measures, or if nobody leads until its end. */
static bool is_meant(const struct muster_expectation *x, const struct measured_time *m, bool last)
{
    if (x->value == MUSTER_NUMBER_FIRST_LEADER || x->value == MUSTER_NUMBER_RECOVERY_LONGEST)
        return m->number == x->value;
    return m->number == MUSTER_NUMBER_LEADERLESS_LONGEST ||
           (m->number == MUSTER_NUMBER_FIRST_LEADER && (x->after_start || last));
}

/* Whether an interval that is still running leaves the expectation undecided. A window or a range
 * may include an outage on purpose, and a gap that is shorter than an earlier one is routine. */
static bool is_unfinished(const struct muster_world *w, const struct muster_expectation *x,
                          muster_dur length)
{
    const uint64_t *longest = w->counting.numbers.value;
    if (x->value == MUSTER_NUMBER_FIRST_LEADER)
        return true;
    if (x->value == MUSTER_NUMBER_RECOVERY_LONGEST)
        return length > longest[MUSTER_NUMBER_RECOVERY_LONGEST];
    return w->expect->at[x - w->scenario->expect].at == w->scenario->duration && x->least == 0 &&
           length > longest[MUSTER_NUMBER_LEADERLESS_LONGEST];
}

/* Judge a time that ends now. last: only for this expectation. */
static void judge(struct muster_world *w, uint32_t i, const struct measured_time *m, bool last)
{
    const struct muster_expectation *x = &w->scenario->expect[i];
    struct expect_state *state = &w->expect->at[i];
    if (!is_meant(x, m, last))
        return;
    muster_time from = x->value == MUSTER_NUMBER_RECOVERY_LONGEST
                           ? m->from
                           : muster_time_max(m->from, state->from);
    muster_dur length = w->now - from;
    if (last && is_unfinished(w, x, length))
        state->vacuity = MUSTER_VACUITY_UNFINISHED;
    state->count++;
    if (x->value == MUSTER_NUMBER_LEADERLESS)
        length += state->measured;
    state->measured = length > state->measured ? length : state->measured;
    if (length > x->limit)
        report(w, i, m, from, length);
}

void expect_time_on_record(struct muster_world *w, uint32_t i, const struct muster_record *r)
{
    if (w->counting.ended.record == r->number)
        judge(w, i, &w->counting.ended, false);
}

void expect_time_at_end(struct muster_world *w, uint32_t i)
{
    const struct counting *c = &w->counting;
    struct measured_time runs = {.number = c->has_led ? MUSTER_NUMBER_LEADERLESS_LONGEST
                                                      : MUSTER_NUMBER_FIRST_LEADER,
                                 .from = c->led_until};
    if (c->led_until < w->now)
        judge(w, i, &runs, true);
    for (uint32_t m = 0; m < w->scenario->members && !w->expect->at[i].done; m++) {
        runs = (struct measured_time){MUSTER_NUMBER_RECOVERY_LONGEST, m, c->fault_since[m], 0};
        if (c->fault_since[m] != MUSTER_NEVER)
            judge(w, i, &runs, true);
    }
    const struct muster_expectation *x = &w->scenario->expect[i];
    struct expect_state *state = &w->expect->at[i];
    if (!state->done && state->measured < x->least)
        expect_fail(w, i, EVIDENCE(EXPECTATION, .detail = "too_short"), "it was only " SECONDS,
                    SECONDS_OF(state->measured));
    if (x->value == MUSTER_NUMBER_RECOVERY_LONGEST && state->count == 0)
        state->vacuity = MUSTER_VACUITY_UNMEASURED;
}
