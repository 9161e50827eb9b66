/* SPDX-License-Identifier: Apache-2.0 */
/* A policy that relies on its situation: it renews a certificate on a timer, fences a member that
 * stays down unless that is a witness, and answers `ask MEMBER` with a number of that member. */
#include "core/banned.h"

#include "core/base/text.h"
#include "core/recovery/policy.h"

enum { RENEW, FENCE };

struct settings {
    muster_dur renew_every, grace;
};

struct certificate {
    muster_time renewed_at;
};

static void answer(struct muster_situation *s, const struct muster_policy_member *m)
{
    char room[64];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_text_add_number(&t, "position ", m->numbers[0].value);
    muster_policy_refuse(s, m->numbers[0].known ? room : "position unknown");
}

static void decide(struct muster_situation *s)
{
    const struct settings *settings = s->settings;
    struct certificate *c = s->state;
    s->state_lost = false;
    if (s->command && s->command->message != MUSTER_NO_MESSAGE)
        answer(s, &s->members[s->command->member]);
    else if (s->command)
        muster_policy_request(s, s->command->action, s->command->member, "operator");
    if (c->renewed_at == 0 || (s->now >= c->renewed_at + settings->renew_every &&
                               muster_policy_request(s, RENEW, 0, "due")))
        c->renewed_at = s->now;
    for (uint32_t i = 0; i < s->member_count; i++) {
        const struct muster_policy_member *m = &s->members[i];
        if (m->role != MUSTER_MEMBER_WITNESS && m->status == MUSTER_IS_SILENT &&
            m->status_for >= settings->grace && m->last.ago > m->status_for)
            muster_policy_request(s, FENCE, i, "silent");
    }
}

const struct muster_policy sentry_policy = {
    .name = "sentry",
    .actions = (const char *const[]){"renew", "fence", NULL},
    .anomalies = (const char *const[]){"overheating", NULL},
    .numbers = (const struct muster_policy_number[]){{"position", .fuzz_max = 1000}, {0}},
    .labels = (const char *const[]){"zone", NULL},
    .requests = (const char *const[]){"renew", "fence", NULL},
    .messages = (const struct muster_policy_message[]){{"ask", .has_member = true}, {0}},
    .settings = (const struct muster_field[]){
        FIELD("renew_every", TIME, "the life of a certificate", INTO(settings, renew_every),
              .usual = 1800 * MUSTER_SECOND),
        FIELD("grace", TIME, "how long a member may be silent", INTO(settings, grace),
              .usual = 5 * MUSTER_SECOND),
        {0}},
    .state = (const struct muster_field[]){
        FIELD("renewed_at", TIME, "the last renewal", INTO(certificate, renewed_at)),
        {0}},
    .decide = decide,
};
