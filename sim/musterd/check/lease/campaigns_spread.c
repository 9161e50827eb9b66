/* SPDX-License-Identifier: Apache-2.0 */
/* Property: candidates do not campaign in the very moment in which they read that they may. */
#include "core/records/records.h"
#include "sim/musterd/check/store_traffic.h"
#include "sim/world/digest_words.h"

#define IN_A_ROW 3 /* campaigns: one may be late by chance, and meet a poll */

struct process {
    uint64_t poll;       /* number of the record with which it read the store last */
    bool named;          /* that showed who is to follow: this one campaigns at once */
    bool late;           /* it was slowed down, or its clock was set: its timers are late */
    muster_time resumed; /* true time; 0: it has not stood still */
    uint32_t row;        /* of its cluster: campaigns in a row that began with a poll … */
    uint32_t led_last;   /* … and 1 + the process that led last; 0: nobody has led */
};

HANDLER(on_reply, struct process, p)
{
    struct muster_leader_record record;
    if (!muster_check_is_poll_reply(w, r))
        return;
    const struct muster_bytes leader = muster_check_word(r->data, 0);
    p->poll = r->number;
    p->named = leader.size > 0 && leader.at[0] == 'R' &&
               muster_leader_record_parse(&record, leader) == 0 && record.successor[0];
}

HANDLER_DOES(on_resume, struct process, p, p->resumed = r->time)

HANDLER(on_disturbance, struct process, p)
{
    if (p) /* else it is the store's clock */
        p->late = true;
}

HANDLER(on_elected, struct process, p)
{
    struct process *cluster = muster_state_of(w, muster_check_cluster(w, r->process));
    cluster->led_last = r->process + 1u;
}

HANDLER(on_campaign, const struct process, p)
{
    const struct muster_config *c = config_of(w, r);
    bool stood = p->resumed > 0 && r->time - p->resumed < c->lease_ttl;
    if (c->jitter == 0 || p->named || p->late || stood)
        return;
    struct process *cluster = muster_state_of(w, muster_check_cluster(w, r->process));
    if (cluster->led_last == r->process + 1u)
        return;
    muster_judged(w);
    cluster->row = r->cause == p->poll ? cluster->row + 1 : 0;
    if (cluster->row >= IN_A_ROW)
        VIOLATED(w, r,
                 "campaigns in the moment in which it reads that it may, as those did that "
                 "campaigned before it: %u in a row, with a jitter of " SECONDS,
                 cluster->row, SECONDS_OF(c->jitter));
}

/* A campaign that a poll causes has the same step as that poll, so `poll` does not count. */
static void digest(const void *self, const struct muster_world *w, struct muster_digest *d)
{
    for (uint32_t i = 0; i < muster_world_members(w); i++) {
        const struct process *p = muster_state_of(w, i);
        DIGEST_WORDS(d, p->named, p->late, p->resumed, p->row, p->led_last);
    }
}

static const struct muster_on on[] = {
    {INPUT(REPLY), on_reply},
    {NOTE(CAMPAIGN), on_campaign},
    {NOTE(LEADER_ELECTED), on_elected},
    {EVENT(RESUME), on_resume},
    {EVENT(SLOW), on_disturbance},
    {EVENT(CLOCK), on_disturbance},
    {0},
};

const struct muster_property muster_check_campaigns_spread = {
    .name = "campaigns_spread",
    .rule =
        "a candidate waits for a part of the jitter before it campaigns, unless it was named or "
        "led last",
    .explain =
        "All members notice a missing leader at once. If all campaign, each promises to itself: "
        "the split vote that Raft avoids with random election timeouts (Ongaro and Ousterhout "
        "2014). So each waits a random part of the jitter (rule R12), except a named successor "
        "and the last leader. A late timer may start one campaign at the poll that shows the "
        "vacancy, but not three in a row. Not checked for a slow or stalled process, or after a "
        "clock step. A violation means that elections slow down as the cluster grows.",
    .by_default = true,
    .applies = muster_to_members,
    .per_process = sizeof(struct process),
    .on = on,
    .digest = digest,
};
