/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a bridge leads only while the legacy lock is its own, too. */
#include "core/legacy_wire/astra_member.h"
#include "sim/musterd/check/check.h"

/* A poll that was sent before the last renewal may show what was before it. */
#define POLLS_ENOUGH 2

struct process {
    bool settled;      /* only the lease counts */
    uint32_t without;  /* polls in a row that have shown the lock as another's, or free */
    muster_time first; /* true time of the first of them */
};

static bool is_bridge(const struct muster_world *w, uint32_t process)
{
    return muster_to_clustered(w, process) &&
           muster_check_config_of(w, process)->wire == MUSTER_WIRE_BRIDGE;
}

/* What it made of the last poll is known when the next answer comes. */
HANDLER(on_reply, struct process, p)
{
    bool leads = muster_leads(w, r->process);
    if (p->without >= POLLS_ENOUGH && !p->settled) {
        JUDGE(w, r, !leads,
              "leads with epoch " U64 ", but has read since " SECONDS
              " that the legacy lock is not its own",
              muster_world_observed(w, r->process)->epoch, SECONDS_OF(p->first));
    }
    struct muster_flat_value v[2]; /* an array that begins with the lock */
    if (r->in_reply.endpoint != MUSTER_ENDPOINT_STORE || r->status != MUSTER_STATUS_OK ||
        (r->tag & 0xff) != MUSTER_ASTRA_TAG + MUSTER_ASTRA_ASK_POLL ||
        muster_check_values(r->data, v, 2) < 2 || v[0].type != MUSTER_FLAT_ARRAY)
        return;
    const char *name =
        muster_world_name(w, muster_world_place(w, r->process)->index); /* a twin's, too */
    if (v[1].type == MUSTER_FLAT_BULK && muster_text_equal(v[1].bytes, name))
        p->without = 0;
    else if (leads && p->without++ == 0)
        p->first = r->time;
}

HANDLER_DOES(on_settled, struct process, p, *p = (struct process){.settled = true})

/* A new leadership, or none. */
HANDLER_DOES(on_change, struct process, p, p->without = 0)

static const struct muster_on on[] = {
    {INPUT(REPLY), on_reply},
    {NOTE(WIRE_SETTLED), on_settled},
    {NOTE(LEADER_ELECTED), on_change},
    {NOTE(LEADER_LOST), on_change},
    {NOTE(STOPPED), on_change},
    {EVENT(RESTART), muster_forget},
    {0},
};

const struct muster_property muster_check_bridge_has_lock = {
    .name = "bridge_has_lock",
    .rule = "until all voters speak the native protocol, a bridge leads only while the legacy "
            "lock is its own",
    .explain =
        "During migration some leaders use the legacy lock and others the lease, and neither kind "
        "sees the other. A bridge needs both and steps down on losing either, because the lock's "
        "new holder may already lead. The check fails if a bridge still leads after two "
        "consecutive polls showed another holder or none. A violation means that a bridge relies "
        "on its lease alone.",
    .by_default = true,
    .applies = is_bridge,
    .per_process = sizeof(struct process),
    .on = on,
};
