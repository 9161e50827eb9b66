/* SPDX-License-Identifier: Apache-2.0 */
/* Property: once faults are over and all voters are up, the leader has a quorum of fresh votes. */
#include "core/coordinator/votes.h"
#include "sim/musterd/check/disturbances.h"
#include "sim/musterd/check/given_keys.h"

#define USUAL_POLL_EVERY (1500 * MUSTER_MILLISECOND)

struct process {
    uint64_t epoch;    /* in which its last count had no quorum; 0: it had one */
    uint64_t votes;    /* of that count */
    muster_time since; /* true time */
};

HANDLER(on_decided, struct process, p)
{
    if (r->consensus.outcome == MUSTER_OUTCOME_NO_QUORUM) {
        *p = (struct process){r->consensus.epoch, r->consensus.votes, r->time};
        return;
    }
    *p = (struct process){0};
    muster_judged(w);
}

/* Whether the docs promise a poll for each heartbeat: a poll_every that follows from lease_ttl is
 * at most the longer of heartbeat_every and its usual value. */
static bool polls_keep_pace(const struct muster_world *w, const struct muster_config *c)
{
    return c->poll_every <= c->heartbeat_every ||
           (USUAL_POLL_EVERY <= c->heartbeat_every && !muster_check_may_give(w, "poll_every"));
}

static bool are_voters_steady(const struct muster_world *w, const struct muster_config *c,
                              muster_dur length)
{
    for (uint32_t q = 0; q < muster_world_voters(w); q++)
        if (!muster_check_is_steady(w, q, length) || !muster_check_is_near(w, q, c))
            return false;
    return muster_world_calm_since(w) + length <= muster_world_now(w);
}

HANDLER(on_renewed, const struct process, p)
{
    if (p->epoch != r->lease_extended.epoch)
        return;
    const struct muster_config *c = config_of(w, r);
    const muster_dur enough =
        muster_check_with_drift(c, 3 * c->heartbeat_every + 2 * c->poll_every + c->renew_every);
    if (p->since + enough <= r->time && polls_keep_pace(w, c) && are_voters_steady(w, c, enough))
        JUDGE(w, r, false,
              "leads and counts only " U64 " of %u votes as fresh, with all voters up and no fault",
              p->votes, muster_world_voters(w));
}

static const struct muster_on on[] = {
    {NOTE(CONSENSUS), on_decided},
    {NOTE(LEASE_EXTENDED), on_renewed},
    {0},
};

const struct muster_property muster_check_votes_heard = {
    .name = "votes_heard",
    .rule = "once faults are over and all voters are up, the leader has a quorum of fresh votes",
    .explain =
        "A vote is fresh for three heartbeats, counted from the poll before the one that read it "
        "(rule R8). A leader that polls less often keeps its lease but decides nothing, recovers "
        "no other member, and sees a storm in a healthy cluster. Checked at each renewal, after "
        "three heartbeats, two polls and a renewal without a fault or a quorum; not if the config "
        "sets fewer polls than heartbeats. A violation means that poll_every grows with "
        "lease_ttl, or a fresh vote is not counted.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_one_config,
    .per_process = sizeof(struct process),
    .on = on,
};
