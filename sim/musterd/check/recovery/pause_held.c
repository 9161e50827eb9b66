/* SPDX-License-Identifier: Apache-2.0 */
/* Property: an acknowledged pause stands on the disks of those who elect the next leader. */
#include "core/lease/electorate.h"
#include "core/orders/orders_file.h"
#include "core/orders/orders_text.h"
#include "sim/musterd/check/check.h"

struct voter {
    struct muster_pause written, durable; /* the newest order for its disk, and on it */
};

struct state {
    uint64_t settled; /* the generation in which the electorate before counts no more */
};

HANDLER(on_write, struct voter, v)
{
    struct muster_written_order order = {0};
    struct muster_bytes text = {0};
    if (r->out_disk.file != MUSTER_ORDERS_FILE || r->out_disk.operation != MUSTER_DISK_WRITE)
        return;
    (void)muster_durable_decode(r->data, &text);
    (void)muster_text_token(&text);
    for (uint32_t kind = 0; kind <= MUSTER_ORDER_PAUSE; kind++)
        (void)muster_order_read(kind, &text, &order);
    v->written = muster_newest_pause(order.values, v->durable);
}

HANDLER(on_disk, struct voter, v)
{
    if (r->in_disk.file != MUSTER_ORDERS_FILE)
        return;
    if (r->status != MUSTER_STATUS_OK && r->in_disk.operation == MUSTER_DISK_WRITE)
        v->written = v->durable;
    else if (r->status == MUSTER_STATUS_OK && r->in_disk.operation == MUSTER_DISK_SYNC)
        v->durable = v->written;
}

HANDLER(on_settled, void, own)
{
    struct state *s = muster_shared(w);
    if (r->electorate_settled.generation > s->settled)
        s->settled = r->electorate_settled.generation;
}

static void check_electorate(struct muster_world *w, const struct muster_record *r,
                             enum muster_electorate which)
{
    const struct muster_place *place = muster_world_place(w, r->process);
    const struct muster_pause order = {r->pause_durable.epoch, r->pause_durable.count};
    uint32_t voters = muster_electorate_size(place, which), with = 0;
    uint32_t needed = muster_config_trusts_store(config_of(w, r)) ? voters : voters / 2 + 1;
    for (uint32_t i = 0; i < place->voters; i++) {
        const struct voter *v = muster_state_of(w, i);
        with += muster_electorate_has(place, which, i) && !muster_pause_is_newer(order, v->durable);
    }
    JUDGE(w, r, with >= needed,
          "acknowledged that the cluster's recovery is paused (word " U64 " of epoch " U64
          "), and %u of %u voters%s have that on disk; it takes %u",
          order.count, order.epoch, with, voters,
          which == MUSTER_ELECTORATE_BEFORE ? " of the electorate before" : "", needed);
}

HANDLER(on_acknowledged, void, own)
{
    const struct state *s = muster_shared(w);
    const struct muster_place *place = muster_world_place(w, r->process);
    if (!r->pause_durable.on)
        return;
    check_electorate(w, r, MUSTER_ELECTORATE_NOW);
    if (muster_electorate_changes(place) && s->settled < muster_electorate_generation(place))
        check_electorate(w, r, MUSTER_ELECTORATE_BEFORE);
}

static const struct muster_on on[] = {
    {EFFECT(DISK), on_write},
    {INPUT(DISK), on_disk},
    {NOTE(ELECTORATE_SETTLED), on_settled},
    {NOTE(PAUSE_DURABLE), on_acknowledged},
    {0},
};

const struct muster_property muster_check_pause_held = {
    .name = "pause_held",
    .rule = "a pause is acknowledged only when a majority of the voters has it on disk; where the "
            "store says who leads, when all have",
    .explain =
        "An operator starts maintenance once a pause is acknowledged, so any next leader must "
        "know of it. Its electors must store the command first (rule R16), as with committing a "
        "Raft entry. Checked against acknowledged writes at pause_durable, in both electorates "
        "during a membership change. A violation means that the pause can end with its leader, "
        "and an action can disrupt maintenance.",
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_clustered,
    .shared = sizeof(struct state),
    .per_process = sizeof(struct voter),
    .on = on,
};
