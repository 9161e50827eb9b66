/* SPDX-License-Identifier: Apache-2.0 */
/* Checks who is elected, in order: see expected_leaders.h. */
#include "sim/world/expected_leaders.h"

#include "sim/world/world_inside.h"

#include <stdio.h>

void expect_leaders_on_record(struct muster_world *w, uint32_t i, const struct muster_record *r)
{
    const struct muster_expectation *x = &w->scenario->expect[i];
    struct expect_state *state = &w->expect[i];
    if (r->kind != MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_ELECTED || state->unlisted > 0)
        return;
    if (state->count < x->leader_count && select_matches(w, &x->leaders[state->count], r->process))
        state->count++;
    else
        state->unlisted = 1u + r->process;
}

void expect_leaders_at_end(struct muster_world *w, uint32_t i)
{
    const struct muster_expectation *x = &w->scenario->expect[i];
    struct expect_state *state = &w->expect[i];
    char text[256];
    state->done = true;
    if (state->unlisted == 0 && state->count == x->leader_count)
        return;
    snprintf(text, sizeof text, "expected %.150s: election %u %s%s", x->text,
             (unsigned)state->count + 1, state->unlisted > 0 ? "went to " : "never came",
             state->unlisted > 0 ? w->process[state->unlisted - 1].name : "");
    state->failed = true;
    world_fail(w, MUSTER_RUN_UNMET, "expect", text, x->mark);
}
