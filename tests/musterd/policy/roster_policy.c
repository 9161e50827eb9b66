/* SPDX-License-Identifier: Apache-2.0 */
/* Accepts messages that name a member, with and without a text. */
#include "core/recovery/policy.h"

struct state {
    uint32_t told;
};

static void decide(struct muster_situation *s)
{
    struct state *state = s->state;
    s->state_lost = false;
    if (!s->command)
        return;
    state->told++;
    muster_policy_accept(s);
}

const struct muster_policy roster_policy = {
    .name = "roster",
    .actions = (const char *const[]){"act", NULL},
    .messages = (const struct muster_policy_message[]){
        {"rejoin", .has_member = true}, {"retire", .has_member = true, .has_text = true}, {0}},
    .state = (const struct muster_field[]){
        FIELD("told", NUMBER, "messages so far", INTO(state, told)), {0}},
    .decide = decide,
};
