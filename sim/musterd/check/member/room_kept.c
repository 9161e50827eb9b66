/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a disk that becomes full refuses nothing but the history. */
#include "core/recovery/history.h"
#include "sim/musterd/check/check.h"
#include "sim/scenario.h"

struct process {
    bool is_full;
    bool has_started;
    bool is_disturbed; /* its disk has had a fault, so it may have no space at the next start */
    bool lacks_room;   /* it has started with such a disk, or the disk was replaced */
};

HANDLER(on_disk_fault, struct process, p)
{
    const uint64_t what = r->disk_fault.what;
    if (what == MUSTER_DISK_FAULT_FULL || what == MUSTER_DISK_FAULT_GOOD)
        p->is_full = what == MUSTER_DISK_FAULT_FULL && r->disk_fault.on;
    p->is_disturbed = true;
    p->lacks_room |= r->time == 0 || muster_check_damages_disk(r);
}

HANDLER(on_start, struct process, p)
{
    p->lacks_room |= p->is_full && !p->has_started;
    p->has_started = true;
}

HANDLER_DOES(on_crash, struct process, p, p->lacks_room |= r->crash.disk == DISK_LOST)

/* A config of its own may need more room. */
HANDLER_DOES(on_restart, struct process, p, p->lacks_room |= p->is_disturbed && r->data.size > 0)

HANDLER(on_disk, const struct process, p)
{
    if (p->is_full && !p->lacks_room && r->in_disk.operation == MUSTER_DISK_WRITE &&
        r->in_disk.file != MUSTER_HISTORY_FILE)
        JUDGE(w, r, r->status != MUSTER_STATUS_NOSPACE,
              "has kept no room for file " U64 ", and its full disk refuses it", r->in_disk.file);
}

static const struct muster_on on[] = {
    {INPUT(START), on_start},
    {INPUT(DISK), on_disk},
    {EVENT(DISK_FAULT), on_disk_fault},
    {EVENT(CRASH), on_crash},
    {EVENT(RESTART), on_restart},
    {0},
};

const struct muster_property muster_check_room_kept = {
    .name = "room_kept",
    .rule = "a full disk still accepts promises, ledgers, orders and work items",
    .explain =
        "A full disk is a common fault, and often affects all members at once. So a member "
        "reserves space for all its files but the history from its start on, and goes on as "
        "before (rule R16). Checked against the writes that a full disk answers, unless it was "
        "full from the start or has been replaced. A violation means that a file has no space, or "
        "outgrows it.",
    .assumes = MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_members,
    .per_process = sizeof(struct process),
    .on = on,
};
