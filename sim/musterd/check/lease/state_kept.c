/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a voter that starts finds the promise that its disk has acknowledged. */
#include "core/lease/voter_state.h"
#include "sim/musterd/check/check.h"

/* Epochs; 0: none, or the disk was replaced or rots. */
struct voter {
    uint64_t durable;  /* of the promise that the disk has acknowledged … */
    uint64_t promised; /* … and of the last one that the voter knew to be durable */
};

HANDLER(on_durable, struct voter, v)
{
    struct muster_voter_state state;
    if (muster_check_durable_state(r, &state))
        v->durable = state.epoch;
}

HANDLER(on_promised, struct voter, v)
{
    if (r->promised.epoch == v->durable)
        v->promised = v->durable;
}

HANDLER(on_crash, void, own)
{
    if (r->crash.disk == DISK_LOST)
        muster_forget(own, w, r);
}

HANDLER(on_disk_fault, void, own)
{
    if (muster_check_damages_disk(r))
        muster_forget(own, w, r);
}

HANDLER(on_read, const struct voter, v)
{
    struct muster_voter_state state; /* zeroed when nothing valid is there */
    if (v->promised == 0 || r->in_disk.operation != MUSTER_DISK_READ ||
        r->in_disk.file != MUSTER_VOTER_STATE_FILE || r->status != MUSTER_STATUS_OK)
        return;
    (void)muster_voter_state_decode(&state, r->data);
    JUDGE(w, r, state.epoch >= v->promised,
          "starts and finds a promise of epoch " U64
          " on its disk, which had acknowledged one of " U64,
          state.epoch, v->promised);
}

static const struct muster_on on[] = {
    {INPUT(DISK), on_read},
    {EVENT(DURABLE), on_durable},
    {NOTE(PROMISED), on_promised},
    {NOTE(VOTER_INITIALISED), on_promised},
    {EVENT(CRASH), on_crash},
    {EVENT(DISK_FAULT), on_disk_fault},
    {0},
};

const struct muster_property muster_check_state_kept = {
    .name = "state_kept",
    .rule = "a voter that starts finds the promise that its disk has acknowledged",
    .explain =
        "A crash may tear a write. Voter state alternates between two slots, like a database's "
        "double write, so only the unpublished state being written is lost (rule R7). Checked "
        "against what a voter reads at startup, unless its disk was replaced or corrupted. A "
        "violation means that the newest state is overwritten: a power failure during a promise "
        "then loses that vote, or the cluster's state if it hits all voters.",
    .by_default = true,
    .applies = muster_to_clustered,
    .per_process = sizeof(struct voter),
    .on = on,
};
