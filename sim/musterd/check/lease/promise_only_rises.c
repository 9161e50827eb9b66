/* SPDX-License-Identifier: Apache-2.0 */
/* Property: the promise on a voter's disk only rises, and an epoch is promised to one attempt. */
#include "core/lease/electorate.h"
#include "core/lease/voter_state.h"
#include "sim/musterd/check/check.h"

struct promise {
    uint64_t epoch, attempt;
};

struct voter {
    struct promise bound; /* the newest that others may rely on */
    uint64_t durable;     /* the epoch that its disk has acknowledged last */
    struct promise found; /* what its start has read, … */
    bool starts;          /* … and written nothing since */
    bool believes;        /* it goes on with that */
};

static bool is_voter(const struct muster_world *w, uint32_t process)
{
    return process < muster_world_voters(w) && muster_to_members(w, process);
}

static void bind(struct voter *v, uint64_t epoch, uint64_t attempt)
{
    if (epoch > v->bound.epoch)
        v->bound = (struct promise){epoch, attempt};
}

HANDLER_DOES(on_promised, void, own, bind(own, r->promised.epoch, r->promised.attempt))
HANDLER_DOES(on_initialised, void, own, bind(own, r->voter_initialised.epoch, 0))

HANDLER(on_read, struct voter, v)
{
    struct muster_voter_state state;
    if (r->in_disk.operation != MUSTER_DISK_READ || r->in_disk.file != MUSTER_VOTER_STATE_FILE)
        return;
    v->starts = true;
    v->believes = muster_voter_state_decode(&state, r->data) == 0;
    v->found = (struct promise){state.epoch, state.attempt};
}

HANDLER(on_write, struct voter, v)
{
    if (r->out_disk.file == MUSTER_VOTER_STATE_FILE && r->out_disk.operation == MUSTER_DISK_WRITE)
        v->starts = false;
}

HANDLER_DOES(on_unfit, struct voter, v, v->believes = false)

/* The promise that a start has read binds when the voter takes part with it … */
HANDLER(on_joined, struct voter, v)
{
    if (!v->believes)
        return;
    bind(v, v->found.epoch, v->found.attempt);
    if (muster_config_trusts_store(config_of(w, r)))
        return; /* it tells nobody of its promise */
    if (v->found.epoch > v->durable)
        VIOLATED(w, r,
                 "takes part with a promise of epoch " U64
                 " that was never synced; after a power failure its disk has epoch " U64,
                 v->found.epoch, v->durable);
}

/* … or when it is durable. */
HANDLER(on_durable, struct voter, v)
{
    const struct promise *before = &v->bound;
    struct muster_voter_state state; /* zeroed when nothing valid is there: that is a fall, too */
    if (r->durable.file != MUSTER_VOTER_STATE_FILE)
        return;
    if (v->starts) {
        bind(v, v->found.epoch, v->found.attempt);
        v->durable = v->found.epoch;
        return;
    }
    (void)muster_voter_state_decode(&state, r->data);
    v->durable = state.epoch;
    if (before->epoch != 0)
        muster_judged(w);
    if (state.epoch < before->epoch)
        muster_violated(w, "the disk of %s holds a promise of epoch " U64 " after one of " U64,
                        name_of(w, r), state.epoch, before->epoch);
    else if (state.epoch == before->epoch &&
             state.attempt != 0 && /* 0: a floor, promised to nobody */
             state.attempt != before->attempt)
        VIOLATED(w, r, "promised epoch " U64 " twice: to attempt " X64 " and then to " X64,
                 state.epoch, before->attempt, state.attempt);
}

static const struct muster_on on[] = {
    {INPUT(DISK), on_read},
    {EFFECT(DISK), on_write},
    {EVENT(DURABLE), on_durable},
    {NOTE(PROMISED), on_promised},
    {NOTE(VOTER_INITIALISED), on_initialised},
    {NOTE(VOTER_UNFIT), on_unfit},
    {NOTE(JOINED), on_joined},
    {0},
};

const struct muster_property muster_check_promise_only_rises = {
    .name = "promise_only_rises",
    .rule = "a voter's stored promise only increases, and names one attempt per epoch",
    .explain =
        "A voter that returns to a lower epoch, or promises one epoch to two attempts, can join "
        "two majorities (rule R3; compare Paxos acceptors and Raft's currentTerm and votedFor). "
        "Checked at every acknowledged sync. A promise binds once the voter publishes it or "
        "resumes with it after a start; one whose sync failed may become durable later, "
        "unpublished. A voter must therefore not join with a promise that it read but never "
        "synced. After disk loss and voter-init (rule R7), it must still promise above its "
        "earlier promises. A violation means that a voter misreads its state at startup, or "
        "writes before reading it.",
    .assumes = MUSTER_ASSUME_DURABLE,
    .by_default = true,
    .applies = is_voter,
    .per_process = sizeof(struct voter),
    .on = on,
};
