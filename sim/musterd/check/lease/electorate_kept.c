/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a voter never goes back to a former electorate, and votes in none that it has left. */
#include "core/lease/electorate.h"
#include "core/lease/voter_state.h"
#include "sim/musterd/check/check.h"

struct voter {
    uint64_t generation; /* of the electorate on its disk, … */
    uint64_t high, low;  /* … in the state of this name */
    uint64_t epoch;      /* of its newest promise */
    bool left;           /* it knows that an electorate counts in which it is not */
};

HANDLER(on_durable, struct voter, v)
{
    struct muster_voter_state state;
    if (!muster_check_durable_state(r, &state))
        return;
    bool same = state.disk_high == v->high && state.disk_low == v->low;
    if (same && v->generation > 1)
        muster_judged(w);
    if (same && state.generation < v->generation)
        muster_violated(w,
                        "the disk of %s goes back to electorate " U64
                        ", after it has voted in electorate " U64,
                        name_of(w, r), state.generation, v->generation);
    v->generation = state.generation;
    v->epoch = state.epoch;
    v->high = state.disk_high;
    v->low = state.disk_low;
}

/* It may still go on to that electorate, with the promise that it had. */
HANDLER(on_write, struct voter, v)
{
    struct muster_voter_state state;
    if (!muster_check_written_state(r, &state))
        return;
    if (v->left && state.epoch > v->epoch)
        VIOLATED(w, r, "promises epoch " U64 ", though it knows that it has left the electorate",
                 state.epoch);
    v->epoch = state.epoch;
}

HANDLER(on_settled, struct voter, v)
{
    const struct muster_place *place = muster_world_place(w, r->process);
    v->left = !muster_electorate_has(place, MUSTER_ELECTORATE_NOW, r->process);
    if (v->left)
        muster_judged(w);
}

HANDLER_DOES(on_restart, struct voter, v, v->left = false)

static const struct muster_on on[] = {
    {EFFECT(DISK), on_write},
    {EVENT(DURABLE), on_durable},
    {NOTE(ELECTORATE_SETTLED), on_settled},
    {EVENT(RESTART), on_restart},
    {0},
};

const struct muster_property muster_check_electorate_kept = {
    .name = "electorate_kept",
    .rule = "a voter only advances to the next electorate, and never votes in one that it has left",
    .explain =
        "While voters change, a leader needs a majority of each electorate until the next one is "
        "settled (rule R8; joint consensus, Ongaro 2014, section 4.3). That holds only if a voter "
        "with the next electorate on its disk never votes by the old one again, whatever config "
        "it is started with, and if a voter that has left stays out. Checked against what is "
        "written to disks. A violation means that an old config on one machine can bring back a "
        "replaced electorate, and with it a second leader.",
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_members,
    .per_process = sizeof(struct voter),
    .on = on,
};
