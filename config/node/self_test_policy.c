/* SPDX-License-Identifier: Apache-2.0 */
/* The policy `self_test`, with which scenarios/ and `muster fuzz --nodes` exercise the policy
 * machinery. It isolates a failed member, and then repairs it. Its state changes with a grant,
 * without one, and on an operator's command. */
#include "config/node/policy_registry.h"

enum { ISOLATE, REPAIR };
enum stage { WELL, ISOLATING, REPAIRING };

struct totals {
    uint32_t repairs;
};

struct patient {
    enum stage stage;
};

static void begin(struct muster_situation *s, uint32_t member, uint32_t action, const char *reason)
{
    struct patient *p = s->members[member].state;
    if (muster_policy_request(s, action, member, reason))
        p->stage = action == ISOLATE ? ISOLATING : REPAIRING;
}

static void tend(struct muster_situation *s, uint32_t i)
{
    const struct muster_policy_member *m = &s->members[i];
    struct totals *totals = s->state;
    struct patient *p = m->state;
    if (p->stage == WELL) {
        if (s->command && s->command->member == i)
            begin(s, i, ISOLATE, "operator");
        else if (m->status == MUSTER_IS_FAILED)
            begin(s, i, ISOLATE, "failed");
    } else if (m->last.result != MUSTER_RESULT_SUCCESS) {
        begin(s, i, p->stage == ISOLATING ? ISOLATE : REPAIR, "again");
    } else if (p->stage == ISOLATING) {
        begin(s, i, REPAIR, "isolated");
    } else if (m->published_ago < m->last.ago) { /* its health is newer than the repair */
        p->stage = WELL;
        totals->repairs++;
    }
}

static void decide(struct muster_situation *s)
{
    struct totals *totals = s->state;
    s->state_lost = false;
    if (s->command && s->command->message != MUSTER_NO_MESSAGE) {
        totals->repairs = 0;
        muster_policy_accept(s);
    }
    for (uint32_t i = 0; i < s->member_count; i++)
        if (!s->members[i].last.running)
            tend(s, i);
}

const struct muster_policy muster_self_test_policy = {
    .name = "self_test",
    .actions = (const char *const[]){"isolate", "repair", NULL},
    .requests = (const char *const[]){"isolate", NULL},
    .messages = (const struct muster_policy_message[]){{"reset"}, {0}},
    .state = (const struct muster_field[]){
        FIELD("repairs", NUMBER, "completed since the last reset", INTO(totals, repairs)),
        {0}},
    .member_state = (const struct muster_field[]){
        FIELD("stage", WORD, "its progress", INTO(patient, stage),
              .words = (const char *const[]){"well", "isolating", "repairing", NULL}),
        {0}},
    .unfinished = (const char *const[]){"stage", NULL},
    .decide = decide,
};
