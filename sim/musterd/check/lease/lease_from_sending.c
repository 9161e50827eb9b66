/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a lease counts from the sending of the command that took or renewed it. */
#include "core/base/text.h"
#include "core/coordinator/redis_state.h"
#include "sim/musterd/check/check.h"

struct sending {
    uint64_t tag;
    muster_time at; /* own clock */
    bool refused;   /* the store has answered that it did nothing */
};

struct process {
    RING(struct sending, 2 * MUSTER_LEASE_SENDS) sent; /* twice: one may go out again */
};

HANDLER(on_request, struct process, p)
{
    if (r->out_request.endpoint == MUSTER_ENDPOINT_STORE && (r->tag & 0xff) == MUSTER_ASK_SCRIPT)
        *RING_ADD(&p->sent) = (struct sending){r->tag, clock_of(w, r), false};
}

/* An error says that nothing was done; but after NOSCRIPT the same command goes out again. */
static bool is_refusal(const struct muster_record *r)
{
    struct muster_flat_value v;
    return r->status == MUSTER_STATUS_REFUSED ||
           (r->status == MUSTER_STATUS_OK && muster_check_values(r->data, &v, 1) == 1 &&
            v.type == MUSTER_FLAT_ERROR &&
            (v.bytes.size < 8 || memcmp(v.bytes.at, "NOSCRIPT", 8) != 0));
}

HANDLER(on_reply, struct process, p)
{
    for (uint64_t i = 0; i < RING_KEPT(&p->sent); i++)
        if (p->sent.at[i].tag == r->tag && is_refusal(r))
            p->sent.at[i].refused = true;
}

static muster_time last_sending(const struct process *p)
{
    muster_time at = 0;
    for (uint64_t i = 0; i < RING_KEPT(&p->sent); i++)
        if (!p->sent.at[i].refused)
            at = muster_time_max(at, p->sent.at[i].at);
    return at;
}

HANDLER(on_lease, void, own)
{
    muster_dur length = muster_check_lease_used(config_of(w, r), r->leader_elected.attempt);
    muster_time until = muster_time_add(last_sending(own), length);
    JUDGE(w, r, r->leader_elected.until <= until,
          "leads with epoch " U64 " " SECONDS
          " longer than a lease_ttl without its margin from its last sending that the store has "
          "not refused",
          r->leader_elected.epoch, SECONDS_OF(r->leader_elected.until - until));
}

static const struct muster_on on[] = {
    {EFFECT(REQUEST), on_request},    {INPUT(REPLY), on_reply},
    {NOTE(LEASE_EXTENDED), on_lease}, {NOTE(LEADER_ELECTED), on_lease},
    {EVENT(RESTART), muster_forget},  {0},
};
static const uint8_t tags[] = {MUSTER_ASK_SCRIPT, 0};

const struct muster_property muster_check_lease_from_sending = {
    .name = "lease_from_sending",
    .rule = "a lease expires at most lease_ttl - margin after sending a command that Redis did "
            "not reject",
    .explain =
        "Voters and Redis count from when they saw the record, possibly long before the reply "
        "arrives. The leader therefore counts from send time, with a margin for drift and for "
        "stopping actions (rules R4 and R6; Gray and Cheriton 1989). Checked on the leader's "
        "clock when it reports its expiry. A violation means that the lease starts at the reply, "
        "has no margin, or relies on a command without effect, so a slow reply can cause two "
        "leaders. Not checked on the legacy protocol, which has its own timing.",
    .by_default = true,
    .applies = muster_to_native_wire,
    .per_process = sizeof(struct process),
    .tags = tags,
    .on = on,
};
