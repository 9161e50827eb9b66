/* SPDX-License-Identifier: Apache-2.0 */
/* Property: crashes alone never cost a voter its vote. */
#include "sim/musterd/check/disturbances.h"

struct voter {
    bool had_disk_fault;
};

/* A single voter has nobody who remembers that it is new. */
static bool is_one_of_several(const struct muster_world *w, uint32_t process)
{
    return muster_to_one_config(w, process) && muster_world_voters(w) > 1;
}

HANDLER_DOES(on_crash, struct voter, v, v->had_disk_fault |= r->crash.disk == DISK_LOST)
HANDLER_DOES(on_disk_fault, struct voter, v, v->had_disk_fault = true)

HANDLER(on_start_ended, const struct voter, v)
{
    if (!v->had_disk_fault)
        JUDGE(w, r, r->kind != NOTE(VOTER_UNFIT),
              "needs an operator to get its vote, though its disk has never failed");
}

static const struct muster_on on[] = {
    {NOTE(JOINED), on_start_ended},
    {NOTE(VOTER_UNFIT), on_start_ended},
    {EVENT(CRASH), on_crash},
    {EVENT(DISK_FAULT), on_disk_fault},
    {0},
};

const struct muster_property muster_check_vote_kept = {
    .name = "vote_kept",
    .rule = "a voter whose disk has never failed does not lose its vote, whenever it crashes",
    .explain =
        "A voter that has lost its state has no vote until an operator says voter_init (rule R7). "
        "A power failure must not have that price, not even one that tears the voter's first "
        "state: it has promised nothing by then. Checked if all members have one config and the "
        "voters do not change, until the voter's disk has a fault or is replaced. A violation "
        "means that a write that was cut short is taken for a lost disk.",
    .assumes = MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = is_one_of_several,
    .per_process = sizeof(struct voter),
    .on = on,
};
