/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a work item runs as often as it may, and ends once. */
#include "core/work/work_record.h"
#include "sim/musterd/check/check.h"

#define ITEM "item " X64

HANDLER(on_accepted, void, items)
{
    struct muster_check_item *item = muster_check_items_take(items, r->work_accepted.intent);
    if (item)
        item->idempotent = r->work_accepted.idempotent;
}

HANDLER(on_granted, void, items)
{
    struct muster_check_item *item = muster_check_items_take(items, r->work_granted.intent);
    if (item && r->work_granted.number > item->granted)
        item->granted = r->work_granted.number;
}

HANDLER(on_started, void, items)
{
    uint64_t number = r->target_started.attempt;
    struct muster_check_item *item = muster_work_is_intent(r->target_started.intent)
                                         ? muster_check_items_take(items, r->target_started.intent)
                                         : NULL;
    if (!item)
        return;
    muster_judged(w);
    if (number > item->granted)
        muster_violated(w,
                        ITEM " runs at %s with number " U64
                             ", which its submitter has not journaled",
                        item->intent, name_of(w, r), number);
    else if (number <= item->started)
        muster_violated(w, ITEM " was accepted with number " U64 " after number " U64, item->intent,
                        number, item->started);
    else if (item->effects > 0 && !item->idempotent)
        muster_violated(w,
                        ITEM " is not idempotent, and was accepted twice: with number " U64
                             " after number " U64,
                        item->intent, number, item->started);
    item->started = number;
    item->effects++;
}

HANDLER(on_ended, void, items)
{
    struct muster_check_item *item = muster_check_items_take(items, r->work_ended.intent);
    uint64_t result = r->work_ended.result;
    bool nothing = result == MUSTER_RESULT_CANCELLED || result == MUSTER_RESULT_FENCED;
    if (!item)
        return;
    muster_judged(w);
    if (item->ended && (!r->work_ended.restated || item->result != result))
        VIOLATED(w, r, "ended " ITEM " a second time: as %s, and now as %s", item->intent,
                 muster_result_text(item->result), muster_result_text(result));
    else if (result == MUSTER_RESULT_SUCCESS && item->effects == 0)
        VIOLATED(w, r, "ended " ITEM " as success, and no target has accepted it", item->intent);
    else if (nothing && item->effects > 0 && !item->idempotent)
        VIOLATED(w, r,
                 "ended " ITEM
                 " as %s, which says that nothing was done, and a target has accepted it",
                 item->intent, muster_result_text(result));
    item->ended = true;
    item->result = (uint8_t)result;
}

static const struct muster_on on[] = {
    {NOTE(WORK_ACCEPTED), on_accepted},
    {NOTE(WORK_GRANTED), on_granted},
    {NOTE(WORK_ENDED), on_ended},
    {EVENT(TARGET_STARTED), on_started},
    {0},
};

const struct muster_property muster_check_work_once = {
    .name = "work_once",
    .rule = "a work item runs only when its submitter has journaled the number, each number at "
            "most once and in their order, one that is not idempotent at most once, and it has "
            "one terminal record",
    .explain =
        "Redis can lose data, members can die and messages can be late. The submitter's journal, "
        "the item's number and the highest number at the target therefore decide whether it may "
        "run (intent logging, Gray 1978). Checked against what targets accepted and the terminal "
        "records: one per item, `success` only if a target accepted it, `cancelled` and `fenced` "
        "only if none did. A violation means that an assignment ran before it was journaled, an "
        "interrupted run was repeated, or a target ignores numbers.",
    .assumes = MUSTER_ASSUME_FENCING | MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_members,
    .shared = sizeof(struct muster_check_items),
    .size = muster_check_items_size,
    .init = muster_check_items_init,
    .on = on,
};
