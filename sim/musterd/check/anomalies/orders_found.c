/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a member that starts can read its orders (phase and dry run), if its disk is whole. */
#include "core/orders/orders_file.h"
#include "sim/musterd/check/orders.h"
#include "sim/scenario.h"

/* A process and its disk. */
struct process {
    bool damaged;     /* or replaced */
    muster_time read; /* 1 + when it was read last, and the disk did answer */
};

HANDLER(on_read, struct process, p)
{
    if (r->in_disk.operation != MUSTER_DISK_READ || r->in_disk.file != MUSTER_ORDERS_FILE)
        return;
    p->read = r->status == MUSTER_STATUS_OK ? r->time + 1 : 0;
    if (p->read != 0 && r->data.size > 0)
        muster_judged(w);
}

HANDLER_DOES(on_crash, struct process, p, p->damaged |= r->crash.disk == DISK_LOST)
HANDLER_DOES(on_disk_fault, struct process, p, p->damaged |= muster_check_damages_disk(r))

HANDLER(on_lost, const struct process, p)
{
    if (p->read != r->time + 1 || p->damaged || r->data.size > 0)
        return; /* the disk is the reason, or the phase in the text */
    muster_judged(w);
    VIOLATED(w, r,
             "says that what it was told of phase and dry run is lost, and its disk was neither "
             "damaged nor replaced");
}

static const struct muster_on on[] = {
    {INPUT(DISK), on_read},       {EVENT(CRASH), on_crash}, {EVENT(DISK_FAULT), on_disk_fault},
    {NOTE(ORDERS_LOST), on_lost}, {0},
};

const struct muster_property muster_check_orders_found = {
    .name = "orders_found",
    .rule = "a member that starts can read its orders (phase and dry run), unless its disk is "
            "damaged",
    .explain =
        "A member that cannot read its orders is in dry run until the other voters or an operator "
        "have told it. A crash must not cause this (rule R16): two copies are written in turn, so "
        "one survives a torn write. Checked against the disk's faults when a member reports lost "
        "orders. A violation means that a torn write is treated as corruption or overwrites the "
        "only copy.",
    .assumes = MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_enhanced,
    .per_process = sizeof(struct process),
    .on = on,
};
