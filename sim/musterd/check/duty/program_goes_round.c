/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a leader whose program keeps failing hands over to the next voter. */
#include "core/base/text.h"
#include "core/lease/electorate.h"
#include "sim/musterd/check/disturbances.h"

struct voter {
    uint64_t epoch;       /* that it has promised last … */
    muster_time promised; /* … at this true time */
    uint64_t order;       /* the last input that was another reason to hand over */
};

static bool has_program(const struct muster_world *w, uint32_t process)
{
    return muster_to_one_config(w, process) && muster_check_config(w)->duty.has_program;
}

/* Whether the leader has had the time to read that a voter can follow. */
static bool can_follow(const struct muster_world *w, const struct muster_record *r, uint32_t q)
{
    const struct muster_config *c = config_of(w, r);
    const struct voter *v = muster_state_of(w, q);
    const muster_dur ways = muster_world_round_trip(w, q) + muster_world_round_trip(w, r->process);
    const muster_dur to_read = muster_check_with_drift(c, c->poll_every + 2 * ways);
    const bool has_promised = v->epoch == r->handover.epoch && v->promised + to_read <= r->time;
    return muster_check_is_steady(w, q, 2 * c->heartbeat_every + to_read) &&
           muster_check_is_near(w, q, c) && (has_promised || muster_config_trusts_store(c));
}

HANDLER(on_handover, const struct voter, v)
{
    const uint64_t harmful = VERBS_THAT_DELAY | VERB(PARTITION) | VERB(DISK);
    const uint32_t voters = muster_world_voters(w);
    if (muster_text_equal(r->data, name_of(w, r)))
        return; /* a re-election (R19) */
    if (r->cause == v->order || (*(const uint64_t *)muster_shared(w) & harmful) ||
        !muster_check_is_near(w, r->process, config_of(w, r)))
        return;
    muster_judged(w);
    for (uint32_t i = 1; i < voters; i++) {
        const uint32_t q = (r->process + i) % voters;
        if (muster_text_equal(r->data, muster_world_name(w, q)))
            return;
        if (can_follow(w, r, q)) {
            VIOLATED(w, r, "hands its failing program to %.*s, and %s is the next voter",
                     (int)r->data.size, (const char *)r->data.at, muster_world_name(w, q));
            return;
        }
    }
}

HANDLER_DOES(on_command, struct voter, v, v->order = r->number)
HANDLER_DOES(on_unhealthy, struct voter, v, v->order = r->cause)
HANDLER_DOES(on_promised, struct voter, v, v->epoch = r->promised.epoch, v->promised = r->time)
HANDLER_DOES(on_crash, struct voter, v, v->epoch = r->crash.disk == DISK_LOST ? 0 : v->epoch)

static const struct muster_on on[] = {
    {NOTE(HANDOVER), on_handover},
    {NOTE(PROMISED), on_promised},
    {INPUT(COMMAND), on_command},
    {EVENT(CRASH), on_crash},
    {EVENT(FIRED), muster_check_add_verbs},
    {NOTE(UNHEALTHY), on_unhealthy},
    {0},
};

const struct muster_property muster_check_program_goes_round = {
    .name = "program_goes_round",
    .rule = "a leader whose program keeps failing hands over to the next voter in `members` that "
            "can follow",
    .explain =
        "A program may work on only one machine, so leadership must rotate through all voters "
        "instead of alternating between two (rule R17). Checked until the first network, Redis or "
        "disk fault. A voter is eligible once it is up and the leader has had time to read its "
        "promise. A violation means that a voter never gets its turn.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = has_program,
    .shared = sizeof(uint64_t),
    .per_process = sizeof(struct voter),
    .on = on,
};
