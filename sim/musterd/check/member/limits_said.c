/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a member whose config gives up guarantees says so before it takes part. */
#include "core/lease/electorate.h"
#include "sim/musterd/check/check.h"

/* Notes that say which guarantees are given up, a bit each. */
#define LIMITS(X)                                                                                  \
    X(WIRE_ASTRA, "that it speaks the legacy wire")                                                \
    X(WIRE_BRIDGE, "that it speaks both wires")                                                    \
    X(AUTHORITY_STORE, "that the store says who leads")                                            \
    X(TWO_VOTERS, "that two voters tolerate no loss")

enum limit {
#define X(id, what) id,
    LIMITS(X)
#undef X
        LIMITS_COUNT
};
static const char *const texts[] = {
#define X(id, what) what,
    LIMITS(X)
#undef X
};
static const uint16_t notes[] = {
#define X(id, what) NOTE(id),
    LIMITS(X)
#undef X
};

struct process {
    uint32_t said; /* in its present life */
};

static uint32_t limits_of(const struct muster_config *c, const struct muster_place *place)
{
    if (c->local)
        return 0; /* nobody else is there to be misled */
    if (c->wire == MUSTER_WIRE_ASTRA)
        return 1 << WIRE_ASTRA; /* whose text has all the others */
    uint32_t voters = muster_electorate_size(place, MUSTER_ELECTORATE_NOW);
    return (uint32_t)(c->wire == MUSTER_WIRE_BRIDGE) << WIRE_BRIDGE |
           (uint32_t)muster_config_trusts_store(c) << AUTHORITY_STORE |
           (uint32_t)(voters == 2) << TWO_VOTERS;
}

HANDLER(on_said, struct process, p)
{
    for (uint32_t i = 0; i < LIMITS_COUNT; i++)
        p->said |= (uint32_t)(notes[i] == r->kind) << i;
}

HANDLER(on_joined, const struct process, p)
{
    uint32_t missing = limits_of(config_of(w, r), muster_world_place(w, r->process)) & ~p->said;
    JUDGE(w, r, !missing, "has joined and not said %s", texts[__builtin_ctz(missing)]);
}

static const struct muster_on on[] = {
#define X(id, what) {NOTE(id), on_said},
    LIMITS(X)
#undef X
        {NOTE(JOINED), on_joined},
    {EVENT(RESTART), muster_forget},
    {0},
};

const struct muster_property muster_check_limits_said = {
    .name = "limits_said",
    .rule = "a member whose config weakens guarantees logs that before it participates",
    .explain =
        "Much of `muster docs guarantees` does not hold with one or two voters, `authority: "
        "store` or the legacy protocol. This may be unintended, so a member must log it before "
        "acting, as `authority_store`, `two_voters`, `wire_astra` or `wire_bridge`. A violation "
        "means that a member joined silently.",
    .by_default = true,
    .applies = muster_to_members,
    .per_process = sizeof(struct process),
    .on = on,
};
