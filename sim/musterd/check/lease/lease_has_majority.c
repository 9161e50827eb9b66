/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a majority has promised the leader its epoch, by what the disks really contain. */
#include "core/lease/electorate.h"
#include "core/lease/voter_state.h"
#include "sim/musterd/check/check.h"

struct promise {
    uint64_t epoch, attempt;
    uint64_t generation; /* of the electorate in which it stands on the disk */
};

/* A voter makes a new promise at most every lease_ttl. */
struct voter {
    RING(struct promise, 8) promises;
};

struct state {
    uint64_t settled; /* the generation in which the electorate before counts no more */
};

static bool has_promised(const struct voter *v, struct promise p)
{
    for (uint64_t i = 0; i < RING_KEPT(&v->promises); i++) {
        const struct promise *one = &v->promises.at[i];
        if (one->epoch == p.epoch && one->attempt == p.attempt && one->generation == p.generation)
            return true;
    }
    return false;
}

HANDLER(on_durable, struct voter, v)
{
    struct muster_voter_state state;
    if (!muster_check_durable_state(r, &state) || state.epoch == 0)
        return;
    struct promise p = {state.epoch, state.attempt, state.generation > 0 ? state.generation : 1};
    if (!has_promised(v, p))
        *RING_ADD(&v->promises) = p;
}

/* Whether a majority of an electorate has promised; else that is the violation. */
static bool has_majority(struct muster_world *w, const struct muster_record *r,
                         enum muster_electorate which)
{
    const struct muster_place *place = muster_world_place(w, r->process);
    struct promise p = {r->leader_elected.epoch, r->leader_elected.attempt,
                        muster_electorate_generation(place)};
    uint32_t voters = muster_electorate_size(place, which), with = 0;
    for (uint32_t i = 0; i < place->voters; i++)
        with += muster_electorate_has(place, which, i) && has_promised(muster_state_of(w, i), p);
    if (with > voters / 2)
        return true;
    VIOLATED(w, r,
             "was elected with epoch " U64 " (attempt " X64
             "), but only %u of %u voters%s have that promise on disk",
             p.epoch, p.attempt, with, voters,
             which == MUSTER_ELECTORATE_BEFORE ? " of the electorate before" : "");
    return false;
}

HANDLER(on_elected, void, own)
{
    struct state *s = muster_shared(w);
    const struct muster_place *place = muster_world_place(w, r->process);
    uint64_t generation = muster_electorate_generation(place);
    if (muster_config_trusts_store(config_of(w, r)))
        return; /* nobody promises there */
    muster_judged(w);
    if (has_majority(w, r, MUSTER_ELECTORATE_NOW) &&
        (s->settled == generation || has_majority(w, r, MUSTER_ELECTORATE_BEFORE)))
        s->settled = generation;
}

static const struct muster_on on[] = {
    {EVENT(DURABLE), on_durable},
    {NOTE(LEADER_ELECTED), on_elected},
    {0},
};

const struct muster_property muster_check_lease_has_majority = {
    .name = "lease_has_majority",
    .rule = "a leader has the durable promise of more than half of the configured voters",
    .explain =
        "Redis may lose every key or restore an old dump, so members do not trust it. A leader "
        "needs its exact epoch and attempt on the disks of a strict majority of the configured "
        "voters (rules R3 and R8; like Raft's votes, Ongaro and Ousterhout 2014, figure 2). "
        "Checked against acknowledged writes. A membership change needs a majority of both "
        "electorates until both have elected a leader (Ongaro 2014, section 4.3). A violation "
        "means that promises were counted that were unsynced, for another pair, or from "
        "non-voters. Not checked if Redis is the authority.",
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_members,
    .shared = sizeof(struct state),
    .per_process = sizeof(struct voter),
    .on = on,
};
