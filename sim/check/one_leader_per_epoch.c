/* SPDX-License-Identifier: Apache-2.0 */
/* Property: one attempt of one process wins an epoch. */
#include "sim/check/handlers.h"
#include "sim/hosts.h"

#define ELECTION_SHIFT 48 /* separate elections share the table, in ranges of their own */

HANDLER(on_elected, void, elections)
{
    uint64_t epoch = r->leader_elected.epoch, attempt = r->leader_elected.attempt;
    struct muster_election before;
    const struct muster_host *host = muster_world_host(w);
    const uint64_t election = host->election_of ? host->election_of(w, r->process, true) : 0;
    if (election == MUSTER_ANY)
        return;
    const bool is_term = host->election_of; /* of a real program, which may count from 0 */
    struct muster_record stored = *r;
    stored.leader_elected.epoch ^= (election + is_term) << ELECTION_SHIFT; /* no key is 0 */
    muster_judged(w);
    if (epoch == 0 && !is_term) {
        VIOLATED(w, r, "was elected for epoch 0, which is nobody's");
        return;
    }
    if (muster_elections_find(elections, stored.leader_elected.epoch, &before) &&
        (before.attempt != attempt || before.process != r->process))
        VIOLATED(w, r,
                 "was elected for epoch " U64 " (attempt " X64
                 "), which %s had won with attempt " X64,
                 epoch, attempt, muster_world_name(w, before.process), before.attempt);
    muster_elections_add(w, elections, &stored);
}

static const struct muster_on on[] = {{NOTE(LEADER_ELECTED), on_elected}, {0}};

const struct muster_property muster_check_one_leader_per_epoch = {
    .name = "one_leader_per_epoch",
    .rule = "an epoch belongs to one attempt of one process",
    .explain =
        "Targets use the epoch to tell old leaders from new (Chubby's sequencers, Burrows 2006; "
        "fencing tokens, Kleppmann 2016), so no two leaders may share one. This is Raft's "
        "election safety (Ongaro and Ousterhout 2014, 5.2). It follows from rule R3: a voter "
        "promises an epoch to one attempt, and majorities intersect. A violation means that a "
        "voter promised twice or forgot a promise, or that a member led without a majority.",
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .shared = sizeof(struct muster_elections),
    .on = on,
};

static void on_token(void *elections, struct muster_world *w, const struct muster_record *r)
{
    if (r->leader_elected.epoch != 0)
        on_elected(elections, w, r);
}

const struct muster_property muster_check_reported_tokens = {
    .name = "one_leader_per_epoch",
    .rule = "no two nodes report the same fencing token",
    .explain = "Checked for a script that calls `leading(true, token)`. A resource cannot tell two "
               "holders of one token apart, and accepts the writes of both.",
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .shared = sizeof(struct muster_elections),
    .on = (const struct muster_on[]){{NOTE(LEADER_ELECTED), on_token}, {0}},
};
