/* SPDX-License-Identifier: Apache-2.0 */
/* Property: the result of a work item survives the orderly stops of members. */
#include "sim/musterd/check/check.h"
#include "sim/world.h"

struct state {
    struct muster_check_items items; /* first, for muster_check_items_init */
    bool is_disturbed;               /* something worse than an orderly stop has happened */
};

static bool is_orderly(enum muster_verb_kind verb)
{
    return verb == MUSTER_DO_WORK || verb == MUSTER_DO_STOP || verb == MUSTER_DO_RESTART ||
           verb == MUSTER_DO_STEP_DOWN || verb == MUSTER_DO_SWITCHOVER || verb == MUSTER_DO_NAME;
}

static void disturb(struct muster_world *w)
{
    ((struct state *)muster_shared(w))->is_disturbed = true;
}

HANDLER(on_fired, void, none)
{
    if (!is_orderly(muster_world_scenario(w)->timeline[r->fired.entry].verb))
        disturb(w);
}

HANDLER_DOES(on_trouble, void, own, disturb(w))

/* `started` is the number of the last run that has ended, and `result` how. */
HANDLER(on_ran, void, own)
{
    struct muster_check_item *item = muster_check_items_take(muster_shared(w), r->work_ran.intent);
    if (!item)
        return;
    item->started = r->work_ran.number;
    item->result = (uint8_t)r->work_ran.result;
}

HANDLER(on_ended, void, own)
{
    struct state *s = muster_shared(w);
    const struct muster_check_item *item = muster_check_items_take(&s->items, r->work_ended.intent);
    if (!item || s->is_disturbed || item->started == 0 || item->started != r->work_ended.number)
        return;
    JUDGE(w, r, r->work_ended.result == item->result,
          "ends item " X64 " as %s, though its run ended as %s and no member has crashed",
          item->intent, muster_result_text(r->work_ended.result), muster_result_text(item->result));
}

static const struct muster_on on[] = {
    {EVENT(FIRED), on_fired}, {EVENT(CRASH), on_trouble},   {NOTE(STORE_LOST), on_trouble},
    {NOTE(WORK_RAN), on_ran}, {NOTE(WORK_ENDED), on_ended}, {0},
};

const struct muster_property muster_check_work_result_kept = {
    .name = "work_result_kept",
    .rule = "a work item ends with the result of its run, while members only shut down gracefully",
    .explain =
        "An item that ends as unknown pages an operator. A crash may justify that, but a "
        "deployment does not, so a stopping member waits until Redis has its results. Checked at "
        "the terminal record, while the timeline has only submitted work, stopped and restarted "
        "members, and moved leadership. A violation means that a member exited with an unreported "
        "result.",
    .assumes = MUSTER_ASSUME_DRIFT,
    .by_default = true,
    .applies = muster_to_members,
    .shared = sizeof(struct state),
    .size = muster_check_items_size,
    .init = muster_check_items_init,
    .on = on,
};
