/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a voter without a state begins above every epoch that it knows of. */
#include "core/lease/electorate.h"
#include "core/lease/voter_state.h"
#include "sim/musterd/check/check.h"

/* The state that a voter has read or written last: it gets a random name when it is formed. */
struct voter {
    uint64_t high, low;
};

HANDLER(on_read, struct voter, v)
{
    struct muster_voter_state state;
    if (muster_check_read_state(r, &state))
        *v = (struct voter){state.disk_high, state.disk_low};
}

static void on_write(void *own, struct muster_world *w, const struct muster_record *r)
{
    struct voter *v = own, before = *v;
    struct muster_voter_state state;
    if (!muster_check_written_state(r, &state))
        return;
    *v = (struct voter){state.disk_high, state.disk_low};
    if ((v->high == before.high && v->low == before.low) ||
        muster_config_trusts_store(config_of(w, r)))
        return; /* the same state goes on; or there are no promises */
    JUDGE(w, r, state.known <= state.epoch,
          "forms a new durable state that is free to promise from epoch " U64
          " on, and knows that the cluster is at " U64,
          state.epoch + 1, state.known);
}

static const struct muster_on on[] = {
    {INPUT(DISK), on_read},
    {EFFECT(DISK), on_write},
    {0},
};

const struct muster_property muster_check_new_state_above = {
    .name = "new_state_above",
    .rule = "a voter that creates new durable state promises no epoch that it knows was used",
    .explain =
        "A voter with an empty disk cannot tell whether it is new or lost its promises. Starting "
        "from zero, it could promise the current epoch twice (rule R7; Raft and ZooKeeper have "
        "lost data this way). Initial state is therefore created only while no epoch is known, "
        "and later only by operator command, above a floor. Checked at the write, against the "
        "epoch that the voter reports. A violation means that a leftover bootstrap flag or a "
        "wrong floor breaks a promise.",
    .assumes = MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_members,
    .per_process = sizeof(struct voter),
    .on = on,
};
