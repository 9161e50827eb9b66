/* SPDX-License-Identifier: Apache-2.0 */
/* See vacuity.h. */
#include "sim/judge/all_runs/vacuity.h"

#include "sim/expected_window.h"
#include "sim/judge/expect/expectations.h"
#include "sim/world/observe/event_filter.h"

static uint8_t bits_of(const struct muster_world *w, uint32_t i)
{
    const struct expect_state *state = &w->expect->at[i];
    if (!state->done)
        return MUSTER_VACUITY_UNCHECKED;
    if (state->starts > 1 && w->scenario->expect[i].window->nth == 0)
        return MUSTER_VACUITY_FIRST_ONLY;
    if (event_filter_may_be_mistyped(w, w->scenario->expect[i].filter) && !state->matched)
        return MUSTER_VACUITY_UNMATCHED;
    return state->vacuity ? state->vacuity : MUSTER_VACUITY_TESTED;
}

void muster_vacuity_add(const struct muster_arena *a, uint8_t *bits)
{
    const struct muster_world *w = (const struct muster_world *)(const void *)a->base;
    assert(a->used >= sizeof *w && w->arena == a);
    const uint32_t count = w->scenario->expect_count;
    for (uint32_t i = 0; i < count; i++)
        __atomic_fetch_or(&bits[i], bits_of(w, i), __ATOMIC_RELAXED);
}

bool muster_vacuity_fails(uint8_t bits)
{
    return bits == MUSTER_VACUITY_UNMEASURED;
}

const char *muster_vacuity_warning(uint8_t bits)
{
    if (bits & MUSTER_VACUITY_FIRST_ONLY)
        return "the event of `after` happened more than once, and only the first was checked; "
               "say which one is meant, as in `after: {event: crash, nth: 1}`";
    if (bits & MUSTER_VACUITY_TESTED)
        return NULL;
    if (bits & MUSTER_VACUITY_BEFORE_FAULTS)
        return "this expectation was already met before a fault; set `after` to the time "
               "of the fault, or to 0s if that is intended";
    if (bits & MUSTER_VACUITY_INITIALLY)
        return "this expectation is met by the initial state of its window; start that later with "
               "`after`, or use `at` or `during`";
    if (bits & MUSTER_VACUITY_UNFINISHED)
        return "the measured interval was still running when this expectation ended, so it may "
               "exceed the limit; extend `duration` or the window";
    if (bits & MUSTER_VACUITY_UNMEASURED)
        return "nothing was measured: `recovery` covers only faults in a node's `health`; for "
               "failovers use `leaderless`";
    if (bits & MUSTER_VACUITY_UNMATCHED)
        return "the filter of this expectation matched no event of any kind; compare its "
               "`action`, `path`, `port` or `peer` with a trace";
    if (bits & MUSTER_VACUITY_UNCHECKED)
        return "this expectation was left unchecked because the expected failure ended the run; "
               "end it earlier with `by`, or remove it";
    return NULL;
}
