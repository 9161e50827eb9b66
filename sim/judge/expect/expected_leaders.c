/* SPDX-License-Identifier: Apache-2.0 */
/* Checks who is elected, in order. */
#include "sim/judge/expect/expectations.h"

void expect_leaders_on_record(struct muster_world *w, uint32_t i, const struct muster_record *r)
{
    const struct muster_expectation *x = &w->scenario->expect[i];
    struct expect_state *state = &w->expect->at[i];
    if (r->kind != MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_ELECTED ||
        !w->process[r->process].claim.is_new || state->unlisted > 0)
        return;
    if (state->count < x->leader_count && select_matches(w, &x->leaders[state->count], r->process))
        state->count++;
    else
        state->unlisted = 1u + r->process;
}

void expect_leaders_at_end(struct muster_world *w, uint32_t i)
{
    const struct muster_expectation *x = &w->scenario->expect[i];
    struct expect_state *state = &w->expect->at[i];
    const unsigned election = (unsigned)state->count + 1;
    if (state->unlisted > 0)
        expect_fail(w, i,
                    EVIDENCE(EXPECTATION, .detail = "elected",
                             .node = w->process[state->unlisted - 1].name),
                    "election %u went to %s", election, w->process[state->unlisted - 1].name);
    else if (state->count < x->leader_count)
        expect_fail(w, i, EVIDENCE(EXPECTATION, .detail = "no_election"), "election %u never came",
                    election);
}
