/* SPDX-License-Identifier: Apache-2.0 */
/* Property: the program of `while_leading` never runs on two machines at once. */
#include "sim/musterd/check/check.h"

struct machine {
    uint64_t epoch; /* of the program that runs there; 0: none runs */
    muster_time since;
};

HANDLER(on_up, struct machine, own)
{
    muster_judged(w);
    for (uint32_t q = 0; q < muster_world_members(w); q++) {
        const struct machine *other = muster_state_of(w, q);
        if (other->epoch == 0 || muster_check_cluster(w, q) != muster_check_cluster(w, r->process))
            continue;
        VIOLATED(w, r,
                 "starts the program with epoch " U64 " while it still runs on %s with epoch " U64
                 ", since " SECONDS,
                 r->program_up.epoch, muster_world_name(w, q), other->epoch,
                 SECONDS_OF(other->since));
        return;
    }
    *own = (struct machine){r->program_up.epoch, r->time};
}

static const struct muster_on on[] = {
    {EVENT(PROGRAM_UP), on_up},
    {EVENT(PROGRAM_DOWN), muster_forget},
    {0},
};

const struct muster_property muster_check_one_program = {
    .name = "one_program",
    .rule = "the program of while_leading never runs twice at once",
    .explain =
        "A program runs until its last process exits, which may be a stop_timeout after TERM, and "
        "after its member died. Checked against what actually runs. Under rule R17, a guard stops "
        "the program before the lease expires, and the member does not release the lease earlier. "
        "A violation means that two copies run at once, with MUSTER_EPOCH fencing as the only "
        "defense. If Redis is the authority, losing the leader record is enough to cause this. "
        "Not checked with excessive drift, lost voter disks or duplicate ids.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_duty,
    .per_process = sizeof(struct machine),
    .on = on,
};
