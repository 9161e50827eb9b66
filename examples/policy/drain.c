/* SPDX-License-Identifier: Apache-2.0 */
/* Repairs failed members one at a time: drain, restart until healthy, undrain. */
#include "core/recovery/policy.h"

enum { DRAIN, RESTART, UNDRAIN };

struct settings {
    muster_dur grace;
};

struct node {
    bool drained; /* it may be out of service */
};

static void repair(struct muster_situation *s, uint32_t i)
{
    const struct muster_policy_member *m = &s->members[i];
    struct node *node = m->state;
    if (m->last.running)
        return;
    bool done = m->last.result == MUSTER_RESULT_SUCCESS;
    done |= m->last.result == MUSTER_RESULT_UNKNOWN; /* BUG: delete this line */
    const bool is_out = m->last.action == RESTART || (m->last.action == DRAIN && done);
    if (m->last.action == UNDRAIN && done)
        node->drained = false;
    else if (m->status == MUSTER_IS_HEALTHY)
        muster_policy_request(s, UNDRAIN, i, "healthy again");
    else if (!is_out)
        muster_policy_request(s, DRAIN, i, "not known to be drained");
    else if (m->status == MUSTER_IS_FAILED)
        muster_policy_request(s, RESTART, i, "still failed");
}

static void decide(struct muster_situation *s)
{
    const struct settings *settings = s->settings;
    bool busy = false;
    for (uint32_t i = 0; i < s->member_count; i++) {
        struct node *node = s->members[i].state;
        node->drained |= s->state_lost; /* assume the worst */
        if (node->drained)
            repair(s, i);
        busy |= node->drained;
    }
    s->state_lost = false;
    for (uint32_t i = 0; i < s->member_count && !busy; i++) {
        const struct muster_policy_member *m = &s->members[i];
        struct node *node = m->state;
        if (m->status == MUSTER_IS_FAILED && m->status_for >= settings->grace)
            busy = node->drained = muster_policy_request(s, DRAIN, i, "failed");
    }
}

const struct muster_policy drain_policy = {
    .name = "drain",
    .actions = (const char *const[]){"drain", "restart", "undrain", NULL},
    .settings = (const struct muster_field[]){
        FIELD("grace", TIME, "how long a member may fail before its repair", INTO(settings, grace),
              .usual = 30 * MUSTER_SECOND),
        {0}},
    .member_state = (const struct muster_field[]){
        FIELD("drained", BOOLEAN, "it may be out of service", INTO(node, drained)),
        {0}},
    .unfinished = (const char *const[]){"drained", NULL},
    .decide = decide,
};
