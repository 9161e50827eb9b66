/* SPDX-License-Identifier: Apache-2.0 */
/* Property: orders (phase and dry run) that a member says it has kept stand twice on its disk. */
#include "core/base/durable.h"
#include "core/lease/voter_state.h"
#include "core/orders/orders_file.h"
#include "sim/musterd/check/orders.h"

/* One of the two places: what was written there last, and what the disk has acknowledged, as its
 * process has heard; hashes of the record without its number. */
struct place {
    uint64_t written, durable;
    bool unknown; /* a write was refused, or the process crashed: either may be there, … */
    bool anew;    /* … until it is written again */
    bool other;   /* something else was written since: a crash may bring it out */
};

struct process {
    struct place place[2];
};

HANDLER(on_write, struct process, p)
{
    struct place *place = &p->place[r->out_disk.offset >= MUSTER_ORDERS_PLACE];
    struct muster_bytes record;
    if (r->out_disk.operation != MUSTER_DISK_WRITE || r->out_disk.file != MUSTER_ORDERS_FILE)
        return;
    (void)muster_durable_decode(r->data, &record);
    place->written = muster_voter_state_hash(MUSTER_VOTER_STATE_HASH_START, record.at, record.size);
    place->anew = true;
    place->other |= place->written != place->durable;
}

HANDLER(on_disk, struct process, p)
{
    bool well = r->status == MUSTER_STATUS_OK;
    for (uint32_t i = 0; i < 2 && r->in_disk.file == MUSTER_ORDERS_FILE; i++) {
        struct place *place = &p->place[i];
        if (r->in_disk.operation == MUSTER_DISK_WRITE && !well) {
            place->unknown |= place->anew;
            place->anew = false;
        } else if (r->in_disk.operation == MUSTER_DISK_SYNC && well) {
            place->durable = place->written;
            place->unknown &= !place->anew;
            place->anew = place->other = false;
        }
    }
}

HANDLER(on_crash, struct process, p)
{
    for (uint32_t i = 0; i < 2; i++) {
        p->place[i].unknown |= p->place[i].other;
        p->place[i].anew = false;
    }
}

HANDLER(on_kept, const struct process, p)
{
    const struct place *a = &p->place[0], *b = &p->place[1];
    if (a->unknown || b->unknown)
        return;
    JUDGE(w, r, a->durable != 0 && a->durable == b->durable,
          "says that it has kept what it was told of dry run and phase, but its disk has "
          "acknowledged that in %s",
          a->durable == 0 && b->durable == 0 ? "no place" : "one place of two only");
}

static const struct muster_on on[] = {
    {EFFECT(DISK), on_write},
    {INPUT(DISK), on_disk},
    {NOTE(ORDERS_KEPT), on_kept},
    {EVENT(CRASH), on_crash},
    {0},
};

const struct muster_property muster_check_orders_stand_twice = {
    .name = "orders_stand_twice",
    .rule = "a member reports its orders (phase and dry run) as stored only after the disk has "
            "acknowledged both copies",
    .explain =
        "A command that forbids an action must survive a crash, a torn write and a bad sector "
        "(rule R16). Two copies are written and synced in turn, so one is always intact. Checked "
        "against acknowledged writes when the member reports its orders stored, unless a crash or "
        "failed write left the contents uncertain. A violation means that a sync is missing or "
        "one copy counts as both, so one more fault could silently end a dry run.",
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE, /* a twin has a copy of the disk */
    .by_default = true,
    .applies = muster_to_enhanced,
    .per_process = sizeof(struct process),
    .on = on,
};
